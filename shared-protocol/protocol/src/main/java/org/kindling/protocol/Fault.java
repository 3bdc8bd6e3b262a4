package org.kindling.protocol;

/**
 * Protocol violations and refusals of remote peers, one constant each.
 *
 * <p>Faults are returned as values: decoders, validation and sessions report them, the session layer decides by {@link
 * Blame} what happens to the link, and logs, metrics and the API print {@link #text()}.
 */
public enum Fault {
    // bytes and frames
    FRAME_TOO_LARGE(Blame.HOSTILE, "a frame larger than the limit"),
    FRAME_OF_ANOTHER_NETWORK(Blame.STRANGER, "a frame of another network"),
    UNREADABLE(Blame.HOSTILE, "bytes that are not a message"),
    NOT_CANONICAL(Blame.HOSTILE, "bytes that do not re-encode to themselves"),
    OUT_OF_RANGE(Blame.HOSTILE, "a field outside its range"),
    TOO_MANY_ITEMS(Blame.HOSTILE, "a list longer than the limit"),
    UNKNOWN_MESSAGE(Blame.NONE, "a message of a kind this version does not know"),

    // sessions
    WRONG_NETWORK(Blame.STRANGER, "a peer of another network"),
    WRONG_VERSION(Blame.STRANGER, "a peer of an incompatible protocol version"),
    WRONG_IDENTITY(Blame.STRANGER, "another identity than the one expected at this address"),
    OWN_SELF(Blame.NONE, "a link to this peer itself"),
    SECOND_LINK(Blame.NONE, "a second link to the same peer"),
    FULL(Blame.NONE, "no room for another link"),
    DISCOURAGED(Blame.NONE, "a peer that misbehaved before"),
    BANNED(Blame.NONE, "a peer the operator has banned"),
    HANDSHAKE_TIMEOUT(Blame.STRANGER, "the handshake timed out"),
    SILENT(Blame.NONE, "no message before the idle timeout"),
    LEAVING(Blame.NONE, "the peer is shutting down"),
    REPLACED(Blame.NONE, "the link made room for a better one"),
    TEST_CALL(Blame.NONE, "a test connection, closed after the handshake"),
    OUT_OF_TURN(Blame.HOSTILE, "a message before Hello, or a second Hello"),
    UNASKED(Blame.RUDE, "a response without a request"),
    TOO_FAST(Blame.RUDE, "more messages than the rate limit allows"),
    BROKEN_PROMISE(Blame.RUDE, "an announced item that was not delivered"),

    // peer records
    RECORD_FORGED(Blame.HOSTILE, "a peer record with an invalid signature"),
    RECORD_EXPIRED(Blame.NONE, "an expired peer record"),
    RECORD_TOO_LONG_LIVED(Blame.RUDE, "a peer record that expires more than a day ahead"),
    RECORD_OF_ANOTHER_NETWORK(Blame.RUDE, "a peer record of another network"),
    RECEIPT_FORGED(Blame.HOSTILE, "a tracker receipt with an invalid signature, or issued to another peer"),

    // files
    PIECE_FORGED(Blame.HOSTILE, "a piece of a file that does not fit its root"),

