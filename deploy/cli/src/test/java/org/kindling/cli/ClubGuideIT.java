package org.kindling.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.status.StatusAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** One club goes through the pages of the club's guide, from docs/treasurer.md on. */
@Tag("processes")
@ExtendWith(Noon.class)
final class ClubGuideIT {
    private static final String WALLETS = "0.0.0.0:8080";

    @TempDir
    private Path directory;

    @AutoClose
    private Manual manual;

    private KindlingClient laptop;

    @Test
    void everyCommandPrintsWhatItsPageShows() throws Exception {
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        manual = new Manual(directory)
                .replace(WALLETS, "127.0.0.1:" + FreePort.take())
                .replace("2027-01-15;", today + ";")
                .replace(
                        "--last 2027-12-31",
                        "--last " + today.withDayOfMonth(1).plusYears(1).minusDays(1))
                .replace("--until 2027-12-31", "--until " + today.plusDays(364))
                .replace("prove contract.pdf", "prove contract.pdf --proof contract.pdf.proof")
                .placeholder("LINK", "(http://\\S+#\\S+)")
                .placeholder("ID", "\\b([0-9a-f]{64})\\b")
                .placeholder("REQUEST", "(?m)(?:^|order |request (?:pay \\S+ )?)([0-9a-f]{8,})\\b")
                .placeholder("FINGERPRINT", "fingerprint\\W+([0-9a-f]{64})")
                .placeholder("CHEQUE", "(?m)^(\\S{80,})$")
                .placeholder("TEXT", "(?m)^(\\S{80,})$")
                .before("kindling ", this::awaitQuiet)
                .before("verify", () -> manual.run("status --json"));
        Files.writeString(directory.resolve("contract.pdf"), "contract");
        Files.writeString(directory.resolve("minutes.pdf"), "minutes\n".repeat(6000));

        keepsBooks();
        servesMembers();
        paysOtherLedgers();
        changesKeysAndRules();
    }

    private void keepsBooks() throws Exception {
        manual.play("treasurer.md", "The first month");
        admit("Ben", "club", "");
        admit("Cleo", "club", "");
        manual.run("treasury deposit club/founder.wallet --to Ben=50 --reference cash");
        manual.play("payments.md");
        manual.play("books.md", "The treasury", "Credit", "Requests", "Dues", "The next treasurer");
        manual.play("lists.md");
        manual.play("statements.md");
    }

    private void servesMembers() throws Exception {
        admit("Emil", "club", "");
        manual.run("treasury deposit club/founder.wallet --to Emil=15 --reference cash");
        manual.run("treasury deposit club/founder.wallet --to Ben=5000 --reference cash");
        manual.play("treasurer.md", "A wrong booking", "A member has left or died", "A member without a phone");
        manual.play("members.md", "Invitations");
        // In this JVM, the name of an existing file would become its path.
        manual.before("file get", () -> Files.delete(directory.resolve("minutes.pdf")));
        manual.play("files.md", "Add and get", "Rent");
        manual.play("files.md", "Remove");
        manual.play("members.md", "Listing, renaming and removing", "Appointing validators");
        manual.stop("dora");
        manual.play("members.md", "A new secret");
        admit("Finn", "club", "");
        manual.run("treasury deposit club/founder.wallet --to Finn=8 --reference cash");
        manual.play("books.md", "Standing orders", "A member leaves");
        admit("Bar", "club", "");
        manual.play("tabs.md");
    }

    private void paysOtherLedgers() throws Exception {
        manual.run("init rowing --unit EUR --data boathouse --public-listen 127.0.0.1:" + FreePort.take());
        admit("Rita", "rowing", " --data boathouse");
        manual.replace(WALLETS, "127.0.0.1:" + FreePort.take())
                .before(
                        "Rita@rowing",
                        () -> Patience.until("both sides are open", () -> isOpen("") && isOpen(" --data boathouse")))
                .before("--to Ben=8", () -> admit("Ben", "camp", " --data camp/data"))
                .play("partners.md");
        manual.stop("boathouse");
        manual.stop("camp/data");
    }

    private boolean isOpen(String peer) throws Exception {
        return manual.run("partner list" + peer).lines().anyMatch(line -> line.endsWith("partner, open"));
    }

    private void changesKeysAndRules() throws Exception {
        admit("Choir", "club", "");
        manual.run("wallet new ben-2.wallet");
        manual.play("rules.md", "Settings");
        manual.play("books.md", "Two signatures");
        manual.play("keys.md");
        manual.play("rules.md", "Forking a network");
    }

    /** @param peer the option that names it; empty for the club's */
    private void admit(String name, String network, String peer) throws Exception {
        String wallet = (peer.isEmpty() ? "" : network + "/") + name.toLowerCase(Locale.ROOT) + ".wallet";
        manual.run("wallet new " + wallet);
        manual.run("invite create --admin-key " + network + "/founder.wallet --name " + name + peer);
        manual.run("wallet join " + wallet + " kindling:… --wait final" + peer);
    }

    /** A reader types the next command only after the last one has taken effect. */
    private void awaitQuiet() throws Exception {
        if (laptop == null) {
            try (Stream<Path> found = Files.find(directory, 3, (file, attributes) -> file.endsWith("api.url"))) {
                for (Path file : found.toList()) {
                    laptop = KindlingClient.connect(file.getParent());
                }
            }
        } else {
            Patience.until("the club rests", () -> {
                StatusAnswer status = laptop.peer().status();
                return status.waiting() == 0
                        && status.rules().orElseThrow().restsUntil().isPresent();
            });
        }
    }
}
