package org.kindling.peer.lab.scenario.rules;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * What people do with a club's books at one peer, also wrongly: they pay twice, exceed their limits, and answer closed
 * requests. Each operation first prepares what it needs. {@link LedgerAudit} judges what reaches the ledger.
 */
public final class LabTreasurer {
    private static final int UNITS_MAX = 3_000;
    private static final int PERIODS_MAX = 6;
    private static final int BACKDATED_DAYS_MAX = 70;
    private static final int FEE_KIB = 4;
    private static final long VALID_MILLIS = 7 * 86_400_000L;

    private final Staff staff;
    private final LabPeer at;
    private final PeerView view;
    private final StateView state;
    private final SplittableRandom random;

    /** The people of a club, and what they remember from one operation to the next. */
    public static final class Staff {
        private final KeyPair treasurer;
        private final List<KeyPair> admins;
        private final List<KeyPair> members;
        private final Supplier<List<KeyPair>> otherSigners;
        private final long recoveryMillis;
        private final SplittableRandom random;
        private final List<KeyPair> successors = new ArrayList<>();
        private final List<Request> requests = new ArrayList<>();
        private BiConsumer<LabPeer, Transaction> submit = (at, transaction) -> {};
        private Consumer<LabPeer> settle = at -> {};

        /**
         * @param admins as many as must agree; the account of the first one is or becomes the treasury
         * @param members at least three
         * @param otherSigners further keys that may sign for their accounts
         * @param recoveryMillis the delay that a handover gives the treasury
         */
        public Staff(
                List<KeyPair> admins,
                List<KeyPair> members,
                Supplier<List<KeyPair>> otherSigners,
                long recoveryMillis,
                SplittableRandom random) {
            this(admins.get(0), admins, members, otherSigners, recoveryMillis, random);
        }

        /** @param treasurer a member whose account is or becomes the treasury */
        Staff(
                KeyPair treasurer,
                List<KeyPair> admins,
                List<KeyPair> members,
                Supplier<List<KeyPair>> otherSigners,
                long recoveryMillis,
                SplittableRandom random) {
            this.treasurer = treasurer;
            this.admins = admins;
            this.members = members;
            this.otherSigners = otherSigners;
            this.recoveryMillis = recoveryMillis;
            this.random = random;
        }

        /**
         * @param submits returns when the peer has answered
         * @param settles waits a while for the next blocks at a peer
         */
        public Staff using(BiConsumer<LabPeer, Transaction> submits, Consumer<LabPeer> settles) {
            submit = submits;
            settle = settles;
            return this;
        }

        public LabTreasurer at(LabPeer running) {
            return new LabTreasurer(this, running);
        }

        /** The keys to which accounts were moved. */
        public List<KeyPair> successors() {
            return List.copyOf(successors);
        }

        List<Recovery.Approval> approvals(Function<KeyPair, Recovery.Approval> sign) {
            return admins.stream()
                    .map(sign)
                    .sorted(Comparator.comparing(Recovery.Approval::operator))
                    .toList();
        }

        private KeyPair nextSuccessor() {
            KeyPair successor = key("successor " + successors.size());
            successors.add(successor);
            return successor;
        }

