package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.club.exit.ExitPlan;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.club.claims.step.ClaimSource;
import org.kindling.peer.club.claims.step.EndingPledges;
import org.kindling.peer.club.claims.step.Submitter;
import org.kindling.peer.club.partners.PartnerAnswers;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.lab.engine.LabClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabRegister;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ProofFromFounders;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/** One of several ledgers, in a simulation of its own, whose peers run the services of tabs and partners. */
public final class SimulatedLedger {
    private static final Duration VALID = Duration.ofDays(7);

    private final LabMail mail;
    private final PledgeAct.Contact contact;
    private final LabRegister<PledgeRegister> register = new LabRegister<>(PledgeRegister::new, PledgeRegister::add);
    private final Map<LabPeer, LabPost> posts = new HashMap<>();
    private Simulation simulation;
    private List<LabClaims<?, ?>> claims;
    private Duration collected = Duration.ZERO;

    SimulatedLedger(Simulation first, LabMail mail) {
        this.simulation = first;
        this.mail = mail;
        this.claims = claimsIn(first);
        this.contact =
                new PledgeAct.Contact(IntStream.range(0, Math.min(first.peers().size(), PledgeAct.Contact.URLS_MAX))
                        .mapToObj(index -> mail.listen(() -> listener(index)))
                        .toList());
    }

    private List<LabClaims<?, ?>> claimsIn(Simulation network) {
        return List.of(
                new LabClaims<>(network, EndingPledges.TABS, register::of),
                new LabClaims<>(network, EndingPledges.PARTNERS, register::of));
    }

    private Optional<LabPost> listener(int index) {
        return simulation.living().stream()
                .filter(peer -> peer.index() == index)
                .findFirst()
                .map(this::post);
    }

    private LabPost post(LabPeer living) {
        return posts.compute(
                living,
                (peer, last) -> last != null && last.isAlive() ? last : new LabPost(peer, register, mail, last));
    }

    public Simulation simulation() {
        return simulation;
    }

    /** The URLs of its first peers. */
    public PledgeAct.Contact contact() {
        return contact;
    }

    /** From now on this fork is the ledger, at the same URLs. */
    public void moveTo(Simulation fork) {
        posts.values().forEach(LabPost::stop);
        simulation = fork;
        claims = claimsIn(fork);
    }

    void tick() {
        simulation.living().forEach(peer -> post(peer).tick());
        if (simulation.elapsed().minus(collected).toMillis() >= Submitter.TICK_MILLIS) {
            collected = simulation.elapsed();
            claims.forEach(LabClaims::look);
        }
    }

    /** The peers that run, and have all blocks. */
    public List<LabPeer> running() {
        return simulation.living().stream()
                .filter(peer ->
                        !peer.isSuspended() && !LabClub.view(peer).history().hasGap())
                .toList();
    }

    public static StateView state(LabPeer running) {
        return PledgeClaims.state(LabClub.view(running), running.clockMillis());
    }

    public static List<Block> finalBlocks(LabPeer running) {
        PeerView view = LabClub.view(running);
        return LabRegister.blocks(view, 1, view.finality().lastHeight().value());
    }

    PledgeRegister register(LabPeer running) {
        return register.of(running).orElseThrow();
    }

    // ------------------------------------------------------------------ transactions

    /** Submits a transaction that only the first key of its account signs. */
    public static void send(LabPeer running, KeyPair key, Payload payload) {
        send(running, key, LabClub.view(running).nextNonce(Address.of(key.publicKey())), payload);
    }