    // transactions
    TRANSACTION_OF_ANOTHER_NETWORK(Blame.HOSTILE, "a transaction of another network or branch"),
    TRANSACTION_FORGED(Blame.HOSTILE, "a transaction with an invalid signature"),
    TRANSACTION_EXPIRED(Blame.NONE, "an expired transaction"),
    TRANSACTION_EXPIRES_TOO_LATE(Blame.NONE, "a transaction that expires too far ahead"),
    NONCE_USED(Blame.NONE, "a transaction whose nonce is already used"),
    NONCE_TOO_FAR(Blame.NONE, "a transaction whose nonce is too far ahead"),
    CONFLICTING_TRANSACTION(Blame.NONE, "a pending transaction with the same nonce pays at least as much"),
    BALANCE_TOO_LOW(Blame.NONE, "a transaction that spends more than the balance"),
    TRANSACTION_FAILED(Blame.NONE, "a transaction that the ledger has recorded as failed"),
    NOT_FAILED(Blame.NONE, "a failure that a client submits, or whose transaction is valid"),
    FEE_TOO_LOW(Blame.NONE, "a transaction below the minimum fee"),
    STAKING_UNKNOWN(Blame.NONE, "a staking transaction in a network without validators"),
    STAKE_TOO_SMALL(Blame.NONE, "a stake below the minimum, or a remainder below it"),
    STAKE_TOO_LOW(Blame.NONE, "a transaction that unstakes more than is staked"),
    STAKE_LOCKED(Blame.NONE, "no stake was released at this height, or it is still locked"),
    STAKE_NOT_DUE(Blame.NONE, "a withdrawal whose amount differs from what is due"),
    VALIDATOR_GUILTY(Blame.NONE, "a stake on a slashed validator"),
    NOT_A_MEMBER(Blame.NONE, "a peer or account that is no member of the network"),
    MEMBERSHIP_UNKNOWN(Blame.NONE, "a membership transaction in a network without members"),
    STAKING_BY_APPOINTMENT(Blame.NONE, "a staking transaction in a network that appoints its validators"),
    ALREADY_A_MEMBER(Blame.NONE, "an invitation for a key that has been a member"),
    INVITATION_USED_UP(Blame.NONE, "an invitation that others have used up"),
    INVITATION_EXPIRED(Blame.NONE, "an expired invitation"),
    INVITATION_WITHDRAWN(Blame.NONE, "a withdrawn invitation"),
    APPROVALS_MISSING(Blame.NONE, "a membership change that too few administrators have approved"),
    MEMBER_CHANGED_SINCE(Blame.NONE, "a membership change that was decided before another one"),
    ADMINS_TOO_FEW(Blame.NONE, "a change of members or keys that would leave too few administrators"),
    AMOUNT_OVERFLOW(Blame.HOSTILE, "amounts whose sum exceeds the maximum supply"),
    MEMPOOL_FULL(Blame.NONE, "no room in the mempool for this fee"),
    TOO_MANY_PENDING(Blame.NONE, "too many pending transactions of one sender"),
    NONCE_GAP(Blame.NONE, "a transaction behind a missing nonce, while too many others wait behind one"),
    REPLACED_TOO_OFTEN(Blame.NONE, "a replacement without a fee of a transaction that was replaced too often"),
    DECISION_WAITS(Blame.NONE, "a membership change that repeats one that is waiting for a block"),
    DECISION_CONTRADICTED(Blame.NONE, "a membership change that contradicts one that is waiting for a block"),
    TOO_MANY_UNSETTLED(Blame.NONE, "too many transactions submitted to this peer are not final yet"),

    // blocks
    BLOCK_VERSION(Blame.HOSTILE, "a block of an unknown version"),
    BLOCK_HEIGHT(Blame.HOSTILE, "a block whose height is not its parent's plus one"),
    BLOCK_TIME_TOO_EARLY(Blame.HOSTILE, "a block whose time is not later than its parent's"),
    BLOCK_TARGET(Blame.HOSTILE, "a block with a wrong difficulty target"),
    BLOCK_WORK(Blame.HOSTILE, "a block whose work hash exceeds its target"),
    BLOCK_SEAL(Blame.HOSTILE, "a block with an invalid seal"),
    BLOCK_SLOT(Blame.HOSTILE, "a block in the same slot as its parent"),
    BLOCK_OUT_OF_TURN(Blame.HOSTILE, "a block of a validator that is not the proposer"),
    BLOCK_VOTES(Blame.HOSTILE, "a block whose votes do not match its votes root"),
    BLOCK_VOTE_FORGED(Blame.HOSTILE, "a block with a vote that has an invalid signature"),
    BLOCK_GUILT(Blame.HOSTILE, "a block with slashing evidence that is void or already known"),
    BLOCK_ELECTORATE(Blame.HOSTILE, "a block with a wrong electorate root"),
    BLOCK_TOO_LARGE(Blame.HOSTILE, "a block above the size limit"),
    BLOCK_TRANSACTION_ROOT(Blame.HOSTILE, "a block whose transactions do not match its transaction root"),
    BLOCK_TRANSACTION(Blame.HOSTILE, "a block with an invalid transaction"),
    BLOCK_STATE_ROOT(Blame.HOSTILE, "a block whose state root is wrong"),
    BLOCK_HISTORY_ROOT(Blame.HOSTILE, "a block whose history root is wrong"),
    BLOCK_ON_REFUSED_PARENT(Blame.NONE, "a block whose parent was refused"),
    HEADERS_DISCONNECTED(Blame.RUDE, "headers that do not form a chain"),

