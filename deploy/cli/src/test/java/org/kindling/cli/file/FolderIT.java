package org.kindling.cli.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Kindling;
import org.kindling.cli.TestNetwork;
import org.kindling.protocol.file.Content;

/** What {@code file add} leaves out of a folder, and what {@code backup} misses. */
final class FolderIT {
    @TempDir
    private static Path directory;

    @AutoClose
    private static TestNetwork club;

    @BeforeAll
    static void found() throws IOException {
        club = TestNetwork.found(directory, "club", "--profile private --slot 500ms --quota 64KiB --unit EUR");
        club.me().start(club.asFounder() + " --public-listen 127.0.0.1:0");
        club.awaitRole("me", "member");
        club.me().awaitNewFinalBlock();
    }

    @Test
    void eachSecretIsFoundHoweverItWasSaved() throws IOException {
        write("names.csv", "Name\nAnna\n");
        club.play("""
        admin@me$ import members ~/names.csv --yes --save ~/sheet
        me$ network export ~/export
        """);
        CommandOutput words = club.run("wallet new ~/paper.wallet --words").ok();
        String link = club.me().run("wallet link").text();
        for (String secret : List.of(
                Files.readString(Path.of(club.founder())),
                words.err() + words.out(),
                club.me().admin("invite create --json").text(),
                link + " or " + club.me().admin("invite create --phone").text(),
                club.me().run("partner offer --limit 5").text(),
                "kindling-wallet:" + "ey".repeat(99))) {
            saved(secret)
                    .forEach((form, bytes) -> assertThat(search(bytes))
                            .as("%s of %s", form, secret)
                            .isPresent());
        }
        for (String file : List.of(
                "sheet",
                "export",
                "club/network.spec",
                "me/network.spec",
                "me/node.key",
                "me/api.token",
                "me/blocks.log")) {
            byte[] content = Files.readAllBytes(directory.resolve(file));
            assertThat(List.of(content, zipped(content)))
                    .as(file)
                    .allMatch(bytes -> search(bytes).isPresent());
        }
        for (String harmless : List.of(
                "",
                link,
                "rent, ".repeat(99),
                "kindling: no such file",
                club.me().run("member list --json").text(),
                club.me().run("status").text())) {
            saved(harmless)
                    .forEach((form, bytes) -> assertThat(search(bytes))
                            .as("%s of %s", form, harmless)
                            .isEmpty());
        }
    }

    @Test
    void aKeyIsFoundAcrossWindowsAndDamageFailsNoSearch() throws IOException {
        Random random = new Random(1);
        byte[] key = Files.readAllBytes(Path.of(club.founder()));
        byte[] large = new byte[2 << 20];
        random.nextBytes(large);
        assertThat(search(large)).isEmpty();
        System.arraycopy(key, 0, large, (1 << 20) - 40, key.length);
        assertThat(search(large)).contains(Secret.KEY);

        for (byte[] whole : saved("The club meets on Mondays.").values()) {
            for (int round = 0; round < 50; round++) {
                byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                boolean isArchive = whole[0] == 'P' || whole[0] == 0x1f;
                assertThat(search(damaged).filter(found -> !isArchive || found != Secret.UNSEARCHED))
                        .isEmpty();
            }
        }
    }

    @Test
    void aLongAttachmentIsSearchedToItsEndAndSoIsTheNext() throws IOException {
        byte[] noise = new byte[900_000];
        new Random(1).nextBytes(noise);
        byte[] key = Files.readAllBytes(Path.of(club.founder()));

        assertThat(search(mail(zipped(noise)))).isEmpty();
        assertThat(search(mail(zipped(noise), zipped(key)))).contains(Secret.KEY);
    }

    private static byte[] mail(byte[]... attachments) {
        return Arrays.stream(attachments)
                .map(each -> "Content-Transfer-Encoding: base64\r\n\r\n"
                        + Base64.getMimeEncoder().encodeToString(each) + "\r\n--part\r\n")
                .reduce("", String::concat)
                .getBytes(UTF_8);
    }

    @Test
    void anArchiveIsSearchedOrLeftOut() throws IOException {
        byte[] key = zipped(Files.readAllBytes(Path.of(club.founder())));
        byte[] streamedAndStored = key.clone();
        streamedAndStored[8] = 0;
        byte[] encrypted = key.clone();
        encrypted[6] |= 1;
        write("packed/all.tar.xz", "\3757zXZ\0");

        for (String packing : List.of("", "gz", "bzip2")) {
            assertThat(search(tar(key, packing))).as(packing).contains(Secret.KEY);
            assertThat(search(tar(zipped(new byte[9]), packing))).as(packing).isEmpty();
        }
        assertThat(List.of(streamedAndStored, encrypted, zipped(zipped(zipped(zipped(key))))))
                .allSatisfy(bytes -> assertThat(search(bytes)).contains(Secret.UNSEARCHED));
        club.play("""
        me$ file add ~/club/founder.wallet ~/packed
        err: all.tar.xz' … cannot be searched … --force
        exit: 4
        """);
    }

