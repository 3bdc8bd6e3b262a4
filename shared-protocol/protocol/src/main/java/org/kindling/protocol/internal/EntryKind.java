package org.kindling.protocol.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/**
 * The catalogue of what the state holds besides accounts. An entry is a number in the nonce of an address without a
 * key.
 *
 * <p>Rationale: the state root then covers it, snapshots contain it, and an account proof proves it. It is not in the
 * balance, because any account can pay to any address.
 *
 * <p>Such addresses are made only here, so a switch over these kinds covers the whole state. {@code vectors/state.txt}
 * has an address of each kind. Times are Unix milliseconds, and an absent entry is 0.
 */
public enum EntryKind {
    /** The version of the rules; absent under version 1. */
    VERSION(Domain.RULES, 16, Scope.NETWORK),
    /** The longest rest, in milliseconds. */
    IDLE(Domain.RULES, 17, Scope.NETWORK),
    /** How often the rules have changed. */
    RULE_CHANGES(Domain.RULES, 18, Scope.NETWORK),
    /** The slot of the latest block that must be final before the network rests. */
    BUSY(Domain.RULES, 19, Scope.NETWORK),
    /** The slot of the latest block that ended a rest. */
    WOKEN(Domain.RULES, 20, Scope.NETWORK),
    /** The height of the last block in which an unstaked amount is locked. */
    LOCKED(Domain.RULES, 21, Scope.NETWORK),
    /** The time against which things expire and fall due. */
    CLOCK(Domain.RULES, 22, Scope.NETWORK),
    /** The bytes that a member may write in a day without a fee. */
    QUOTA(Domain.RULES, 23, Scope.NETWORK),

    /** Always 0. Its history has a line for each change of membership, so that all are found without the chain. */
    REGISTRY(Domain.MEMBERSHIP, 16, Scope.NETWORK),
    /** The number of administrators. */
    ADMINS(Domain.MEMBERSHIP, 17, Scope.NETWORK),
    /** The role of a key and the number of its changes: {@link MemberEntry#stored}. */
    MEMBER(Domain.MEMBERSHIP, 18, Scope.KEY),
    /** How many members an invitation has admitted, or {@link #WITHDRAWN}. */
    INVITATION(Domain.MEMBERSHIP, 19, Scope.KEY),
    /** 1 for an administrator that is a validator, too. */
    ALSO_VALIDATOR(Domain.MEMBERSHIP, 20, Scope.KEY),
    /** 1 for an appointed validator before its first sign of life. */
    AWAITED(Domain.MEMBERSHIP, 21, Scope.KEY),
    /** What a member has used of its quota: the day in the upper half, the bytes of that day in the lower one. */
    USAGE(Domain.MEMBERSHIP, 22, Scope.KEY),
    /** The same for all keys without a role together. */
    SHARED_USAGE(Domain.MEMBERSHIP, 22, Scope.NETWORK),
    /** When a key last became an administrator; 0 for a founder. */
    ADMIN_SINCE(Domain.MEMBERSHIP, 23, Scope.KEY),
    /** From when on other administrators can remove one that has had notice. */
    NOTICE(Domain.MEMBERSHIP, 24, Scope.KEY),
    /** How often the secret was renewed. */
    RENEWALS(Domain.MEMBERSHIP, 25, Scope.NETWORK),
    /** The latest secret, in words. */
    SECRET(Domain.MEMBERSHIP, 26, Scope.NETWORK_WORDS),
    /** The {@link #mark} of the transaction that last renamed a member. */
    RENAMED(Domain.MEMBERSHIP, 27, Scope.KEY),

    /** The member for whose account a key without a role has signed alone, in words; by the address of that key. */
    HOLDER(Domain.MEMBERSHIP, 28, Scope.ACCOUNT),
    /** The key that was last added to the list of members, in words. */
    LAST_LISTED(Domain.MEMBERSHIP, 29, Scope.NETWORK_WORDS),
    /** A line of that list, in words: the key before this member, or its own for the first; then its name. */
    LISTING(Domain.MEMBERSHIP, 30, Scope.ACCOUNT),
    /** 1 for a key that was a promoted administrator without a name, and so may be the later key of a member. */
    PROMOTED(Domain.MEMBERSHIP, 40, Scope.KEY),