    // votes and voting rights
    VOTE_FORGED(Blame.HOSTILE, "a vote with an invalid signature"),
    VOTE_OF_ANOTHER_NETWORK(Blame.HOSTILE, "a block with a vote of another network or branch"),
    VOTE_OUT_OF_TIME(Blame.HOSTILE, "a block with a vote whose target slot is not before it, or too old"),
    VOTE_FOR_ANOTHER_BRANCH(Blame.HOSTILE, "a block with a vote whose target is no checkpoint of its branch"),
    VOTE_FROM_UNJUSTIFIED(Blame.HOSTILE, "a block with a vote whose source is not justified in its branch"),
    VOTE_OF_NO_VALIDATOR(Blame.HOSTILE, "a block with a vote of a key that is no validator there"),
    VOTE_REPEATED(Blame.HOSTILE, "a block with a vote that its branch already contains"),
    TOO_MANY_CHANGES(Blame.HOSTILE, "a block with more pending validator changes than allowed"),

    // certificates
    CERTIFICATE_OF_ANOTHER_NETWORK(Blame.STRANGER, "a certificate of another network or branch"),
    CERTIFICATE_NOT_FINAL(Blame.NONE, "a certificate that finalises no checkpoint"),
    CERTIFICATE_TOO_OLD(Blame.NONE, "a certificate for nothing newer than the last proven checkpoint"),
    CERTIFICATE_ELECTORATE(Blame.HOSTILE, "a certificate whose electorate differs from the header's"),
    CERTIFICATE_FORGED(Blame.HOSTILE, "a certificate with an invalid signature"),
    CERTIFICATE_UNTRUSTED(Blame.NONE, "a certificate signed by too few of the trusted validators"),

    // changes of the rules
    BLOCK_RULE_CHANGE(Blame.HOSTILE, "a block with a change of the rules that is not due"),
    RULE_CHANGE_FORGED(Blame.HOSTILE, "a change of the rules with an invalid signature"),

    // version 2 of the rules
    RULES_TOO_OLD(Blame.NONE, "a transaction that needs a later version of the rules"),
    WRONG_SIGNERS(Blame.NONE, "a transaction that is not signed by the present keys of its account"),
    RECOVERY_NOT_CHOSEN(Blame.NONE, "a recovery of an account whose owner has not allowed it"),
    KEYS_CHANGED_SINCE(Blame.NONE, "a recovery that was decided before another change of the keys"),
    QUOTA_USED_UP(Blame.NONE, "a transaction without a fee beyond today's free bytes"),
    NOT_AWAITED(Blame.NONE, "a sign of life of a key that is not a newly appointed validator"),
    NOTICE_NEEDED(Blame.NONE, "an administrator is removed by another one only two days after a notice"),
    NOT_PRIVATE(Blame.NONE, "a new secret or private debts in a network that is not private"),
    INHERITANCE_OPEN(Blame.NONE, "a transaction in a fork that does not have all its balances yet"),
    NOT_INHERITED(Blame.NONE, "balances that this network does not inherit"),

