package org.kindling.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.Printable;
import org.kindling.tracker.PrivateAuthority;
import org.kindling.tracker.directory.BlockedTorrents;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Each reader gets endless input, a byte too much, and all that it allows, in one JVM with a heap of 128 MiB. */
final class InputLimitsIT {
    /**
     * The arguments that share a reader; its limit in KiB; a valid file, which is filled up with blank lines; a command
     * with the input as IN, or else on standard input. A format without a valid file here cannot be filled up. A limit
     * of 7168 is the share of this heap.
     */
    private static final String READERS = """
        .* (WALLET|FILE.DIR|--(validator|consent) FILE); 64; club/founder.wallet; wallet address IN
        .* (ACCOUNT.*|MEMBER|--on FILE.KEY); 64; club/founder.wallet; wallet balance IN --data me
        .* --token-file FILE; 64; me/api.token; status --api API --token-file IN
        .* --new-passphrase-file FILE; 64; passphrase; wallet passphrase locked.wallet --new-passphrase-file IN
        .* --passphrase-file FILE; 1024; passphrase; wallet sign locked.wallet SIGN --inscribe words --passphrase-file -
        .* --words-file FILE; 64; words; wallet restore NEW --words-file -
        .* --inscribe FILE; 60; words; wallet sign me SIGN --inscribe IN
        .* (--network DIR.FILE|NETWORK); 256; ; network verify final --network IN
        network verify FILE; 3200; final; network verify IN --network club
        .* (CAPSULE.FILE|INVITATION); 1024; invitation; wallet join guest.wallet IN --data me
        wallet submit FILE; 16384; signed; wallet submit - --data me
        wallet cosign TEXT.FILE; 1024; ; wallet cosign me IN --data me
        partner add TEXT.FILE; 1024; ; partner add rowing club/founder.wallet IN --limit 5 --data me
        partner carry --in FILE; 8192; ; partner carry camp --in IN --data me
        network recover FILE; 1024; ; network recover IN --data me
        import members FILE; 8192; members.csv; import members IN --computers --dry-run ADMIN
        import payments FILE; 8192; payments.csv; import payments IN club/founder.wallet --dry-run --data me
        import deposits FILE; 8192; bank.csv; import deposits IN club/founder.wallet --dry-run --data me
        verify PROOF; 8192; ; verify IN --fingerprint PRINT
        verify DOCUMENT; 7168; books.journal; verify books.journal.proof IN --fingerprint PRINT
        compare PLAN; 256; ; compare IN --out NEW
        .* --cluster-secret FILE; 64; ; TRACKER --cluster 127.0.0.1 --cluster-secret IN
        .* --(tls|public)-certificate FILE; 1024; fullchain.pem; TRACKER --tls-certificate IN --tls-key privkey.pem
        .* --(tls|public-certificate)-key FILE; 1024; privkey.pem; TRACKER --tls-certificate fullchain.pem --tls-key IN
        @FILE; 1024; arguments; version @IN""";

    /** These hold only a part of their input at a time: the arguments, the refusal of endless input, a command. */
    private static final String STREAMS = """
        .* --notarize FILE; longer than; wallet sign me SIGN --notarize IN
        .* ID.FILE.HASH; nor a file; tx IN --data me
        file add PATH; a device; file add me IN --data me
        network import FILE; no exported network; network import IN --data NEW
        network (conflict|rejoin) OTHER; export; network conflict IN --data me
        tab accept TEXT; longer than; tab accept club/founder.wallet
        .* --blocklist FILE; not UTF-8; TRACKER --blocklist IN""";

    /** Directories, stores that only Kindling writes, outputs and programs. */
    private static final String UNREAD =
            ".* (DIR|COPY|--store PATH|--(save|proof|journal) FILE)|(statement|capsule) --file FILE|(wallet new|wallet restore|network export) FILE|bench .*";

    /** A running peer reads it for each order of a certificate, so the test calls that reader. */
    private static final String ROOTS = ".* --https-authority-root FILE";

    private static final String BLANK_LINE = "\n" + " ".repeat(999);
    private static final String TOO_LONG = "longer than|an inscription has";

    @TempDir
    private Path directory;

