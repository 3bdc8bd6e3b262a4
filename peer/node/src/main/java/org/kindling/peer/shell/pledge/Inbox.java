package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Letter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the best letters of one other ledger, and submits their claims one after another. */
final class Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    /** A claim with so many payments does not wait, because the evidence is its smaller part. */
    private static final int LARGE_PAYMENTS = 128;

    /** A letter is dropped once its claims were refused so often. One refusal may be a race with another peer. */
    private static final int REFUSALS_MAX = 3;

    /** The balances of a child are tried again so often, because their keys may become members. */
    private static final long EXIT_RETRY_MILLIS = 5_000;

    private static final long RETRY_MILLIS = 400;

    private final Surroundings around;
    private final CopiedState state;
    private final Runnable onLoss;
    private final Runnable wake;
    private final Map<Place, Kept> letters = new EnumMap<>(Place.class);
    private final Pace pace = new Pace();
    private long nonce = -1;
    private boolean isWorking;

    /** Rationale for two exits: a letter that is posted cannot displace the one that this peer has fetched. */
    private enum Place {
        SIGNED,
        /** From a child that may still run. It starts no notice, because the units would then exist twice. */
        RUNNING,
        FETCHED_EXIT,
        POSTED_EXIT
    }

    private static final class Kept {
        private final Arrival arrival;
        private int refusals;
        private long restsUntilMillis;

        Kept(Arrival arrival) {
            this.arrival = arrival;
        }
    }

    /** @param onLoss runs when a letter is dropped although it has news */
    Inbox(Surroundings around, Runnable onLoss, Runnable wake) {
        this.around = around;
        this.state = new CopiedState(around);
        this.onLoss = onLoss;
        this.wake = wake;
    }

    void add(Arrival arrival, boolean isFetched, boolean mayStartNotice) {
        if (arrival.kind() == Arrival.Kind.EXIT) {
            letters.put(isFetched ? Place.FETCHED_EXIT : Place.POSTED_EXIT, new Kept(arrival));
        } else if (arrival.kind() == Arrival.Kind.SIGNED) {
            letters.merge(
                    mayStartNotice ? Place.SIGNED : Place.RUNNING,
                    new Kept(arrival),
                    (old, fresh) -> arrival.isBetterThan(old.arrival) ? fresh : old);
        }
    }

    /** Submits the next claim, unless one is under way. */
    void work(PledgeRegister.Partner partner, Standing standing, int partnerships) {
        pace.share(partnerships);
        pace(standing.collectorNonce());
        if (standing.stage() == Partnership.Stage.ENDED) {
            letters.clear();
        }
        if (isWorking || standing.isClaimWaiting() || !standing.isCaughtUp()) {
            return;
        }
        letters.values().stream()
                .filter(kept -> kept.restsUntilMillis <= around.now())
                .findFirst()
                .ifPresent(kept -> {
                    isWorking = true;
                    claim(partner, kept)
                            .onFailure(error -> refused(kept, error.toString()))
                            .onComplete(done -> {
                                isWorking = false;
                                if (!letters.isEmpty() && !letters.containsValue(kept)) {
                                    wake.run();
                                }
                            });
                });
    }

    /** The claims of all peers count, by the nonce of their common sender. */
    private void pace(long latestNonce) {
        if (nonce >= 0 && latestNonce > nonce) {
            pace.count(latestNonce - nonce, around.now());
        }
        nonce = latestNonce;
    }

    private Future<?> claim(PledgeRegister.Partner partner, Kept kept) {
        boolean isRunning = kept.equals(letters.get(Place.RUNNING));
        return completed(partner, kept.arrival)
                .compose(letter -> state.compute(copy -> Courier.next(copy, partner, letter, SignatureRule.best())
                        .filter(claim -> !(isRunning
                                && claim instanceof PledgeAct.Report
                                && Standing.awaitsLastState(copy.partner(partner.pledge()))))))
                .compose(claim -> {
                    if (claim.isPresent()) {
                        return isPaced(claim.get()) ? Future.succeededFuture() : submit(claim.get(), kept);
                    }
                    kept.restsUntilMillis = around.now() + EXIT_RETRY_MILLIS;
                    letters.remove(Place.SIGNED, kept);
                    letters.remove(Place.RUNNING, kept);
                    return Future.succeededFuture();
                });
    }

    /** A child does not know the key of an account that has only received units, but a member here may have it. */
    private Future<Letter> completed(PledgeRegister.Partner partner, Arrival arrival) {
        Letter letter = arrival.letter();
        if (arrival.kind() != Arrival.Kind.EXIT) {
            return Future.succeededFuture(letter);
        }
        return state.compute(copy -> copy.partner(partner.pledge()).root())
                .compose(root -> around.work(() -> ChildExit.unnamed(letter, root))
                        .compose(unnamed -> unnamed.isEmpty()
                                ? Future.succeededFuture(letter)
                                : around.ledger()
                                        .ask(view -> keys(view::account))
                                        .compose(keys -> around.work(() -> ChildExit.named(letter, root, keys)))));
    }

    private static List<PublicKey> keys(StateView own) {
        return Stream.concat(StoredNames.all(own).stream().map(Inheritance.Member::key), own.treasury().stream())
                .toList();
    }

    private boolean isPaced(PledgeAct claim) {
        return claim instanceof PledgeAct.Report
                && claim.payouts().size() < LARGE_PAYMENTS
                && !pace.allows(around.now());
    }

    private Future<Void> submit(PledgeAct claim, Kept kept) {
        return around.ledger()
                .ask(view -> PledgeClaims.next(view, claim, around.now()))
                .compose(signed -> signed.map(around.ledger()::submit)
                        .orElseGet(() -> Future.failedFuture("another claim waits, or the rules forbid this one")))
                .compose(verdict -> {
                    if (verdict.isAccepted() || verdict.equals(Verdict.ALREADY_KNOWN)) {
                        kept.refusals = 0;
                        return Future.succeededFuture();
                    }
                    return Future.failedFuture(verdict.code());
                });
    }

    private void refused(Kept kept, String why) {
        LOG.debug(
                "a claim of partnership {} is not made: {}",
                kept.arrival.letter().pledge().id().shortHex(),
                why);
        kept.restsUntilMillis = around.now() + RETRY_MILLIS;
        kept.refusals++;
        if (kept.refusals >= REFUSALS_MAX && letters.values().remove(kept)) {
            onLoss.run();
        }
    }
}
