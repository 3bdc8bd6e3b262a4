package org.kindling.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

/** The wallet page as a set of static files. */
public final class WalletFiles {
    public static final String PAGE = "index.html";

    private static final String WEBJARS = "/META-INF/resources/webjars/";
    private static final String OWN = PAGE + " wallet.css manifest.json icon.svg";
    private static final String WORKER = "worker.js";
    private static final String PACKAGE = """
            charges
            addresses books bytes client codec curve drafts errors file-records files index keys mail marks members
            messages movements once outbox outbox-ids outcomes partners payloads peers pledges proofs requests
            schedules schema sending state stores submissions tabs text till validators waiting watching wordlist
            words""";
    private static final String FOR_PROGRAMS = "posts topics topic-reader topic-writer";
    private static final String WALLET = """
            charging children takeover
            asking attachments booking books camera chart cheques contents cosign creation database debts decisions
            deeds documents dom dues fields files frames handover home key-change language main migration modules more
            navigation origin partners pay picker pictures pledges receive recovery refusals repeats requests retry
            secrets settings sharing signers signing start statement storage succession tabs till treasurer treasury
            uploads wallet plans/club plans/dues plans/handover plans/plan plans/removal plans/write-off texts/de
            names texts/en texts/es texts/fr""";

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

    /** A comment with which a line begins, or a type within a line; no text in our scripts has either. */
    private static final Pattern COMMENTS =
            Pattern.compile("(?m)^ *+(?://.*|/\\*\\*(?s:.*?)\\*/)|/\\*\\* @type \\{.*?} \\*/");

    /** The start of a line, before any text or regular expression. */
    private static final Pattern CODE = Pattern.compile("(?m)^[^'\"`/\n]+");

    /** A line with an odd number of backticks: the next one may begin within a text. */
    private static final Pattern LONG_TEXT = Pattern.compile("(?m)^[^`\n]*+`(?:[^`\n]*+`[^`\n]*+`)*+[^`\n]*+$");

    private static final Pattern SPACED_SIGN = Pattern.compile(" ?([,:]|=>?) ");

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
        List<Entry> files = Stream.concat(own, LIBRARIES.keySet().stream())
                .map(path -> new Entry(path, content(path)))
                .toList();
        return Stream.concat(files.stream(), Stream.of(worker(files))).toList();
    }

    /** Also the modules of the package that the page never loads, and that phones therefore do not store. */
    public static List<Entry> withWholePackage() {
        Stream<Entry> others = modules("kindling", FOR_PROGRAMS).map(path -> new Entry(path, content(path)));
        return Stream.concat(others, all().stream()).toList();
    }

    /** Our scripts go without comments and indentation, which saves a sixth of the bytes. Line numbers stay. */
    private static Bytes content(String path) {
        if (LIBRARIES.containsKey(path) || !path.endsWith(".js")) {
            return read(LIBRARIES.getOrDefault(path, path));
        }
        String script = COMMENTS.matcher(new String(read(path).toArray(), StandardCharsets.UTF_8))
                .replaceAll(comment -> "\n".repeat((int) comment.group().lines().count() - 1));
        String flat = script.replaceAll("(?m)^ +", "");
        String bare = LONG_TEXT.matcher(flat).find()
                ? flat
                : CODE.matcher(flat)
                        .replaceAll(code -> Matcher.quoteReplacement(
                                SPACED_SIGN.matcher(code.group()).replaceAll("$1")));
        return Bytes.wrap(bare.getBytes(StandardCharsets.UTF_8));
    }

    /** The service worker changes with any file, which makes browsers store them all anew. */
    private static Entry worker(List<Entry> files) {
        String paths = files.stream()
                .map(file -> file.path().equals(PAGE) ? "." : file.path())
                .collect(Collectors.joining(" "));
        Bytes content = files.stream().map(Entry::content).reduce(Bytes.EMPTY, Bytes::concat);
        String script = new String(read(WORKER).toArray(), StandardCharsets.UTF_8)
                .replace("$FILES", paths)
                .replace("$VERSION", Hash.sha256(content.toArray()).hex());
        return new Entry(WORKER, Bytes.wrap(script.getBytes(StandardCharsets.UTF_8)));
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
        return Stream.of(names.split("\\s")).map(name -> directory + "/" + name + ".js");
    }

    private static Bytes read(String resource) {
        try (InputStream in = WalletFiles.class.getResourceAsStream(resource)) {
            return Bytes.wrap(Objects.requireNonNull(in, resource).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
