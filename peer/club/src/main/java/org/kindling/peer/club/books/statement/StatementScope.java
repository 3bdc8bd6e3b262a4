package org.kindling.peer.club.books.statement;

import java.time.ZoneOffset;
import java.util.Optional;
import org.kindling.protocol.ledger.Address;

/**
 * Which postings a {@link Bookkeeper} keeps in memory.
 *
 * @param endMillis the first moment after them; a later one is kept if its bank's date may be before it
 * @param account only those in which it pays or is paid
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record StatementScope(long beginMillis, long endMillis, Optional<Address> account) {
    static final StatementScope ALL = since(Long.MIN_VALUE);

    /** Those of all accounts from this time on. */
    public static StatementScope since(long beginMillis) {
        return new StatementScope(beginMillis, Long.MAX_VALUE, Optional.empty());
    }

    boolean keeps(Posting posting) {
        return posting.timeMillis() >= beginMillis
                && posting.bankMillis(ZoneOffset.MAX) < endMillis
                && (account.isEmpty() || account.equals(posting.from()) || account.equals(posting.to()));
    }

    boolean covers(StatementScope other) {
        return beginMillis <= other.beginMillis
                && endMillis >= other.endMillis
                && (account.isEmpty() || account.equals(other.account));
    }

    StatementScope ofAllAccounts() {
        return new StatementScope(beginMillis, endMillis, Optional.empty());
    }

    StatementScope before(long millis) {
        return new StatementScope(beginMillis, Math.min(endMillis, millis), account);
    }
}
