package org.kindling.peer.club.books.statement;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.core.chain.state.Issuance;
import org.kindling.peer.core.chain.state.VoteRewards;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Turns blocks, oldest first, into postings and names. Blocks without transactions and rewards may be left out.
 *
 * <p>What a fork inherits is no posting, so it belongs to the opening balance of every period.
 */
public final class Bookkeeper {
    /** The most postings and names in memory; each takes about 300 bytes of memory. */
    public static final int POSTINGS_MAX = 250_000;

    /** The rewards of an account within this time are one posting. Every day in every zone begins at a multiple. */
    private static final long REWARD_MILLIS = 15 * 60_000;

    private final NetworkSpec spec;
    private final Issuance issuance;
    private final VoteRewards voteRewards;
    private final long cutMillis;
    private final StatementScope selection;
    private final int postingsMax;
    private final List<Posting> postings = new ArrayList<>();
    private final Map<Address, Long> balances = new HashMap<>();
    private final GivenNames names = new GivenNames();
    private final List<ChainPosition> namings = new ArrayList<>();
    private final PledgeNames pledges = new PledgeNames();
    private final Map<Address, ChainPosition> openings = new HashMap<>();
    private final List<ChainPosition> adjustments = new ArrayList<>();
    private final ReceiptLog receipts = new ReceiptLog();
    private final Map<ChainPosition, PledgeAct.Open> unsealed = new LinkedHashMap<>();
    private long unsealedMillis = Long.MIN_VALUE;
    private long renewalMillis = Long.MIN_VALUE;

    /** What the postings after the selection have added to the balances. */
    private final Map<Address, Long> later = new HashMap<>();

    /** Lets all postings of an account share one object. */
    private final Map<Address, Optional<Address>> parties = new HashMap<>();

    /** The position of the latest reward of each account. */
    private final Map<Address, Integer> rewards = new HashMap<>();

    /** The positions of the postings of each transfer whose reference may follow in a transaction of its own. */
    private final Map<Hash, List<Integer>> unexplained = new HashMap<>();

    /** @param cutMillis a statement may end at this time within a day, so no posting spans it */
    public Bookkeeper(NetworkSpec spec, long cutMillis) {
        this(spec, cutMillis, StatementScope.ALL, POSTINGS_MAX);
    }

    Bookkeeper(NetworkSpec spec, StatementScope selection, int postingsMax) {
        this(spec, Long.MAX_VALUE, selection, postingsMax);
    }

    private Bookkeeper(NetworkSpec spec, long cutMillis, StatementScope selection, int postingsMax) {
        this.spec = spec;
        this.selection = selection;
        this.postingsMax = postingsMax;
        this.issuance = new Issuance(spec);
        this.voteRewards = new VoteRewards(spec);
        this.cutMillis = cutMillis;
        if (spec.inheritance().isEmpty()) {
            spec.allocations()
                    .forEach(first -> add(first.owner(), first.amount().units()));
        }
    }

    /** Whether blocks without transactions change balances, too. */
    public static boolean paysRewards(NetworkSpec spec) {
        return !spec.blockReward().isZero()
                || !spec.voting().staking().voteReward().isZero();
    }

    /** Whether no day of a zone begins within the rewards of one posting. */
    public static boolean knowsDays(NetworkSpec spec, ZoneId zone) {
        return !paysRewards(spec)
                || !(zone.normalized() instanceof ZoneOffset fixed)
                || fixed.getTotalSeconds() * 1_000L % REWARD_MILLIS == 0;
    }

    /** @throws TooLarge above {@link #POSTINGS_MAX} */
    public void add(Block block) {
        BlockHeader header = block.header();
        int index = 0;
        for (Transaction transaction : block.transactions()) {
            remember(transaction.body(), header, index++);
            add(transaction, header);
        }
        Map<Address, Amount> earned = new TreeMap<>(voteRewards.of(block));
        earned.merge(header.producer(), issuance.rewardAt(header.height()), Amount::plus);
        int part = 0;
        for (Map.Entry<Address, Amount> reward : earned.entrySet()) {
            if (!reward.getValue().isZero()) {
                addReward(header, part++, reward.getKey(), reward.getValue().units());
            }
        }
        if (postings.size() + namings.size() + names.keys().size() > postingsMax) {
            throw tooLarge(postingsMax);
        }
    }

