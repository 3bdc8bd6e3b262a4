package org.kindling.peer.club.partners.step;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;

/**
 * Carries the letters of a peer's partnerships, and submits the claims that they give: time and an event in, actions
 * out. After a restart the other side sends its letter again, so only a contradiction is kept on disk.
 *
 * <p>The methods that return a {@link Pending} are its requests, which run within a {@link PostEvent.Asked}.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class Post {
    public static final long TICK_MILLIS = 500;

    /** For how long a request waits for news. Rationale: listeners and proxies close what is silent for 30 s. */
    static final long HOLD_MILLIS = 20_000;

    private final Surroundings around;
    private final NetworkSpec spec;
    private final LetterWriter writer;
    private final Exits exits;
    private final Map<Pledge, Correspondence> others = new LinkedHashMap<>();

    /** Rationale: deriving the key of one costs three times as much as the rest of a look. */
    private final Map<Pledge, Address> collectors = new LinkedHashMap<>();

    private List<PledgeRegister.Partner> partners = List.of();
    private Hash head = Hash.ZERO;
    private Pending<?> pass = Pending.of(true);

    /**
     * @param last when this peer last had a letter of the other ledger
     * @param runsUntil of a child that is not frozen: until when its validators count as alive
     * @param problem why its latest exchange has failed, with a remedy
     */
    public record Contact(
            Optional<Instant> last, Optional<Instant> runsUntil, Optional<String> problem, boolean hasDiverged) {
        public static final Contact NONE =
                new Contact(Optional.empty(), Optional.empty(), Optional.empty(), /* hasDiverged= */ false);
    }

    /** @param speed 1, or how many times shorter all pauses are in a test with short notices */
    public Post(NetworkSpec spec, ExitChoices.Store choices, int speed) {
        this.spec = spec;
        this.around = new Surroundings(speed);
        this.writer = new LetterWriter(around, spec);
        this.exits = new Exits(around, new ExitChoices(choices));
    }

    public List<PostAction> step(long nowMillis, PeerView view, PostEvent event) {
        around.begin(nowMillis, view);
        event.applyTo(this);
        while (pass.isDone() && around.takeWake()) {
            look();
        }
        return around.end();
    }

    /** The last step: it answers the requests that wait for news. */
    public List<PostAction> stop() {
        others.values().forEach(other -> other.release(false));
        return around.end();
    }

    /** Without any, a new block needs no tick of its own. */
    public boolean hasPartners() {
        return !others.isEmpty();
    }

    void wake() {
        around.wake();
    }

    <T> void answer(Consumer<Pending<T>> client, Pending<T> result) {
        around.add(driver -> driver.answer(client, result));
    }

    /** Does what is due, unless that is being done. */
    private Pending<?> look() {
        if (pass.isDone()) {
            pass = follow().map(this::advance);
            pass.whenDone(done -> done.failure()
                    .ifPresent(why -> around.add(driver -> driver.note("no letters are carried now", why))));
        }
        return pass;
    }

    private List<PledgeRegister.Partner> unsealed(PledgeRegister register) {
        return register.partners().stream()
                .map(partner -> partner.unsealed(spec))
                .toList();
    }

    private Pending<List<PledgeRegister.Partner>> follow() {
        Hash now = around.view().head().block();
        if (now.equals(head) || StateView.of(around.view()::account).pledges() == 0) {
            return Pending.of(partners);
        }
        return around.readPledges(this::unsealed).always(read -> {
            read.value().ifPresent(all -> {
                partners = all;
                head = now;
            });
            // While the index lags, the known partnerships go on without their newest payments.
            return partners.isEmpty() ? read : Pending.of(partners);
        });
    }

    /** @return the number of open partnerships */
    private int advance(List<PledgeRegister.Partner> known) {
        List<Optional<Standing>> standings = known.stream().map(this::standing).toList();
        int open = (int) standings.stream()
                .flatMap(Optional::stream)
                .filter(standing -> standing.stage() == Partnership.Stage.OPEN)
                .count();
        for (int i = 0; i < known.size(); i++) {
            PledgeRegister.Partner partner = known.get(i);
            standings
                    .get(i)
                    .ifPresent(standing -> correspondence(partner, standing).advance(partner, standing, open));
        }
        return open;
    }

    private Optional<Standing> standing(PledgeRegister.Partner partner) {
        Address collector = collectors.computeIfAbsent(
                partner.pledge(), pledge -> Address.of(pledge.collector().publicKey()));
        return Standing.of(around.view(), partner, collector, around.now());
    }

    private Correspondence correspondence(PledgeRegister.Partner partner, Standing standing) {
        return others.computeIfAbsent(partner.pledge(), first -> {
            Correspondence other = new Correspondence(around, writer, exits, partner, standing);
            other.recall();
            return other;
        });
    }

    /**
     * Of each partnership that this peer has noticed.
     *
     * @param inWords says why a call has failed
     */
    public Pending<Map<Pledge, Contact>> contacts(Function<Throwable, String> inWords) {
        Map<Pledge, Contact> all = new LinkedHashMap<>();
        others.forEach((pledge, other) -> all.put(pledge, other.contact(inWords)));
        return Pending.of(all);
    }

    /** The partnership with this password. */
    public Pending<Pledge> admit(Hash password) {
        return find(other -> other.hasPassword(password), PostFailure::unknownPartnership)
                .map(other -> other.partner().pledge());
    }

    /**
     * Takes an encoded letter, and answers with the one of this ledger.
     *
     * @param after the mark of an earlier answer; the answer then waits for news, and is empty without any
     */
    public Pending<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator) {
        Correspondence.Source source = isOperator ? Correspondence.Source.OPERATOR : Correspondence.Source.PUBLIC;
        return around.work(() -> Letter.decode(encoded))
                .then(letter -> find(
                                other -> other.partner().pledge().equals(letter.pledge()),
                                PostFailure::unknownPartnership)
                        .then(other -> other.answer(letter, source, after)));
    }

    /** An encoded letter that needs no earlier one. */
    public Pending<byte[]> letter(PledgeRegister.Partner partner) {
        return writer.write(partner.unsealed(spec), Optional.empty(), Letter.BATCHES_MAX)
                .then(letter -> {
                    if (letter.evidence().header().isEmpty()) {
                        throw PostFailure.notFinal();
                    }
                    return around.work(letter::encoded);
                });
    }

    /** In a child: verifies a choice, and keeps it on disk for the exit. */
    public Pending<ExitChoice> choose(ExitChoice choice) {
        return find(
                        other -> other.partner().open().role() == Partnership.Role.CHILD,
                        () -> PostFailure.choiceRefused(
                                "this ledger has no parent; give the choice to a peer of the child ledger"))
                .then(parent -> exits.choose(parent.partner(), choice));
    }

    /** Proves the entries that a reader of the state needs, with the charter and all steps. */
    public Pending<LedgerProof> prove(Consumer<StateView> reader) {
        return writer.prove(reader);
    }

    /** A partnership may be in the newest block, so a miss is decided only after a look at the head. */
    private Pending<Correspondence> find(Predicate<Correspondence> isMeant, Supplier<PostFailure> missing) {
        Supplier<Optional<Correspondence>> known =
                () -> others.values().stream().filter(isMeant).reduce((older, newer) -> newer);
        return known.get()
                .map(Pending::of)
                .orElseGet(
                        () -> pass.always(over -> look().map(done -> known.get().orElseThrow(missing))));
    }
}
