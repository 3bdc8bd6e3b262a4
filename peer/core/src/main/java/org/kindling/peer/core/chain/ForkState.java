package org.kindling.peer.core.chain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StoredBytes;
import org.kindling.peer.core.chain.entry.StoredTopics;
import org.kindling.peer.core.chain.payload.StakingRules;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.core.chain.register.ForkPledges;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.ForkBooks;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberRole;

/**
 * Follows the blocks of a network from genesis, and then derives a {@link Fork} from its state.
 *
 * <p>The state has only hashes of keys, so the blocks must name them. Each entry of the state is then traced to its
 * {@link EntryKind} and key; one that is left over counts as {@link Fork#unexplained}.
 */
public final class ForkState {
    private final NetworkSpec spec;
    private final StateReplay replay;
    private final GivenNames names = new GivenNames();
    private final ForkBooks books = new ForkBooks();
    private final ForkPledges pledges = new ForkPledges();
    private final Set<Address> senders = new TreeSet<>();
    private final Set<Address> ofTopics = new TreeSet<>();

    /** Keys about which the state may have entries, besides those with a name. */
    private final Set<PublicKey> subjects = new TreeSet<>();

    private final Map<Address, Stake> stakes = new TreeMap<>();

    /** Accounts that have set their keys in a block that is not final, which objects to a recovery. */
    private final Set<PublicKey> objectors = new TreeSet<>();

    /** The length of each pause, by the time at which it ended. */
    private final NavigableMap<Long, Long> pauses = new TreeMap<>();

    private BlockHeader last;
    private long unfinal;

    private record Stake(EntryKind kind, PublicKey owner, PublicKey validator) {}

    public ForkState(NetworkSpec spec) {
        this.spec = spec;
        this.replay = StateReplay.atGenesis(spec);
        this.last = Genesis.of(spec).block().header();
        subjects.addAll(spec.membership().admins());
        for (Voting.Founder founder : spec.voting().founders()) {
            PublicKey key = founder.validator();
            subjects.add(key);
            stakes.put(Bond.founding(key), new Stake(EntryKind.STAKED, key, key));
        }
    }

    /** Adds a final block; returns false, without any change, if it does not follow the earlier ones. */
    public boolean add(Block block) {
        long paused = Pauses.total(replay.state().accounts());
        if (!replay.apply(block)) {
            return false;
        }
        StateTrie state = replay.state().accounts();
        if (Pauses.total(state) > paused) {
            pauses.merge(state.clockMillis(), Pauses.total(state) - paused, Long::sum);
        }
        last = block.header();
        pledges.add(block);
        block.transactions().forEach(transaction -> note(transaction, block.height()));
        block.votes().guilt().forEach(proof -> subjects.add(proof.validator()));
        return true;
    }

    /** Notes a block above the final ones, which stays behind. */
    public void addUnfinal(Block block) {
        unfinal += block.transactions().stream()
                .filter(each -> !Payloads.isSalt(each))
                .count();
        block.transactions().stream()
                .filter(transaction -> PayloadKind.of(transaction) == PayloadKind.SET_KEYS)
                .forEach(transaction -> objectors.add(transaction.body().sender()));
        TreasuryGuard.of(replay.state().accounts())
                .filter(guard -> block.transactions().stream()
                        .anyMatch(transaction -> transaction.body().payload() instanceof PayloadV2.RecoverKeys sent
                                && guard.isObjection(sent.recovery())))
                .ifPresent(guard -> objectors.add(guard.treasury().firstKey()));
    }

    private void note(Transaction transaction, Height height) {
        senders.add(transaction.sender());
        names.add(transaction);
        PostBatch.in(transaction.body().payload()).stream()
                .flatMap(batch -> StoredTopics.entries(replay.state().accounts(), transaction.sender(), batch))
                .forEach(ofTopics::add);
        books.note(transaction, last.timeMillis(), replay.state().accounts());
        subjects.addAll(trace(transaction, height));
    }