    /** How often the keys of an account have changed. */
    KEY_CHANGES(Domain.ACCOUNT_KEYS, 16, Scope.ACCOUNT),
    /** How long a recovery of an account takes, in milliseconds; 0 if its owner allows none. */
    RECOVERY_DELAY(Domain.ACCOUNT_KEYS, 17, Scope.ACCOUNT),
    /** The signers of an account, in words: the number that is needed as one byte, then their keys. */
    SIGNERS(Domain.ACCOUNT_KEYS, 18, Scope.ACCOUNT),
    /** When the recovery of an account takes effect. */
    RECOVERY_DUE(Domain.ACCOUNT_KEYS, 19, Scope.ACCOUNT),
    /** The signers after that recovery, in words. */
    NEXT_SIGNERS(Domain.ACCOUNT_KEYS, 20, Scope.ACCOUNT),
    /** The key that gave an account its address, in words. */
    FIRST_KEY(Domain.ACCOUNT_KEYS, 21, Scope.ACCOUNT),
    /** 1 once any account has changed its keys. Rationale: until then a payment needs no look-up of its own. */
    ANY_KEY_CHANGE(Domain.ACCOUNT_KEYS, 22, Scope.NETWORK_WORDS),

    /** The units that an owner has staked on a validator. */
    STAKED(Domain.BOND, 1, Scope.BOND),
    /** The units that an owner has unstaked at one height, until it withdraws them. */
    LEAVING(Domain.BOND, 2, Scope.BOND),
    /** 1 for a validator after proof of its guilt; it has no owner. */
    GUILT(Domain.BOND, 3, Scope.BOND),
    /** For how many milliseconds in all nothing could be written. */
    PAUSED(Domain.RULES, 24, Scope.NETWORK),
    /** From when on the time without a further block is a pause. */
    PAUSE_BEGIN(Domain.RULES, 25, Scope.NETWORK),
    /** {@link #PAUSED} when the time in another entry was set; it belongs to the address of that entry. */
    PAUSED_BEFORE(Domain.RULES, 26, Scope.ACCOUNT),
    /** The next ends of periods, one in each word, ascending; each less {@link #PAUSED}. */
    DEADLINES(Domain.RULES, 27, Scope.NETWORK_WORDS),
    /** The sum of all balances less all debts; only in a network with members. */
    SUPPLY(Domain.RULES, 28, Scope.NETWORK),
    /** A value that too few have voted for, then their keys, in words; it belongs to the address of the setting. */
    PROPOSAL(Domain.RULES, 29, Scope.ACCOUNT),
    /** The chosen length of a stall. Like all settings: the value + 1, or 0 for the default. */
    STALL(Domain.RULES, 30, Scope.NETWORK),
    /** The slot in which that was last changed. */
    STALL_CHANGED(Domain.RULES, 31, Scope.NETWORK),
    /** The length of a stall by the last final change, in milliseconds. */
    STALL_IN_FORCE(Domain.RULES, 32, Scope.NETWORK),
    /** The chosen size of blocks, a setting. */
    BLOCK_SIZE(Domain.RULES, 33, Scope.NETWORK),
    /** The first key of the treasury, in words. */
    TREASURY(Domain.BOOKS, 16, Scope.NETWORK_WORDS),
    /** What an account owes. Its balance is 0 meanwhile. */
    DEBT(Domain.BOOKS, 17, Scope.ACCOUNT),
    /** The sum of all debts. */
    DEBTS(Domain.BOOKS, 18, Scope.NETWORK),
    /** What a member may owe, a setting. */
    LIMIT(Domain.BOOKS, 19, Scope.KEY),
    /** The same for members without a limit of their own. */
    DEFAULT_LIMIT(Domain.BOOKS, 20, Scope.NETWORK),
    /** 1 once any limit was set. Rationale: until then a payment needs no look-up of its own. */
    ANY_LIMIT(Domain.BOOKS, 21, Scope.NETWORK),
    /** Whether phones read only their own accounts, a setting. */
    PRIVATE_DEBTS(Domain.BOOKS, 22, Scope.NETWORK),
    /** For how long a new booking can be reversed, a setting. */
    REVERSAL_PERIOD(Domain.BOOKS, 60, Scope.NETWORK),
    /** What the treasury can take back from an account, by the mark of that reversal. */
    REVERSIBLE(Domain.BOOKS, 61, Scope.MARK),
    /** When that ends, less {@link #PAUSED}; it belongs to the address of that entry, by which a fork finds it. */
    REVERSIBLE_UNTIL(Domain.BOOKS, 62, Scope.ACCOUNT),
    /** The id of the request that last gave notice of closing an account, in words. */
    CLOSING(Domain.BOOKS, 63, Scope.ACCOUNT),
    /** When that notice is over. */
    CLOSING_DUE(Domain.BOOKS, 64, Scope.ACCOUNT),
    /** The invitation to a kept account, then the signers that have voted for it, in words. */
    TAKEOVER(Domain.BOOKS, 65, Scope.ACCOUNT),
    /** When an invitation to a kept account expires. */
    TAKEOVER_UNTIL(Domain.BOOKS, 66, Scope.KEY),
    /** The two words of the {@link Blinding}, from the first masked state on. */
    BLINDING(Domain.BOOKS, 67, Scope.NETWORK_WORDS),
    /** The {@link org.kindling.protocol.ledger.Progress} of a request, by its id. */
    REQUEST(Domain.BOOKS, 23, Scope.MARK),
    /** 1 for a mark that an account has used in a booking. */
    BOOKED(Domain.BOOKS, 24, Scope.MARK),
    /** The round, from 1 on, in which a signer has voted for a request, by {@link #vote}. */
    COSIGNED(Domain.BOOKS, 27, Scope.MARK),
    /** Which votes for a request count, by its id; 0 before the first consent under {@link Feature#MANDATES}. */
    CONSENT_ROUND(Domain.BOOKS, 48, Scope.MARK),
    /** When a request was last agreed, or paid up by a collection. */
    PAID_UP(Domain.BOOKS, 49, Scope.MARK),
    /** When the debt of an account last rose. */
    BORROWED(Domain.BOOKS, 50, Scope.ACCOUNT),
    /** The units that were paid by hand for a request before a fork. No rule reads it. */
    PAID_BEFORE_FORK(Domain.BOOKS, 51, Scope.MARK),
    /** When the payer of an open request was removed, if that was before a fork. No rule reads it. */
    LEFT_BEFORE_FORK(Domain.BOOKS, 52, Scope.ACCOUNT),
    /** How often a member was removed, then the time of each removal, one in each word. */
    REMOVALS(Domain.BOOKS, 25, Scope.ACCOUNT),
    /** How many orders were agreed. Its history has a line for each transaction that may bring a new request. */
    REQUESTS(Domain.BOOKS, 26, Scope.NETWORK),

