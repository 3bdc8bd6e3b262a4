package org.kindling.client.partner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.proof.LedgerProof;

/** Reads the name in a line of the list of members: its length, then a key and the name, six bytes in each entry. */
final class ListedName {
    private static final int WORD_BYTES = 6;
    private static final int BYTES_MAX = (LedgerProof.ACCOUNTS_MAX - 1) * WORD_BYTES;

    private ListedName() {}

    /** A state, of the own ledger or of another one. */
    interface Entries {
        Map<Address, Account> read(List<Address> addresses) throws IOException;
    }

    /** As it is stored; empty text if the account has none. */
    static String of(Address account, Entries state) throws IOException {
        Address first = EntryKind.LISTING.at(account, 0);
        long length = number(state.read(List.of(first)), first);
        if (length <= PublicKey.SIZE || length > BYTES_MAX) {
            return "";
        }
        byte[] line = new byte[(int) length];
        int skipped = PublicKey.SIZE / WORD_BYTES;
        List<Address> words = IntStream.rangeClosed(skipped + 1, (line.length + WORD_BYTES - 1) / WORD_BYTES)
                .mapToObj(word -> EntryKind.LISTING.at(account, word))
                .toList();
        Map<Address, Account> entries = state.read(words);
        for (int i = 0; i < words.size(); i++) {
            int from = (skipped + i) * WORD_BYTES;
            long word = number(entries, words.get(i));
            for (int at = Math.min(line.length, from + WORD_BYTES) - 1; at >= from; at--, word >>>= Byte.SIZE) {
                line[at] = (byte) word;
            }
        }
        return new String(line, PublicKey.SIZE, line.length - PublicKey.SIZE, StandardCharsets.UTF_8);
    }

    static long number(Map<Address, Account> entries, Address entry) throws IOException {
        Account found = entries.get(entry);
        if (found == null) {
            throw new IOException("the peer has left an entry out of its proof; nothing was signed");
        }
        return found.nonce();
    }
}
