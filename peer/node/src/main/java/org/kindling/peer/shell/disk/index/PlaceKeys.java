package org.kindling.peer.shell.disk.index;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/** The keys by which the index finds a transaction: its id, nonce, document and marks. Others may have the same. */
final class PlaceKeys {
    /** 2^64 divided by the golden ratio, which spreads the nonces of an account over all buckets. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private PlaceKeys() {}

    static void forEach(Transaction transaction, LongConsumer visitor) {
        visitor.accept(IndexTables.key(transaction.id()));
        visitor.accept(ofNonce(transaction.sender(), transaction.body().nonce()));
        Payloads.document(transaction.body().payload())
                .ifPresent(document -> visitor.accept(IndexTables.key(document)));
        for (MarkUse use : MarkUse.of(transaction)) {
            visitor.accept(ofMark(use.account(), use.mark()));
        }
    }

    static boolean include(Transaction transaction, long key) {
        List<Long> keys = new ArrayList<>();
        forEach(transaction, keys::add);
        return keys.contains(key);
    }

    static long ofNonce(Address sender, long nonce) {
        return IndexTables.key(sender) + SPREAD * nonce;
    }

    static long ofMark(Address account, Hash mark) {
        return IndexTables.key(EntryKind.BOOKED.at(account, mark));
    }
}