    /** How many pledges were opened. Its history has a line for each act of one. */
    PLEDGES(Domain.PLEDGE, 16, Scope.NETWORK),
    /** 1 in a child ledger, 2 once it is frozen. */
    CHILD(Domain.PLEDGE, 17, Scope.NETWORK),
    /** The stored status of a tab. This and the following ones belong to the address of a pledge. */
    TAB(Domain.PLEDGE, 18, Scope.ACCOUNT),
    /** When the notice of a tab or a partnership is over. */
    PLEDGE_DUE(Domain.PLEDGE, 19, Scope.ACCOUNT),
    /** The stored status of a partnership, which the other ledger reads. */
    PARTNER(Domain.PLEDGE, 20, Scope.ACCOUNT),
    /** The code of this ledger's role, the limit, the notice, the silence, and 1 if checked; one in each word. */
    PARTNER_TERMS(Domain.PLEDGE, 21, Scope.ACCOUNT),
    /** The running totals of what was sent, confirmed, returned, and paid by exits, one in each word. */
    PARTNER_TOTALS(Domain.PLEDGE, 22, Scope.ACCOUNT),
    /** The hash of the trusted validators, in words. */
    PARTNER_VALIDATORS(Domain.PLEDGE, 23, Scope.ACCOUNT),
    /** The slot of that trust, and that of the latest state which counts, one in each word. */
    PARTNER_SLOTS(Domain.PLEDGE, 24, Scope.ACCOUNT),
    /** The root of that state of a child, in words. */
    CHILD_ROOT(Domain.PLEDGE, 25, Scope.ACCOUNT),
    /** When a child was last known to run; after the end, when it ended. */
    CHILD_HEARD(Domain.PLEDGE, 26, Scope.ACCOUNT),
    /** The digest of all payments to the other ledger, in words. */
    OUTBOX(Domain.PLEDGE, 27, Scope.ACCOUNT),
    /** The digest of all payments that have arrived from it, in words. */
    INBOX(Domain.PLEDGE, 28, Scope.ACCOUNT),
    /** The running total of the outbox when it had this digest, which the other ledger reads. */
    SENT(Domain.PLEDGE, 29, Scope.MARK),
    /** 1 once the account of a child is paid, by the 32 bytes of its first key. */
    EXITED(Domain.PLEDGE, 30, Scope.MARK),
    /** 1 for the hash of the other ledger's name. */
    PARTNER_NAME(Domain.PLEDGE, 31, Scope.MARK),
    /** The free claims of a partnership that moved no units: the day in the upper half, their number in the lower. */
    IDLE_CLAIMS(Domain.PLEDGE, 32, Scope.ACCOUNT),
    /** Of an account of a checked child: balance, total spent, next nonce and the total of its notice. */
    CHECKED_TOTALS(Domain.PLEDGE, 33, Scope.ACCOUNT),
    /** The account of the parent to which it belongs, in words. */
    CHECKED_OWNER(Domain.PLEDGE, 34, Scope.ACCOUNT),
    /** In a checked child: the id of its partnership, in words. */
    CHECKED_BY(Domain.PLEDGE, 35, Scope.NETWORK_WORDS),
    /** 1 for the first 20 bytes of the network id of a checked child. */
    CHECKED_NETWORK(Domain.PLEDGE, 36, Scope.ACCOUNT),
    /** The length of a journal, how much of the other ledger's was taken, a day, its room, and the taken digest. */
    JOURNAL(Domain.PLEDGE, 37, Scope.ACCOUNT),
    /** The digest of the journal, in words. */
    JOURNAL_DIGEST(Domain.PLEDGE, 38, Scope.ACCOUNT),
    /** The length of the journal when it had this digest, which the other ledger reads. */
    JOURNAL_MARK(Domain.PLEDGE, 39, Scope.MARK),