    static TooLarge tooLarge(int postingsMax) {
        return new TooLarge("the period has more than " + postingsMax + " payments; choose a shorter one, or one"
                + " account. The period of a proof lasts until now");
    }

    /** Notes the names, pledges and receipts of a transaction, also of one before the first block; oldest first. */
    void remember(TransactionBody body, BlockHeader header, int index) {
        names.add(body);
        pledges.add(body, header.timeMillis());
        if (PledgeNames.adjustsDebt(body)) {
            adjustments.add(new ChainPosition(header.height(), index));
        }
        receipts.add(new ReceiptLog.Entry(body, header, index));
        for (Address pledge : PledgeNames.opened(body)) {
            for (PledgeAct.Open open : SealedPasswords.plainIn(body.payload())) {
                unsealed.put(new ChainPosition(header.height(), index), open);
                unsealedMillis = header.timeMillis();
            }
            openings.put(pledge, new ChainPosition(header.height(), index));
        }
        if (givesNames(body)) {
            namings.add(new ChainPosition(header.height(), index));
        } else if (PayloadKind.of(body.payload()) == PayloadKind.RENEW_SECRET) {
            renewalMillis = header.timeMillis();
        }
    }

    private void add(Transaction transaction, BlockHeader header) {
        TransactionBody body = transaction.body();
        PaymentReference.in(transaction).ifPresent(reference -> explain(transaction.sender(), reference));
        if (PayloadKind.of(transaction) == PayloadKind.INHERIT) {
            for (Movement inherited : Movement.of(body)) {
                boolean isDebt = inherited.to().equals(transaction.sender());
                add(
                        isDebt ? inherited.from() : inherited.to(),
                        (isDebt ? -1 : 1) * inherited.amount().units());
            }
            return;
        }
        Parts parts = new Parts(transaction, header.timeMillis(), postings.size());
        List<Movement> movements = Movement.of(body);
        int recipients = (int) movements.stream().map(Movement::to).distinct().count();
        for (int i = 0; i < movements.size(); i++) {
            Movement movement = movements.get(i);
            parts.post(
                    Kind.valueOf(movement.purpose().kind().name()),
                    movement.from(),
                    movement.to(),
                    movement.amount(),
                    note(body, movement.purpose(), recipients, i));
        }
        if (postings.size() > parts.first
                && Payloads.isTransfer(transaction)
                && PaymentReference.within(transaction).isEmpty()) {
            unexplained.put(
                    transaction.id(),
                    IntStream.range(parts.first, postings.size()).boxed().toList());
        }
        if (PayloadKind.of(transaction) == PayloadKind.STAKE) {
            parts.post(Kind.STAKE, transaction.sender(), null, body.payload().units(), Posting.Note.NONE);
        } else if (PayloadKind.of(transaction) == PayloadKind.WITHDRAWAL) {
            Amount returned = ((Payload.Withdrawal) body.payload()).amount();
            parts.post(Kind.STAKE_RETURNED, null, transaction.sender(), returned, Posting.Note.NONE);
        }
        if (!body.fee().isZero()) {
            parts.post(Kind.FEE, transaction.sender(), header.producer(), body.fee(), Posting.Note.NONE);
        }
    }

    private void add(Address account, long change) {
        balances.merge(account, change, Math::addExact);
    }

    /** Numbers the postings of one transaction. */
    private final class Parts {
        private final Transaction transaction;
        private final long timeMillis;
        private final int first;
        private int count;

        Parts(Transaction transaction, long timeMillis, int first) {
            this.transaction = transaction;
            this.timeMillis = timeMillis;
            this.first = first;
        }

        void post(Kind kind, @Nullable Address from, @Nullable Address to, Amount amount, Posting.Note note) {
            Posting posting = new Posting(
                    timeMillis, transaction.id(), count++, kind, party(from), party(to), amount.units(), note);
            if (book(posting)) {
                postings.add(posting);
            }
        }
    }

    private Optional<Address> party(@Nullable Address account) {
        return account == null ? Optional.empty() : parties.computeIfAbsent(account, Optional::of);
    }