    /** Notes the bonds that a transaction fills, and returns the keys about which it may write other entries. */
    private List<PublicKey> trace(Transaction transaction, Height height) {
        Payload payload = transaction.body().payload();
        PublicKey key = transaction.body().sender();
        return switch (PayloadKind.of(payload)) {
            // Only a member has a quota of its own, or credit.
            case TRANSFER, BOOKING, ASK, ANSWER, COLLECT, COSIGN, PLEDGING -> List.of();

            case CONFIGURE -> {
                books.note((Payload.Configure) payload);
                yield List.of();
            }
            case INSCRIPTION,
                    NOTARISATION,
                    WITHDRAWAL,
                    EXCLUSION,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME -> List.of(key);
            case JOIN ->
                List.of(
                        key,
                        ((Payload.Join) payload).credential().grant().content().invitation());
            case CHANGE_MEMBER ->
                List.of(key, ((Payload.ChangeMember) payload).change().content().member());
            case STAKE -> {
                PublicKey validator = ((Payload.Stake) payload).validator();
                stakes.put(Bond.of(transaction.sender(), validator), new Stake(EntryKind.STAKED, key, validator));
                yield List.of(key);
            }
            case UNSTAKE -> {
                PublicKey validator = ((Payload.Unstake) payload).validator();
                stakes.put(
                        Bond.leaving(transaction.sender(), validator, height),
                        new Stake(EntryKind.LEAVING, key, validator));
                yield List.of(key);
            }
            case INHERIT -> {
                Inheritance.Part part = ((PayloadV2.Inherit) payload).part();
                books.note(part.books());
                yield Stream.concat(Stream.of(key), part.keys().stream().map(Inheritance.Keys::account))
                        .toList();
            }
        };
    }

    /** The names after the last final block. */
    public GivenNames names() {
        return names;
    }

    /** False for a fork that still lacks parts of its own inheritance: their units belong to a key that is public. */
    public boolean hasInherited() {
        StateTrie state = replay.state().accounts();
        return spec.inheritance().stream()
                .allMatch(own ->
                        state.account(Address.of(own.executor().publicKey())).nonce() >= own.parts());
    }

    /** Whether the network is a child ledger. It has no fork, because its parent would not pay for those units. */
    public boolean isChild() {
        return replay.state().accounts().isChild();
    }

    /** The names of the checked children that have not ended. */
    public List<String> runningChildren() {
        return pledges.runningChildren(replay.state().accounts());
    }

    /**
     * The fork of a network that {@link #hasInherited}.
     *
     * @param nowMillis decides which recoveries of keys are complete. Rationale: the time of the last block is long ago
     *     in a network that rests, and in the future after a wrong clock
     */
    public Fork at(long nowMillis) {
        Check.argument(hasInherited(), "the network lacks parts of its own inheritance");
        Check.argument(!isChild(), "a child ledger has no fork");
        return new Derivation(nowMillis).fork();
    }

    /** One pass over all kinds of entries. */
    private final class Derivation {
        private final long nowMillis;
        private final StateTrie state = replay.state().accounts();
        private final Set<PublicKey> known = new TreeSet<>(subjects);
        private final Set<Address> unexplained = new TreeSet<>();
        private final Map<Address, Amount> balances = new TreeMap<>();
        private final List<Inheritance.Member> members = new ArrayList<>();
        private final List<Inheritance.Member> removed = new ArrayList<>();
        private final List<Payment> debts = new ArrayList<>();
        private final List<Inheritance.Entry> entries;
        private final List<Inheritance.Keys> keys = new ArrayList<>();
        private final Map<Fork.Loss, Set<PublicKey>> losses = new EnumMap<>(Fork.Loss.class);