    @Test
    void secretsAndRemovedFilesStayOutAndABackupNamesWhatItLacks() throws Exception {
        write("office/team.jpg", "\377\330\377Exif\0\1\0\2\0\0\0\2N");
        write("office/unwanted.jpg", "\377\330\377Exif");
        write("office/draft.txt", "draft");
        Path copy = Files.copy(Path.of(club.founder()), directory.resolve("office/key.bak"));
        club.play("""
        me$ file add ~/club/founder.wallet ~/office
        exit: 4
        err: key.bak', which has a key … team.jpg' tells its readers the location … left out 1 file
        no err: unwanted.jpg' tells
        no out: key.bak
        me$ file add ~/club/founder.wallet ~/office/key.bak
        exit: 2
        me$ file remove ~/club/founder.wallet office/unwanted.jpg --now
        me$ file remove ~/club/founder.wallet office/draft.txt
        """);
        Files.delete(copy);
        write("office/new.txt", "new");
        club.play("""
        me$ file add ~/club/founder.wallet ~/office --json
        exit: 4
        out: office/new.txt … leftOut … draft.txt … unwanted.jpg
        err: "reason":"files-left-out"
        no err: this continues
        me$ file add ~/club/founder.wallet ~/office/draft.txt ~/office/unwanted.jpg
        exit: 4
        me$ file list
        no out: draft … unwanted
        me$ file add ~/club/founder.wallet ~/office --removed --wait final
        out: draft.txt … unwanted.jpg
        me$ file get office --to -
        exit: 2
        me$ backup ~/whole
        """);
        assertThat(Kindling.run(directory, "file", "get", "office/new.txt", "--to", "-", "--data", "me")
                        .out())
                .isEqualTo("new");

        Files.move(directory.resolve("me/files"), directory.resolve("unplugged"));
        Files.createDirectory(directory.resolve("me/files"));
        club.play("""
        me$ backup ~/hollow
        exit: 3
        err: missing: 'office/draft.txt' … 'office/team.jpg' … 'office/unwanted.jpg' … 'office/new.txt'
        hollow$ backup ~/stopped
        exit: 3
        err: missing: 'office/draft.txt' … another disk
        hollow$ backup ~/lean --no-files
        whole$ backup ~/again
        err: includes the files
        """);
    }

    @Test
    void aLargeFolderLeavesRoomToPayAndAHugeFileIsNotRead() throws IOException {
        for (int number = 100; number < 400; number++) {
            write("photos/" + "x".repeat(200) + number, "");
        }
        try (RandomAccessFile sparse = new RandomAccessFile(club.path("film"), "rw")) {
            sparse.writeBytes("\0\0\0\0ftyp");
            sparse.setLength(Content.BYTES_MAX);
        }
        club.play("""
        me$ wallet send ~/club/founder.wallet --to ~/me=500 --wait final
        me$ file add ~/me ~/film
        exit: 4
        err: no room for 64
        me$ file add ~/me ~/photos
        exit: 4
        err: left out: … x398' … x399' … of 300 files are stored … --fee 64
        me$ file add ~/me ~/photos
        exit: 4
        me$ file remove ~/me photos
        exit: 4
        err: left out: … files are changed
        me$ wallet send ~/me --to treasury=1 --reference Refund --wait final
        me$ file add ~/me ~/photos --fee 64 --removed
        out: x399
        """);
        assertThat(club.me()
                        .read("/v1/members/" + club.me().key())
                        .path("freeBytes")
                        .asLong())
                .isGreaterThan(5_000);
    }

    @Test
    void theAdviceForANameThatIsNotUtf8Works() throws Exception {
        shell("mkdir old && echo text >\"old/$(printf 'Caf\\351 100%%+.txt')\"");
        String advice = club.me().run("file add ~/club/founder.wallet ~/old").err();

        shell(advice.substring(advice.indexOf("mv -i")));

        shell("test -f 'old/Café 100%+.txt'");
    }

    private static void shell(String script) throws Exception {
        Files.writeString(directory.resolve("script"), script);
        assertThat(new ProcessBuilder("sh", "script")
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .as(script)
                .isZero();
    }

    private static Map<String, byte[]> saved(String text) throws IOException {
        byte[] plain = text.getBytes(UTF_8);
        byte[] document = zipped(("<w:t>" + text.replace(" ", "</w:t><w:t>") + "</w:t>").getBytes(UTF_8));
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(plain);
        }
        return new TreeMap<>(Map.of(
                "UTF-16",
                ("Notes\r\n" + text).getBytes(UTF_16),
                "no-break spaces",
                ("Grüße " + text).replace(' ', '\u00a0').getBytes(ISO_8859_1),
                "a quotation",
                ("Anna wrote:\n" + text.replaceAll("\\S{50}", "$0\n"))
                        .replace("\n", "\r\n> ")
                        .getBytes(UTF_8),
                "quoted-printable",
                ("Hello " + text)
                        .replace("=", "=3D")
                        .replaceAll(".{30}", "$0=\r\n")
                        .getBytes(UTF_8),
                "an attachment",
                ("Content-Transfer-Encoding: base64\r\n\r\n"
                                + Base64.getMimeEncoder().encodeToString(plain))
                        .getBytes(UTF_8),
                "RTF",
                ("{\\rtf1 " + text.replace(" ", "\\par ") + "}").getBytes(UTF_8),
                "a document in an archive",
                zipped(document),
                "gzip",
                gzip.toByteArray()));
    }

    private static byte[] tar(byte[] content, String packing) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(
                packing.isEmpty()
                        ? archive
                        : new CompressorStreamFactory().createCompressorOutputStream(packing, archive))) {
            tar.putArchiveEntry(new TarArchiveEntry("folder/"));
            tar.closeArchiveEntry();
            TarArchiveEntry entry = new TarArchiveEntry("folder/content");
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
        return archive.toByteArray();
    }

    private static byte[] zipped(byte[] content) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("empty"));
            zip.putNextEntry(new ZipEntry("content"));
            zip.write(content);
        }
        return archive.toByteArray();
    }

    private static Optional<Secret> search(byte[] content) {
        try {
            return SecretSearch.in(new ByteArrayInputStream(content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), content, ISO_8859_1);
    }
}
