package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/** Paths against roots that are computed as the section "State" of the ledger rules defines them. */
final class AccountPathTest {
    private static final Address ASKED = Samples.address(1);

    private static boolean bit(Address address, int depth) {
        return new BigInteger(1, address.stateKey().toArray()).testBit(255 - depth);
    }

    private static List<Hash> siblings(int count) {
        return IntStream.range(0, count).mapToObj(Samples::hash).toList();
    }

    private static Hash root(Hash end, List<Hash> siblings) {
        Hash hash = end;
        for (int depth = siblings.size() - 1; depth >= 0; depth--) {
            byte[] sibling = siblings.get(depth).toArray();
            hash = bit(ASKED, depth)
                    ? Hash.tagged(Domain.STATE_NODE, sibling, hash.toArray())
                    : Hash.tagged(Domain.STATE_NODE, hash.toArray(), sibling);
        }
        return hash;
    }

    @Test
    void anEmptySubtreeAtAnyDepthProvesAbsence() {
        List<Hash> longest = siblings(256);

        assertThat(new AccountPath(ASKED, longest, Optional.empty()).verify(root(Hash.ZERO, longest)))
                .contains(Account.EMPTY);
        assertThatIllegalArgumentException().isThrownBy(() -> new AccountPath(ASKED, siblings(257), Optional.empty()));
    }

    @Test
    void theLeafOfAnotherAddressProvesAbsenceOnlyWhereBothKeysLead() {
        AccountPath.Leaf other = new AccountPath.Leaf(Samples.address(2), ProofSamples.ACCOUNT);
        int shared = (int) IntStream.range(0, 256)
                .takeWhile(depth -> bit(ASKED, depth) == bit(other.address(), depth))
                .count();
        Function<List<Hash>, Optional<Account>> verified =
                siblings -> new AccountPath(ASKED, siblings, Optional.of(other)).verify(root(other.hash(), siblings));

        assertThat(verified.apply(siblings(shared))).contains(Account.EMPTY);
        assertThat(verified.apply(siblings(shared + 1))).isEmpty();
    }
}