    /** Changes the balances, and tells whether the posting is one to keep. */
    private boolean book(Posting posting) {
        posting.addTo(balances, 1);
        boolean isKept = selection.keeps(posting);
        if (!isKept && posting.timeMillis() >= selection.endMillis()) {
            posting.addTo(later, 1);
        }
        return isKept;
    }

    private static Posting.Note note(TransactionBody body, Purpose purpose, int recipients, int index) {
        Payload payload = body.payload();
        List<LocalDate> pays = List.of();
        if (payload instanceof Payload.Collect collect
                && collect.order().schedule().isRecurring()) {
            Schedule schedule = collect.order().schedule();
            pays = List.of(
                    schedule.day(collect.first()),
                    schedule.day(collect.first() + collect.periods()).minusDays(1));
        }
        return new Posting.Note(
                purpose.category(),
                purpose.reference(),
                pays,
                corrected(payload),
                Payloads.requests(body).stream().findFirst().map(Request::id),
                recipients,
                Payloads.pledgeAct(payload).flatMap(act -> act.foreigner(index)),
                Payloads.requests(body).stream()
                        .findFirst()
                        .flatMap(Charge::reversedKind)
                        .map(kind -> Kind.valueOf(kind.name())));
    }

    /** With several signers, a correction is a request that is collected or paid. */
    private static Optional<Hash> corrected(Payload payload) {
        if (PayloadKind.of(payload) == PayloadKind.COLLECT) {
            return ((Payload.Collect) payload).order().corrects();
        }
        return PayloadKind.of(payload) == PayloadKind.ANSWER
                ? ((Payload.Answer) payload).request().corrects()
                : Payloads.booking(payload).flatMap(Payload.Booking::corrects);
    }

    private void explain(Address sender, PaymentReference reference) {
        List<Integer> positions = unexplained.getOrDefault(reference.payment(), List.of());
        if (!positions.isEmpty() && postings.get(positions.get(0)).from().equals(Optional.of(sender))) {
            positions.forEach(at -> postings.set(at, postings.get(at).withReference(reference.text())));
            unexplained.remove(reference.payment());
        }
    }

    private void addReward(BlockHeader header, int part, Address account, long units) {
        long now = header.timeMillis();
        Posting reward = new Posting(
                now, header.id(), part, Kind.REWARD, Optional.empty(), party(account), units, Posting.Note.NONE);
        if (!book(reward)) {
            return;
        }
        Integer latest = rewards.get(account);
        if (latest != null) {
            Posting earlier = postings.get(latest);
            if (earlier.timeMillis() / REWARD_MILLIS == now / REWARD_MILLIS
                    && (earlier.timeMillis() > cutMillis || now <= cutMillis)) {
                postings.set(latest, earlier.plus(units));
                return;
            }
        }
        rewards.put(account, postings.size());
        postings.add(reward);
    }

    /** The names so far. */
    public GivenNames names() {
        return names;
    }

    static boolean givesNames(TransactionBody body) {
        GivenNames given = new GivenNames();
        given.add(body);
        return !given.keys().isEmpty();
    }

    /**
     * Takes the balances from the state after the last block, for books that do not begin at genesis.
     *
     * @param entries addresses of the state, among which all accounts must be
     * @return false if one is missing
     */
    boolean settle(StateView state, Set<Address> entries) {
        Set<Address> accounts = new HashSet<>(balances.keySet());
        names.keys().forEach(key -> accounts.add(Address.of(key)));
        entries.stream()
                .filter(entry -> !state.account(entry).balance().isZero() || state.debt(entry) > 0)
                .forEach(accounts::add);
        spec.voting().founders().forEach(founder -> accounts.remove(Bond.founding(founder.validator())));
        Optional<Map<Address, Long>> found = balancesIn(spec, state, accounts);
        found.ifPresent(balances::putAll);
        return found.isPresent();
    }

