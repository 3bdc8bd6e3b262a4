package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kindling file}, and what other commands do with files. */
final class FilesIT {
    @TempDir
    private Path directory;

    @Test
    void aClubAddsCopiesProvesRemovesAndErasesItsFiles() throws IOException {
        write("minutes.txt", "The club meets on Mondays.");
        write("forged.txt", "The club meets on Sundays.");
        write("photos/cafe.txt", "coffee");
        write("photos/empty.txt", "");
        try (TestNetwork club = Networks.club(directory)) {
            String payment = club.me()
                    .run("wallet send ~/club/founder.wallet --to founder=5")
                    .text();
            club.play("""
                    me$ doctor
                    exit: 1
                    no out: files
                    me$ file add ~/club/founder.wallet ~/minutes.txt --copies 1 --timeout 0
                    exit: 3
                    out: 1, only here … minutes.txt
                    err: not stored elsewhere yet … 0 of 1 checked copies … no other peer is linked
                    me$ status
                    out: files     1 file with 26 bytes … fewer than 2 copies: 'minutes.txt'
                    me$ doctor
                    exit: 1
                    out: 'minutes.txt' … kindling backup
                    me$ file add ~/club/founder.wallet ~/photos --payment %s
                    out: photos/cafe.txt … photos/empty.txt
                    me$ tx %s
                    out: file … 'photos/cafe.txt', 6 bytes
                    me$ wallet history ~/club/founder.wallet
                    out: 'photos/cafe.txt', 'photos/empty.txt'
                    """, payment, payment);
            club.join("Anna");
            String fingerprint = club.me().status().at("/network/fingerprint").asText();
            club.play("""
                    me$ file add ~/club/founder.wallet ~/minutes.txt --copies 1 --wait final
                    err: listed already … stored here and on 1 other peer, checked
                    Anna$ file get minutes.txt --to ~/inbox
                    Anna$ file remove ~/Anna minutes.txt
                    exit: 4
                    err: only its owner or an administrator
                    me$ prove ~/inbox/minutes.txt --proof ~/minutes.proof
                    $ verify ~/minutes.proof ~/minutes.txt --fingerprint %s
                    out: verified final … adds     'minutes.txt', 26 bytes … document is the file 'minutes.txt' … time
                    $ verify ~/minutes.proof ~/forged.txt --fingerprint %s
                    exit: 5
                    me$ file get --all --to ~/archive
                    out: minutes.txt … receipts … cafe.txt
                    me$ file remove ~/club/founder.wallet minutes.txt
                    out: removed, erased on
                    me$ file restore ~/club/founder.wallet minutes.txt
                    me$ backup ~/copy
                    err: includes the files
                    me$ file remove ~/club/founder.wallet minutes.txt --now
                    out: erased
                    err: stay in the ledger
                    me$ file get minutes.txt --to ~/late
                    exit: 4
                    err: is erased
                    """, fingerprint, fingerprint);
            assertThat(directory.resolve("inbox/minutes.txt")).hasContent("The club meets on Mondays.");
            assertThat(directory.resolve("archive/receipts/" + payment.substring(0, 8) + "/photos/empty.txt"))
                    .isEmptyFile();
        }
    }

    @Test
    @Tag("processes")
    void whatCannotWorkIsRefusedBeforeSigning() throws IOException {
        write("a.txt", "first");
        write("new/a.txt", "second");
        write("large.txt", "x".repeat(3_000));
        try (TestNetwork club = Networks.club(directory)) {
            TestPeer anna = club.join("Anna");
            anna.stop();
            anna.start("--file-quota 8KiB");
            club.awaitContact("Anna", "synced");
            club.play("""
                    $ wallet new ~/stranger.wallet
                    me$ file add ~/stranger.wallet ~/a.txt
                    exit: 4
                    err: no member's wallet; nothing was signed
                    me$ file add ~/club/founder.wallet ~/a.txt --payment %s
                    exit: 4
                    err: knows no payment
                    me$ file add ~/club/founder.wallet ~/a.txt --request 12345678
                    exit: 4
                    err: no request
                    Anna$ file add ~/Anna ~/large.txt
                    exit: 4
                    err: share … nothing was sent … --file-share
                    $ file add ~/club/founder.wallet ~/a.txt --api %s
                    exit: 2
                    err: --token-file
                    me$ file list --all
                    err: there are no files
                    """, "1".repeat(64), club.me().api().base());
            club.play("""
                    me$ file add ~/Anna ~/large.txt
                    me$ file add ~/Anna ~/a.txt --copies 1
                    me$ file add ~/Anna ~/large.txt --copies 1 --timeout 0
                    exit: 3
                    err: 1 linked peer could store it, but has no room
                    """);
            anna.await(
                    "it names the full share",
                    status -> status.at("/files/problem").isObject());
            club.play("""
                    Anna$ status
                    out: exceed their share
                    me$ file add ~/Anna ~/new/a.txt
                    err: an earlier file of the same name stays
                    me$ file get a.txt --to ~/inbox
                    exit: 2
                    err: means 2 files … by Anna, 5 bytes … by Anna, 6 bytes
                    me$ file add ~/Anna ~/a.txt --name .profile
                    me$ file get .profile
                    exit: 4
                    err: --to DIR
                    me$ file get --all --to ~/new
                    exit: 4
                    err: exists with other content … --overwrite
                    me$ file get --all --to ~/new --overwrite
                    out: a.txt … a (
                    """);
            anna.stop();
            anna.start("--file-quota 8KiB --file-share 8KiB");
            club.play("me$ file add ~/Anna ~/large.txt --copies 1");
        }
    }

