package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;

/**
 * Reads a whole chain as an auditor would, with its own simple books: only the signers of an account use it, nothing
 * expired or above the quota is included, no payment exceeds a limit, the state has the names, and each balance, less
 * the debt, is the sum of its payments. {@link Powers} follows roles and keys, {@link BooksAudit} settings and
 * requests, and {@link PledgesAudit} tabs and partnerships.
 */
public final class LedgerAudit {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long TREASURY_RECOVERY_MILLIS = 14 * DAY_MILLIS;

    private final Map<Day, Long> freeBytes = new HashMap<>();

    /** Negative for a debt. */
    private final Map<Address, Long> balances = new LinkedHashMap<>();

    /** Their rewards are not in these books. */
    private final Set<Address> producers = new HashSet<>();

    private final List<String> findings = new ArrayList<>();
    private final Powers powers;
    private final ChargesAudit charges;
    private final BooksAudit books;
    private final PledgesAudit pledges;
    private final Deque<Block> unapplied = new ArrayDeque<>();
    private final GivenNames names = new GivenNames();
    private NetworkSpec spec;
    private StateReplay replay;
    private RuleSet rules;
    private long height;
    private long now;

    private record Day(PublicKey sender, long number) {}

    /** Begins at genesis, in a network of these peers. */
    public LedgerAudit(NetworkSpec spec, List<LabPeer> peers) {
        this.spec = spec;
        this.replay = StateReplay.atGenesis(spec);
        this.powers = new Powers(spec);
        this.charges = new ChargesAudit(powers, this::find);
        this.books = new BooksAudit(powers, charges, this::find);
        this.pledges = new PledgesAudit(powers, this::find, this::debit, this::credit);
        this.rules = spec.firstRules();
        spec.allocations().forEach(one -> balances.put(one.owner(), one.amount().units()));
        books.found(spec);
        addProducers(peers);
    }

    /** Expects no finding in the chain of this peer, which must have all blocks. */
    public static void expectClean(ScenarioRun run, LabPeer peer) {
        PeerView view = peer.view().orElseThrow();
        List<String> findings = new LedgerAudit(view.spec(), run.simulation().peers()).findings(view);
        run.expect(findings.isEmpty(), "the audit finds: " + findings);
    }

    private void addProducers(List<LabPeer> peers) {
        boolean earns = !spec.blockReward().isZero()
                || !spec.feePerKibMin().isZero()
                || !spec.voting().staking().voteReward().isZero();
        for (LabPeer peer : earns ? peers : List.<LabPeer>of()) {
            producers.add(peer.plan().rewardTo());
            producers.add(Address.of(peer.plan().validator().publicKey()));
        }
    }

    /** Goes on in a fork of the last block that was read. Its balances and books must be those of the old network. */
    public void continueIn(NetworkSpec fork, List<LabPeer> peers) {
        spec = fork;
        replay = StateReplay.atGenesis(fork);
        unapplied.clear();
        powers.found(fork);
        rules = fork.firstRules();
        height = 0;
        freeBytes.clear();
        books.found(fork);
        pledges.fork(fork.genesisTimeMillis());
        addProducers(peers);
    }

    /** Reads the further blocks of a peer's chain up to this one. */
    public void read(PeerView view, Height last) {
        while (height < last.value()) {
            read(view.headerAt(Height.of(height + 1))
                    .flatMap(header -> view.block(header.id()))
                    .orElseThrow());
        }
    }

    /** Reads up to the head of a peer, and compares its state with these books. */
    public List<String> findings(PeerView view) {
        read(view, view.head().height());
        StateView state = view::account;
        balances.forEach((address, booked) -> {
            long held = view.account(address).balance().units() - state.debt(address);
            if (producers.contains(address) ? held < booked : held != booked) {
                find(address + " has " + held + " units, and " + booked + " by its payments");
            }
        });
        powers.compare(state, this::find);
        books.compare(state);
        pledges.compare(state);
        List<Inheritance.Member> listed = StoredNames.all(state);
        for (PublicKey member : names.keys()) {
            if (!listed.contains(new Inheritance.Member(
                    member, names.of(member).orElseThrow().stored()))) {
                find("the state lacks the name '" + names.shown(member) + "'");
            }
        }
        return List.copyOf(findings);
    }

    /** The orders that could have been collected by this time. */
    public List<Request> uncollected(long millis) {
        return books.uncollected(millis, this::balance);
    }

    /** The balance, less the debt, after the last block that was read. */
    public long balance(Address account) {
        return balances.getOrDefault(account, 0L);
    }

