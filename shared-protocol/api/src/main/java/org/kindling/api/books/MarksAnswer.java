package org.kindling.api.books;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * What has become of marks that an account can use once, such as those of payment ids.
 *
 * @param missingNonce present if waiting transactions of the account are behind it
 * @param marks in the order of the query
 * @param cancelled those of the query's {@code sent} whose cancellation waits or is in a block; absent if none
 */
public record MarksAnswer(
        String account, Optional<Long> missingNonce, List<Entry> marks, Optional<List<Hash>> cancelled) {
    /** So many fit into the line of a request. */
    public static final int MARKS_MAX = 48;

    public MarksAnswer(String account, Optional<Long> missingNonce, List<Entry> marks) {
        this(account, missingNonce, marks, Optional.empty());
    }

    /** How far the payment with a mark has come. */
    public enum State {
        UNUSED,
        PENDING,
        /** Several signers have agreed to it, and it is not collected yet. */
        AGREED,
        /** It is in a block that is not final. */
        BOOKED,
        FINAL,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * @param id of the transaction that pays; absent if that was before a fork
     * @param transaction its bytes in Base64
     */
    public record Entry(Hash mark, State state, Optional<Hash> id, Optional<String> transaction) {}
}
