package org.kindling.peer.shell.pledge;

import java.util.function.Function;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.kindling.peer.shell.disk.Registers;

/**
 * The pledges of the indexed chain. Thread-safe.
 *
 * @deprecated read {@code /v1/tabs} and {@code /v1/partners}
 */
@Deprecated
public final class IndexedPledges {
    private final IndexedRegister<PledgeRegister> register = new Registers().pledges();

    /** @param query must not keep the register */
    public <T> T read(Index index, Function<PledgeRegister, T> query) {
        return register.read(index, query);
    }
}