        Derivation(long nowMillis) {
            this.nowMillis = nowMillis;
            known.addAll(names.keys());
            this.entries = books.entries(state, pledges.carried(state), ActiveRules.clockAt(spec, nowMillis));
        }

        Fork fork() {
            state.forEach((address, account) -> {
                balances.put(address, account.balance());
                if (account.nonce() != 0 && !senders.contains(address)) {
                    unexplained.add(address);
                }
            });
            known.forEach(this::takeKeys);
            for (EntryKind kind : EntryKind.values()) {
                take(kind).forEach(unexplained::remove);
            }
            state.treasury().ifPresent(key -> loseIf(pledges.endsPartnership(state), Fork.Loss.PARTNERSHIPS, key));
            Map<Fork.Loss, List<PublicKey>> leftBehind = new EnumMap<>(Fork.Loss.class);
            losses.forEach((loss, concerned) -> leftBehind.put(loss, List.copyOf(concerned)));
            return new Fork(
                    spec,
                    last,
                    nowMillis,
                    ActiveRules.of(state).rules(),
                    parts(),
                    state.treasury().isPresent(),
                    Collections.unmodifiableMap(leftBehind),
                    unfinal,
                    unexplained.size());
        }

        /** Inherits the entries of one kind or leaves them behind, and returns their addresses. */
        private Stream<Address> take(EntryKind kind) {
            return switch (kind) {
                case MEMBER -> {
                    known.forEach(this::takeMember);
                    yield known.stream().map(kind::at);
                }
                case KEY_CHANGES -> accounts().map(account -> kind.at(account, 0));
                case STAKED, LEAVING -> takeStakes(kind);
                case GUILT -> {
                    known.forEach(key -> loseIf(state.isGuilty(key), Fork.Loss.GUILT, key));
                    yield known.stream().map(Bond::guilt);
                }
                case PAID_BEFORE_FORK -> books.paidByHand(state);
                case CONSENT_ROUND, LEFT_BEFORE_FORK, PROMOTED, BLINDING -> carried();
                case PAID_UP -> books.paidUp();
                case BORROWED -> accounts().map(account -> kind.at(account, 0));
                case DEBT -> takeDebts();
                case REVERSIBLE, REVERSIBLE_UNTIL -> books.charges().ofBookings(state);
                case TREASURY, LIMIT, DEFAULT_LIMIT, ANY_LIMIT, PRIVATE_DEBTS, STALL, BLOCK_SIZE -> carried();
                case REQUEST, REQUESTS, BOOKED, REVERSAL_PERIOD, HOLDER, COSIGNED -> carried();
                case PLEDGES, CHILD, TAB, PARTNER, PARTNER_TERMS, PARTNER_TOTALS, PARTNER_VALIDATORS -> carried();
                case PARTNER_SLOTS, PARTNER_NAME, CHILD_ROOT, OUTBOX, INBOX, EXITED -> carried();
                case SENT -> pledges.marks(state);
                case CHECKED_OWNER, CHECKED_BY, CHECKED_NETWORK, JOURNAL, JOURNAL_DIGEST, JOURNAL_MARK -> carried();
                case CHECKED_TOTALS -> pledges.checked(state, CheckedAccount::entries);
                // Taken with the requests.
                case REMOVALS -> known.stream().flatMap(this::removals);
                // These follow from the others.
                case DEBTS, SUPPLY, STALL_CHANGED, STALL_IN_FORCE -> Stream.of(kind.at());
                // Taken with the member.
                case RENAMED -> known.stream().map(kind::at);
                case LISTING -> words(kind);
                case LAST_LISTED -> StoredBytes.addresses(state, kind::at);
                // Taken with the keys.
                case RECOVERY_DELAY, RECOVERY_DUE -> accounts().map(account -> kind.at(account, 0));
                case FIRST_KEY, SIGNERS, NEXT_SIGNERS -> words(kind);
                case ANY_KEY_CHANGE -> Stream.of(kind.at(0));
                // Taken into the spec.
                case IDLE, QUOTA -> Stream.of(kind.at());
                // These end with the roles.
                case ALSO_VALIDATOR, AWAITED, ADMIN_SINCE, NOTICE, INVITATION ->
                    known.stream().map(kind::at);
                case PROPOSAL -> books.proposals(state);
                // These begin anew.
                case TOPIC, TOPIC_PEAKS, POSTED -> ofTopics.stream();
                case PAUSED, PAUSE_BEGIN -> Stream.of(kind.at());
                case CLOSING, TAKEOVER -> words(kind);
                case CLOSING_DUE -> accounts().map(account -> kind.at(account, 0));
                case TAKEOVER_UNTIL -> books.charges().ofInvitations();
                case PLEDGE_DUE, CHILD_HEARD, IDLE_CLAIMS -> pledges.entries(kind);
                case DEADLINES -> Pauses.deadlineEntries().stream();
                case PAUSED_BEFORE -> times().map(entry -> kind.at(entry, 0));
                case VERSION, RULE_CHANGES, BUSY, WOKEN, LOCKED, CLOCK, REGISTRY, ADMINS, RENEWALS, SHARED_USAGE ->
                    Stream.of(kind.at());
                case USAGE -> known.stream().map(kind::at);
                case SECRET -> StoredBytes.addresses(state, kind::at);
            };
        }