    @Test
    void eachArgumentThatNamesAFileIsKnown() {
        String known = Stream.concat(
                        rows(READERS + "\n" + STREAMS).stream().map(row -> row[0]), Stream.of(UNREAD, ROOTS))
                .collect(Collectors.joining("|"));

        assertThat(fileArguments(Main.commandLine()))
                .contains("wallet submit FILE", "tab accept TEXT")
                .filteredOn(argument -> !argument.matches(known))
                .as("arguments without a row in this test")
                .isEmpty();
    }

    private static Stream<String> fileArguments(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        boolean readsInput = String.join(" ", spec.usageMessage().description()).contains("standard input");
        return Stream.concat(
                command.getSubcommands().values().stream().flatMap(InputLimitsIT::fileArguments),
                spec.args().stream()
                        .filter(argument -> List.of(argument.auxiliaryTypes()).contains(Path.class)
                                || argument.paramLabel().contains("FILE")
                                || (readsInput && argument.isPositional()))
                        .map(argument -> spec.qualifiedName().replaceFirst("kindling ", "")
                                + (argument instanceof OptionSpec option ? " " + option.longestName() : "") + " "
                                + argument.paramLabel()));
    }

    @Test
    @Tag("processes")
    void noInputExhaustsASmallHeap() throws Exception {
        try (TestNetwork club = Networks.club(directory, "--unit EUR")) {
            writeSamples(club);
            List<String> java = new ArrayList<>(JavaCommand.of(InputLimitsIT.class, List.of()));
            java.addAll(
                    1,
                    List.of(
                            "-Xmx128m",
                            "-DAPI=" + club.me().api().base(),
                            "-DPRINT="
                                    + club.me()
                                            .status()
                                            .at("/network/fingerprint")
                                            .asText()));
            Path log = directory.resolve("log");
            ProcessBuilder child = new ProcessBuilder(java)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            Process process = child.start();
            try (Kindling readers = new Kindling(process, "the readers", log, log)) {
                // A hundred commands on busy cores outlast the patience for one.
                process.waitFor(10, TimeUnit.MINUTES);
                Kindling.Said said = readers.end();
                assertThat(said.exitCode()).as(said.out()).isZero();
            }
        }
    }

    private void writeSamples(TestNetwork club) throws Exception {
        club.play("""
        $ wallet new ~/locked.wallet
        $ wallet new ~/guest.wallet
        admin@me$ invite create --name Guest --save ~/invitation
        me$ wallet send ~/club/founder.wallet --to ~/me=5 --wait final
        me$ tab settle ~/club/founder.wallet
        me$ statement --file ~/books.journal --with-proof --since 2020-01-01
        me$ child create camp ~/club/founder.wallet --out ~/camp
        $ wallet sign ~/me --network ~/club --nonce 1 --notarize ~/invitation --save ~/signed
        """);
        PrivateAuthority.create().issue(directory, PrivateAuthority.Period.lasting(Duration.ofDays(9)), "localhost");
        for (Map.Entry<String, String> sample : Map.of(
                        "passphrase",
                        "a long passphrase",
                        "arguments",
                        "--json",
                        "words",
                        RecoveryWords.random(new SecureRandom()).text(),
                        "final",
                        club.me().read("/v1/finality/certificate").toString(),
                        "members.csv",
                        "Name\nBen",
                        "payments.csv",
                        "To,Amount\nGuest,1.00",
                        "bank.csv",
                        "Date,Payer,Reference,Amount\n2021-01-13,Guest,Dues,20.00")
                .entrySet()) {
            Files.writeString(directory.resolve(sample.getKey()), sample.getValue());
        }
    }

