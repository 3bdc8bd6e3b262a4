package org.kindling.peer.core.voting;

import java.util.List;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;

/** A validator of a resting network that runs without the others. */
final class LoneValidator {
    static final long DAY = 86_400_000;

    private LoneValidator() {}

    static NetworkSpec spec(int validators) {
        List<KeyPair> keys = Stream.of("node", "second")
                .limit(validators)
                .map(BlockFixture::key)
                .toList();
        return StakeChainFixture.spec(Voting.Stall.WAIT, keys).with(new RuleSet(RuleSet.SECOND_VERSION, 3_600_000));
    }

    static PeerFixture running(PeerFixture peer) {
        peer.agent = KnownVersion.addTo("other/1", RuleSet.LATEST_VERSION);
        peer.started().step(new Event.Instructed(new Instruction.StartMining()));
        return peer;
    }

    /** Runs it, and returns the blocks and the records of votes that it writes meanwhile. */
    static List<StoredEntry> signedWithin(int slots, PeerFixture peer) {
        int before = peer.written.size();
        for (int step = 0; step < 5 * slots; step++) {
            peer.pass(StakeChainFixture.SLOT_MILLIS / 5);
            peer.serve();
            peer.actions.clear();
        }
        return peer.written.stream()
                .skip(before)
                .filter(entry ->
                        entry instanceof StoredEntry.CheckedBlock || entry instanceof StoredEntry.ValidatorSigned)
                .toList();
    }

    /** Submits a transaction that was signed at this time, and is valid for a week. */
    static void pay(PeerFixture peer, long signedMillis) {
        NetworkSpec spec = peer.peer.view().spec();
        TransactionBody like =
                BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 1).body();
        peer.step(new Event.Submitted(
                new Token(1),
                new TransactionBody(
                                spec.id(),
                                spec.rulesId(),
                                like.sender(),
                                0,
                                like.fee(),
                                Height.of(signedMillis + 7 * DAY),
                                like.payload())
                        .sign(BlockFixture.ALICE)));
    }

    static List<Remedy.Kind> advice(PeerFixture peer) {
        return peer.peer.view().remedies().stream().map(Remedy::kind).toList();
    }
}