        private Stream<Address> words(EntryKind kind) {
            return accounts().flatMap(account -> StoredBytes.addresses(state, index -> kind.at(account, index)));
        }

        private Stream<Address> carried() {
            return entries.stream().map(Inheritance.Entry::address);
        }

        private Stream<Address> accounts() {
            return known.stream().map(Address::of);
        }

        private Stream<Address> removals(PublicKey key) {
            return IntStream.rangeClosed(0, state.removals(Address.of(key)) + 1)
                    .mapToObj(word -> EntryKind.REMOVALS.at(Address.of(key), word));
        }

        /** The entries whose times a pause moves. */
        private Stream<Address> times() {
            return Stream.concat(
                    known.stream().flatMap(this::times),
                    Stream.of(EntryKind.PLEDGE_DUE, EntryKind.CHILD_HEARD).flatMap(pledges::entries));
        }

        private Stream<Address> times(PublicKey key) {
            return Stream.of(
                    EntryKind.ADMIN_SINCE.at(key),
                    EntryKind.NOTICE.at(key),
                    EntryKind.CLOSING_DUE.at(Address.of(key), 0),
                    EntryKind.RECOVERY_DUE.at(Address.of(key), 0));
        }

        private Stream<Address> takeDebts() {
            accounts()
                    .filter(account -> state.debt(account) > 0)
                    .forEach(account -> debts.add(new Payment(account, Amount.of(state.debt(account)))));
            return accounts().map(account -> EntryKind.DEBT.at(account, 0));
        }

        private Stream<Address> takeStakes(EntryKind kind) {
            List<Address> bonds = new ArrayList<>();
            stakes.forEach((bond, stake) -> {
                if (stake.kind() == kind) {
                    takeStake(bond, stake);
                    bonds.add(bond);
                }
            });
            return bonds.stream();
        }

        private void takeMember(PublicKey key) {
            MemberEntry status = state.member(key);
            Inheritance.Member named = new Inheritance.Member(
                    key, names.of(key).map(GivenNames.Name::stored).orElse(""));
            if (status.role().isPresent()) {
                members.add(named);
            } else if (status.isRemoved() && (!state.isWithdrawn(key) || isSigner(key))) {
                removed.add(named);
            }
            loseIf(status.is(MemberRole.ADMIN), Fork.Loss.ADMIN_ROLE, key);
            loseIf(status.is(MemberRole.VALIDATOR), Fork.Loss.VALIDATOR_ROLE, key);
        }