    /** The {@link TopicTree#words} of a topic, by its address. */
    TOPIC(Domain.TOPIC, 16, Scope.ACCOUNT),
    /** The peaks of its tree, in words. */
    TOPIC_PEAKS(Domain.TOPIC, 17, Scope.ACCOUNT),
    /** 1 for an id that an account has used in a topic. */
    POSTED(Domain.TOPIC, 18, Scope.MARK);

    /** The value of an {@link #INVITATION} that administrators have withdrawn. */
    public static final long WITHDRAWN = Long.MAX_VALUE >>> 11;

    /** By ordinal. Rationale: every transaction reads some of them. */
    private static final Address[] OF_NETWORK = Arrays.stream(values())
            .map(kind -> kind.address(kind.scope, new byte[] {kind.code}))
            .toArray(Address[]::new);

    /** A direct-mapped cache, without a lock: a stale element is only a miss. A full one takes less than 1 MiB. */
    private static final @Nullable Recent[] RECENT = new Recent[4_096];

    private record Recent(EntryKind kind, Bytes owner, int word, Address address) {}

    /** What an entry belongs to, which decides the method that gives its address. */
    public enum Scope {
        NETWORK,
        /** A value of the network in numbered words; a plain number is word 0. */
        NETWORK_WORDS,
        /** A member or an invitation. */
        KEY,
        /** A value of an account in numbered words; a plain number is word 0. */
        ACCOUNT,
        BOND,
        /** A hash that belongs to an account. */
        MARK
    }

