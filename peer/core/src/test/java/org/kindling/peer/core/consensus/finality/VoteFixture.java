package org.kindling.peer.core.consensus.finality;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/** Validators of equal weight, and votes with invalid signatures, which are not checked here. */
final class VoteFixture {
    static final NetworkId NETWORK = new NetworkId(hash(99));
    private static final Signature ANY = new Signature(Bytes.wrap(new byte[Signature.SIZE]));

    /** Three operators, two of which must sign. */
    static final List<KeyPair> OPERATORS = Stream.of(1, 2, 3)
            .map(number -> KeyPair.fromSeed(hash(number).bytes()))
            .sorted(Comparator.comparing(KeyPair::publicKey))
            .toList();

    private VoteFixture() {}

    static Hash hash(int number) {
        return Hash.sha256(new byte[] {(byte) (number >> 8), (byte) number});
    }

    static PublicKey key(int number) {
        return new PublicKey(hash(1_000 + number).bytes());
    }

    static List<PublicKey> keys(int count) {
        List<PublicKey> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(key(i));
        }
        return keys;
    }

    static VotingRules rules(int interval, Voting.Stall stall) {
        Voting.Operators operators = stall == Voting.Stall.OPERATOR
                ? new Voting.Operators(
                        2, OPERATORS.stream().map(KeyPair::publicKey).toList())
                : Voting.Operators.NONE;
        return new VotingRules(NETWORK, 1, interval, stall, operators);
    }

    static Electorate electorate(int count) {
        return Electorate.of(validators(count, 100));
    }

    static Validators validators(int count, long weight) {
        Map<PublicKey, Long> weights = new LinkedHashMap<>();
        keys(count).forEach(key -> weights.put(key, weight));
        return Validators.of(weights);
    }

    static Checkpoint checkpoint(long slot, int block) {
        return new Checkpoint(Slot.of(slot), hash(block));
    }

    /** The same vote under another rule branch. */
    static Vote underOtherRules(Vote vote) {
        return new Vote(new Vote.Content(NETWORK, 2, vote.source(), vote.target()), vote.validator(), ANY);
    }

    static Vote vote(int validator, Checkpoint source, Checkpoint target) {
        return new Vote(new Vote.Content(NETWORK, 1, source, target), key(validator), ANY);
    }
}
