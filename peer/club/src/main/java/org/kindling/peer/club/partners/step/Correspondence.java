package org.kindling.peer.club.partners.step;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredJournal;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.core.pledge.TheirHistory;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;

/** All that this peer exchanges with one other ledger. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class Correspondence {
    /** Further requests are answered at once. */
    private static final int HELD_MAX = 256;

    /** While the other side calls this one, it does not matter that this one cannot call back. */
    private static final long CALLED_MILLIS = 3 * Post.HOLD_MILLIS;

    /** Twice the longest pause of a caller whose calls fail. */
    private static final long RECALL_MILLIS = 120_000;

    private static final String COMPARISON =
            "the treasurers compare the debts in 'kindling partner list', find the missing payments with 'kindling wallet history' of the payees, and book the difference";

    private final Surroundings around;
    private final LetterWriter writer;
    private final Exits exits;
    private final Inbox inbox = new Inbox();
    private final Caller caller;
    private final Set<Pending<Boolean>> held = new LinkedHashSet<>();
    private final Set<Source> untrusted = EnumSet.noneOf(Source.class);
    private PledgeRegister.Partner partner;
    private Standing standing;
    private Optional<Edition> edition = Optional.empty();
    private Optional<Partnership.Status> theirStatus = Optional.empty();
    private Optional<Hash> theirRoot = Optional.empty();
    private Optional<Letter.Wish> theirWish = Optional.empty();
    private Optional<TheirHistory> theirHistory = Optional.empty();
    private boolean hasDiverged;

    /** Whether a contradicting letter is on disk. One that is there at the end stays, to warn those who settle. */
    private boolean hasKept;

    /** The contradiction, as long as catching up may still resolve it. */
    private Optional<TheirHistory> ahead = Optional.empty();

    private final Arrears arrears = new Arrears();
    private long contactMillis;
    private long calledMillis;
    private boolean hasRefusedPage;

    /** In a parent: until when the latest state of the child shows that it runs. */
    private long runsUntilMillis;

    private long newestBlockMillis;

    /** Until then a running child may not have called again since this peer started. */
    private final long unheardUntilMillis;

    /** Whether the other ledger is a child of the one that this is a fork of, so that no end here freezes it. */
    private final boolean isInheritedChild;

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
     * @param diverged the final height while the ledgers disagree; a later state shows that to the other one
     */
    private record Edition(LetterWriter.News news, Optional<Hash> root, long exitVersion, Optional<Height> diverged) {}

    Correspondence(
            Surroundings around, LetterWriter writer, Exits exits, PledgeRegister.Partner partner, Standing standing) {
        this.around = around;
        this.unheardUntilMillis = around.now() + around.scaled(RECALL_MILLIS);
        this.writer = writer;
        this.exits = exits;
        this.partner = partner;
        this.standing = standing;
        this.isInheritedChild = partner.open().role() == Partnership.Role.PARENT
                && partner.open().terms().roleOf(writer.fingerprint()).isEmpty();
        this.caller = new Caller(around.timerMillis());
    }

    PledgeRegister.Partner partner() {
        return partner;
    }

    /** Reads the letter that was verified before a restart, so that a peer without a connection goes on refusing. */
    void recall() {
        Pledge pledge = partner.pledge();
        around.<Optional<Letter>>ask((driver, outcome) -> driver.readKept(pledge, outcome))
                .whenDone(done -> done.value()
                        .flatMap(kept -> kept)
                        .filter(kept -> kept.pledge().equals(pledge)
                                && kept.status().isPresent()
                                && kept.evidence().finality().isPresent())
                        .ifPresent(kept -> {
                            hasKept = true;
                            theirHistory = theirHistory.or(() -> Optional.of(new TheirHistory(kept)));
                            around.wake();
                        }));
    }

    boolean hasPassword(Hash password) {
        return MessageDigest.isEqual(
                password.toArray(), partner.open().password().toArray());
    }

    Post.Contact contact(Function<Throwable, String> inWords) {
        boolean isCalled = calledMillis > 0 && around.now() - calledMillis < around.scaled(CALLED_MILLIS);
        return new Post.Contact(
                Optional.of(contactMillis).filter(millis -> millis > 0).map(Instant::ofEpochMilli),
                Optional.of(Math.max(runsUntilMillis, unheardUntilMillis))
                        .filter(any -> partner.open().role() == Partnership.Role.PARENT && !hasEndedThere())
                        .map(Instant::ofEpochMilli),
                divergence()
                        .or(exits::problem)
                        .or(this::distrust)
                        .or(this::refusedPage)
                        .or(this::disputedText)
                        .or(this::runningChild)
                        .or(() -> caller.problem()
                                .filter(any -> !isCalled)
                                .map(failure -> unreachable(failure, inWords))),
                hasDiverged || hasEndedDiverged());
    }

    private boolean hasEndedDiverged() {
        return hasKept
                && partner.open().role() == Partnership.Role.PARTNER
                && !standing.stage().isBefore(Partnership.Stage.ENDING);
    }

    private String unreachable(Caller.Failure failure, Function<Throwable, String> inWords) {
        String name = partner.open().name();
        return Refusal.is(failure.cause(), PostFailure.Reason.UNKNOWN_PARTNERSHIP)
                ? "the peer at " + failure.url() + " does not know this partnership; the treasurer of '" + name
                        + "' has to accept this club's introduction, or to wait for the first blocks of a fork"
                : "the peer of '" + name + "' at " + failure.url() + " cannot be reached: "
                        + inWords.apply(failure.cause()) + "; ask that club to start it, or for its new address";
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

    /** Arrears prove no loss, so they only warn. */
    private Optional<String> divergence() {
        String name = partner.open().name();
        if (hasDiverged) {
            return Optional.of("this peer and '" + name
                    + "' disagree about past payments, because this peer is behind or a backup was restored; "
                    + recovery());
        }
        if (hasEndedDiverged()) {
            return Optional.of("this peer and '" + name + "' disagreed about past payments at the end, so the debt may"
                    + " be wrong; before settling, " + COMPARISON);
        }
        return Optional.of("the only peer of '" + name + "' that answers lacks confirmed payments; " + recovery())
                .filter(any -> standing.stage() == Partnership.Stage.OPEN && arrears.persist(around.timerMillis()));
    }

    private String recovery() {
        String end =
                "start any peer that has the missing blocks; if there is none, an administrator of each ledger runs: kindling ";
        if (partner.open().role() == Partnership.Role.PARTNER) {
            return end + "partner end NAME WALLET; then " + COMPARISON;
        }
        return end + "child end NAME WALLET; "
                + (partner.isChecked()
                        ? "the parent then repays the balances that it keeps, after the notice at the latest"
                        : "if the child lacks a deposit, the parent pays out nothing: its treasurer repays the members, and gets the child's money after 400 days; if the parent lacks one, it pays the whole balances that it can cover, and its treasurer gets the rest from that depositor");
    }

    private String remedy() {
        String child = partner.open().role() == Partnership.Role.PARENT
                ? partner.open().name()
                : "NAME";
        return "an administrator of the parent repays the reported balances with: kindling child end " + child
                + " WALLET";
    }

    private Optional<String> refusedPage() {
        String name = partner.open().name();
        return Optional.of("'" + name
                        + "' reports payments that this ledger refuses: they are forged, follow a restored backup,"
                        + " or need a deposit or a notice that a fork lacks; no later one counts, so stop paying there; "
                        + remedy() + "; a member alone uses: kindling child leave " + name + " WALLET")
                .filter(any -> hasRefusedPage && standing.stage().isBefore(Partnership.Stage.DECIDED));
    }

    private Optional<String> disputedText() {
        return Optional.of("a payment of '" + partner.open().name() + "' has a rare character in its reference, which"
                        + " could split off peers of 0.4; it and others wait until all peers"
                        + " here are updated, and an administrator has run: kindling network upgrade")
                .filter(any -> inbox.holdsBack(stored()));
    }

    private StoredPartner stored() {
        return PledgeClaims.state(around.view(), around.now()).partner(partner.pledge());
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
    private boolean isOver() {
        boolean isParent = partner.open().role() == Partnership.Role.PARENT;
        return standing.isOver()
                && theirStatus.stream()
                        .anyMatch(status -> isParent ? status.hasEnded() : status.stage() == Partnership.Stage.ENDED);
    }

    private boolean hasEndedThere() {
        return theirRoot.isPresent() || theirStatus.stream().anyMatch(Partnership.Status::hasEnded);
    }

    /**
     * Does what is due in this state.
     *
     * @param partnerships the number of those that are open
     */
    void advance(PledgeRegister.Partner latest, Standing now, int partnerships) {
        partner = latest;
        standing = now;
        compareHistories();
        Edition next = new Edition(
                now.news(),
                theirRoot.filter(any -> hasStopped()),
                exits.version(),
                Optional.of(around.view().finality().lastHeight()).filter(any -> hasDiverged));
        if (!edition.equals(Optional.of(next))) {
            edition = Optional.of(next);
            release(true);
        }
        inbox.next(around.timerMillis(), standing, partnerships).ifPresent(this::claim);
        boolean mayBeLastCopy =
                partner.open().role() == Partnership.Role.CHILD && (standing.isAlone() || hasEndedThere());
        Caller.Situation situation =
                new Caller.Situation(partner.contact().urls(), standing, next, partnerships, isOver(), mayBeLastCopy);
        caller.next(around.timerMillis(), situation).ifPresent(this::call);
    }

    private void compareHistories() {
        boolean runs = standing.stage().isBefore(Partnership.Stage.ENDING);
        StateView state = PledgeClaims.state(around.view(), around.now());
        Predicate<TheirHistory> isAhead = theirs -> theirs.isAhead(state.partner(partner.pledge()));
        Predicate<TheirHistory> differs = theirs -> theirs.differs(state, partner);
        hasDiverged = runs && theirHistory.stream().anyMatch(differs);
        // A peer can catch up with the end in one step, and reach their total by the missing payments or by others.
        boolean keeps = runs ? hasDiverged : hasKept && ahead.stream().allMatch(differs);
        ahead = runs ? theirHistory.filter(isAhead) : ahead;
        if (hasKept != keeps) {
            hasKept = keeps;
            Letter proof = theirHistory.orElseThrow().letter();
            around.add(hasKept ? driver -> driver.keep(proof) : driver -> driver.dropKept(proof.pledge()));
        }
    }

    private void claim(Inbox.Kept kept) {
        PledgeRegister.Partner known = partner;
        StateView state = PledgeClaims.lastingState(around.view(), around.now());
        around.work(() -> kept.claim(state, known).filter(act -> !confirmsBlindly(act, state, known)))
                .then(claim -> {
                    StoredJournal journal = state.partner(known.pledge()).journal();
                    if (journal.takesFreePage()
                            && kept.arrival.letter().evidence().hasPageAfter(journal.taken())) {
                        hasRefusedPage = claim.isEmpty();
                    }
                    return submit(kept, claim);
                })
                .whenDone(done -> {
                    done.failure().ifPresent(why -> {
                        around.add(driver -> driver.note(
                                "a claim of partnership " + known.pledge().id().shortHex() + " is not made", why));
                        if (inbox.refused(around.timerMillis(), kept)) {
                            caller.forget(around.timerMillis());
                        }
                    });
                    if (inbox.finished(kept)) {
                        around.wake();
                    }
                });
    }

    /**
     * After an end, a total above what was sent confirms all. Only a checked child can do without that report; other
     * ledgers would take back payments that have arrived.
     */
    private boolean confirmsBlindly(PledgeAct claim, StateView state, PledgeRegister.Partner known) {
        StoredPartner stored = state.partner(known.pledge());
        return claim instanceof PledgeAct.Report report
                && report.seen().status().received() > stored.sent()
                && stored.underWay() > 0
                && stored.isChecked()
                && known.open().terms().roleOf(writer.fingerprint()).isPresent();
    }

    /** Fails if the claim is refused. */
    private Pending<Inbox.Kept> submit(Inbox.Kept kept, Optional<PledgeAct> claim) {
        if (claim.isEmpty() && Courier.holdsBack(stored(), kept.arrival.letter())) {
            inbox.postpone(around.timerMillis(), kept);
        } else if (claim.isEmpty()) {
            inbox.exhausted(around.timerMillis(), kept);
        }
        if (claim.isEmpty()
                || inbox.isPaced(
                        around.timerMillis(),
                        claim.get(),
                        inbox.delayMillis(around.view().node()))) {
            return Pending.of(kept);
        }
        Transaction signed = PledgeClaims.next(around.view(), claim.get(), around.now())
                .orElseThrow(() ->
                        new PostFailure(PostFailure.Reason.BUSY, "another claim waits, or the rules forbid this one"));
        return around.<Verdict>ask((driver, outcome) -> driver.submit(signed, outcome))
                .map(verdict -> {
                    if (!verdict.isAccepted() && !verdict.equals(Verdict.ALREADY_KNOWN)) {
                        throw new PostFailure(PostFailure.Reason.BUSY, verdict.code());
                    }
                    inbox.accepted(kept);
                    return kept;
                });
    }

    private void call(Caller.Call call) {
        Pending<Letter> own = Pending.attempt(() -> call.tells() ? write(theirWish) : writeShort(theirWish));
        own.then(letter -> around.work(letter::encoded))
                .then(body -> post(call, body))
                .then(this::fetched)
                .whenDone(done -> {
                    if (own.failure().isPresent()) {
                        caller.abandoned(call);
                    } else {
                        done.value().ifPresent(answer -> caller.answered(around.timerMillis(), call, answer));
                        done.failure().ifPresent(why -> caller.failed(around.timerMillis(), call, why));
                    }
                    around.wake();
                });
    }

    private Pending<byte[]> post(Caller.Call call, byte[] body) {
        long timeoutMillis =
                call.timeoutMillis(body.length, standing.news().wish().decided().isPresent());
        PostAction.Envelope envelope = new PostAction.Envelope(
                call.url(), partner.open().password(), Bytes.wrap(body), call.after(), timeoutMillis);
        return around.ask((driver, outcome) -> driver.call(envelope, outcome));
    }

    private Pending<Optional<Arrival>> fetched(byte[] answer) {
        return answer.length == 0
                ? Pending.of(Optional.empty())
                : around.work(() -> Letter.decode(answer))
                        .then(letter -> take(letter, Source.FETCHED))
                        .map(Optional::of);
    }

    /** Ends the wait of all requests that are held. */
    void release(boolean hasNews) {
        List.copyOf(held).forEach(request -> request.complete(hasNews));
    }

    /** Checks a letter of the other ledger, and keeps it if it is of use. */
    private Pending<Arrival> take(Letter letter, Source source) {
        if (!letter.pledge().equals(partner.pledge()) || !hasPassword(letter.password())) {
            throw PostFailure.unknownPartnership();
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
                long received = Math.max(
                        letter.wish().received(), letter.status().orElseThrow().received());
                if (source != Source.OPERATOR) {
                    arrears.note(received < known.outbox().before(), around.timerMillis());
                }
                TheirHistory told = new TheirHistory(letter);
                theirHistory = theirHistory
                        .filter(old -> old.slot().isAfter(told.slot()))
                        .or(() -> Optional.of(told));
            }
            calledMillis = isProven && source == Source.PUBLIC ? around.now() : calledMillis;
            arrival.status()
                    .filter(status ->
                            theirStatus.stream().allMatch(old -> old.stage().isBefore(status.stage())))
                    .ifPresent(status -> theirStatus = Optional.of(status));
            if (source == Source.FETCHED && partner.open().role() == Partnership.Role.CHILD) {
                theirRoot = letter.wish().decided();
            }
            theirWish = source == Source.FETCHED ? Optional.of(letter.wish()) : theirWish;
            boolean isRunning = noteLife(arrival, source);
            boolean mayPay = source == Source.OPERATOR || (isInheritedChild ? isFrozen(letter, own) : !isRunning);
            if (mayPay || arrival.kind() != Arrival.Kind.EXIT) {
                inbox.add(arrival, source == Source.FETCHED, mayPay);
            }
            around.wake();
            return arrival;
        });
    }

    /** Whether the state in a letter of a child is its last. Rationale: silent validators may return. */
    private static boolean isFrozen(Letter letter, Letter.Wish own) {
        return letter.status().or(() -> own.decided().flatMap(letter::status)).stream()
                .anyMatch(Partnership.Status::hasEnded);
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
    Pending<byte[]> answer(Letter letter, Source source, Optional<Hash> after) {
        long deadlineMillis = around.timerMillis() + Post.HOLD_MILLIS;
        return take(letter, source).then(arrival -> answer(letter.wish(), source, after, deadlineMillis));
    }

    private Pending<byte[]> answer(Letter.Wish wish, Source source, Optional<Hash> after, long deadlineMillis) {
        Optional<Edition> written = edition;
        long turn = exits.turn();
        boolean isExit = wish.decided().isPresent() && showsBalances(source);
        Pending<Letter> answer = isExit
                ? exit(wish, deadlineMillis)
                : writer.write(
                        partner,
                        Optional.of(wish),
                        source == Source.OPERATOR ? Letter.BATCHES_MAX : LetterWriter.BATCHES_MAX);
        Partnership terms = partner.open().terms();
        Predicate<Letter> isNews =
                letter -> after.stream().noneMatch(mark -> mark.equals(LetterWriter.mark(letter, terms)));
        return answer.then(letter -> around.work(() -> isNews.test(letter) ? letter.encoded() : new byte[0]))
                .then(encoded -> encoded.length > 0
                        ? Pending.of(encoded)
                        : change(written, deadlineMillis).then(hasChanged -> {
                            // Pages of unnamed accounts have the same mark, which earlier releases compute, too.
                            // So has the later state that shows a divergence.
                            if (isExit && exits.turn() != turn || hasChanged && hasDiverged) {
                                return answer(wish, source, Optional.empty(), deadlineMillis);
                            }
                            return hasChanged ? answer(wish, source, after, deadlineMillis) : Pending.of(encoded);
                        }));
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
    private Pending<Letter> exit(Letter.Wish wish, long deadlineMillis) {
        return exits.letter(partner, wish, deadlineMillis)
                .then(letter -> letter.map(Pending::of).orElseGet(() -> writeShort(Optional.of(wish))));
    }

    /** Whether there are news before the deadline. */
    private Pending<Boolean> change(Optional<Edition> since, long deadlineMillis) {
        long leftMillis = deadlineMillis - around.timerMillis();
        if (leftMillis <= 0 || held.size() >= HELD_MAX || !edition.equals(since)) {
            return Pending.of(leftMillis > 0 && !edition.equals(since));
        }
        Pending<Boolean> request = around.until(deadlineMillis);
        held.add(request);
        request.whenDone(held::remove);
        return request;
    }

    /** The letter for a wish that this peer has fetched. */
    private Pending<Letter> write(Optional<Letter.Wish> wish) {
        return theirRoot.isPresent()
                        && hasStopped()
                        && wish.flatMap(Letter.Wish::decided).isPresent()
                ? exit(wish.get(), around.timerMillis() + Post.HOLD_MILLIS)
                : writeShort(wish);
    }

    /** The same without the balances of an exit. */
    private Pending<Letter> writeShort(Optional<Letter.Wish> wish) {
        return writer.write(partner, wish, LetterWriter.BATCHES_MAX);
    }
}
