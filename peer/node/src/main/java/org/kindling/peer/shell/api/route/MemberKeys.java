package org.kindling.peer.shell.api.route;

import java.util.List;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** The keys of the present and former members in the index, which are read again only after a change of membership. */
public final class MemberKeys {
    private final NetworkSpec spec;
    private List<PublicKey> keys = List.of();
    private Height height = Height.GENESIS;
    private Hash block = Hash.ZERO;

    public MemberKeys(NetworkSpec spec) {
        this.spec = spec;
    }

    public synchronized List<PublicKey> in(Index index) {
        if (height.isGenesis()
                || !index.contains(height, block)
                || !index.nextWith(EntryKind.REGISTRY.at(), height.next()).isAbove(index.height())) {
            keys = new MemberHistory(spec, index).keys();
        }
        height = index.height();
        block = index.lastBlock().orElse(Hash.ZERO);
        return keys;
    }
}
