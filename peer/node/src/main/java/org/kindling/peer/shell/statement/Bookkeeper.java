package org.kindling.peer.shell.statement;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.core.chain.state.Issuance;
import org.kindling.peer.core.chain.state.VoteRewards;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Inclusion;

/**
 * Turns blocks, oldest first, into postings and names. Blocks without transactions and rewards may be left out.
 *
 * <p>What a fork inherits is no posting, so it belongs to the opening balance of every period.
 */
public final class Bookkeeper {
    /** The most postings and names; each takes about 300 bytes of memory. */
    public static final int POSTINGS_MAX = 250_000;

    /** The rewards of an account within this time are one posting. Every day in every zone begins at a multiple. */
    private static final long REWARD_MILLIS = 15 * 60_000;

    private final NetworkSpec spec;
    private final Issuance issuance;
    private final VoteRewards voteRewards;
    private final long cutMillis;
    private final List<Posting> postings = new ArrayList<>();
    private final Map<Address, Long> balances = new HashMap<>();
    private final GivenNames names = new GivenNames();
    private final List<ChainPosition> namings = new ArrayList<>();
    private final PledgeNames pledges = new PledgeNames();
    private final Map<Address, ChainPosition> openings = new HashMap<>();
    private final ReceiptLog receipts = new ReceiptLog();
    private long renewalMillis = Long.MIN_VALUE;

    /** The position of the latest reward of each account. */
    private final Map<Address, Integer> rewards = new HashMap<>();

    /** The positions of the postings of each transfer whose reference may follow in a transaction of its own. */
    private final Map<Hash, List<Integer>> unexplained = new HashMap<>();

    /** @param cutMillis a statement may end at this time within a day, so no posting spans it */
    public Bookkeeper(NetworkSpec spec, long cutMillis) {
        this.spec = spec;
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

    /** @throws TooLarge above {@link #POSTINGS_MAX} */
    public void add(Block block) {
        BlockHeader header = block.header();
        int index = 0;
        for (Transaction transaction : block.transactions()) {
            add(transaction, header);
            receipts.add(new ReceiptLog.Entry(transaction.body(), header, index));
            for (Address pledge : PledgeNames.opened(transaction.body())) {
                openings.put(pledge, new ChainPosition(header.height(), index));
            }
            if (givesNames(transaction.body())) {
                namings.add(new ChainPosition(header.height(), index));
            } else if (PayloadKind.of(transaction) == PayloadKind.RENEW_SECRET) {
                renewalMillis = header.timeMillis();
            }
            index++;
        }
        Map<Address, Amount> earned = new TreeMap<>(voteRewards.of(block));
        earned.merge(header.producer(), issuance.rewardAt(header.height()), Amount::plus);
        int part = 0;
        for (Map.Entry<Address, Amount> reward : earned.entrySet()) {
            if (!reward.getValue().isZero()) {
                addReward(header, part++, reward.getKey(), reward.getValue().units());
            }
        }
        if (postings.size() + namings.size() + names.keys().size() > POSTINGS_MAX) {
            throw new TooLarge("the ledger has more than " + POSTINGS_MAX + " payments, which is too many for"
                    + " statements; 'kindling wallet history ACCOUNT --csv' lists those of one account");
        }
    }

    private void add(Transaction transaction, BlockHeader header) {
        TransactionBody body = transaction.body();
        names.add(body);
        pledges.add(body);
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
        if (Payloads.isTransfer(transaction)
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

        Parts(Transaction transaction, long timeMillis, int first) {
            this.transaction = transaction;
            this.timeMillis = timeMillis;
            this.first = first;
        }

        void post(Kind kind, @Nullable Address from, @Nullable Address to, Amount amount, Posting.Note note) {
            Posting posting = new Posting(
                    timeMillis,
                    transaction.id(),
                    postings.size() - first,
                    kind,
                    Optional.ofNullable(from),
                    Optional.ofNullable(to),
                    amount.units(),
                    note);
            postings.add(posting);
            posting.from().ifPresent(payer -> add(payer, -amount.units()));
            posting.to().ifPresent(payee -> add(payee, amount.units()));
        }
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
                Payloads.pledgeAct(payload).flatMap(act -> act.foreigner(index)));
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
        add(account, units);
        long now = header.timeMillis();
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
        postings.add(new Posting(
                now, header.id(), part, Kind.REWARD, Optional.empty(), Optional.of(account), units, Posting.Note.NONE));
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

    /** Adds a transaction from before the first block; oldest first. */
    void addEarlier(Inclusion proven) {
        names.add(proven.body());
        pledges.add(proven.body());
        receipts.add(new ReceiptLog.Entry(proven.body(), proven.header(), proven.index()));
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
        return Stream.of(namings.stream(), opened, receipts.positions(subjects).stream())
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

    /** Each account that was paid or has paid, with its balance less its debt if the blocks began at genesis. */
    public Map<Address, Long> balances() {
        return Map.copyOf(balances);
    }

    /**
     * What statements are made from; later blocks do not change it.
     *
     * @param closing the balance less the debt of each account, after the last block
     * @param timeMillis up to which all blocks were added
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public Daybook daybook(Map<Address, Long> closing, Optional<Address> treasury, long timeMillis) {
        Map<Address, String> shown = new HashMap<>();
        names.keys().forEach(key -> shown.put(Address.of(key), names.shown(key)));
        return new Daybook(
                spec,
                treasury,
                new Daybook.Names(shown, pledges.copy()),
                closing,
                List.copyOf(postings),
                receipts.entries(),
                timeMillis);
    }
}