        /** Tells a key that was barred by itself from a withdrawn invitation, which has the same entries. */
        private boolean isSigner(PublicKey key) {
            return keys.stream()
                    .anyMatch(account -> account.keys().signers().keys().contains(key));
        }

        private void takeKeys(PublicKey key) {
            long clock = objectors.contains(key) ? Math.min(nowMillis, last.timeMillis()) : nowMillis;
            StateTrie then = ActiveRules.of(state).opened(spec, state, clock + pausedAfter(clock));
            then.storedKeys(Address.of(key)).ifPresent(status -> {
                keys.add(new Inheritance.Keys(key, status.keys()));
                loseIf(status.recovery().isPresent(), Fork.Loss.KEY_RECOVERY, key);
            });
        }

        /** Rationale: the pause before a block in the future must not reopen a period that was over. */
        private long pausedAfter(long millis) {
            return pauses.tailMap(millis, false).entrySet().stream()
                    .mapToLong(pause -> Math.min(pause.getValue(), pause.getKey() - millis))
                    .sum();
        }

        /** A stake returns to its owner, as a withdrawal would return it. The weight of appointed validators ends. */
        private void takeStake(Address bond, Stake stake) {
            balances.remove(bond);
            if (!spec.membership().isOn()) {
                Amount due = StakingRules.due(state, stake.validator(), state.bonded(bond));
                balances.merge(Address.of(stake.owner()), due, Amount::plus);
                loseIf(!due.isZero(), Fork.Loss.STAKE, stake.owner());
            }
        }

        private void loseIf(boolean isLost, Fork.Loss loss, PublicKey key) {
            if (isLost) {
                losses.computeIfAbsent(loss, first -> new TreeSet<>()).add(key);
            }
        }

        private List<Inheritance.Part> parts() {
            List<Payment> payments = balances.entrySet().stream()
                    .filter(balance -> !balance.getValue().isZero())
                    .map(balance -> new Payment(balance.getKey(), balance.getValue()))
                    .toList();
            List<Inheritance.Part> parts = new ArrayList<>();
            // First, so that a removed member cannot use an invitation while the other parts are on their way.
            inPieces(removed, Inheritance.Part.MEMBERS_MAX)
                    .forEach(some -> parts.add(
                            new Inheritance.Part(new Inheritance.Books(List.of(), some, List.of(), List.of()))));
            inPieces(members, Inheritance.Part.MEMBERS_MAX)
                    .forEach(some -> parts.add(new Inheritance.Part(List.of(), some, List.of())));
            inPieces(keys, Inheritance.Part.KEYS_MAX)
                    .forEach(some -> parts.add(new Inheritance.Part(List.of(), List.of(), some)));
            inPieces(payments, Inheritance.Part.BALANCES_MAX)
                    .forEach(some -> parts.add(new Inheritance.Part(some, List.of(), List.of())));
            inPieces(debts, Inheritance.Part.BALANCES_MAX)
                    .forEach(some -> parts.add(
                            new Inheritance.Part(new Inheritance.Books(some, List.of(), List.of(), List.of()))));
            inPieces(books.requests(state), Inheritance.Books.REQUESTS_MAX)
                    .forEach(some -> parts.add(
                            new Inheritance.Part(new Inheritance.Books(List.of(), List.of(), some, List.of()))));
            inPieces(entries, Inheritance.Part.BALANCES_MAX)
                    .forEach(some -> parts.add(
                            new Inheritance.Part(new Inheritance.Books(List.of(), List.of(), List.of(), some))));
            pledges.parts(state)
                    .forEach(some -> parts.add(new Inheritance.Part(
                            new Inheritance.Books(List.of(), List.of(), List.of(), List.of(), some))));
            return parts.isEmpty() ? List.of(new Inheritance.Part(List.of(), List.of(), List.of())) : parts;
        }
    }

    private static <T> Stream<List<T>> inPieces(List<T> all, int most) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + most)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + most)));
    }
}
