package org.kindling.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Signers;

final class MovingStateTest {
    @Test
    void aBlockBetweenAnyTwoEntriesGivesTheKeysBeforeOrAfterIt() {
        PublicKey first = key("11");
        Address account = Address.of(first);
        Preview before = new Preview(address -> new Account(Amount.ZERO, 0));
        before.setKeys(first, new AccountKeys(Signers.of(key("22")), 0));
        before.startRecovery(account, new KeyStatus.Pending(Signers.of(key("33")), 9));
        Preview after = new Preview(before);
        after.setKeys(first, new AccountKeys(Signers.of(key("44")), 0));
        List<UnaryOperator<StateView>> views = List.of(
                state -> state, state -> Preview.afterRecoveries(new Preview(state)), state -> Pauses.at(state, 1));

        for (UnaryOperator<StateView> view : views) {
            for (int reads = 0; reads < 70; reads++) {
                AtomicInteger left = new AtomicInteger(reads);
                StateView moving = view.apply(
                        new MovingState(address -> (left.getAndDecrement() > 0 ? before : after).account(address)));

                assertThat(List.of(moving.storedKeys(account), moving.storedKeys(account)))
                        .isSubsetOf(List.of(
                                view.apply(before).storedKeys(account),
                                view.apply(after).storedKeys(account)));
            }
        }
    }

    private static PublicKey key(String digits) {
        return new PublicKey(Bytes.fromHex(digits.repeat(PublicKey.SIZE)));
    }
}
