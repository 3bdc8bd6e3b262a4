package org.kindling.peer.shell.api.request;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.http.Problem;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Expiry;

/**
 * The errors that the API itself decides on: for each its code and the names of its values, for programs, and its text,
 * for people. A refused transaction has the code of its {@link Fault}, and is here only if it has values.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state, and the lists cannot change
public enum ApiError {
    INVALID_PARAMETER(Problem::badRequest, "%2$s", "parameter"),
    INVALID_BODY(Problem::badRequest, "%s"),

    UNKNOWN_PATH(Problem::notFound, "see /openapi.yaml for all paths"),
    UNKNOWN_BLOCK(Problem::notFound, "there is no block %s here; the newest is at /v1/head"),
    UNKNOWN_TRANSACTION(Problem::notFound, "transaction %s is neither pending nor in a known block"),
    UNKNOWN_REQUEST(Problem::notFound, "request %s is in no block; /v1/requests lists those that are"),
    UNKNOWN_TAB(Problem::notFound, "tab %s is in no block, or is not for this reader; /v1/tabs lists the tabs"),
    UNKNOWN_PARTNER(Problem::notFound, "this ledger has no partner, parent or child '%s'; /v1/partners lists them"),
    UNKNOWN_MEMBER(Problem::notFound, "%s"),
    AMBIGUOUS_MEMBER(detail -> new Problem(409, "ambiguous-member", "The name is ambiguous", detail), "%s"),
    UNKNOWN_PARTNERSHIP(
            detail -> new Problem(403, "unknown-partnership", "Unknown partnership", detail),
            "this ledger has no partnership with these terms and this password; check that this is a peer of the other club, and that its treasurer has accepted the introduction"),
    PARTNER_UNREACHABLE(Problem::unavailable, "%s"),
    CHOICE_REFUSED(detail -> new Problem(422, "choice-refused", "Refused", detail), "the choice is not kept: %s"),
    UNKNOWN_FILE(
            Problem::notFound,
            "file %s is in no block, is removed, or is not for this reader; /v1/files lists the files"),
    ERASED_FILE(
            Problem::notFound,
            "file %s is erased on all peers; only a copy that was kept elsewhere can be added again"),
    UNKNOWN_INSTRUCTION(
            Problem::notFound, "unknown instruction '%s'; use mine, stop-mining, or befriend and unfriend with %s"),
    NO_VALIDATORS(Problem::notFound, "there are no validators in this network, so nothing can be staked"),
    NO_CERTIFICATE(
            Problem::notFound,
            "this peer has no proof of a final block yet; in a network with validators there is one after a few slots"),

    PRIVATE_NETWORK(
            detail -> new Problem(409, "private-network", "The network is private", detail),
            "the rules of this network are secret; an administrator invites new members: kindling invite create"),

    PRIVATE_DEBTS(
            detail -> new Problem(403, "private-debts", "Debts are private", detail),
            "in this club a member reads only its own accounts and the totals; ask the treasurer"),
    FOREIGN_TRANSACTION(
            detail -> new Problem(422, "private-debts", "Debts are private", detail),
            "in this club a member sends only for its own accounts and requests; use one of the account's present keys"),
    TOO_MANY_KEYS(
            detail -> new Problem(403, "private-debts", "Debts are private", detail),
            "this invitation was opened in too many wallets; ask an administrator for a new one"),
    TIME_DIFFERS(
            detail -> new Problem(409, "time-differs", "The peer has another date", detail),
            "the time of this peer is %s; nothing was confirmed; if that is wrong, correct the clock of its machine and restart the peer"),
    BANNED(
            detail -> new Problem(409, Fault.BANNED.slug(), "The operator has banned this host", detail),
            "%1$s is banned until %2$s; lift the ban first: kindling peers unban %1$s",
            "whom",
            "until"),

    CONFLICTING_TRANSACTION(
            detail -> new Problem(422, Fault.CONFLICTING_TRANSACTION.slug(), "Refused", detail),
            Fault.CONFLICTING_TRANSACTION.text()
                    + ": %s, with a fee of %s and expiry at %s; a replacement pays a"
                    + " tenth more, or expires earlier if neither pays a fee",
            "rival",
            "rivalFee",
            "rivalExpiry"),
    NONCE_GAP(
            detail -> new Problem(422, Fault.NONCE_GAP.slug(), "Refused", detail),
            Fault.NONCE_GAP.text() + "; send the transaction with nonce %s first",
            "missingNonce"),
    UNUSED_NONCE(Problem::notFound, "no block here has a transaction of this account with nonce %s"),
    OTHER_EPOCH(
            detail -> new Problem(409, "other-epoch", "Not submitted", detail),
            "this attempt is too old, or for another peer; an earlier copy may have been accepted, so send the same transaction without an attempt"),
    HELD_AS_VOID(
            Problem::unavailable,
            "this transaction was accepted, but no block can include it now; that may still change: look at /v1/txs/%s"),
    NOT_NEXT(
            detail -> new Problem(409, "not-next", "Not submitted", detail),
            "another transaction of the sender has this nonce, or an earlier one is missing or may be refused; send it again first in a request, with the nextNonce of its account"),
    PROPOSAL_REFUSED(
            detail -> new Problem(422, "proposal-refused", "Refused", detail), "the proposal does not count: %s"),
    STATEMENT_TOO_LARGE(detail -> new Problem(422, "statement-too-large", "Too large", detail), "%s"),
    UNPROVABLE_PAYMENT(
            detail -> new Problem(422, "unprovable-payment", "The client is too old", detail),
            "this client cannot prove the payment at %s, and would miss it; update the Kindling library, read the movements of each transaction, and continue at the same cursor; a program without that library adds with=movements"),
    ADMINISTRATORS_ONLY(
            detail -> new Problem(403, "administrators-only", "Refused", detail),
            "a phone gets this only in a private network, as an administrator or a signer of the treasury; 'kindling statement --with-proof' works at any peer"),
    CONTAINS_SECRET(detail -> new Problem(409, "contains-secret", "The proof would show the secret", detail), "%s"),
    NOT_STORING(ApiError::fileRefused, "%s"),
    SHARE_FULL(ApiError::fileRefused, "%s"),
    QUOTA_FULL(ApiError::fileRefused, "%s"),
    DISK_FULL(ApiError::fileRefused, "%s"),
    WRONG_CONTENT(ApiError::fileRefused, "%s"),
    CONTENT_UNPROVEN(
            ApiError::fileRefused,
            "this peer has not got the bytes from the owner of this file; the owner can add it again here"),
    CONTENT_CLAIMED(
            ApiError::fileRefused,
            "another member has listed the same bytes without uploading them, and could read your receipt; take yours back with 'kindling file remove', scan or save it anew, and add that file"),
    WRONG_RANGE(detail -> new Problem(416, "wrong-range", "Range not satisfiable", detail), "the file has %s bytes"),
    FILE_UNAVAILABLE(Problem::unavailable, "%s"),
    TOO_MANY_TRANSFERS(
            Problem::unavailable, "too many files are being transferred at once; try again when one has ended"),
    BUSY(Problem::unavailable, "%s"),
    STOPPED(Problem::unavailable, "%s"),
    STORAGE_FAILED(Problem::unavailable, "%s"),
    UPDATE_NEEDED(Problem::unavailable, "%s"),
    SYNCING(Problem::unavailable, "catching up: at height %s of %s", "height", "target"),
    ISOLATED(
            Problem::unavailable,
            "no links to any of %s known peers; /v1/discovery shows what is being tried",
            "known"),
    PAUSED(Problem::unavailable, "%2$s", "until"),
    INDEXING(
            Problem::unavailable,
            "the index of transactions and account histories is incomplete: at height %s of %s; nothing is lost, try again later",
            "height",
            "target"),
    LEDGER_BEHIND(Problem::unavailable, "%s; try again later; 'kindling status' says what the peer waits for"),
    HISTORY_MISSING(
            Problem::unavailable,
            "this peer has started from a snapshot, and still fetches the blocks before it: it has %s of %s; balances are right and payments work; try again later, or ask another peer",
            "height",
            "target"),
    BLOCK_DAMAGED(
            Problem::unavailable,
            "the answer needs block %s, which is damaged on this peer's disk and is fetched from other peers; try again later, or ask another peer",
            "height"),
    UNDECIDED(Problem::unavailable, "no verdict yet; it may still be accepted: look at /v1/txs/%s"),
    NO_FINAL_STATE(
            Problem::unavailable,
            "this peer cannot prove a final block now; try again in a few slots, or ask another peer"),
    NO_FINALITY(
            Problem::notFound,
            "this network has no validators, so no transaction becomes final; read histories and wait for depth"),
    TOO_MANY_READERS(Problem::unavailable, "%s clients read the event stream already; close one");

    private final Function<String, Problem> kind;
    private final String text;
    private final List<String> names;

    /** @param names of the first values; the others are in the text only */
    ApiError(Function<String, Problem> kind, String text, String... names) {
        this.kind = kind;
        this.text = text;
        this.names = List.of(names);
    }

    private static Problem fileRefused(String detail) {
        return new Problem(422, "file-refused", "Refused", detail);
    }

    public Problem problem(Object... values) {
        Map<String, Object> named = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            named.put(names.get(i), values[i] instanceof Expiry expiry ? expiry.encoded() : values[i]);
        }
        String code = Slug.of(this);
        return kind.apply(String.format(Locale.ROOT, text, values)).because(code, named);
    }

    /** The problem as clients read it. */
    public static ProblemDetails details(Problem problem) {
        try {
            return Json.convert(problem.json().getMap(), ProblemDetails.class);
        } catch (MalformedJsonException e) {
            throw new IllegalArgumentException("the values of " + problem + " do not fit the API", e);
        }
    }

    /** The problem as an exception, which ends the handling of a request. */
    public RequestRejected rejection(Object... values) {
        return new RequestRejected(problem(values));
    }
}