    public Powers powers() {
        return powers;
    }

    /** Those that can still be answered. */
    public List<Request> requests() {
        return books.alive();
    }

    public List<Tab> tabs() {
        return pledges.tabs();
    }

    public List<Pledge> partnerships() {
        return pledges.partnerships();
    }

    /** What the rules make of the blocks that were read. The audit takes only the length of pauses from it. */
    public StateTrie state() {
        while (!unapplied.isEmpty()) {
            Check.invariant(replay.apply(unapplied.remove()), "a block up to %s does not apply", height);
        }
        return replay.accounts();
    }

    private boolean isRecovered(PublicKey account) {
        return Pauses.at(state(), now)
                .keys(Address.of(account))
                .flatMap(KeyStatus::recovery)
                .isEmpty();
    }

    /** The keys that have signed it. */
    public static List<PublicKey> signing(Transaction transaction) {
        return transaction.approvals().isEmpty()
                ? List.of(transaction.body().sender())
                : keysOf(transaction.approvals());
    }

    private static List<PublicKey> keysOf(List<Recovery.Approval> approvals) {
        return approvals.stream().map(Recovery.Approval::operator).toList();
    }

    /** How many periods and single requests are paid. */
    public long paid() {
        return books.paid();
    }

    private void find(String what) {
        findings.add(what + " in block " + height);
    }

    /** Reads the next block. */
    public void read(Block block) {
        height++;
        long before = now;
        now = spec.beginOf(spec.slotAt(block.header().timeMillis()));
        powers.keys().pass(now - before, rules, this::isRecovered);
        unapplied.add(block);
        block.votes().ruleChange().ifPresent(change -> rules = change.content().rules());
        powers.follow(rules);
        for (Transaction transaction : block.transactions()) {
            if (Payloads.isSalt(transaction)) {
                continue;
            }
            checkSigners(transaction.failed().orElse(transaction));
            if (transaction.body().validUntil() instanceof Expiry.AtTime expiry
                    && now > expiry.lastMillis()
                    && !isLateStop(transaction)) {
                find("an expired transaction");
            }
            checkQuota(transaction);
            book(transaction);
            charges.note(transaction);
            if (Feature.NAMES.isIn(rules)) {
                names.add(transaction);
            }
        }
    }

    /** A stop outlasts an outage. */
    private boolean isLateStop(Transaction transaction) {
        return powers.areBounded()
                && Payloads.answer(transaction.body().payload())
                        .filter(answer -> answer.action() == Payload.Answer.Action.STOP)
                        .isPresent();
    }

    private void checkSigners(Transaction transaction) {
        TransactionBody body = transaction.body();
        if (PayloadKind.of(transaction) == PayloadKind.COSIGN
                && !powers.isTreasury(((Payload.Cosign) body.payload()).account())
                && !powers.signers(body.sender()).keys().contains(body.sender())) {
            find("a replaced key uses a nonce of its former account");
        }
        if (body.payload().isFree()
                || Payloads.exclusion(transaction).isPresent() && body.fee().isZero()) {
            return;
        }
        if (!powers.signers(body.sender()).equals(body.signers().orElse(Signers.of(body.sender())))) {
            find("other keys have signed");
        }
        if (powers.isTreasury(body.sender())
                && transaction.approvals().stream()
                        .anyMatch(approval -> !powers.maySign(approval.operator(), body.sender()))) {
            find("a removed member or a replaced key has signed for the treasury");
        }
        body.signers()
                .filter(signers -> signers.keys().size() == 1 && Feature.HOLDERS.isIn(rules))
                .ifPresent(signers -> powers.signs(signers.keys().get(0), body.sender()));
    }

    private void checkQuota(Transaction transaction) {
        TransactionBody body = transaction.body();
        if (rules.quotaBytes() > 0
                && body.fee().isZero()
                && (!body.payload().isFree() || PayloadKind.of(transaction) == PayloadKind.COSIGN)
                && Payloads.exclusion(transaction).isEmpty()
                && freeBytes.merge(new Day(body.sender(), now / DAY_MILLIS), (long) transaction.sizeBytes(), Long::sum)
                        > rules.quotaBytes()) {
            find("a quota is exceeded");
        }
    }

