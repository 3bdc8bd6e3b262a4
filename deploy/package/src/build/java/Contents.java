import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A step of the build: writes the SBOM and the licences into an installation. Its arguments are Maven's SBOM and the
 * directory of the installation.
 *
 * <p>Rationale: Maven describes the jars of its repository. The build repacks some, and others bundle libraries.
 */
final class Contents {
    /** The licences that the file NOTICE names. */
    private static final List<String> NOTICED = List.of("BSD-2-Clause", "BSD-3-Clause", "ISC", "MIT", "OpenSSL");

    private static final String LEGAL_FILE = "(?i)(?!.*\\.class$).*(licen[sc]e|notice|third-party|attribution)[^/]*";

    private Contents() {}

    public static void main(String[] arguments) throws Exception {
        ObjectMapper json = new ObjectMapper();
        JsonNode bom = json.readTree(Path.of(arguments[0]).toFile());
        Path home = Path.of(arguments[1]);
        Path licences = home.resolve("licenses");
        Set<String> ids = new TreeSet<>(NOTICED);
        Set<String> index = new TreeSet<>();
        hash((ObjectNode) bom.at("/metadata/component"), home.resolve("kindling.jar"));
        for (JsonNode library : bom.get("components")) {
            String classifier = library.get("purl").asText().replaceFirst(".*classifier(=[^&]+).*|.*", "$1");
            String name =
                    library.get("name").asText() + "-" + library.get("version").asText() + classifier.replace('=', '-');
            Path jar = home.resolve("lib/" + name + ".jar");
            hash((ObjectNode) library, jar);
            unpack((ObjectNode) library, jar, licences.resolve(name));
            Set<String> terms = new TreeSet<>(library.path("licenses").findValuesAsText("id"));
            ids.addAll(terms);
            terms.addAll(library.path("licenses").findValuesAsText("name"));
            terms.addAll(library.path("licenses").findValuesAsText("expression"));
            index.add(name + ".jar: " + String.join("; ", terms));
        }
        for (String id : ids) {
            // The library of CycloneDX has the texts of SPDX, with a prefix where SPDX has renamed the licence.
            InputStream text = ClassLoader.getSystemResourceAsStream("licenses/" + id + ".txt");
            if (text == null) {
                text = ClassLoader.getSystemResourceAsStream("licenses/deprecated_" + id + ".txt");
            }
            save(Objects.requireNonNull(text, "no text of the licence " + id), licences.resolve(id + ".txt"));
        }
        Files.write(licences.resolve("INDEX"), index);
        Files.writeString(home.resolve("sbom.cdx.json"), bom.toPrettyString() + "\n");
    }

    private static void hash(ObjectNode component, Path jar) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        component
                .putArray("hashes")
                .addObject()
                .put("alg", "SHA-256")
                .put("content", HexFormat.of().formatHex(hash));
    }

    /** Copies the legal files of a jar into a directory, and adds the libraries that it bundles to its component. */
    private static void unpack(ObjectNode library, Path jar, Path directory) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches(LEGAL_FILE)) {
                    save(
                            zip.getInputStream(entry),
                            directory.resolve(entry.getName().replace('/', '_')));
                } else if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                    Properties pom = new Properties();
                    pom.load(zip.getInputStream(entry));
                    nest(
                            library,
                            pom.getProperty("groupId"),
                            pom.getProperty("artifactId"),
                            pom.getProperty("version"));
                }
            }
        }
    }

    private static void nest(ObjectNode library, String group, String name, String version) {
        if (!name.equals(library.get("name").asText())) {
            library.withArrayProperty("components")
                    .addObject()
                    .put("type", "library")
                    .put("group", group)
                    .put("name", name)
                    .put("version", version)
                    .put("purl", "pkg:maven/" + group + "/" + name + "@" + version);
        }
    }

    private static void save(InputStream text, Path file) throws IOException {
        try (text) {
            Files.createDirectories(file.getParent());
            Files.copy(text, file);
        }
    }
}
