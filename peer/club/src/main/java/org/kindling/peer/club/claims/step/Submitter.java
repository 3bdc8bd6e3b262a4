package org.kindling.peer.club.claims.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Transaction;

/** Decides when the register of a {@link ClaimSource} is read, and when its claims are submitted. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class Submitter<R, T> {
    /** The usual time between two ticks. */
    public static final long TICK_MILLIS = 500;

    private final ClaimSource<R, T> source;
    private List<T> candidates = List.of();
    private Optional<Object> edition = Optional.empty();
    private Optional<Hash> version = Optional.empty();
    private Optional<Object> tried = Optional.empty();
    private Hash readAt = Hash.ZERO;

    /**
     * The actions of one step.
     *
     * @param query runs on the register as of the head, for {@link #listed}; if it fails, the next tick repeats it
     */
    public record Step<R, T>(Optional<Function<R, Listing<T>>> query, List<Transaction> claims) {}

    /**
     * @param head the register had at least this block
     * @param entries empty if the known candidates still hold
     */
    public record Listing<T>(Object edition, Hash head, Optional<Hash> version, Optional<List<T>> entries) {}

    public Submitter(ClaimSource<R, T> source) {
        this.source = source;
    }

    public Step<R, T> tick(long nowMillis, PeerView view) {
        if (!source.isOwnJob(view)) {
            return new Step<>(Optional.empty(), List.of());
        }
        Object wanted = source.edition(view, nowMillis);
        if (edition.equals(Optional.of(wanted))) {
            Step<R, T> step = claim(nowMillis, view);
            if (edition.isPresent()) {
                return step;
            }
        }
        Hash head = view.head().block();
        Optional<Hash> known = version;
        return new Step<>(Optional.of(register -> list(register, wanted, head, known)), List.of());
    }

    private Listing<T> list(R register, Object wanted, Hash head, Optional<Hash> known) {
        Optional<Hash> latest = source.version(register);
        boolean isSame = latest.isPresent() && latest.equals(known);
        return new Listing<>(wanted, head, latest, isSame ? Optional.empty() : Optional.of(source.entries(register)));
    }

    public Step<R, T> listed(long nowMillis, PeerView view, Listing<T> listing) {
        edition = Optional.of(listing.edition());
        version = listing.version();
        readAt = listing.head();
        listing.entries()
                .ifPresent(all -> candidates = all.stream()
                        .filter(entry -> source.isCandidate(view::account, entry))
                        .toList());
        return claim(nowMillis, view);
    }

    /** The ledger refuses any outdated claim but one of dues. So that ends the edition, unless it is of the head. */
    private Step<R, T> claim(long nowMillis, PeerView view) {
        Optional<Object> before = tried;
        tried = Optional.of(source.occasion(view, candidates, nowMillis));
        List<Transaction> due = tried.equals(before) ? List.of() : source.due(view, candidates, nowMillis);
        List<Transaction> safe = due.stream()
                .filter(claim -> !Payloads.collectsDues(claim)
                        || readAt.equals(view.head().block()))
                .toList();
        if (safe.size() < due.size()) {
            edition = Optional.empty();
            tried = Optional.empty();
        }
        return new Step<>(Optional.empty(), safe);
    }
}
