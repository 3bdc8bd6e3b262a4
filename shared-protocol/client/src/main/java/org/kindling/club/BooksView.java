package org.kindling.club;

import java.util.List;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/** The books after the newest block. A view that cannot answer throws an unchecked exception, and never guesses. */
public interface BooksView {

    /** As answers write it. */
    String text(Address address);

    long debt(Address account);

    /** The requests and orders of which the account is payer or payee, newest first. */
    List<RequestAnswer> requests(Address account, boolean isOnlyAlive);

    /** By the state, which can be ahead of {@link #requests}, and also knows what ended before a fork. */
    Progress progress(Request request);

    /** What stands for a request with a counted serial: itself if it exists, or else one that members cannot guess. */
    default Request blinded(Request counted) {
        return counted;
    }

    /** The tabs of which the account is payer or payee, unless they are closed. */
    List<TabAnswer> tabs(Address account);

    /** Partners, children and the parent. */
    List<PartnerAnswer> ledgers();

    /** The payments of an account to one of the {@link #ledgers}. */
    List<ForeignPaymentsAnswer.Sent> sent(Address account, PartnerAnswer ledger);

    /** The terms of a request, checked against its id. */
    static Request terms(RequestAnswer request) {
        try {
            return request.terms();
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the peer answers with an invalid request: " + e.getMessage(), e);
        }
    }
}