    // version 3 of the rules
    NO_TREASURY(Blame.NONE, "a transaction that needs a treasury, in a network that has none"),
    TREASURY_NAMED(Blame.NONE, "a second treasury"),
    WRONG_DIRECTION(Blame.NONE, "a booking whose kind does not fit its payer and payee"),
    ALREADY_BOOKED(Blame.NONE, "a booking or request that was made before"),
    UNKNOWN_REQUEST(Blame.NONE, "a request that is not in the ledger"),
    REQUEST_CLOSED(Blame.NONE, "a request that was answered or ended before"),
    NOT_A_PARTY(Blame.NONE, "an answer to a request that only the other side can give"),
    NO_SUCH_DEBT(Blame.NONE, "a write-off of more than is owed"),
    NOT_REVERSIBLE(Blame.NONE, "a reversal that is too late, repeated, too large, or not of a deposit or an expense"),
    CLOSING_NOT_DUE(Blame.NONE, "the closing of an account before its notice is over and its member is removed"),
    ACCOUNT_KEPT(Blame.NONE, "a new member with an invitation that takes over an existing account"),
    TAKEOVER_UNSIGNED(Blame.NONE, "an invitation to a kept account that too few signers of the treasury have signed"),
    NOT_DUE(Blame.NONE, "a claim for periods that are not the next due ones"),
    SIGNER_REMOVED(
            Blame.NONE, "a transaction of the treasury or a shared account that a key of a removed member has signed"),
    KEY_REPLACED(
            Blame.NONE, "a signature, a role or a signer's place for a key that is replaced, or is being recovered"),
    KEY_VALIDATES(Blame.NONE, "a change of keys that would leave a validator with a replaced key"),
    SIGNER_NEEDED(Blame.NONE, "a step by which one key would bar or replace a signer of the treasury"),
    UNKNOWN_PLEDGE(Blame.NONE, "a tab or partnership that is not in the ledger"),
    PLEDGE_EXISTS(Blame.NONE, "a tab or partnership that was opened before"),
    PLEDGE_CLOSED(Blame.NONE, "a tab or partnership that has ended"),
    PLEDGE_NOT_OVER(Blame.NONE, "an act that must wait for the end of a tab or partnership, or of its notice"),
    PLEDGE_OF_OTHERS(Blame.NONE, "an act of a tab or partnership that this sender may not do"),
    CLAIM_OUTDATED(Blame.NONE, "a claim that was made before, or that another one has overtaken"),
    CLAIM_UNPROVEN(Blame.NONE, "a claim that the trusted validators of the other ledger have not signed"),
    FREE_CLAIMS_USED_UP(Blame.NONE, "a claim without a sender beyond those that a tab or partnership allows"),
    NO_VALIDATORS(Blame.NONE, "a tab or partnership in a network in which nothing becomes final"),
    OTHER_UNIT(Blame.NONE, "a partnership of ledgers with different units"),
    PARTNER_WAITING(Blame.NONE, "a payment to a ledger that has not confirmed the partnership yet"),
    PARTNER_LIMIT(Blame.NONE, "a payment beyond the limit of a partnership"),
    CHILD_LEDGER(Blame.NONE, "credit, a tab or a partnership in a child ledger, or a child with units of its own"),
    CHILD_ENDED(Blame.NONE, "a payment in a child ledger that has ended"),
    CHECKED_CHILD(
            Blame.NONE, "a fee, key change, standing order, reversal or payout to the same key in a checked child"),
    DISPUTED_TEXT(Blame.NONE, "a reference or category with a rare, possibly invisible character that 0.4 may refuse"),

    // snapshots
    BLOCK_NOT_VOUCHED(Blame.NONE, "a chain without the block that the invitation names"),
    SNAPSHOT_FORGED(Blame.HOSTILE, "a snapshot that contradicts its block");

    /** How far the sender is to blame; only {@link #RUDE} and {@link #HOSTILE} count against it. */
    public enum Blame {
        /** Normal operation; honest peers cause it too. */
        NONE,
        /** The remote end expects another network, version or identity. The link ends; the address is not penalised. */
        STRANGER,
        /** A minor violation; adds to a score that decays over time. */
        RUDE,
        /** No honest peer sends this; the link ends and the identity is discouraged. */
        HOSTILE
    }

    private final Blame blame;
    private final String text;

    Fault(Blame blame, String text) {
        this.blame = blame;
        this.text = text;
    }

    /** How far the sender is to blame. */
    public Blame blame() {
        return blame;
    }

    /** A short description that fits after "refused:". */
    public String text() {
        return text;
    }

