package org.kindling.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.packages.PackagesIT.at;
import static org.kindling.packages.PackagesIT.run;
import static org.kindling.packages.PackagesIT.yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a release describe what it contains. Needs dpkg, and {@code npm install} in the module web. */
@Tag("interop")
final class ReleaseIT {
    private static final String VERSION = System.getProperty("kindling.packages.version");
    private static final String NAME = "kindling-" + VERSION;
    private static final String DEBIAN = "kindling_" + VERSION.replace('-', '~') + "_all.deb";
    private static final String CLIENT = "kindling-client-" + VERSION + ".tgz";
    private static final String CHART = "kindling-chart-" + VERSION + ".tgz";

    private static Path release;

    /** The unpacked archive. */
    private static Path home;

    @BeforeAll
    static void collect(@TempDir Path temporary) throws Exception {
        release = temporary.resolve("release");
        home = temporary.resolve(NAME);
        run("./collect", System.getProperty("kindling.packages"), release.toString());
        run("tar", "-xzf", file(NAME + ".tar.gz"), "-C", temporary.toString());
    }

    @Test
    void everyPackageHasTheVersionOfTheBuildAndItsChecksum() throws Exception {
        List<String> packages = names(release, "kindling.*");
        List<String> sums = new ArrayList<>();
        for (String name : packages) {
            sums.add(sha256(release.resolve(name)) + "  " + name);
        }

        assertThat(packages).contains(NAME + ".tar.gz", NAME + ".zip", NAME + ".cdx.json", DEBIAN, CLIENT, CHART);
        assertThat(Files.readAllLines(release.resolve("SHA256SUMS"))).isEqualTo(sums);
        assertThat(run(home.resolve("bin/kindling").toString(), "--version")).contains("kindling " + VERSION);
    }

    @Test
    void theSbomHasExactlyTheShippedJars() throws Exception {
        Object bom = yaml(release.resolve(NAME + ".cdx.json"));
        List<String> shipped = new ArrayList<>();
        for (String jar : jars()) {
            shipped.add(sha256(home.resolve("lib/" + jar)));
        }

        assertThat(at(bom, "bomFormat")).isEqualTo("CycloneDX");
        assertThat(statedHash(at(bom, "metadata", "component"))).isEqualTo(sha256(home.resolve("kindling.jar")));
        assertThat(((List<?>) at(bom, "components")).stream().map(ReleaseIT::statedHash))
                .containsExactlyInAnyOrderElementsOf(shipped);
    }

    @Test
    void everyJarHasALicenceWithItsText() throws Exception {
        Path licences = home.resolve("licenses");
        List<String> index = Files.readAllLines(licences.resolve("INDEX"));

        assertThat(index).map(line -> line.split(": ", 2)[0]).containsExactlyInAnyOrderElementsOf(jars());
        assertThat(index).allSatisfy(line -> {
            String[] jarAndTerms = line.split("\\.jar: ", 2);
            Stream<String> standard = Stream.of(jarAndTerms[1].split("; ", -1)).map(id -> id + ".txt");
            assertThat(jarAndTerms[1]).isNotBlank();
            assertThat(Stream.concat(standard, Stream.of(jarAndTerms[0])))
                    .anyMatch(text -> Files.exists(licences.resolve(text)));
        });
    }

    @Test
    void theOtherPackagesHaveTheirLicences() throws Exception {
        assertThat(run("dpkg", "--contents", file(DEBIAN)))
                .contains("/sbom.cdx.json", "/licenses/INDEX", "/licenses/NOTICE", "LICENSE.boringssl.txt");
        assertThat(run("tar", "-tzf", file(CLIENT))).contains("package/LICENSE", "types/index.d.ts");
        assertThat(run("tar", "-tzf", file(CHART))).contains("kindling/LICENSE", "kindling/Chart.yaml");
    }

    /** What docs/SECURITY.md says of the libraries. */
    @Test
    void removedLibrariesAreGoneAndBundledOnesAreListed() throws Exception {
        Path lib = home.resolve("lib");
        try (ZipFile hazelcast =
                new ZipFile(lib.resolve(names(lib, "hazelcast.*").get(0)).toFile())) {
            assertThat(hazelcast.stream().map(ZipEntry::getName))
                    .noneMatch(name -> name.matches(".*(jackson.databind|fasterxml.jackson.core).*"));
        }
        assertThat(Files.readString(home.resolve("sbom.cdx.json")))
                .contains("pkg:maven/tools.jackson.core/jackson-core@", "pkg:maven/at.yawk.lz4/")
                .doesNotContain("pkg:maven/net.jpountz.lz4/");
    }

    private static String file(String name) {
        return release.resolve(name).toString();
    }

    private static List<String> jars() throws IOException {
        return names(home.resolve("lib"), ".*\\.jar");
    }

    private static List<String> names(Path directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    private static String statedHash(Object component) {
        return at(((List<?>) at(component, "hashes")).get(0), "content").toString();
    }

    private static String sha256(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }
}