    /**
     * The balance less the debt of each account; empty if the totals of the state show that one is left out. Balances
     * and debts are added up apart, so that two such accounts cannot cancel.
     */
    static Optional<Map<Address, Long>> balancesIn(NetworkSpec spec, StateView state, Set<Address> accounts) {
        Map<Address, Long> found = new HashMap<>();
        long owned = 0;
        long owed = 0;
        for (Address account : accounts) {
            long balance = state.account(account).balance().units();
            found.put(account, balance - state.debt(account));
            owned += balance;
            owed += state.debt(account);
        }
        boolean isComplete = owed == state.debts()
                && (state.supply() == 0
                        || owned - owed
                                == state.supply() - spec.voting().stake().units());
        return isComplete ? Optional.of(found) : Optional.empty();
    }

    /** Where the transactions are that gave names, or decide the receipts of rows from this time on; oldest first. */
    public List<ChainPosition> context(long beginMillis) {
        Set<Hash> subjects = postings.stream()
                .filter(posting -> posting.timeMillis() >= beginMillis)
                .flatMap(Posting::subjects)
                .collect(Collectors.toSet());
        Stream<ChainPosition> opened = openings.entrySet().stream()
                .filter(pledge -> !isEmptyTab(pledge.getKey()))
                .map(Map.Entry::getValue);
        return Stream.of(namings.stream(), opened, adjustments.stream(), receipts.positions(subjects).stream())
                .flatMap(some -> some)
                .distinct()
                .sorted(Comparator.comparing(ChainPosition::height).thenComparingInt(ChainPosition::index))
                .toList();
    }

    /** Each act of a tab repeats its terms, so only one that still has units needs its opening. */
    private boolean isEmptyTab(Address account) {
        return pledges.tab(account).isPresent() && balances.getOrDefault(account, 0L) == 0;
    }

    /** The accounts that a proof of the rows from this time on needs: all but the tabs that were empty by then. */
    public Set<Address> accounts(long beginMillis) {
        return Stream.concat(
                        balances.keySet().stream().filter(account -> !isEmptyTab(account)),
                        postings.stream()
                                .filter(posting -> posting.timeMillis() >= beginMillis)
                                .flatMap(Posting::accounts))
                .collect(Collectors.toSet());
    }

    /** The time of the last transaction that contains a secret of the network; the least number if there is none. */
    public long renewalMillis() {
        return renewalMillis;
    }

    /** The openings that show a password. */
    public Map<ChainPosition, PledgeAct.Open> unsealed() {
        return new LinkedHashMap<>(unsealed);
    }

    /**
     * Whether a statement from this time on needs the opening of a partnership: for a row, an amount or a block.
     *
     * @param asked its account; none for the club
     */
    public boolean needs(PledgeAct.Open open, long beginMillis, List<Address> asked, Optional<Address> treasury) {
        Address other = open.pledge().address();
        boolean isOfClub =
                asked.isEmpty() || asked.contains(other) || treasury.stream().anyMatch(asked::contains);
        return beginMillis <= unsealedMillis
                || postings.stream()
                        .filter(posting -> posting.timeMillis() >= beginMillis
                                && posting.accounts().anyMatch(other::equals))
                        .anyMatch(posting -> isOfClub || posting.accounts().anyMatch(asked::contains))
                || isOfClub
                        && (balances.getOrDefault(other, 0L) != 0
                                || pledges.debt(other, 0, beginMillis, treasury) != 0
                                || pledges.debt(other, 0, Long.MAX_VALUE, treasury) != 0);
    }

    /** Each known account, with its balance less its debt if the blocks began at genesis or were settled. */
    public Map<Address, Long> balances() {
        return Map.copyOf(balances);
    }

    /**
     * What statements within the selection are made from; later blocks do not change it.
     *
     * @param closing the balance less the debt of each account, after the last block
     * @param timeMillis up to which all blocks were added
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public Daybook daybook(Map<Address, Long> closing, Optional<Address> treasury, long timeMillis) {
        Map<Address, String> shown = new HashMap<>();
        names.keys().forEach(key -> shown.put(Address.of(key), names.shown(key)));
        Map<Address, Long> atEnd = new HashMap<>(closing);
        later.forEach((account, change) -> atEnd.merge(account, -change, Math::addExact));
        return new Daybook(
                spec,
                treasury,
                new Daybook.Names(shown, pledges.copy()),
                atEnd,
                List.copyOf(postings),
                receipts.receipts(spec),
                timeMillis);
    }
}
