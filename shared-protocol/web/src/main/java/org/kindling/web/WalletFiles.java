package org.kindling.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;

/** The wallet page as a set of static files. */
public final class WalletFiles {
    public static final String PAGE = "index.html";

    private static final String WEBJARS = "/META-INF/resources/webjars/";
    private static final String OWN = PAGE + " wallet.css manifest.json icon.svg worker.js";
    private static final String PACKAGE =
            "addresses bytes client codec curve errors index keys mail members messages outbox peers proofs schema"
                    + " text validators waiting wordlist words";
    private static final String WALLET =
            "cosign database decisions deeds documents dom home main migration more navigation pay receive recovery "
                    + "retry sharing start storage tabs treasurer wallet";

    /** By path; the page loads its libraries from its own host. */
    private static final Map<String, String> LIBRARIES = new TreeMap<>(Map.of(
            "kindling/libraries.js", "browser/libraries.js",
            "lib/nacl.js", WEBJARS + "tweetnacl/0.14.5/nacl-fast.min.js",
            "lib/sha256.js", WEBJARS + "js-sha256/0.11.1/build/sha256.min.js",
            "lib/sha256-license.txt", WEBJARS + "js-sha256/0.11.1/LICENSE.txt",
            "lib/qr.js", WEBJARS + "qr-creator/1.0.0/dist/qr-creator.es6.min.js",
            "lib/qr-license.txt", WEBJARS + "qr-creator/1.0.0/LICENSE"));

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "json", "application/manifest+json",
            "svg", "image/svg+xml");

    private WalletFiles() {}

    /** @param path relative to the page */
    public record Entry(String path, Bytes content) {
        public String mediaType() {
            return TYPES.getOrDefault(path.substring(path.lastIndexOf('.') + 1), "text/plain; charset=utf-8");
        }
    }

    public static List<Entry> all() {
        Stream<String> own = Stream.of(
                        Stream.of(OWN.split(" ")), modules("kindling", PACKAGE), modules("wallet", WALLET))
                .flatMap(paths -> paths);
        return Stream.concat(own, LIBRARIES.keySet().stream())
                .map(path -> new Entry(path, read(LIBRARIES.getOrDefault(path, path))))
                .toList();
    }

    /** The word list of BIP 39, which wallet files share with the page. */
    public static List<String> words() {
        String module = new String(read("kindling/wordlist.js").toArray(), StandardCharsets.US_ASCII);
        return module.substring(module.indexOf('`') + 1, module.lastIndexOf('`'))
                .strip()
                .lines()
                .toList();
    }

    private static Stream<String> modules(String directory, String names) {
        return Stream.of(names.split(" ")).map(name -> directory + "/" + name + ".js");
    }

    private static Bytes read(String resource) {
        try (InputStream in = WalletFiles.class.getResourceAsStream(resource)) {
            return Bytes.wrap(Objects.requireNonNull(in, resource).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