        /** The pair of a key of any of these people. */
        public KeyPair keyOf(PublicKey key) {
            return Stream.of(List.of(treasurer), admins, members, successors, otherSigners.get())
                    .flatMap(List::stream)
                    .filter(pair -> pair.publicKey().equals(key))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private LabTreasurer(Staff staff, LabPeer at) {
        this.staff = staff;
        this.at = at;
        this.view = at.view().orElseThrow();
        this.state = view::account;
        this.random = staff.random;
    }

    static KeyPair key(String name) {
        return KeyPair.fromSeed(Hash.tagged(Domain.DEV_KEY, name.getBytes(StandardCharsets.UTF_8))
                .bytes());
    }

    /** Any operation but the choice of a stall. */
    public void any() {
        List<Runnable> all = List.of(
                this::deposit,
                this::spend,
                this::spend,
                this::limit,
                this::ask,
                this::splitBill,
                this::payRequest,
                this::payRequest,
                this::decline,
                this::withdraw,
                this::order,
                this::stop,
                this::cosign,
                this::payBack,
                this::writeOff,
                this::configure,
                this::handOver,
                this::useOtherKey,
                this::recoverTreasury);
        anyOf(all).run();
    }

    // ------------------------------------------------------------------ treasury and settings

    /** Names the treasury, unless there is one. */
    public void adopt() {
        if (state.treasury().isEmpty()) {
            vote(Payload.Configure.treasury(treasury()));
            if (!staff.admins.contains(staff.treasurer)) {
                settle();
                sendAlone(staff.treasurer, Payload.Configure.treasury(treasury()));
            }
            settle();
        }
    }

    /** The default, or the limit of one member; it may fall below a debt. */
    public void limit() {
        limit(
                random.nextBoolean() ? Optional.empty() : Optional.of(anyMember()),
                random.nextInt(4) == 0 ? OptionalLong.empty() : OptionalLong.of(random.nextInt(2 * UNITS_MAX)));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private void limit(Optional<PublicKey> member, OptionalLong units) {
        adopt();
        vote(new Payload.Configure(Setting.CREDIT_LIMIT, member, units));
    }

    /** Sets a default limit, unless there is one. */
    public void allowCredit() {
        if (state.setting(Setting.CREDIT_LIMIT, Optional.empty()).isEmpty()) {
            limit(Optional.empty(), OptionalLong.of(UNITS_MAX));
            settle();
        }
    }

    /** Gives the default limit to a member that was admitted without credit. */
    public void allowCredit(PublicKey member) {
        if (state.setting(Setting.CREDIT_LIMIT, Optional.of(member)).isPresent()) {
            limit(Optional.of(member), OptionalLong.empty());
            settle();
        }
    }

    public void configure() {
        Setting setting = random.nextBoolean() ? Setting.PRIVATE_DEBTS : Setting.BLOCK_SIZE;
        vote(Payload.Configure.of(setting, random.nextLong(setting.least(), setting.most() + 1)));
    }

    public void switchPrivacy() {
        vote(Payload.Configure.of(Setting.PRIVATE_DEBTS, state.areDebtsPrivate() ? 0 : 1));
    }

    public void chooseStall(long millis) {
        vote(Payload.Configure.of(Setting.STALL, millis));
    }

    private void vote(Payload.Configure vote) {
        List<PublicKey> signers = TreasuryGuard.over(state, staff.admins.size(), vote)
                .map(TreasuryGuard::able)
                .orElse(List.of());
        staff.admins.forEach(admin -> sendAlone(admin, vote));
        signers.stream()
                .map(staff::keyOf)
                .filter(key -> !staff.admins.contains(key))
                .forEach(key -> sendAlone(key, vote));
    }

    /** To one member, or to two of three. */
    public void handOver() {
        handOver(random.nextBoolean() ? 1 : 3);
    }

    private void handOver(int count) {
        adopt();
        List<PublicKey> present = staff.members.stream()
                .map(KeyPair::publicKey)
                .filter(member -> view.memberKey(member).role().isPresent())
                .map(this::presentKey)
                .distinct()
                .toList();
        if (state.treasury().isPresent() && !present.isEmpty()) {
            List<PublicKey> chosen = present.stream()
                    .skip(random.nextInt(Math.max(1, present.size() - count + 1)))
                    .limit(count)
                    .sorted()
                    .toList();
            Signers next = new Signers(Math.min(2, chosen.size()), chosen);
            send(treasury(), new PayloadV2.SetKeys(new AccountKeys(next, staff.recoveryMillis)));
            settle();
        }
    }

    /** The treasury gets the keys of these people, and needs two of them. */
    public void share(List<KeyPair> people) {
        adopt();
        List<PublicKey> keys = people.stream()
                .map(person -> presentKey(person.publicKey()))
                .distinct()
                .sorted()
                .toList();
        if (state.treasury().isPresent() && keys.size() > 1) {
            send(treasury(), new PayloadV2.SetKeys(new AccountKeys(new Signers(2, keys), staff.recoveryMillis)));
            settle();
        }
    }

    /** Before version 4, commands named the first key. */
    private PublicKey presentKey(PublicKey member) {
        return state.isReplaced(member) ? signersOf(member).keys().get(0) : member;
    }

    /** As many signers of the treasury as it needs each send something with their own keys. */
    public void sendAsSigners(Function<KeyPair, Payload> payload) {
        Signers signers = signersOf(treasury());
        signers.keys().stream()
                .filter(key -> !state.isBarred(key, treasury()))
                .limit(signers.needed())
                .map(staff::keyOf)
                .forEach(key -> sendAlone(key, payload.apply(key)));
        settle();
    }

    /** The second member moves its account to a new key, pays with it, and shares the treasury with the third. */
    public void useOtherKey() {
        allowCredit();
        PublicKey member = staff.members.get(1).publicKey();
        PublicKey next = staff.nextSuccessor().publicKey();
        send(member, new PayloadV2.SetKeys(new AccountKeys(Signers.of(next), 0)));
        settle();
        send(member, booking(otherThan(member), 1, Purpose.Kind.PAYMENT));
        Signers shared = new Signers(
                2, Stream.of(next, staff.members.get(2).publicKey()).sorted().toList());
        send(treasury(), new PayloadV2.SetKeys(new AccountKeys(shared, staff.recoveryMillis)));
        settle();
    }

    /** Administrators give the treasury to a new key. */
    public void recoverTreasury() {
        if (staff.admins.isEmpty()) {
            return;
        }
        if (view.keys(Address.of(treasury())).isEmpty()) {
            handOver();
        }
        KeyPair successor = staff.nextSuccessor();
        KeyRecovery.Content content = new KeyRecovery.Content(
                view.network(),
                treasury(),
                view.keys(Address.of(treasury())).map(KeyStatus::sequence).orElse(0L),
                Signers.of(successor.publicKey()));
        sendAlone(staff.treasurer, new PayloadV2.RecoverKeys(new KeyRecovery(content, staff.approvals(content::sign))));
    }

    // ------------------------------------------------------------------ bookings

    /** To one member, with one of a few marks, so that some are repetitions. */
    public void deposit() {
        adopt();
        Hash mark = Hash.sha256(new byte[] {(byte) today().getDayOfYear(), (byte) random.nextInt(2)});
        send(
                treasury(),
                booking(anyMember(), 2 * anyUnits(), Purpose.Kind.DEPOSIT).onlyOnce(mark));
    }

    /** The same amount to each of these members, in one booking. */
    public void deposit(List<KeyPair> members, long units) {
        send(
                treasury(),
                new Payload.Booking(
                        members.stream()
                                .map(member -> new Payment(Address.of(member.publicKey()), Amount.of(units)))
                                .toList(),
                        Purpose.of(Purpose.Kind.DEPOSIT, ""),
                        Optional.empty(),
                        Optional.empty()));
    }

    /** A member pays twice on credit, which together may be more than it can. */
    public void spend() {
        allowCredit();
        PublicKey payer = anyMember();
        long funds = Math.min(state.funds(payer), 4 * UNITS_MAX);
        send(payer, booking(otherThan(payer), 1 + random.nextLong(funds + 1), Purpose.Kind.PAYMENT));
        send(payer, booking(treasury(), 1 + random.nextLong(funds + 1), Purpose.Kind.WITHDRAWAL));
    }

    /** An expense goes to the wrong member, who pays it back twice. */
    public void payBack() {
        allowCredit();
        PublicKey wrong = anyMember();
        Transaction mistake = send(treasury(), booking(wrong, anyUnits(), Purpose.Kind.EXPENSE));
        settle();
        twice(
                wrong,
                Payload.Booking.payingBack(
                        mistake.id(), Movement.of(mistake.body()).get(0)));
    }

    public void writeOff() {
        if (state.debts() == 0) {
            spend();
            settle();
        }
        staff.members.stream()
                .map(KeyPair::publicKey)
                .filter(member -> state.debt(Address.of(member)) > 0)
                .findFirst()
                .ifPresent(this::writeOff);
    }

    /** Gives up what this present or former member owes. */
    public void writeOff(PublicKey debtor) {
        long debt = state.debt(Address.of(debtor));
        if (debt > 0) {
            send(treasury(), booking(debtor, debt, Purpose.Kind.WRITE_OFF));
        }
    }

    private static Payload.Booking booking(PublicKey to, long units, Purpose.Kind kind) {
        return Payload.Booking.to(Address.of(to), Amount.of(units), new Purpose(kind, "Rowing", ""));
    }

    // ------------------------------------------------------------------ requests

    public void ask() {
        PublicKey payee = anyMember();
        open(
                payee,
                List.of(new Payload.Ask.Share(otherThan(payee), Amount.of(anyUnits()))),
                Purpose.NONE,
                Schedule.once(today().plusDays(random.nextInt(3)), ZoneOffset.UTC));
    }

    public void splitBill() {
        PublicKey payee = anyMember();
        open(
                payee,
                Payload.Ask.split(
                        Amount.of(UNITS_MAX + anyUnits()),
                        staff.members.stream().map(KeyPair::publicKey).toList(),
                        Address.of(payee)),
                Purpose.of(Purpose.Kind.PAYMENT, "Dinner"),
                Schedule.ONCE);
    }

    /** Dues for a few months, some of them in the past. */
    public void dues() {
        allowCredit();
        dues(anyUnits() / 2 + 1, anySchedule());
    }

    /** The treasury asks all members, and nine of ten consent. */
    public void dues(long units, Schedule schedule) {
        List<Request> asked = open(
                treasury(),
                staff.members.stream()
                        .map(member -> new Payload.Ask.Share(member.publicKey(), Amount.of(units)))
                        .toList(),
                Purpose.of(Purpose.Kind.DUES, ""),
                schedule);
        settle();
        asked.stream()
                .filter(request -> random.nextInt(10) > 0)
                .forEach(request -> send(request.payer(), new Payload.Answer(request, Action.ACCEPT)));
    }

    private List<Request> open(PublicKey payee, List<Payload.Ask.Share> shares, Purpose purpose, Schedule schedule) {
        Payload.Ask ask = new Payload.Ask(shares, purpose, schedule, staff.requests.size());
        List<Request> requests = ask.requests(Address.of(payee));
        staff.requests.addAll(requests);
        actFor(payee, ask);
        return requests;
    }

    /** Twice; for dues it is a late consent. */
    public void payRequest() {
        allowCredit();
        Request request = anyRequest((any, progress) -> progress.stage() == Progress.Stage.OPEN, this::ask);
        twice(request.payer(), new Payload.Answer(request, Action.ACCEPT));
    }

    /** Then the payer tries to pay it all the same. */
    public void decline() {
        Request request = anyRequest((any, progress) -> progress.stage() == Progress.Stage.OPEN, this::ask);
        actFor(request.payer(), new Payload.Answer(request, Action.DECLINE));
        send(request.payer(), new Payload.Answer(request, Action.ACCEPT));
    }

    /** While the payer pays it. */
    public void withdraw() {
        Request request = anyRequest((any, progress) -> progress.isAlive(), this::ask);
        send(payeeOf(request), new Payload.Answer(request, Action.WITHDRAW));
        send(request.payer(), new Payload.Answer(request, Action.ACCEPT));
    }

    /** A standing order without a request from the payee. */
    public void order() {
        allowCredit();
        PublicKey payer = anyMember();
        Request order = request(payer, otherThan(payer), Purpose.NONE, anySchedule());
        send(payer, new Payload.Answer(order, Action.ACCEPT));
    }

    public void stop() {
        Request order = anyRequest((any, progress) -> progress.stage() == Progress.Stage.AGREED, this::order);
        actFor(random.nextBoolean() ? order.payer() : payeeOf(order), new Payload.Answer(order, Action.STOP));
    }

    /** One signer of the treasury begins a payment, and votes again; then one votes for this or an earlier one. */
    public void cosign() {
        if (signersOf(treasury()).needed() == 1) {
            handOver(3);
        }
        List<PublicKey> signers = signersOf(treasury()).keys();
        Request expense = Request.of(
                treasury(),
                Payload.Booking.to(Address.of(anyMember()), Amount.of(anyUnits()), Purpose.of(Purpose.Kind.EXPENSE, ""))
                        .onlyOnce(Hash.sha256(new byte[] {(byte) (staff.requests.size() / 2)})),
                staff.requests.size());
        staff.requests.add(expense);
        for (int i = 0; i < 2; i++) {
            cosign(signers.get(0), treasury(), new Payload.Answer(expense, Action.ACCEPT));
            settle();
        }
        Request waiting = anyRequest(
                (request, progress) -> request.payer().equals(treasury()) && progress.stage() == Progress.Stage.OPEN,
                () -> {});
        cosign(signers.getLast(), treasury(), new Payload.Answer(waiting, Action.ACCEPT));
    }

    private Request request(PublicKey payer, PublicKey payee, Purpose purpose, Schedule schedule) {
        Request request =
                new Request(payer, Address.of(payee), Amount.of(anyUnits()), purpose, schedule, staff.requests.size());
        staff.requests.add(request);
        return request;
    }

    /** One that fits at this peer, or else a new one. */
    private Request anyRequest(BiPredicate<Request, Progress> fits, Runnable makeOne) {
        List<Request> fitting = staff.requests.stream()
                .filter(request -> fits.test(request, state.progress(request)))
                .toList();
        if (!fitting.isEmpty()) {
            return anyOf(fitting);
        }
        makeOne.run();
        settle();
        return staff.requests.get(staff.requests.size() - 1);
    }

    private PublicKey payeeOf(Request request) {
        return staff.members.stream()
                .map(KeyPair::publicKey)
                .filter(member -> Address.of(member).equals(request.payee()))
                .findFirst()
                .orElse(treasury());
    }

    // ------------------------------------------------------------------ choices

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private PublicKey anyMember() {
        return anyOf(staff.members).publicKey();
    }

    private PublicKey otherThan(PublicKey member) {
        return anyOf(staff.members.stream()
                .map(KeyPair::publicKey)
                .filter(other -> !other.equals(member))
                .toList());
    }

    private long anyUnits() {
        return 1L + random.nextInt(UNITS_MAX);
    }

    private Schedule anySchedule() {
        return new Schedule(
                today().minusDays(random.nextInt(BACKDATED_DAYS_MAX)).toEpochDay(),
                random.nextInt(-12, 15) * 60,
                random.nextInt(4) == 0 ? 3 : 1,
                1 + random.nextInt(PERIODS_MAX));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(at.simulation().now(), ZoneOffset.UTC);
    }

    // ------------------------------------------------------------------ transactions

    private PublicKey treasury() {
        return staff.treasurer.publicKey();
    }

    private Signers signersOf(PublicKey account) {
        return view.keys(Address.of(account))
                .map(status -> status.keys().signers())
                .orElse(Signers.of(account));
    }

    /** By one signer, if the account has several. */
    private void actFor(PublicKey account, Payload act) {
        List<PublicKey> signers = signersOf(account).keys();
        if (signers.size() > 1) {
            cosign(anyOf(signers), account, act);
        } else {
            send(account, act);
        }
    }

    private void cosign(PublicKey signer, PublicKey account, Payload act) {
        sendAlone(staff.keyOf(signer), new Payload.Cosign(account, act));
    }

    private void twice(PublicKey account, Payload payload) {
        send(account, payload);
        if (random.nextBoolean()) {
            settle();
        }
        send(account, payload);
    }

    /** Signed by the present signers of an account. */
    public Transaction send(PublicKey account, Payload payload) {
        Signers signers = signersOf(account);
        PartlySigned signed = new PartlySigned(body(account, payload, Optional.of(signers)), List.of());
        List<PublicKey> left = new ArrayList<>(signers.keys());
        for (int i = 0; i < signers.needed(); i++) {
            signed = signed.signedBy(staff.keyOf(left.remove(random.nextInt(left.size()))));
        }
        return submit(signed.complete());
    }

    /** Signed by the key itself. */
    public void sendAlone(KeyPair key, Payload payload) {
        submit(body(key.publicKey(), payload, Optional.empty()).sign(key));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private TransactionBody body(PublicKey sender, Payload payload, Optional<Signers> signers) {
        return new TransactionBody(
                view.network(),
                view.spec().rulesId(),
                sender,
                view.nextNonce(Address.of(sender)),
                Amount.of(payload.isFree() ? 0 : view.spec().feePerKibMin().units() * FEE_KIB),
                Height.of(at.simulation().now().toEpochMilli() + VALID_MILLIS),
                payload,
                signers);
    }

    private Transaction submit(Transaction transaction) {
        if (at.isAlive()) {
            staff.submit.accept(at, transaction);
        }
        return transaction;
    }

    /** Waits a while for the next blocks. */
    public void settle() {
        staff.settle.accept(at);
    }
}