    private void book(Transaction transaction) {
        PublicKey sender = transaction.body().sender();
        Payload payload = transaction.body().payload();
        debit(sender, transaction.body().fee().units());
        Runnable effect = switch (PayloadKind.of(payload)) {
            case TRANSFER -> () -> pay(sender, ((Payload.Transfer) payload).payments());
            case STAKE -> () -> debit(sender, ((Payload.Stake) payload).amount().units());
            case WITHDRAWAL -> () -> credit(new Payment(transaction.sender(), ((Payload.Withdrawal) payload).amount()));
            case INHERIT ->
                () -> ((PayloadV2.Inherit) payload).part().keys().forEach(one -> setKeys(one.account(), one.keys()));
            case SET_KEYS -> () -> setKeys(sender, powers.asNamed(sender, ((PayloadV2.SetKeys) payload).keys()));
            case RECOVER_KEYS -> () -> recover(sender, ((PayloadV2.RecoverKeys) payload).recovery());
            case JOIN ->
                () -> join(sender, ((Payload.Join) payload).credential().grant());
            case CHANGE_MEMBER -> () -> change(((Payload.ChangeMember) payload).change());
            case BOOKING ->
                () -> {
                    books.book(sender, (Payload.Booking) payload);
                    pay(sender, ((Payload.Booking) payload).payments());
                };
            case ASK -> () -> books.ask(sender, (Payload.Ask) payload);
            case ANSWER -> () -> answer(transaction, (Payload.Answer) payload);
            case COLLECT ->
                () -> {
                    Payload.Collect claim = (Payload.Collect) payload;
                    books.collect(claim, now);
                    pay(claim.order(), claim.periods());
                };
            case CONFIGURE ->
                () -> books.vote(
                        sender,
                        powers.signers(sender)
                                .equals(transaction.body().signers().orElse(Signers.of(sender))),
                        (Payload.Configure) payload);
            case PLEDGING -> () -> pledges.book(sender, (Payload.Pledging) payload, now);
            case COSIGN -> () -> books.cosign((Payload.Cosign) payload, transaction, now);
            case INSCRIPTION, NOTARISATION, UNSTAKE, EXCLUSION, READY, RENEW_SECRET, RENAME -> () -> {};
        };
        effect.run();
    }

    private void setKeys(PublicKey account, AccountKeys keys) {
        powers.keys().set(account, keys);
        powers.noteSeats();
    }

    private void join(PublicKey member, Grant grant) {
        books.assign(member, grant.content().role(), /* isNamed= */ true, keysOf(grant.approvals()));
        if (member.equals(grant.content().invitation())) {
            setKeys(member, new AccountKeys(Signers.KEPT, 0));
        }
    }

    private void change(MemberChange change) {
        PublicKey member = change.content().member();
        change.content()
                .role()
                .ifPresentOrElse(
                        role -> books.assign(member, role, /* isNamed= */ false, keysOf(change.approvals())),
                        () -> books.remove(member, now));
    }

    private void answer(Transaction transaction, Payload.Answer answer) {
        books.answer(transaction.body().sender(), answer, transaction, now);
        if (answer.action() == Payload.Answer.Action.ACCEPT
                && answer.request().schedule().months() == 0) {
            pay(answer.request(), 1);
        }
    }

    private void recover(PublicKey sender, KeyRecovery recovery) {
        KeyRecovery.Content content = recovery.content();
        if (charges.isKept(content.account())) {
            charges.takeOver(recovery);
            powers.signs(sender, content.account());
            return;
        }
        KeysAudit keys = powers.keys();
        long chosen = keys.delayOf(content.account());
        if (chosen == 0 && !powers.isTreasury(content.account())) {
            find("a recovery that the owner has not chosen");
        }
        keys.recover(content, chosen == 0 ? TREASURY_RECOVERY_MILLIS : chosen, rules);
    }

    private void pay(Request request, int periods) {
        if (books.isReversal(request)) {
            // What was spent becomes a debt, whatever the limit is.
            credit(request.from(), -request.amount().units());
            credit(request.payee(), request.amount().units());
            return;
        }
        pay(
                request.payer(),
                List.of(new Payment(request.payee(), Amount.of(request.amount().units() * periods))));
    }

    private void pay(PublicKey payer, List<Payment> payments) {
        payments.forEach(payment -> debit(payer, payment.amount().units()));
        payments.forEach(this::credit);
    }

    private void debit(PublicKey payer, long units) {
        if (units > 0 && pledges.isFrozen()) {
            find("units move in a child that has ended");
        }
        if (units > 0
                && balances.merge(Address.of(payer), -units, Long::sum) < -books.limitOf(payer)
                && !producers.contains(Address.of(payer))) {
            find("a debt rises above its limit");
        }
    }

    private void credit(Payment payment) {
        credit(payment.to(), payment.amount().units());
    }

    private void credit(Address account, long units) {
        balances.merge(account, units, Long::sum);
    }
}
