package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.proof.Letter;

/** All that this peer exchanges with one other ledger. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class Correspondence {
    /** Further requests are answered at once. */
    private static final int HELD_MAX = 256;

    /** While the other side calls this one, it does not matter that this one cannot call back. */
    private static final long CALLED_MILLIS = 3 * PostOffice.HOLD_MILLIS;

    /** Twice the longest pause of a caller whose calls fail. */
    private static final long RECALL_MILLIS = 120_000;

    private final Surroundings around;
    private final LetterWriter writer;
    private final Exits exits;
    private final Runnable wake;
    private final Inbox inbox;
    private final Caller caller;
    private final Set<Promise<Boolean>> held = new LinkedHashSet<>();
    private final Set<Source> untrusted = EnumSet.noneOf(Source.class);
    private PledgeRegister.Partner partner;
    private Standing standing;
    private Optional<Edition> edition = Optional.empty();
    private Optional<Partnership.Status> theirStatus = Optional.empty();
    private Optional<Hash> theirRoot = Optional.empty();
    private long contactMillis;
    private long calledMillis;

    /** In a parent: until when the latest state of the child shows that it runs. */
    private long runsUntilMillis;

    private long newestBlockMillis;

    /** Until then a running child may not have called again since this peer started. */
    private final long unheardUntilMillis;

    enum Source {
        /** The answer of a URL that the ledger names. */
        FETCHED,
        OPERATOR,
        PUBLIC
    }

    /**
     * It changes whenever there is something to tell.
     *
     * @param root of the state that the parent pays, once it has named one
     */
    record Edition(LetterWriter.News news, Optional<Hash> root, long exitVersion) {}

    /** What the correspondences of a peer share. */
    record Office(Surroundings around, LetterWriter writer, PartnerHttp http, Exits exits, Runnable wake) {}

    Correspondence(Office office, PledgeRegister.Partner partner, Standing standing) {
        this.around = office.around();
        this.unheardUntilMillis = around.now() + RECALL_MILLIS;
        this.writer = office.writer();
        this.exits = office.exits();
        this.wake = office.wake();
        this.partner = partner;
        this.standing = standing;
        this.caller = new Caller(around, office.http(), this);
        this.inbox = new Inbox(around, caller::forget, wake);
    }

    PledgeRegister.Partner partner() {
        return partner;
    }

    boolean hasPassword(Hash password) {
        return MessageDigest.isEqual(
                password.toArray(), partner.open().password().toArray());
    }

    PostOffice.Contact contact() {
        boolean isCalled = calledMillis > 0 && around.now() - calledMillis < CALLED_MILLIS;
        return new PostOffice.Contact(
                Optional.of(contactMillis).filter(millis -> millis > 0).map(Instant::ofEpochMilli),
                Optional.of(Math.max(runsUntilMillis, unheardUntilMillis))
                        .filter(any -> partner.open().role() == Partnership.Role.PARENT && !hasEndedThere())
                        .map(Instant::ofEpochMilli),
                exits.problem()
                        .or(this::distrust)
                        .or(this::runningChild)
                        .or(() -> caller.problem().filter(any -> !isCalled)));
    }

    private Optional<String> distrust() {
        String name = partner.open().name();
        return untrusted.isEmpty() || standing.isOver()
                ? Optional.empty()
                : Optional.of("the letters of '" + name + "' are not signed by validators that this ledger trusts, so"
                        + " no payment is confirmed; if it has continued as a fork, an administrator here must run:"
                        + " kindling " + (partner.open().role() == Partnership.Role.PARTNER ? "partner" : "child")
                        + " end " + name + " WALLET");
    }

    private Optional<String> runningChild() {
        String name = partner.open().name();
        return standing.awaitsLastState() && around.now() < runsUntilMillis && !hasEndedThere()
                ? Optional.of("'" + name + "' still runs, by its latest letter, so its balances are not paid yet;"
                        + " unless it freezes by itself, its administrator must run there: kindling child end " + name
                        + " WALLET")
                : Optional.empty();
    }

    /** A parent that has ended needs no more of a child that is frozen. */
    boolean isOver() {
        boolean isParent = partner.open().role() == Partnership.Role.PARENT;
        return standing.isOver()
                && theirStatus.stream()
                        .anyMatch(status -> isParent ? status.hasEnded() : status.stage() == Partnership.Stage.ENDED);
    }

    boolean hasEndedThere() {
        return theirRoot.isPresent() || theirStatus.stream().anyMatch(Partnership.Status::hasEnded);
    }

    boolean awaitsExit() {
        return standing.news().wish().decided().isPresent();
    }

    void wake() {
        wake.run();
    }

    /**
     * Does what is due in this state.
     *
     * @param partnerships the number of those that are open
     */
    void advance(PledgeRegister.Partner latest, Standing now, int partnerships) {
        partner = latest;
        standing = now;
        Edition next = new Edition(now.news(), theirRoot.filter(any -> hasStopped()), exits.version());
        if (!edition.equals(Optional.of(next))) {
            edition = Optional.of(next);
            release(true);
        }
        inbox.work(partner, standing, partnerships);
        caller.advance(standing, next, partnerships);
    }

    /** Ends the wait of all requests that are held. */
    void release(boolean hasNews) {
        List.copyOf(held).forEach(request -> request.tryComplete(hasNews));
    }

    /** Checks a letter of the other ledger, and keeps it if it is of use. */
    Future<Arrival> take(Letter letter, Source source) {
        if (!letter.pledge().equals(partner.pledge()) || !hasPassword(letter.password())) {
            return Future.failedFuture(PostFailure.unknownPartnership());
        }
        PledgeRegister.Partner known = partner;
        Letter.Wish own = standing.news().wish();
        return around.work(() -> Arrival.of(letter, known, own)).map(arrival -> {
            boolean isProven = arrival.kind() == Arrival.Kind.SIGNED || arrival.kind() == Arrival.Kind.EXIT;
            boolean isAnswer = source == Source.FETCHED && arrival.kind() != Arrival.Kind.UNTRUSTED;
            contactMillis = isProven || isAnswer ? around.now() : contactMillis;
            if (arrival.kind() == Arrival.Kind.UNTRUSTED) {
                untrusted.add(source);
            } else if (arrival.kind() == Arrival.Kind.SIGNED) {
                untrusted.removeIf(earlier -> earlier == source || earlier != Source.FETCHED);
            }
            calledMillis = isProven && source == Source.PUBLIC ? around.now() : calledMillis;
            arrival.status()
                    .filter(status ->
                            theirStatus.stream().allMatch(old -> old.stage().isBefore(status.stage())))
                    .ifPresent(status -> theirStatus = Optional.of(status));
            if (source == Source.FETCHED && partner.open().role() == Partnership.Role.CHILD) {
                theirRoot = letter.wish().decided();
            }
            boolean isRunning = noteLife(arrival, source);
            inbox.add(arrival, source == Source.FETCHED, source == Source.OPERATOR || !isRunning);
            wake();
            return arrival;
        });
    }

    /**
     * Whether the letter is that of a child which is not frozen, and whose validators are not evidently gone. The
     * child's clock may be behind, so a new block that it sends by itself counts from its arrival.
     */
    private boolean noteLife(Arrival arrival, Source source) {
        if (partner.open().role() != Partnership.Role.PARENT
                || arrival.status().stream().allMatch(Partnership.Status::hasEnded)) {
            return false;
        }
        long blockMillis = arrival.letter().evidence().header().orElseThrow().timeMillis();
        long restMillis =
                partner.trusted().charter().orElseThrow().rules().firstRules().idleMillis();
        boolean isNew = source != Source.OPERATOR && blockMillis > newestBlockMillis;
        newestBlockMillis = Math.max(newestBlockMillis, blockMillis);
        long seenMillis = isNew ? Math.max(blockMillis, around.now()) : blockMillis;
        runsUntilMillis = Math.max(runsUntilMillis, ChildExit.goneMillis(seenMillis, restMillis));
        return around.now() < runsUntilMillis;
    }

    /**
     * Takes a letter, and answers it.
     *
     * @param after a mark; an answer that would have it is held back, and is empty if the wait brings no news
     */
    Future<Optional<Letter>> answer(Letter letter, Source source, Optional<Hash> after) {
        long deadlineMillis = around.now() + PostOffice.HOLD_MILLIS;
        return take(letter, source).compose(arrival -> answer(letter.wish(), source, after, deadlineMillis));
    }

    private Future<Optional<Letter>> answer(
            Letter.Wish wish, Source source, Optional<Hash> after, long deadlineMillis) {
        Optional<Edition> written = edition;
        Future<Letter> answer = wish.decided().isPresent() && showsBalances(source)
                ? exit(wish, deadlineMillis)
                : writer.write(
                        partner,
                        Optional.of(wish),
                        source == Source.OPERATOR ? Letter.BATCHES_MAX : LetterWriter.BATCHES_MAX);
        Partnership terms = partner.open().terms();
        return answer.compose(letter -> around.work(
                        () -> after.stream().noneMatch(mark -> mark.equals(LetterWriter.mark(letter, terms))))
                .compose(isNews -> isNews
                        ? Future.succeededFuture(Optional.of(letter))
                        : change(written, deadlineMillis)
                                .compose(hasChanged -> hasChanged
                                        ? answer(wish, source, after, deadlineMillis)
                                        : Future.succeededFuture(Optional.empty()))));
    }

    /** Rationale: the members of both ledgers can know the password, and a replay is expensive. */
    private boolean showsBalances(Source source) {
        return partner.open().role() == Partnership.Role.CHILD && (source == Source.OPERATOR || hasStopped());
    }

    /**
     * Of a child: whether it is frozen, or has lost its validators. A peer without links counts only once the end is
     * proven, because that also freezes a child that runs elsewhere.
     */
    private boolean hasStopped() {
        return standing.isOver()
                || standing.isStalled()
                || standing.isAlone()
                        && !standing.isValidator()
                        && theirStatus.stream().anyMatch(Partnership.Status::hasEnded);
    }

    /** A copy that lacks the decided state answers as if the parent had not decided. */
    private Future<Letter> exit(Letter.Wish wish, long deadlineMillis) {
        return exits.letter(partner, wish, deadlineMillis - around.now())
                .compose(letter -> letter.map(Future::succeededFuture).orElseGet(() -> writeShort(Optional.of(wish))));
    }

    /** Whether there are news before the deadline. */
    private Future<Boolean> change(Optional<Edition> since, long deadlineMillis) {
        long leftMillis = Math.min(PostOffice.HOLD_MILLIS, deadlineMillis - around.now());
        if (leftMillis <= 0 || held.size() >= HELD_MAX || !edition.equals(since)) {
            return Future.succeededFuture(leftMillis > 0 && !edition.equals(since));
        }
        Promise<Boolean> request = Promise.promise();
        long timer = around.context().owner().setTimer(leftMillis, over -> request.tryComplete(false));
        held.add(request);
        return request.future().andThen(done -> {
            held.remove(request);
            around.context().owner().cancelTimer(timer);
        });
    }

    /** The letter for a wish that this peer has fetched. */
    Future<Letter> write(Optional<Letter.Wish> wish) {
        return theirRoot.isPresent()
                        && hasStopped()
                        && wish.flatMap(Letter.Wish::decided).isPresent()
                ? exit(wish.get(), around.now() + PostOffice.HOLD_MILLIS)
                : writeShort(wish);
    }

    /** The same without the balances of an exit. */
    Future<Letter> writeShort(Optional<Letter.Wish> wish) {
        return writer.write(partner, wish, LetterWriter.BATCHES_MAX);
    }
}