    /** Runs in the directory of the samples. */
    public static void main(String[] none) throws Exception {
        SoftAssertions all = new SoftAssertions();
        Path endless = Path.of("/dev/zero");
        for (String[] row : rows(READERS)) {
            int limit = Integer.parseInt(row[1]) << 10;
            all.assertThat(run(row[3], endless))
                    .as("endless: " + row[3])
                    .startsWith("refused")
                    .containsPattern(TOO_LONG);
            all.assertThat(run(row[3], filled(row[2], BLANK_LINE, limit + 1)))
                    .as("above: " + row[3])
                    .startsWith("refused")
                    .containsPattern(TOO_LONG);
            if (!row[2].isEmpty()) {
                all.assertThat(run(row[3], filled(row[2], BLANK_LINE, limit)))
                        .as("valid: " + row[3])
                        .startsWith("done");
            }
            all.assertThat(run(row[3], filled("", "a\n", limit)))
                    .as("short lines: " + row[3])
                    .doesNotStartWith("crashed")
                    .doesNotContainPattern(TOO_LONG);
        }
        for (String[] row : rows(STREAMS)) {
            all.assertThat(run(row[2], endless))
                    .as(row[2])
                    .startsWith("refused")
                    .contains(row[1]);
        }
        String till = "tab accept club/founder.wallet";
        all.assertThat(run(till, filled("", "a", 1 << 20))).contains("has refused 1 line");
        all.assertThat(run(till, filled("", "a", (1 << 20) + 1))).containsPattern(TOO_LONG);
        Stream<String> hashes = IntStream.range(0, BlockedTorrents.ENTRIES_MAX)
                .mapToObj(number -> HexFormat.of().toHexDigits(number).repeat(5));
        Path list = Path.of("blocklist");
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(list))) {
            hashes.forEach(out::println);
        }
        all.assertThat(run("TRACKER --blocklist IN", list)).startsWith("done");
        Files.writeString(list, "f".repeat(40), StandardOpenOption.APPEND);
        all.assertThat(run("TRACKER --blocklist IN", list))
                .startsWith("refused")
                .contains("at most");
        readRoots(all, endless);
        all.errorsCollected().forEach(error -> System.out.println(error.getMessage()));
        System.exit(all.errorsCollected().isEmpty() ? 0 : 1);
    }

    private static void readRoots(SoftAssertions all, Path endless) throws Exception {
        Method reader = Class.forName("org.kindling.peer.shell.acme.CertificateAuthority")
                .getDeclaredMethod("trusting", Path.class);
        reader.setAccessible(true);
        for (Path tooLong : List.of(endless, filled("fullchain.pem", BLANK_LINE, (1 << 20) + 1))) {
            all.assertThatThrownBy(() -> reader.invoke(null, tooLong)).hasStackTraceContaining("is no PEM file");
        }
        all.assertThat(reader.invoke(null, filled("fullchain.pem", BLANK_LINE, 1 << 20)))
                .isNotNull();
    }

    private static List<String[]> rows(String table) {
        return table.lines().map(line -> line.split("; ", -1)).toList();
    }

    private static Path filled(String sample, String filling, int bytes) throws IOException {
        String start = sample.isEmpty() ? "" : Files.readString(Path.of(sample), ISO_8859_1);
        Path file = Path.of("input").toAbsolutePath();
        PrivateFiles.write(
                file,
                (start + filling.repeat(bytes / filling.length() + 1))
                        .substring(0, bytes)
                        .getBytes(ISO_8859_1));
        return file;
    }

    /** The outcome in one word, and stderr. A service is stopped once it is ready. */
    private static String run(String line, Path input) throws Exception {
        String[] words = line.replace("TRACKER", "tracker --listen 127.0.0.1:0 --json")
                .replace("SIGN", "--network club --nonce 0")
                .replace("ADMIN", "--admin-key club/founder.wallet --data me")
                .replace("NEW", "new-" + System.nanoTime())
                .replace("API", System.getProperty("API"))
                .replace("PRINT", System.getProperty("PRINT"))
                .split(" ", -1);
        Arrays.setAll(words, at -> words[at].replace("IN", input.toString()));

        try (InputStream in = new BufferedInputStream(new FileInputStream(input.toFile()))) {
            System.setIn(in);
            Kindling command = InJvm.start(Path.of(""), words);
            Kindling.Said said = line.startsWith("TRACKER") ? command.interrupt() : command.end();

            boolean hasCrashed = said.exitCode() < 0 || said.err().contains("internal error");
            return (hasCrashed ? "crashed" : said.exitCode() == 0 ? "done" : "refused") + ": "
                    + Printable.of(said.err(), 600);
        }
    }
}