    @Test
    @Tag("processes")
    void sharedAccountsCosignAndAnErasureNeedsEnoughAdministrators() throws IOException {
        write("a.txt", "first");
        try (TestNetwork club = Networks.club(directory, "--admins 3")) {
            club.join("Anna");
            String request = club.me()
                    .run("request new ~/club/founder.wallet 1 Anna --wait final --json")
                    .json()
                    .at("/requests/0")
                    .asText();
            club.play(
                    """
                    $ wallet new ~/new.wallet
                    me$ wallet set-keys ~/Anna --signer ~/new.wallet --wait final
                    me$ file add ~/Anna ~/a.txt
                    exit: 4
                    err: does not sign for Anna
                    me$ file add ~/new.wallet ~/a.txt --name bill.txt --request %s
                    out: Anna … bill.txt
                    me$ wallet set-keys ~/new.wallet --account Anna --signer ~/new.wallet --signer ~/me --needed 2 --wait final
                    me$ file add ~/new.wallet ~/a.txt --save ~/record.tx
                    err: wallet cosign … not added yet
                    me$ wallet cosign ~/me ~/record.tx --wait final
                    err: adds     'a.txt'
                    me$ file add ~/new.wallet ~/a.txt --copies 1
                    err: listed already
                    me$ file remove ~/club/admin-2.wallet a.txt --now
                    exit: 3
                    err: the same bytes stay on the peers as 'bill.txt' … not erased until 1 more administrator
                    no err: may count
                    $ wallet new ~/second.wallet
                    me$ wallet set-keys ~/club/admin-2.wallet --signer ~/second.wallet --wait final
                    me$ member promote ~/second.wallet --role admin ADMINS --wait final
                    me$ member promote ~/club/admin-2.wallet --role member ADMINS --wait final
                    me$ file remove ~/second.wallet a.txt --now
                    exit: 3
                    no err: nothing was signed
                    me$ file remove ~/second.wallet a.txt --now
                    exit: 3
                    err: nothing was signed
                    no err: continues
                    me$ file remove ~/club/admin-3.wallet a.txt --now
                    out: erased
                    me$ file get --request %s --to ~/inbox
                    """.replace("ADMINS", "--admin-key ~/club/founder.wallet --admin-key ~/club/admin-3.wallet"),
                    request.substring(0, 8),
                    request);
            assertThat(directory.resolve("inbox/bill.txt")).hasContent("first");
        }
    }

    @Test
    void aFounderWithoutAnAccountIsToldHowToErase() throws IOException {
        write("a.txt", "first");
        try (TestNetwork club = Networks.club(directory, "")) {
            club.join("Anna");
            club.play("""
                    me$ file add ~/Anna ~/a.txt
                    me$ treasury signers ~/club/founder.wallet Anna --needed 1 --wait final
                    me$ file remove ~/club/founder.wallet a.txt --now
                    exit: 4
                    err: has no other account … member promote NAME --role admin --admin-key
                    admin@me$ member promote Anna --role admin --wait available:1
                    me$ file remove ~/Anna a.txt --now
                    out: erased
                    """);
        }
    }

    @Test
    @Tag("processes")
    void aBackupRestoresFilesAndAForkTakesThemAlongAsItSays() throws Exception {
        write("minutes/2027.txt", "The club meets on Mondays.");
        try (TestNetwork club = Networks.club(directory)) {
            club.play("""
                    me$ file add ~/club/founder.wallet ~/minutes --wait final
                    me$ backup ~/lean --no-files
                    err: no contents of files
                    me$ backup ~/whole
                    me$ network export ~/club.kindling
                    err: lacks their contents
                    me$ network fork next --out ~/next
                    out: 1 file; receipts belong … kindling file get --all --documents --to documents … documents/.
                    """);
            club.me().stop();
            club.peer("whole")
                    .start()
                    .await(
                            "it has the file",
                            status -> status.at("/files/whole").asInt() == 1);
            assertThat(directory.resolve("lean/files")).doesNotExist();

            club.peer("forked").serve("--network ~/next --validator ~/next/validator-1.wallet");
            club.peer("forked")
                    .await(
                            "it is a member",
                            status -> status.at("/membership/role").asText().equals("member"));
            club.play("""
                    whole$ file get --all --documents --to ~/documents
                    forked$ file add ~/next/founder.wallet ~/documents/.
                    forked$ file get minutes/2027.txt --to ~/inbox
                    """);
            assertThat(directory.resolve("inbox/minutes/2027.txt")).hasContent("The club meets on Mondays.");
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
