package org.kindling.cli.transaction;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.SettingAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.HistoryQuery;
import org.kindling.client.PeerClient;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.client.internal.books.PeerBooks;
import org.kindling.club.ClubView;
import org.kindling.club.WriteOffPlan;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** A network that keeps books, as one peer knows it: its treasury, its members and their requests. */
public final class Club extends PeerBooks implements ClubView {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);
    private static final BooksAnswer NO_BOOKS =
            new BooksAnswer(false, Optional.empty(), 0, false, 0, 0, Optional.empty());
    private static final Duration BLOCK_TIMEOUT = Duration.ofMinutes(2);

    private final PeerOption peer;
    private final NetworkAnswer network;
    private final BooksAnswer totals;
    private final LedgerWords words;
    private final Map<Address, List<HistoryAnswer.Line>> histories = new HashMap<>();
    private @Nullable List<MemberAnswer> members;

    private Club(PeerOption peer, NetworkAnswer network) {
        super(retrying(peer), network.addressPrefix());
        this.peer = peer;
        this.network = network;
        this.totals = Feature.BOOKS.isIn(network.versionOfRules()) ? peer.read(PeerRoutes.BOOKS) : NO_BOOKS;
        this.words = LedgerWords.of(peer.client(), network);
    }

    /**
     * Fails under earlier rules, with the remedy.
     *
     * @param what needs the books, such as {@code a request}
     */
    public static Club of(PeerOption peer, String what) {
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        Sending.require(Feature.BOOKS, network, what);
        return new Club(peer, network);
    }

    /** Empty under earlier rules. */
    public static Optional<Club> ifAny(PeerOption peer) {
        return Optional.of(peer.read(PeerRoutes.NETWORK))
                .filter(network -> Feature.BOOKS.isIn(network.versionOfRules()))
                .map(network -> new Club(peer, network));
    }

    /** For members and their keys, which earlier rules have too. */
    public static Club underAnyRules(PeerOption peer) {
        return new Club(peer, peer.read(PeerRoutes.NETWORK));
    }

    /** Lists wait for the peer's index. */
    private static LedgerAccess retrying(PeerOption peer) {
        return new LedgerAccess.Partial() {
            @Override
            public <T> T call(LedgerAccess.Call<T> call) throws IOException {
                return new Retries(RETRY_TIMEOUT).read(() -> call.on(peer.client()));
            }
        };
    }

    @Override
    protected <T> T unchecked(Retries.Read<T> read) {
        return peer.query(client -> read.run());
    }

    public NetworkAnswer network() {
        return network;
    }

    /** As they were when this was made. */
    public BooksAnswer totals() {
        return totals;
    }

    public LedgerWords words() {
        return words;
    }

    /** Fails if there is none, with the remedy. */
    public BooksAnswer.Treasury treasury() {
        return totals.treasury().orElseThrow(this::withoutTreasury);
    }

    public void requireTreasury() {
        if (totals.treasury().isEmpty()) {
            throw withoutTreasury();
        }
    }

    /** The refusal of what needs a treasury. */
    public CommandFailed withoutTreasury() {
        return new CommandFailed(
                        ExitCode.REFUSED,
                        Memberships.hasMembers(network)
                                ? "this network has no treasury; nothing was signed; name the account with the club's"
                                        + " units: kindling treasury adopt WALLET"
                                : "only a network with members has a treasury; 'kindling init' founds one")
                .because(Fault.NO_TREASURY.slug());
    }

    @Override
    public Optional<PublicKey> treasuryKey() {
        return totals.treasury().map(BooksAnswer.Treasury::key);
    }

    /** Present and former ones; none in an open network. */
    public List<MemberAnswer> members() {
        if (members == null) {
            members = Memberships.hasMembers(network)
                    ? peer.read(PeerRoutes.MEMBERS).members()
                    : List.of();
        }
        return members;
    }

    /** A present or a former one. */
    public Optional<MemberAnswer> member(PublicKey key) {
        return members().stream().filter(member -> member.key().equals(key)).findFirst();
    }

    @Override
    public List<PublicKey> memberKeys() {
        return members().stream().map(MemberAnswer::key).toList();
    }

    @Override
    public List<PublicKey> personKeys() {
        return people().stream().map(MemberAnswer::key).toList();
    }

    @Override
    public Optional<MemberRole> role(PublicKey key) {
        return member(key).flatMap(member -> member.role().role());
    }

    public boolean isAdmin(PublicKey key) {
        return has(key, MemberRole.ADMIN) && !state().isReplaced(key);
    }

    /** Whether a key is no member, or one that was promoted and has no name: such a key may be a member's later one. */
    public boolean isNameless(PublicKey key) {
        return member(key).stream()
                .allMatch(member -> People.name(member).isEmpty() && (member.changes() > 0 || isPromoted(key)));
    }

    @Override
    public boolean isPromoted(PublicKey key) {
        return StoredHolders.isPromoted(state(), key);
    }

    /** The one nameless key to which a member has moved its account. */
    public Optional<PublicKey> laterKey(PublicKey member) {
        List<PublicKey> keys = signers(member).keys();
        return Optional.of(keys.get(0))
                .filter(key -> keys.size() == 1 && !key.equals(member) && !isTreasury(member) && isNameless(key));
    }

    /**
     * New signers of the treasury or a shared account, with the first key of each of these members for a later one
     * that has no holder. Rationale: that place then moves and ends with the member.
     */
    public Signers byMembers(PublicKey account, Signers chosen, List<PublicKey> named) {
        StateView state = new Preview(state());
        if (!Feature.PRESENT_KEYS.isIn(network.versionOfRules())
                || !isTreasury(account) && chosen.keys().size() == 1) {
            return chosen;
        }
        List<PublicKey> keys = new ArrayList<>(chosen.keys());
        for (PublicKey key : chosen.keys()) {
            if (!key.equals(account) && !signsFor(key, account) && StoredHolders.isUnlinked(state, key)) {
                Optional<PublicKey> first = named.stream()
                        .filter(member -> !keys.contains(member)
                                && PresentKeys.successor(state, member).equals(Optional.of(key)))
                        .findFirst();
                if (first.isPresent()) {
                    keys.set(keys.indexOf(key), first.get());
                } else if (isTreasury(account) && member(key).isEmpty()) {
                    requireLinked(key);
                }
            }
        }
        return new Signers(chosen.needed(), keys.stream().sorted().toList());
    }

    /** Fails for a key that signs for a member and has no holder, so that its rights would not end with that member. */
    public void requireLinked(PublicKey key) {
        List<PublicKey> accounts =
                signedBy(key).stream().filter(account -> !isTreasury(account)).toList();
        if (!accounts.isEmpty() && holder(key).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the key " + key.hex().substring(0, 8) + " has never signed alone for " + names(accounts)
                                    + ", and would keep this right after a replacement or a removal; nothing was signed; name the member while it has one key, or invite the key's owner as a member")
                    .because("unlinked-key");
        }
    }

    /** A warning if these signers of the treasury are several, and the rules do not guard them. */
    public Optional<String> unguarded(Signers signers) {
        return Optional.of(
                        "warning: under version 3 of the rules, administrators can grant credit without the signers of the treasury, and remove a signer who would object to its recovery; 'kindling network upgrade' ends that")
                .filter(any -> signers.needed() > 1 && !Feature.GUARDED_TREASURY.isIn(network.versionOfRules()));
    }

    @Override
    public int adminsNeeded() {
        return network.membership().orElseThrow().adminsNeeded();
    }

    /** The first key of the account that an argument names: where there are members, a present or a former one. */
    public PublicKey key(String text) {
        AccountArgument accounts = words.accounts();
        PublicKey key = accounts.named(text).orElseGet(() -> accounts.key(text));
        if (!members().isEmpty() && member(key).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            "'" + text + "' is not the first key of a member; use a name in 'kindling member list'")
                    .because("unknown-member");
        }
        return key;
    }

    /** As {@link #key}; refuses former members and the treasury. */
    public PublicKey presentMember(String text) {
        PublicKey key = key(text);
        if (isTreasury(key) || role(key).isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    name(key) + (isTreasury(key) ? " is the treasury" : " is no longer a member")
                            + "; nothing was signed");
        }
        return key;
    }

    /** As {@link AccountArgument#recipient}; also a former member that is in debt. */
    public Address recipient(String text) {
        return words.accounts()
                .named(text)
                .filter(key -> member(key).flatMap(MemberAnswer::debt).isPresent())
                .map(Address::of)
                .orElseGet(() -> words.accounts().recipient(text));
    }

    /** As {@link AccountArgument#recipient}; also a former member, whom an earlier payment may have paid. */
    public Address anyRecipient(String text) {
        return words.accounts()
                .named(text)
                .map(Address::of)
                .orElseGet(() -> words.accounts().recipient(text));
    }

    /** Empty if the ledger does not tell it: for a stranger that has never changed its keys. */
    public Optional<PublicKey> firstKey(String address) {
        return memberKeys().stream()
                .filter(key -> address(key).equals(address))
                .findFirst()
                .or(() -> peer.query(client -> client.account(address)).keys().map(AccountAnswer.Keys::firstKey));
    }

    /** An amount as it was typed, which must not be zero. */
    public Amount positive(String text) {
        Amount amount = words.amount(text);
        if (amount.isZero()) {
            throw new CommandFailed(ExitCode.USAGE, "the amount must be more than zero");
        }
        return amount;
    }

    /** The value of a setting, and the votes for another one. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public SettingAnswer setting(Setting setting, Optional<PublicKey> member) {
        ApiRoute.Target<Void, SettingAnswer> route = PeerRoutes.SETTING.at(Slug.of(setting));
        return peer.answer(member.map(key -> route.with("member", key.hex())).orElse(route))
                .value();
    }

    /** Returns once the transactions of this account are in blocks, so that answers show their effects. */
    public void awaitBlock(PublicKey firstKey) {
        WaitOption.untilNothingMissing("a block", BLOCK_TIMEOUT, () -> {
            AccountAnswer account = account(firstKey);
            if (account.nonce() >= account.nextNonce()) {
                return Optional.empty();
            }
            Mixins.find(peer.command(), Continuation.class).ifPresent(Continuation::warnWithoutLinks);
            return Optional.of("transactions of " + name(firstKey)
                    + " still wait; 'kindling status' says why; repeat the command afterwards");
        });
    }

    /** The same for the treasury, and for the votes of its signers, which have their own nonces. */
    public void awaitTreasury() {
        treasuryKey().ifPresent(treasury -> {
            awaitBlock(treasury);
            Signers signers = signers(treasury);
            if (signers.needed() > 1) {
                signers.keys().forEach(this::awaitBlock);
            }
        });
    }

    /** The present members without the treasury, machines and spare keys, in the order in which they joined. */
    public List<MemberAnswer> people() {
        People all = new People(network.name(), members());
        return all.members().stream()
                .filter(member -> member.role() != RoleName.NONE && !all.isMachine(member) && !isTreasury(member.key()))
                .toList();
    }

    /** The {@link #people} that have a name. Rationale: after a fork, the old spare key and validators have none. */
    public List<PublicKey> everyone(Printer printer) {
        List<PublicKey> named = people().stream()
                .filter(member -> !People.name(member).isEmpty())
                .map(MemberAnswer::key)
                .toList();
        int nameless = people().size() - named.size();
        if (nameless > 0) {
            printer.message("left out: " + Count.of(nameless, "member") + " without a name, such as the old keys of a"
                    + " fork; 'kindling member rename' gives a person a name: "
                    + people().stream()
                            .filter(member -> People.name(member).isEmpty())
                            .map(member -> address(member.key()))
                            .collect(Collectors.joining(", ")));
        }
        return named;
    }

    /** The state after the newest block, which also knows what happened before a fork. */
    public StateView state() {
        return stateOf(peer);
    }

    /** The same, where nothing else of the club is needed. */
    public static StateView stateOf(PeerOption peer) {
        return new MovingState(address -> {
            AccountAnswer account = peer.query(client -> client.account(address.text(peer.addressPrefix())));
            return new Account(Amount.of(account.balance()), account.nonce());
        });
    }

    @Override
    public boolean isBarred(PublicKey signer, PublicKey account) {
        return new Preview(state()).isBarred(signer, account);
    }

    @Override
    public Optional<PublicKey> holder(PublicKey key) {
        return StoredHolders.read(state(), key);
    }

    @Override
    public long funds(PublicKey account) {
        return state().funds(account);
    }

    @Override
    public boolean isBooked(PublicKey account, Hash mark) {
        return state().isBooked(Address.of(account), mark);
    }

    /** Fails at once if the peer does not answer. */
    @Override
    public AccountAnswer account(Address address) {
        return peer.query(client -> client.account(text(address)));
    }

    public AccountAnswer account(PublicKey firstKey) {
        return account(Address.of(firstKey));
    }

    @Override
    public AccountKeys keys(PublicKey account) {
        return account(account)
                .keys()
                .map(keys -> keys.present().keys())
                .orElse(new AccountKeys(Signers.of(account), 0));
    }

    /** The first keys of the members' accounts for which this key signs, alone or with others. */
    public List<PublicKey> signedBy(PublicKey key) {
        return memberKeys().stream().filter(account -> signsFor(key, account)).toList();
    }

    /** Requests and orders in which this address is payer or payee, newest first. */
    public List<RequestAnswer> requests(String address, boolean isOnlyAlive) {
        return unchecked(() -> list(Optional.of(address), isOnlyAlive));
    }

    /** All requests and orders, newest first. */
    public List<RequestAnswer> requests(boolean isOnlyAlive) {
        return unchecked(() -> list(Optional.empty(), isOnlyAlive));
    }

    /** Those from this account among the last hundred lines of the recipient, newest first. */
    public Stream<HistoryAnswer.Line> equalPayments(PublicKey account, Payment payment) {
        return histories.computeIfAbsent(payment.to(), this::history).stream()
                .filter(line -> line.received() == payment.amount().units()
                        && line.from().equals(Optional.of(address(account))));
    }

    /** Waits for the index, which follows the chain. */
    private List<HistoryAnswer.Line> history(Address recipient) {
        long height = peer.query(PeerClient::head).height();
        ApiRoute.Target<Void, HistoryAnswer> page =
                PeerRoutes.HISTORY.at(text(recipient)).with("count", HistoryQuery.COUNT_MAX);
        return WaitOption.within(
                        BLOCK_TIMEOUT,
                        () -> Optional.of(peer.answer(page).value()).filter(answer -> answer.indexedTo() >= height))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.NOT_READY, "the peer still builds its index; nothing was changed; try again later"))
                .lines();
    }

    /** Fails if an act writes off what 'treasury write-off' refuses. */
    public void requireCertain(Payload act) {
        requireCertain(act, "'kindling treasury write-off --force'");
    }

    /** @param override what the user can type instead */
    public void requireCertain(Payload act, String override) {
        if (WriteOffPlan.isStanding(act)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "a standing order would also write off later debts, whose money can still come back;"
                                    + " nothing was signed; run 'kindling treasury write-off' each time")
                    .because("debt-uncertain");
        }
        if (!WriteOffPlan.in(act).isEmpty()) {
            awaitTreasury();
        }
        if (WriteOffPlan.isUncertain(this, act)) {
            throw debtUncertain("nothing was signed; " + override + " overrides this");
        }
    }

    /** The refusal of a write-off. */
    public static CommandFailed debtUncertain(String remedy) {
        return new CommandFailed(
                        ExitCode.REFUSED,
                        "money of this member can still come back from a tab or another ledger, and the club would"
                                + " then owe it; " + remedy)
                .because("debt-uncertain");
    }

    /** The terms of a request, checked against its id. */
    public static Request terms(RequestAnswer request) {
        try {
            return request.terms();
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid request: " + e.getMessage(), e);
        }
    }

    public String address(PublicKey firstKey) {
        return text(Address.of(firstKey));
    }

    /** The name of an account, or else its address. */
    public String name(String address) {
        return words.name(address).isEmpty() ? address : words.name(address);
    }

    public String name(PublicKey firstKey) {
        return name(address(firstKey));
    }

    /** Keys without a name appear by their first digits, as in the list of members. */
    public String names(List<PublicKey> keys) {
        return keys.stream().map(this::signer).sorted().collect(Collectors.joining(", "));
    }

    private String signer(PublicKey key) {
        if (isTreasury(key)) {
            return "the treasury's first key";
        }
        return Stream.concat(
                        member(key).stream(),
                        members().stream()
                                .filter(other -> isNameless(key)
                                        && !isTreasury(other.key())
                                        && signers(other.key()).equals(Signers.of(key))))
                .map(People::name)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("the key " + key.hex().substring(0, 8));
    }

    /** Whether this is the first key of a person whose account has other keys now. */
    public boolean isReplaced(PublicKey key) {
        return !isTreasury(key) && member(key).isPresent() && !signsFor(key, key);
    }

    /** As {@link #names}, for keys that sign: a replaced one may be in other hands. */
    public String signerNames(List<PublicKey> keys) {
        return keys.stream()
                .map(key -> signer(key) + (isReplaced(key) ? " (replaced key)" : ""))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Such as {@code 2 of Anna, Ben, Carla}. */
    public String describe(Signers signers) {
        return (signers.keys().size() > 1 ? signers.needed() + " of " : "") + signerNames(signers.keys());
    }

    /** The command that gives the treasury the present keys of the members who sign for it. */
    public String renewalOfSigners() {
        Signers present = signers(treasury().key());
        List<String> words = present.keys().stream()
                .map(key -> members().stream()
                        .filter(member -> !isTreasury(member.key()))
                        .filter(member -> member.key().equals(key)
                                || signers(member.key()).equals(Signers.of(key)))
                        .map(People::name)
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse(key.hex()))
                .distinct()
                .sorted()
                .map(ShellWord::of)
                .toList();
        return "kindling treasury signers WALLET " + String.join(" ", words)
                + (words.size() > 1 ? " --needed " + Math.min(present.needed(), words.size()) : "");
    }

    /** With the symbol of the unit; it may be negative. */
    public String text(long units) {
        return words.unit().text(units);
    }

    /** What people are shown in place of the treasury's balance; empty without a treasury. */
    public Optional<String> summary() {
        return totals.treasury()
                .map(known -> "the club owes its members " + text(known.owedToMembers()) + "; members owe the club "
                        + text(known.owedByMembers()));
    }
}
