package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.Letters;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ProofFromFounders;
import org.kindling.peer.lab.scenario.membership.Club;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** One of several ledgers, in a simulation of its own, and what the shells of its peers do with pledges. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class SimulatedLedger {
    private static final Duration VALID = Duration.ofDays(7);
    private static final Duration COLLECTING = Duration.ofSeconds(1);

    private final Map<LabPeer, Reading> readings = new HashMap<>();
    private final Map<Letter.Wish, Letter> exits = new HashMap<>();
    private Simulation simulation;
    private BiFunction<Pledge, StateView, List<PledgeAct.Choice>> choices = (pledge, state) -> List.of();
    private Duration collected = Duration.ZERO;

    /** What a peer has read of its best chain. */
    private static final class Reading {
        private final PledgeRegister register = new PledgeRegister();
        private Optional<Hash> last = Optional.empty();
        private long height;
        private Optional<List<ValidatorStep>> steps = Optional.empty();
    }

    public SimulatedLedger(Simulation simulation) {
        this.simulation = simulation;
    }

    public Simulation simulation() {
        return simulation;
    }

    /** From now on this fork is the ledger. */
    public void moveTo(Simulation fork) {
        simulation = fork;
    }

    /** What the accounts of this child claim in a decided state. */
    public void choose(BiFunction<Pledge, StateView, List<PledgeAct.Choice>> chosen) {
        choices = chosen;
    }

    /** The choice of an account of a child, signed by as many of its signers as it needs. */
    public static PledgeAct.Choice signedChoice(
            Pledge pledge, StateView child, PublicKey account, Address payee, Function<PublicKey, KeyPair> keys) {
        Signers signers = child.keys(Address.of(account))
                .map(status -> status.keys().signers())
                .orElse(Signers.of(account));
        Hash digest = PledgeAct.Choice.digest(pledge, account, payee);
        return new PledgeAct.Choice(
                account,
                payee,
                signers.keys().stream()
                        .limit(signers.needed())
                        .map(key -> new Recovery.Approval(key, keys.apply(key).sign(digest)))
                        .toList());
    }

    /** The peers that run, and have all blocks. */
    public List<LabPeer> running() {
        return simulation.living().stream()
                .filter(peer ->
                        !peer.isSuspended() && !Club.view(peer).history().hasGap())
                .toList();
    }

    public static StateView state(LabPeer running) {
        return PledgeClaims.state(Club.view(running), running.clockMillis());
    }

    public static List<Block> finalBlocks(LabPeer running) {
        PeerView view = Club.view(running);
        return LongStream.rangeClosed(1, view.finality().lastHeight().value())
                .mapToObj(height -> blockAt(view, height))
                .toList();
    }

    private static Block blockAt(PeerView view, long height) {
        return view.headerAt(Height.of(height))
                .flatMap(header -> view.block(header.id()))
                .orElseThrow();
    }

    PledgeRegister register(LabPeer running) {
        return read(running).register;
    }

    private Reading read(LabPeer running) {
        PeerView view = Club.view(running);
        Reading reading = readings.get(running);
        if (reading == null || !reading.last.stream().allMatch(view::isOnBestChain)) {
            reading = new Reading();
            readings.put(running, reading);
        }
        while (reading.height < view.head().height().value()) {
            Block block = blockAt(view, ++reading.height);
            reading.register.add(block);
            reading.last = Optional.of(block.id());
            reading.steps = Optional.empty();
        }
        return reading;
    }

    // ------------------------------------------------------------------ transactions

    /** Submits a transaction that only the first key of its account signs. */
    public static void send(LabPeer running, KeyPair key, Payload payload) {
        send(running, key, Club.view(running).nextNonce(Address.of(key.publicKey())), payload);
    }

    static void send(LabPeer running, KeyPair key, long nonce, Payload payload) {
        PeerView view = Club.view(running);
        TransactionBody body = new TransactionBody(
                view.network(),
                view.spec().rulesId(),
                key.publicKey(),
                nonce,
                Amount.ZERO,
                Height.of(running.simulation().now().plus(VALID).toEpochMilli()),
                payload);
        running.simulation().submit(running, body.sign(key));
    }

    /** Submits a free claim without asking whether the ledger allows it. */
    static void force(LabPeer running, PledgeAct claim) {
        send(running, claim.pledge().collector(), Payload.Pledging.free(claim));
    }

    /** Submits a free claim as a shell does; false if it has to wait, or is not allowed. */
    static boolean claim(LabPeer running, PledgeAct claim) {
        PeerView view = Club.view(running);
        Optional<Transaction> next = view.sync().isCaughtUp() && view.unconfirmedTimeMillis() == 0
                ? PledgeClaims.next(view, claim, running.clockMillis())
                : Optional.empty();
        next.ifPresent(transaction -> running.simulation().submit(running, transaction));
        return next.isPresent();
    }

    /** Once a second, each validator submits the claims that need no evidence. */
    void collect() {
        if (simulation.elapsed().minus(collected).compareTo(COLLECTING) < 0) {
            return;
        }
        collected = simulation.elapsed();
        for (LabPeer peer : running()) {
            if (Club.view(peer).ownValidator().share() > 0) {
                StateView state = state(peer);
                PledgeRegister register = register(peer);
                Stream.concat(
                                register.tabs().stream().map(opened -> PledgeClaims.due(state, opened.tab())),
                                register.partners().stream().map(partner -> PledgeClaims.due(state, partner)))
                        .flatMap(Optional::stream)
                        .toList()
                        .forEach(due -> claim(peer, due));
            }
        }
    }

    // ------------------------------------------------------------------ letters

    /** What this peer's treasurer gives to the other one; it names the founders while there is no certificate. */
    public static Introduction introduction(LabPeer running, Amount limit, Duration notice, Hash password) {
        PeerView view = Club.view(running);
        Address treasury = Address.of(state(running).treasury().orElseThrow());
        return new Introduction(
                Evidence.of(
                        Charter.of(view.spec()), view.prove(List.of(treasury)).flatMap(LedgerProof::finality)),
                treasury,
                new PledgeAct.Contact(List.of()),
                limit,
                notice.toMillis(),
                password);
    }

    /** Whether a client with the trust of this partnership refuses the latest proof of a peer of the other ledger. */
    public boolean distrusts(LabPeer running, Pledge pledge, LabPeer other) {
        Optional<Trust> trust = register(running)
                .partner(pledge)
                .map(partner -> partner.trusted().trust());
        Optional<LedgerProof> proof = trust.flatMap(given -> ProofFromFounders.answer(Club.view(other), given));
        try {
            return proof.isPresent()
                    && !trust.orElseThrow()
                            .verify(proof.get(), SignatureRule.best())
                            .isFinal();
        } catch (ProofRefused e) {
            return true;
        }
    }

    /** Empty if the peer does not know the partnership, or can prove nothing. */
    Optional<Letter> letter(LabPeer running, Pledge pledge, Optional<Letter.Wish> wish) {
        return register(running)
                .partner(pledge)
                .flatMap(partner -> wish.filter(given -> given.decided().isPresent())
                        .flatMap(given -> exit(running, partner, given))
                        .or(() -> report(running, partner, wish)));
    }

    private Optional<Letter> report(LabPeer running, PledgeRegister.Partner partner, Optional<Letter.Wish> wish) {
        PeerView view = Club.view(running);
        Optional<LedgerProof> latest = view.prove(Letters.entries(partner.pledge(), List.of()))
                .filter(proof -> proof.finality().isPresent());
        if (latest.isEmpty()) {
            return Optional.empty();
        }
        List<Remittance.Batch> batches =
                Letters.batches(partner, wish, latest.get().header().height(), Letter.BATCHES_MAX);
        LedgerProof proof =
                view.prove(Letters.entries(partner.pledge(), batches)).orElseThrow();
        List<ValidatorStep> steps = wish.map(given -> Letters.steps(
                        Charter.of(view.spec()), given, proof.finality().orElseThrow(), () -> steps(running)))
                .orElse(List.of());
        return Optional.of(Letters.of(
                partner,
                Letters.wish(state(running), partner),
                proof.with(Optional.empty(), steps, List.of()),
                batches));
    }

    private List<ValidatorStep> steps(LabPeer running) {
        Reading reading = read(running);
        reading.steps = reading.steps.or(() -> ProofFromFounders.steps(Club.view(running)));
        return reading.steps.orElseThrow();
    }

    private Optional<Letter> exit(LabPeer running, PledgeRegister.Partner parent, Letter.Wish wish) {
        if (!exits.containsKey(wish)) {
            PeerView view = Club.view(running);
            LongStream.rangeClosed(1, view.head().height().value())
                    .filter(height -> view.headerAt(Height.of(height))
                            .map(BlockHeader::stateRoot)
                            .equals(wish.decided()))
                    .findFirst()
                    .ifPresent(height -> exits.put(wish, exit(running, parent, wish, Height.of(height))));
        }
        return Optional.ofNullable(exits.get(wish));
    }

    private Letter exit(LabPeer running, PledgeRegister.Partner parent, Letter.Wish wish, Height height) {
        PeerView view = Club.view(running);
        StateReplay replay = StateReplay.atGenesis(view.spec());
        while (replay.height() < height.value()) {
            Check.invariant(replay.apply(blockAt(view, replay.height() + 1)), "a block of the child does not follow");
        }
        Pledge pledge = parent.pledge();
        StateTrie state = replay.accounts();
        return ChildExit.letter(
                parent, register(running).sent(pledge), state, height, wish, choices.apply(pledge, state));
    }
}
