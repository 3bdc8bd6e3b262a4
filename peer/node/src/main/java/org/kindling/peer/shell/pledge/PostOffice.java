package org.kindling.peer.shell.pledge;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.proof.Letter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the letters of a peer's partnerships, and submits the claims that they give. It keeps no letter on disk:
 * after a restart the other side sends its letter again.
 *
 * <p>Methods that return a future may be called from any thread; the others belong on the peer's event loop.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class PostOffice {
    /** Where a peer of a child keeps the choices that accounts have given it. */
    public static final String CHOICES_FILE = "exit.choices";

    /** For how long a request waits for news. Rationale: listeners and proxies close what is silent for 30 s. */
    static final long HOLD_MILLIS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(PostOffice.class);
    private static final long TICK_MILLIS = 500;

    private final Surroundings around;
    private final Correspondence.Office office;
    private final ForeignMembers members;
    private final Map<Pledge, Correspondence> others = new LinkedHashMap<>();
    private List<PledgeRegister.Partner> partners = List.of();
    private Hash head = Hash.ZERO;
    private Future<?> pass = Future.succeededFuture();
    private boolean isWoken;
    private boolean isStopped;
    private long timer = -1;

    /**
     * @param last when this peer last had a letter of the other ledger
     * @param runsUntil of a child that is not frozen: until when its validators count as alive
     * @param problem why its latest exchange has failed, with a remedy
     */
    public record Contact(Optional<Instant> last, Optional<Instant> runsUntil, Optional<String> problem) {
        public static final Contact NONE = new Contact(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** @param files opens a file of the data directory by its name */
    public PostOffice(
            Context context,
            OwnLedger ledger,
            WayOut wayOut,
            Function<String, SmallFile> files,
            LongSupplier clockMillis) {
        this.around = new Surroundings(context, ledger, clockMillis);
        this.office = new Correspondence.Office(
                around,
                new LetterWriter(around),
                new PartnerHttp(context.owner(), wayOut),
                new Exits(around, new ExitChoices(files.apply(CHOICES_FILE)), this::wake),
                this::wake);
        this.members = new ForeignMembers(around, office.http(), office.writer());
    }

    public void start() {
        timer = around.context().owner().setPeriodic(TICK_MILLIS, tick -> look());
    }

    public void stop() {
        isStopped = true;
        around.context().owner().cancelTimer(timer);
        others.values().forEach(other -> other.release(false));
        office.http().close();
    }

    /** Tells it that the head or the final block has changed. */
    public void wake() {
        if (!others.isEmpty() && !isWoken) {
            isWoken = true;
            pass.onComplete(over -> around.context().runOnContext(soon -> {
                isWoken = false;
                look();
            }));
        }
    }

    /** Does what is due, unless that is being done. */
    private Future<?> look() {
        if (pass.isComplete() && !isStopped) {
            pass = around.ledger()
                    .ask(view -> Optional.of(view.head().block())
                            .filter(any -> StateView.of(view::account).pledges() > 0))
                    .compose(now -> now.isEmpty() ? Future.succeededFuture() : follow(now.get()))
                    .compose(done -> partners.isEmpty() ? Future.succeededFuture() : advance())
                    .onFailure(error -> LOG.debug("no letters are carried now: {}", error.toString()));
        }
        return pass;
    }

    private Future<Void> follow(Hash now) {
        return now.equals(head)
                ? Future.succeededFuture()
                : around.ledger()
                        .askPledges(PledgeRegister::partners)
                        .andThen(all -> {
                            if (all.succeeded()) {
                                partners = all.result();
                                head = now;
                            }
                        })
                        // While the index lags, the known partnerships go on without their newest payments.
                        .recover(lags -> partners.isEmpty() ? Future.failedFuture(lags) : Future.succeededFuture())
                        .mapEmpty();
    }

    private Future<Void> advance() {
        List<PledgeRegister.Partner> known = partners;
        return around.ledger()
                .ask(view -> known.stream()
                        .map(partner -> Standing.of(view, partner, office.writer(), around.now()))
                        .toList())
                .map(standings -> {
                    int open = (int) standings.stream()
                            .flatMap(Optional::stream)
                            .filter(standing -> standing.stage() == Partnership.Stage.OPEN)
                            .count();
                    for (int i = 0; i < known.size() && !isStopped; i++) {
                        PledgeRegister.Partner partner = known.get(i);
                        standings
                                .get(i)
                                .ifPresent(standing -> others.computeIfAbsent(
                                                partner.pledge(),
                                                first -> new Correspondence(office, partner, standing))
                                        .advance(partner, standing, open));
                    }
                    return standings;
                })
                .mapEmpty();
    }

    /** Of each partnership that this peer has noticed. */
    public Future<Map<Pledge, Contact>> contacts() {
        return here(() -> Future.succeededFuture(others.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, other -> other.getValue().contact()))));
    }

    /** The partnership with this password. */
    public Future<Pledge> admit(Hash password) {
        return here(() -> find(other -> other.hasPassword(password), PostFailure::unknownPartnership)
                .map(other -> other.partner().pledge()));
    }

    /**
     * Takes an encoded letter, and answers with the one of this ledger.
     *
     * @param after the mark of an earlier answer; the answer then waits for news, and is empty without any
     */
    public Future<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator) {
        Correspondence.Source source = isOperator ? Correspondence.Source.OPERATOR : Correspondence.Source.PUBLIC;
        return here(() -> around.work(() -> Letter.decode(encoded))
                .compose(letter -> find(
                                other -> other.partner().pledge().equals(letter.pledge()),
                                PostFailure::unknownPartnership)
                        .compose(other -> other.answer(letter, source, after)))
                .compose(answer -> around.work(() -> answer.map(Letter::encoded).orElse(new byte[0]))));
    }

    /** An encoded letter that needs no earlier one. */
    public Future<byte[]> letter(PledgeRegister.Partner partner) {
        return here(() -> office.writer()
                .write(partner, Optional.empty(), Letter.BATCHES_MAX)
                .compose(letter -> letter.evidence().header().isEmpty()
                        ? Future.failedFuture(PostFailure.notFinal())
                        : around.work(letter::encoded)));
    }

    /** In a child: verifies a choice, and keeps it on disk for the exit. */
    public Future<ExitChoice> choose(ExitChoice choice) {
        return here(() -> find(
                        other -> other.partner().open().role() == Partnership.Role.CHILD,
                        () -> new PostFailure(
                                PostFailure.Reason.CHOICE_REFUSED,
                                "this ledger has no parent; give the choice to a peer of the child ledger"))
                .compose(parent -> office.exits().choose(parent.partner(), choice)));
    }

    /** The member of another ledger with this name, verified. */
    public Future<ForeignMemberAnswer> askMember(PledgeRegister.Partner partner, String called) {
        return here(() -> members.ask(partner, called));
    }

    /** A member of this ledger, with the proof for another one. */
    public Future<ForeignMemberAnswer> proveMember(PublicKey key, String name) {
        return here(() -> members.prove(key, name));
    }

    /** A partnership may be in the newest block, so a miss is decided only after a look at the head. */
    private Future<Correspondence> find(Predicate<Correspondence> isMeant, Supplier<PostFailure> missing) {
        Supplier<Optional<Correspondence>> known =
                () -> others.values().stream().filter(isMeant).reduce((older, newer) -> newer);
        return known.get()
                .map(Future::succeededFuture)
                .orElseGet(() ->
                        pass.transform(over -> look()).map(done -> known.get().orElseThrow(missing)));
    }

    /** Runs a task on the peer's event loop, and completes on the caller's. */
    private <T> Future<T> here(Supplier<Future<T>> task) {
        Context caller = Vertx.currentContext();
        Promise<T> answer = caller == null ? Promise.promise() : ((ContextInternal) caller).promise();
        around.context()
                .runOnContext(now ->
                        Future.succeededFuture().compose(begun -> task.get()).onComplete(answer));
        return answer.future();
    }
}