    private final Domain domain;
    private final byte code;
    private final Scope scope;

    EntryKind(Domain domain, int code, Scope scope) {
        this.domain = domain;
        this.code = (byte) code;
        this.scope = scope;
    }

    /** The first six bytes of the id of a transaction, by which a wallet knows that no later one changed a name. */
    public static long mark(Hash transaction) {
        return transaction.bytes().longAt(0) >>> Short.SIZE;
    }

    /** What the entries of an account of a checked child belong to. */
    public static Address inChild(Pledge child, Address account) {
        return new Address(Pledge.Tag.CHECKED_ACCOUNT
                .of(child.id().toArray(), account.bytes().toArray())
                .bytes()
                .slice(0, Address.SIZE));
    }

    /** The mark of the vote of a signer for a request. */
    public static Hash vote(Hash request, PublicKey signer) {
        return Hash.tagged(Domain.BOOKS, new byte[] {(byte) 253}, request.toArray(), signer.toArray());
    }

    /** The entries with the times of the removals that stop an agreed request; none for any other. */
    public static List<Address> stoppers(Request request, Progress stored) {
        return stored.stage() == Progress.Stage.AGREED
                ? List.of(
                        REMOVALS.at(request.from(), stored.payerRemovals() + 1),
                        REMOVALS.at(request.payee(), stored.payeeRemovals() + 1))
                : List.of();
    }

    public Scope scope() {
        return scope;
    }

    /** The entry of the whole network. */
    @SuppressWarnings("EnumOrdinal")
    public Address at() {
        require(Scope.NETWORK);
        return OF_NETWORK[ordinal()];
    }

    /** The entry of a member or an invitation. */
    public Address at(PublicKey key) {
        return recent(Scope.KEY, key.bytes(), 0);
    }

    /** One word of a value of the whole network. */
    public Address at(int word) {
        return recent(Scope.NETWORK_WORDS, Bytes.EMPTY, word);
    }

    /** One word of a value of an account. */
    public Address at(Address account, int word) {
        return recent(Scope.ACCOUNT, account.bytes(), word);
    }

    /** The entry of a request to an account, or of a mark that it has used. */
    public Address at(Address account, Hash mark) {
        return address(Scope.MARK, new byte[] {code}, account.bytes().toArray(), mark.toArray());
    }

    /** The entry of another network. */
    public Address ofNetwork(NetworkId network) {
        return at(new Address(network.hash().bytes().slice(0, Address.SIZE)), 0);
    }

    /** The entry of a bond. */
    public Address at(Bytes owner, PublicKey validator, long height) {
        byte[] end =
                ByteBuffer.allocate(1 + Long.BYTES).put(code).putLong(height).array();
        return address(Scope.BOND, owner.toArray(), validator.toArray(), end);
    }

    /** Rationale: the keys of one account take twenty entries, and the rules read them again and again. */
    @SuppressWarnings("EnumOrdinal")
    private Address recent(Scope asked, Bytes owner, int word) {
        require(asked);
        int place = ((owner.isEmpty() ? 0 : owner.lastInt()) + 31 * ordinal() + word) & (RECENT.length - 1);
        Recent known = RECENT[place];
        if (known == null || known.kind != this || known.word != word || !known.owner.equals(owner)) {
            byte[] end = asked == Scope.KEY ? new byte[0] : new byte[] {(byte) word};
            known = new Recent(this, owner, word, address(asked, new byte[] {code}, owner.toArray(), end));
            RECENT[place] = known;
        }
        return known.address;
    }

    private void require(Scope asked) {
        if (asked != scope) {
            throw new IllegalArgumentException(this + " has the scope " + scope + ", not " + asked);
        }
    }

    private Address address(Scope asked, byte[]... parts) {
        require(asked);
        return new Address(Hash.tagged(domain, parts).bytes().slice(0, Address.SIZE));
    }
}
