package org.kindling.peer.shell.pledge;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/** The pledges of the indexed chain. Each block is read once, unless the chain changes its branch. Thread-safe. */
public final class IndexedPledges {
    private PledgeRegister register = new PledgeRegister();

    /** The last block that had an act. */
    private Height height = Height.GENESIS;

    private Hash block = Hash.ZERO;

    /**
     * The register ends before a block that cannot be read, which the index then reports.
     *
     * @param query must not keep the register
     */
    public synchronized <T> T read(Index index, Function<PledgeRegister, T> query) {
        if (!height.isGenesis() && !index.contains(height, block)) {
            register = new PledgeRegister();
            height = Height.GENESIS;
            block = Hash.ZERO;
        }
        for (List<Excerpt> next = after(index); !next.isEmpty(); next = after(index)) {
            for (Excerpt excerpt : next) {
                BlockHeader header = excerpt.header();
                excerpt.transactions().forEach(each -> register.add(each.transaction(), header));
                height = header.height();
                block = header.id();
            }
        }
        return query.apply(register);
    }

    /** The id of the last block with an act, as of the latest {@link #read}. It changes whenever the register does. */
    synchronized Hash lastBlock() {
        return block;
    }

    private List<Excerpt> after(Index index) {
        return index.excerpts(height.next(), Set.of(EntryKind.PLEDGES.at()));
    }
}
