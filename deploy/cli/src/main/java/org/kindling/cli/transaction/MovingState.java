package org.kindling.cli.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/** The state of a peer, which is read entry by entry while blocks arrive. */
public record MovingState(StateView head) implements StateView {
    private static final int ATTEMPTS = 10;

    @Override
    public Account account(Address address) {
        return head.account(address);
    }

    /** Rationale for comparing entries and not heads: over a slow link, a block arrives during each attempt. */
    @Override
    public <T> T atOnce(Function<StateView, T> read) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Map<Address, Account> seen = new LinkedHashMap<>();
            try {
                T value = read.apply(address -> seen.computeIfAbsent(address, head::account));
                if (isUnchanged(seen)) {
                    return value;
                }
            } catch (RuntimeException e) {
                if (e instanceof CommandFailed || isUnchanged(seen)) {
                    throw e;
                }
            }
        }
        throw new CommandFailed(ExitCode.NOT_READY, "the ledger keeps changing while it is read; repeat the command");
    }

    private boolean isUnchanged(Map<Address, Account> seen) {
        return seen.size() < 2
                || seen.entrySet().stream()
                        .filter(entry -> !entry.getKey().equals(EntryKind.CLOCK.at()))
                        .allMatch(entry ->
                                head.number(entry.getKey()) == entry.getValue().nonce());
    }
}