    /** What the refused side can do about it; empty if no action is needed. */
    public String remedy() {
        return switch (this) {
            case WRONG_NETWORK, FRAME_OF_ANOTHER_NETWORK ->
                "that peer belongs to another network: check the address, or join that network with its capsule";
            case WRONG_VERSION -> "the two programs have incompatible versions: update the older one";
            case WRONG_IDENTITY -> "another peer uses this address now: remove the address, or get a new capsule";
            case OWN_SELF -> "this address is this peer's own: remove it";
            case FULL -> "it named other peers, which are dialled now; the retry is automatic";
            case DISCOURAGED -> "this peer broke a rule and is refused for an hour: update this program";
            case BANNED -> "only its operator can lift the ban";
            case HANDSHAKE_TIMEOUT, SILENT -> "that peer or the network path is overloaded; the retry is automatic";
            case LEAVING -> "that peer is shutting down or restarting; the retry is automatic";
            case UNREADABLE, NOT_CANONICAL, OUT_OF_RANGE, TOO_MANY_ITEMS, FRAME_TOO_LARGE, OUT_OF_TURN ->
                "the two programs are incompatible: update the older one";
            case RECORD_FORGED, RECORD_EXPIRED, RECORD_TOO_LONG_LIVED -> "check the clocks of both machines";
            case INVITATION_USED_UP, INVITATION_EXPIRED, INVITATION_WITHDRAWN ->
                "ask an administrator of the network for a new invitation";
            case NOT_A_MEMBER ->
                "ask an administrator of the network for an invitation or, after a removal, to readmit this key";
            case ALREADY_A_MEMBER -> "a removed member returns if an administrator promotes it again";
            case NONCE_GAP -> "send the transactions of a wallet in the order of their nonces, from its next nonce on";
            case REPLACED_TOO_OFTEN -> "pay a fee, or wait until it is in a block";
            case DECISION_WAITS -> "the waiting one takes effect with the next block";
            case DECISION_CONTRADICTED -> "decide again when the waiting one is in a block, or cancel it";
            case TOO_MANY_UNSETTLED -> "submit to another peer, or again when blocks become final";
            case CERTIFICATE_OF_ANOTHER_NETWORK -> "check that the network spec belongs to the same network";
            case RULES_TOO_OLD -> "the network must upgrade first: kindling network upgrade";
            case WRONG_SIGNERS ->
                "'kindling wallet keys' lists the keys that sign for the account; if a change of them waits, sign again once that is in a block";
            case QUOTA_USED_UP -> "pay a fee of one unit per KiB, or send it after midnight UTC";
            case NO_TREASURY -> "an administrator names one with 'kindling treasury adopt'";
            case ACCOUNT_KEPT -> "use it with 'kindling wallet join', or in the present wallet page";
            case TAKEOVER_UNSIGNED -> "further signers run 'kindling treasury invite'";
            case WRONG_DIRECTION ->
                "the treasury pays deposits, expenses and write-offs, and receives withdrawals and dues";
            case SIGNER_REMOVED ->
                "an administrator admits that member or key with 'kindling member promote', or gives the treasury new signers with 'kindling member recover'";
            case KEY_REPLACED ->
                "use the present key, which 'kindling wallet keys' shows; 'kindling member list' shows roles to end";
            case KEY_VALIDATES -> "first end that role with 'kindling member promote'";
            case SIGNER_NEEDED ->
                "first change the signers with 'kindling treasury signers' or 'kindling member recover treasury'";
            case FREE_CLAIMS_USED_UP -> "send it from a wallet";
            case PARTNER_WAITING -> "'kindling partner list' shows what is missing";
            case PARTNER_LIMIT ->
                "pay less, or wait until the clubs have settled; 'kindling partner list' shows what can be sent";
            case CHECKED_CHILD ->
                "its parent accepts only single payments without a fee, signed by the first key; name a payee there as NAME@PARENT";
            case DISPUTED_TEXT ->
                "use another text; unless it goes to another ledger, it also passes after: kindling network upgrade";
            case CHILD_ENDED -> "the balances are paid in the parent ledger: 'kindling child exit'";
            case INHERITANCE_OPEN -> "wait until the founder's peer has sent them";
            case BLOCK_NOT_VOUCHED -> "ask for a new invitation, and start the peer with it";
            case CERTIFICATE_TOO_OLD -> "show certificates in the order of their slots";
            case CERTIFICATE_UNTRUSTED ->
                "too many validators have changed since: show an older certificate first, or get their keys from a trusted source";
            default -> "";
        };
    }

    /** The name in the API, in metrics and in Goodbye: lower case, words joined by hyphens. */
    public String slug() {
        return Slug.of(this);
    }
}
