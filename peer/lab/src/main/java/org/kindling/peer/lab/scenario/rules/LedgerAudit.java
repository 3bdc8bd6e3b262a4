package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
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
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;

/**
 * Reads a whole chain as an auditor would, with its own simple books: only the signers of an account use it, nothing
 * expired or above the quota is included, no payment exceeds a limit, the state has the names, and each balance, less
 * the debt, is the sum of its payments. {@link KeysAudit} follows the keys, {@link BooksAudit} settings and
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
    private final BooksAudit books = new BooksAudit(this::find);
    private final PledgesAudit pledges = new PledgesAudit(books, this::find, this::debit, this::credit);
    private final GivenNames names = new GivenNames();
    private NetworkSpec spec;
    private KeysAudit keys;
    private RuleSet rules;
    private long height;
    private long now;

    private record Day(PublicKey sender, long number) {}

    /** Begins at genesis, in a network of these peers. */
    public LedgerAudit(NetworkSpec spec, List<LabPeer> peers) {
        this.spec = spec;
        this.keys = new KeysAudit(spec.voting());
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
        keys = new KeysAudit(fork.voting());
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
            read(view.headerAt(Height.of(++height))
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
        for (PublicKey account : keys.accounts()) {
            state.keys(Address.of(account))
                    .filter(status -> !keys.allows(account, status.keys().signers()))
                    .ifPresent(status -> find("an account has other signers, or a recovery has ended early"));
        }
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

    /** Whether this is a removed member, or another key of one. */
    public boolean isBarred(PublicKey key) {
        return books.isBarred(key);
    }

    /** How many periods and single requests are paid. */
    public long paid() {
        return books.paid();
    }

    private void find(String what) {
        findings.add(what + " in block " + height);
    }

    private void read(Block block) {
        long before = now;
        now = spec.beginOf(spec.slotAt(block.header().timeMillis()));
        keys.pass(now - before, rules);
        block.votes().ruleChange().ifPresent(change -> rules = change.content().rules());
        for (Transaction transaction : block.transactions()) {
            checkSigners(transaction);
            if (transaction.body().validUntil() instanceof Expiry.AtTime expiry && now > expiry.lastMillis()) {
                find("an expired transaction");
            }
            checkQuota(transaction);
            book(transaction);
            if (Feature.NAMES.isIn(rules)) {
                names.add(transaction);
            }
        }
    }

    private void checkSigners(Transaction transaction) {
        TransactionBody body = transaction.body();
        if (PayloadKind.of(transaction) == PayloadKind.COSIGN
                && !books.isTreasury(((Payload.Cosign) body.payload()).account())
                && keys.signersWith(body.sender(), body.sender()).isEmpty()) {
            find("a replaced key uses a nonce of its former account");
        }
        if (body.payload().isFree()
                || Payloads.exclusion(transaction).isPresent() && body.fee().isZero()) {
            return;
        }
        if (!keys.use(body.sender(), body.signers().orElse(Signers.of(body.sender())))) {
            find("other keys have signed");
        }
        if (books.isTreasury(body.sender())
                && transaction.approvals().stream().anyMatch(approval -> books.isBarred(approval.operator()))) {
            find("a removed member has signed for the treasury");
        }
        body.signers()
                .filter(signers -> signers.keys().size() == 1 && Feature.HOLDERS.isIn(rules))
                .ifPresent(signers -> books.signs(signers.keys().get(0), body.sender()));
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
                () -> ((PayloadV2.Inherit) payload).part().keys().forEach(one -> keys.set(one.account(), one.keys()));
            case SET_KEYS -> () -> keys.set(sender, ((PayloadV2.SetKeys) payload).keys());
            case RECOVER_KEYS ->
                () -> recover(((PayloadV2.RecoverKeys) payload).recovery().content());
            case JOIN ->
                () -> books.assign(
                        sender,
                        Optional.of(((Payload.Join) payload)
                                .credential()
                                .grant()
                                .content()
                                .role()),
                        now);
            case CHANGE_MEMBER ->
                () -> {
                    MemberChange.Content change =
                            ((Payload.ChangeMember) payload).change().content();
                    books.assign(change.member(), change.role(), now);
                };
            case BOOKING ->
                () -> {
                    books.book(sender, (Payload.Booking) payload);
                    pay(sender, ((Payload.Booking) payload).payments());
                };
            case ASK -> () -> books.ask(sender, (Payload.Ask) payload);
            case ANSWER -> () -> answer(sender, (Payload.Answer) payload);
            case COLLECT ->
                () -> {
                    Payload.Collect claim = (Payload.Collect) payload;
                    books.collect(claim, now);
                    pay(claim.order(), claim.periods());
                };
            case CONFIGURE ->
                () -> books.vote(
                        sender,
                        keys.allows(sender, transaction.body().signers().orElse(Signers.of(sender))),
                        (Payload.Configure) payload);
            case PLEDGING -> () -> pledges.book(sender, (Payload.Pledging) payload, now);
            case COSIGN ->
                () -> keys.signersWith(((Payload.Cosign) payload).account(), sender)
                        .ifPresentOrElse(
                                signers -> books.cosign(sender, signers, (Payload.Cosign) payload, now),
                                () -> find("another key acts as a signer"));
            case INSCRIPTION, NOTARISATION, UNSTAKE, EXCLUSION, READY, RENEW_SECRET, RENAME -> () -> {};
        };
        effect.run();
    }

    private void answer(PublicKey sender, Payload.Answer answer) {
        books.answer(sender, answer, now);
        if (answer.action() == Payload.Answer.Action.ACCEPT
                && answer.request().schedule().months() == 0) {
            pay(answer.request(), 1);
        }
    }

    private void recover(KeyRecovery.Content content) {
        long chosen = keys.delayOf(content.account());
        if (chosen == 0 && !books.isTreasury(content.account())) {
            find("a recovery that the owner has not chosen");
        }
        keys.recover(content, chosen == 0 ? TREASURY_RECOVERY_MILLIS : chosen, rules);
    }

    private void pay(Request request, int periods) {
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
