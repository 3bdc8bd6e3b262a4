package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.WalletLink;

/**
 * The wallets of some histories, which the tests of the JavaScript client verify, too. {@code -Dkindling.record=true}
 * records them again. Rationale for a stored file: blocks change with every change in the timing of a peer.
 */
final class RecordedProofsStory {

    private static final Path FILE = Path.of("../../shared-protocol/web/src/test/resources/club-proofs.json");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<ClubHistory> HISTORIES = List.of(
            SmallClubsStory.history(1, Voting.Stall.WAIT, 1, "appoint pay demote"),
            SmallClubsStory.history(2, Voting.Stall.WAIT, 1, "remove"),
            SmallClubsStory.history(3, Voting.Stall.OPERATOR, 1, "lose"),
            SmallClubsStory.history(2, Voting.Stall.LEAK, 1, "lose"));

    private record Recording(List<Case> cases) {}

    private record Case(String name, String link, long nowMillis, List<Offer> proofs) {}

    private record Offer(String proof, String verdict, String block) {}

    @Test
    void theVerifierRepeatsTheRecordedVerdicts() throws Exception {
        if (Boolean.getBoolean("kindling.record")) {
            record();
        }
        List<Case> cases = JSON.readValue(FILE.toFile(), Recording.class).cases();

        assertThat(cases).flatMap(Case::proofs).map(Offer::verdict).containsOnly("accepted", "refused");
        for (Case wallet : cases) {
            assertThat(verdicts(wallet))
                    .as(wallet.name())
                    .isEqualTo(wallet.proofs().stream().map(Offer::verdict).toList());
        }
    }

    private static List<String> verdicts(Case wallet) throws MalformedException, ProofRefused {
        Trust trust =
                WalletLink.parse(wallet.link()).trust(decoded(wallet.proofs().get(0)));
        List<String> verdicts = new ArrayList<>();
        for (Offer offer : wallet.proofs()) {
            try {
                trust = trust.verify(decoded(offer), SignatureRule.best()).next();
                verdicts.add("accepted");
            } catch (ProofRefused e) {
                verdicts.add("refused");
            }
        }
        return verdicts;
    }

    private static LedgerProof decoded(Offer offer) throws MalformedException {
        return ProofCodec.decode(Base64.getDecoder().decode(offer.proof()));
    }

    private static void record() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (ClubHistory history : HISTORIES) {
            HistoryRun run = new HistoryRun(history);
            assertThat(run.execute().broken()).as(history.replay()).isEmpty();
            for (VerifierCase wallet : run.verifierCases()) {
                cases.add(new Case(
                        wallet.name() + " in " + history.replay(),
                        wallet.link().text(),
                        wallet.nowMillis(),
                        wallet.offers().stream()
                                .map(RecordedProofsStory::encoded)
                                .toList()));
            }
        }
        Files.writeString(FILE, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(new Recording(cases)) + "\n");
    }

    private static Offer encoded(VerifierCase.Offer offer) {
        return new Offer(
                Base64.getEncoder().encodeToString(ProofCodec.encode(offer.proof())),
                offer.isAccepted() ? "accepted" : "refused",
                offer.proof().header().id().hex());
    }
}
