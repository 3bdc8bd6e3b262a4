package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.internal.LetterPart;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ProofCodec;

/** A camp without a connection makes 10,000 payments, and one letter brings them to a parent with two validators. */
@Tag("bench")
class CheckedChildBench {
    private static final int PAYMENTS = 10_000;
    private static final int PAYERS = 4;

    @TempDir
    private Path directory;

    @Test
    void theParentTakesABacklog() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna")) {

            club.play("me$ child create camp ~/club/founder.wallet --out ~/camp --checked");
            pay(club, club.peer("camp/data").start("--validator ~/camp/validator-1.wallet"));
            club.play("$ partner carry club --save ~/backlog --data ~/camp/data");
            club.peer("camp/data").stop();
            club.join("second", "validator");
            byte[] letter = Files.readAllBytes(Path.of(club.path("backlog")));
            KindlingClient parent = KindlingClient.connect(club.me().directory());
            Wallet anna = Wallet.of(club.keyPair(club.path("anna.wallet")));
            List<Long> before = new ArrayList<>();
            List<Long> during = new ArrayList<>();
            while (before.size() < 6) {
                before.add(millisUntilFinal(parent, anna));
            }

            long height = club.me().height();
            long begun = System.nanoTime();
            LetterPart.post(parent.peer(), letter);
            while (parent.partners().get("camp").payments().orElseThrow() < PAYMENTS) {
                during.add(millisUntilFinal(parent, anna));
                assertThat(during)
                        .as("payments in the parent while the backlog is entered")
                        .hasSizeLessThan(300);
            }
            long millis = (System.nanoTime() - begun) / 1_000_000;

            List<JournalPage> pages = Letter.decode(letter).evidence().pages();
            System.out.printf(
                    Locale.ROOT,
                    "backlog: %d payments, a letter of %d bytes, %d reports in %d ms and %d blocks; a payment in the parent is final after %s, before after %s%n",
                    PAYMENTS,
                    letter.length,
                    pages.size(),
                    millis,
                    club.me().height() - height,
                    summary(during),
                    summary(before.subList(1, before.size())));
            printReport(club, parent);
        }
    }

    private static void pay(TestNetwork club, TestPeer camp) throws Exception {
        KindlingClient child = KindlingClient.connect(camp.directory());
        List<Wallet> payers = new ArrayList<>();
        for (int number = 0; number < PAYERS; number++) {
            String file = club.path(number + ".wallet");
            club.play("$ wallet new %s", file);
            payers.add(Wallet.of(club.keyPair(file)));
            club.play("$ member promote %s --role member --admin-key ~/camp/founder.wallet --data ~/camp/data", file);
            club.play(
                    "me$ wallet send ~/club/founder.wallet --to %s@camp=10000 --wait final",
                    child.address(payers.get(number)));
        }
        ChildrenIT.carry(club);
        List<CompletableFuture<Receipt>> sent = IntStream.range(0, PAYMENTS)
                .mapToObj(number -> child.payAsync(
                        payers.get(number % PAYERS), child.address(payers.get((number + 1) % PAYERS)), 250))
                .toList();
        for (CompletableFuture<Receipt> last : sent.subList(PAYMENTS - PAYERS, PAYMENTS)) {
            child.awaitFinal(last.get().id());
        }
    }

    private static long millisUntilFinal(KindlingClient parent, Wallet payer) throws IOException {
        long begun = System.nanoTime();
        parent.awaitFinal(parent.pay(payer, parent.address(payer), 1).id());
        return (System.nanoTime() - begun) / 1_000_000;
    }

    private static void printReport(TestNetwork club, KindlingClient parent) throws Exception {
        Address collector = Address.of(
                new Pledge(parent.partners().get("camp").id()).collector().publicKey());
        String id = club.me()
                .read("/v1/accounts/" + collector.text(club.spec().addressPrefix()) + "/history")
                .at("/lines/9/id")
                .asText();
        TransactionBody body = ProofCodec.decode(parent.peer()
                        .call(PeerRoutes.PROOF.at().with("transactions", id).with("with", "books")))
                .transactions()
                .get(0)
                .body();
        PledgeAct.Report report =
                (PledgeAct.Report) Payloads.pledgeAct(body.payload()).orElseThrow();
        List<Long> checks = new ArrayList<>();
        while (checks.size() < 9) {
            long begun = System.nanoTime();
            assertThat(Evidence.proves(report, SignatureRule.best())).isTrue();
            checks.add((System.nanoTime() - begun) / 1_000_000);
        }
        System.out.printf(
                Locale.ROOT,
                "report: %d payments, %d bytes, verified in %s%n",
                Evidence.journal(report).size(),
                body.sign(report.pledge().collector()).sizeBytes(),
                summary(checks));
    }

    private static String summary(List<Long> millis) {
        return millis.stream().sorted().toList().get(millis.size() / 2) + " ms (at worst " + Collections.max(millis)
                + ")";
    }
}