    static void send(LabPeer running, KeyPair key, long nonce, Payload payload) {
        PeerView view = LabClub.view(running);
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

    /** As {@code kindling child leave} does with the key of an account in a checked child. */
    public static void leave(LabPeer running, Pledge pledge, KeyPair key, Address owner) {
        StoredPartner child = state(running).partner(pledge);
        CheckedAccount account = child.account(Address.of(key.publicKey()));
        PledgeAct.Choice choice =
                PledgeAct.Choice.signed(pledge, key, account.owner().orElse(owner));
        long total = child.status().hasEnded() ? 0 : account.spent() + account.balance();
        if (account.balance() > 0) {
            send(running, key, Payload.Pledging.free(new PledgeAct.Leave(pledge, choice, total)));
        }
    }

    /** Submits a free claim without asking whether the ledger allows it. */
    static void force(LabPeer running, PledgeAct claim) {
        send(running, claim.pledge().collector(), Payload.Pledging.free(claim));
    }

    /** Submits a free claim, unless it has to wait or is not allowed. */
    static void claim(LabPeer running, PledgeAct claim) {
        if (ClaimSource.isCurrent(LabClub.view(running))) {
            PledgeClaims.next(LabClub.view(running), claim, running.clockMillis())
                    .ifPresent(transaction -> running.simulation().submit(running, transaction));
        }
    }

    // ------------------------------------------------------------------ letters

    /** What this peer's treasurer gives to the other one; it names the founders while there is no certificate. */
    public Introduction introduction(LabPeer running, Amount limit, Duration notice, Hash password) {
        PeerView view = LabClub.view(running);
        Address treasury = Address.of(state(running).treasury().orElseThrow());
        return new Introduction(
                Evidence.of(
                        Charter.of(view.spec()), view.prove(List.of(treasury)).flatMap(LedgerProof::finality)),
                treasury,
                contact,
                limit,
                notice.toMillis(),
                password);
    }

    /** Whether a client with the trust of this partnership refuses the latest proof of a peer of the other ledger. */
    public boolean distrusts(LabPeer running, Pledge pledge, LabPeer other) {
        Optional<Trust> trust = register(running)
                .partner(pledge)
                .map(partner -> partner.trusted().trust());
        Optional<LedgerProof> proof = trust.flatMap(given -> ProofFromFounders.answer(LabClub.view(other), given));
        try {
            return proof.isPresent()
                    && !trust.orElseThrow()
                            .verify(proof.get(), SignatureRule.best())
                            .isFinal();
        } catch (ProofRefused e) {
            return true;
        }
    }

    /** The other ledger as this peer's API describes it, before any contact. */
    Optional<PartnerAnswer> other(LabPeer running, Pledge pledge) {
        String prefix = running.plan().spec().addressPrefix();
        return register(running)
                .partner(pledge)
                .map(partner -> PartnerAnswers.partner(state(running), prefix, partner, Post.Contact.NONE));
    }

    /** Whether the operator shows a copy of a child of this ledger: it overrules the plan only for a silent child. */
    public boolean mayExit(LabPeer running, Pledge pledge, SimulatedLedger child, LabPeer copy) {
        Hash own = Charter.of(running.plan().spec()).fingerprint();
        boolean isFork =
                !child.other(copy, pledge).map(PartnerAnswer::fingerprint).equals(Optional.of(own));
        ExitPlan.Copy shown =
                new ExitPlan.Copy(isFork, state(copy).partner(pledge).status().hasEnded(), () -> gone(copy));
        Instant now = Instant.ofEpochMilli(running.clockMillis());
        return other(running, pledge)
                .flatMap(known -> ExitPlan.begin(shown, known, now))
                .flatMap(ExitPlan.StillRuns::until)
                .isEmpty();
    }

    private static Instant gone(LabPeer copy) {
        long blockMillis = LabClub.view(copy)
                .prove(List.of())
                .map(proof -> proof.header().timeMillis())
                .orElse(0L);
        return Instant.ofEpochMilli(
                ChildExit.goneMillis(blockMillis, state(copy).number(EntryKind.IDLE.at())));
    }

    /** The operator saves the letter of a peer, if that can write one. */
    public void letter(LabPeer running, Pledge pledge, Consumer<byte[]> letter) {
        register(running)
                .partner(pledge)
                .ifPresent(partner -> post(running)
                        .ask(
                                post -> post.letter(partner),
                                result -> result.value().ifPresent(letter)));
    }

    /** The operator or a member posts a letter by hand. */
    public void offer(LabPeer to, byte[] letter, boolean isOperator, Consumer<byte[]> answer) {
        simulation.faultCounts().count("letter-offered");
        post(to).ask(
                        post -> post.exchange(letter, Optional.empty(), isOperator),
                        result -> result.value().ifPresent(answer));
    }

    /** Gives each peer of this child the choice of an account, signed by enough of its signers in that state. */
    public void choose(
            Pledge pledge, StateView state, PublicKey account, Address payee, Function<PublicKey, KeyPair> keys) {
        Signers signers = state.keys(Address.of(account))
                .map(status -> status.keys().signers())
                .orElse(Signers.of(account));
        List<KeyPair> needed =
                signers.keys().stream().limit(signers.needed()).map(keys).toList();
        List<ExitChoice.Approval> approvals = ExitPlan.sign(pledge, account, payee, needed);
        for (LabPeer peer : running()) {
            // The ledgers of a scenario have the same prefix.
            ExitChoice choice =
                    new ExitChoice(account, payee.text(peer.plan().spec().addressPrefix()), approvals);
            post(peer).ask(post -> post.choose(choice), result -> {});
        }
    }
}
