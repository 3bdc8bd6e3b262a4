package org.kindling.peer.core.rules;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.RuleFact;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.RuleChangeRules;
import org.kindling.peer.core.consensus.MinerSignals;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.message.Message;

/**
 * Collects the signatures for changes of the rules, passes them on, and offers a complete change to the next block.
 *
 * <p>They travel in a kind of message that earlier releases ignore, and reach the ledger only with the first block
 * under the new rules. A link that does not know these rules gets that decision and no block.
 *
 * <p>{@link Deciders} has what differs between networks with validators and those with miners alone.
 */
public final class RuleHandler {
    /** News are collected for so long, so that no signer can make this peer exceed the rate limit of a link. */
    private static final long COLLECT_MILLIS = 1_000;
    /** Rationale: a peer that was behind could not judge the signers. */
    private static final long REPEAT_MILLIS = 60_000;
    /** Changes sent to a link at a time, those with the most approvals first. */
    private static final int SENT_MAX = 16;

    private final PeerSetup setup;
    private final Chain chain;
    private final Sessions sessions;
    private final PendingOperations operations;
    private final Outbox out;
    private final RuleChangeRules rules;
    private final Deciders deciders;
    private final SignatureRule signatures = SignatureRule.best();
    private final Proposals proposals = new Proposals();
    /** Changes in blocks, by sequence: the latest, which a reorganisation may undo, and the upgrades. */
    private final NavigableMap<Long, RuleChange> applied = new TreeMap<>();

    private List<RuleChange> current = List.of();
    private Optional<RuleChange> due = Optional.empty();
    private Hash reviewedHead = Hash.ZERO;
    private RuleChange.@Nullable Content wokenFor;
    private Hash wokenHead = Hash.ZERO;
    private boolean hasNews;
    private boolean isUnsaved;
    private long sentMillis;

    /** The highest version of an applied block. */
    private int versionInUse;

    /**
     * While it is set, proposals do not change. Rationale: this peer never gets the block with the upgrade, so a later
     * approval would look like a withdrawal; it would sign again, and with a leak finalise a chain of its own.
     */
    private boolean isTurnedAway;

    /** The slot of the head when it was turned away; a later final checkpoint shows that the rules have not changed. */
    private Slot turnedAwayAt = Slot.GENESIS;

    private int versionNeeded;

    /** @param saved from the disk, so their signatures were verified */
    public RuleHandler(
            PeerSetup setup,
            List<RuleChange> saved,
            Chain chain,
            Sessions sessions,
            PendingOperations operations,
            Outbox out) {
        this.setup = setup;
        this.chain = chain;
        this.sessions = sessions;
        this.operations = operations;
        this.out = out;
        this.rules = new RuleChangeRules(setup.spec());
        this.deciders = Deciders.of(setup, chain, rules);
        this.versionInUse = chain.headHeader().version();
        for (RuleChange change : saved) {
            if (change.content().sequence() < active().sequence()) {
                applied.put(change.content().sequence(), change);
            } else {
                merge(change, /* isVerified= */ true);
            }
        }
        isUnsaved = false;
    }

    private ActiveRules active() {
        return ActiveRules.of(chain.state());
    }

    // ------------------------------------------------------------------ signatures

    /** @return the fault of the sender, if any */
    public Optional<Fault> received(RuleChange change) {
        return merge(change, /* isVerified= */ false);
    }

    /** Takes approvals from the operator; they are written and sent without delay. */
    public void propose(RuleChange change) {
        if (received(change).isEmpty()) {
            sentMillis = 0;
        }
    }

    /** Only signatures that are new and count are verified. */
    private Optional<Fault> merge(RuleChange change, boolean isVerified) {
        RuleChange.Content content = change.content();
        LedgerState state = chain.ledgerState();
        if (isTurnedAway || !rules.isOurs(content) || content.sequence() < active().sequence()) {
            return Optional.empty();
        }
        for (RuleChange.Approval approval : change.approvals()) {
            if (proposals.isNews(approval) && mayApprove(approval.key())) {
                if (!isVerified && !content.isTrulyApproved(approval, signatures)) {
                    return Optional.of(Fault.RULE_CHANGE_FORGED);
                }
                proposals.add(content, approval);
                changed();
            }
        }
        for (Recovery.Approval ready : change.ready()) {
            if (proposals.lacks(content, ready.operator()) && state.votes().mayVote(ready.operator())) {
                if (!isVerified && !content.isTrulyReady(ready, signatures)) {
                    return Optional.of(Fault.RULE_CHANGE_FORGED);
                }
                proposals.addReady(content, ready);
                changed();
            }
        }
        return Optional.empty();
    }

    private void changed() {
        hasNews = true;
        isUnsaved = true;
        reviewedHead = Hash.ZERO;
    }

    /** Judges the proposals by the head, unless neither has changed. */
    private void review() {
        if (reviewedHead.equals(chain.headHeader().id())) {
            return;
        }
        LedgerState state = chain.ledgerState();
        if (proposals.isEmpty() && applied.isEmpty()) {
            current = List.of();
        } else {
            long sequence = active().sequence();
            isUnsaved |= proposals.retain((content, key) -> content.sequence() >= sequence && mayApprove(key));
            proposals.all(state.votes().voters()).forEach(this::signReady);
            current = Stream.concat(
                            applied.tailMap(sequence, true).values().stream(),
                            proposals.all(state.votes().voters()).stream())
                    .sorted(Comparator.comparingInt(
                                    (RuleChange change) -> change.approvals().size())
                            .reversed())
                    .toList();
        }
        due = current.stream()
                .filter(change ->
                        isKnown(change) && isPossible(change) && deciders.waitOf(change) == RuleStatus.Wait.BLOCK)
                .findFirst();
        current.stream()
                .filter(change -> !change.content().equals(wokenFor) && lacksOnlyVotes(change, state))
                .findFirst()
                .ifPresent(change -> {
                    wokenFor = change.content();
                    wokenHead = chain.headHeader().id();
                });
        reviewedHead = chain.headHeader().id();
    }

    private boolean lacksOnlyVotes(RuleChange change, LedgerState state) {
        return active().isAllFinal(state.votes())
                && isKnown(change)
                && isPossible(change)
                && deciders.waitOf(change) == RuleStatus.Wait.VALIDATORS
                && rules.isReady(change, state);
    }

    /**
     * Whether a rest must end, once for each upgrade. Rationale: the first block after a break may have only old votes,
     * which do not show that the ready validators run.
     */
    public boolean needsVotes() {
        review();
        return wokenHead.equals(chain.headHeader().id());
    }

    private void signReady(RuleChange change) {
        KeyPair validator = setup.validator();
        if (isKnown(change)
                && deciders.needsOwnReadiness(change)
                && proposals.lacks(change.content(), validator.publicKey())) {
            proposals.addReady(change.content(), change.content().signReady(validator));
            changed();
        }
    }

    private boolean isKnown(RuleChange change) {
        return change.content().rules().version() <= setup.rulesVersionMax();
    }

    private boolean isPossible(RuleChange change) {
        return rules.isPossible(change.content(), active());
    }

    /** The change that a block on the head should contain. */
    public Optional<RuleChange> due() {
        review();
        return deciders.publishesDecisions() ? due : Optional.empty();
    }

    // ------------------------------------------------------------------ miners

    /** The version that a mined block on the head should have; 0 if it stays. */
    public int minedVersion() {
        review();
        return due.filter(change -> !deciders.publishesDecisions())
                .map(change -> change.content().rules().version())
                .orElse(0);
    }

    /** The version that this peer's miner votes for; 0 for none. The stated height gets the last needed signal. */
    public int signalledVersion() {
        review();
        return current.stream()
                .filter(change -> !deciders.publishesDecisions() && isKnown(change) && isPossible(change))
                .map(RuleChange::content)
                .filter(content -> chain.height().value() + MinerSignals.NEEDED
                        >= content.from().value())
                .mapToInt(content -> content.rules().version())
                .findFirst()
                .orElse(0);
    }

    // ------------------------------------------------------------------ links

    /** Sends a new link the proposals. */
    public void established(LinkId link) {
        review();
        current.stream()
                .limit(deciders.publishesDecisions() ? SENT_MAX : 0)
                .forEach(change -> out.send(link, new Message.Proposal(change)));
    }

    /**
     * Notes a block of any branch.
     *
     * @return whether it has a new version; call {@link #turnsAway} for each link then, before it is relayed
     */
    public boolean applied(Block block) {
        boolean isNew = block.header().version() > versionInUse;
        if (!deciders.publishesDecisions() && isNew) {
            out.report(new RuleFact.Changed(block.height(), block.header().version(), 0));
        }
        versionInUse = Math.max(versionInUse, block.header().version());
        block.votes().ruleChange().ifPresent(change -> {
            applied.values().removeIf(earlier -> earlier.ready().isEmpty());
            applied.put(change.content().sequence(), change);
            isUnsaved = true;
            reviewedHead = Hash.ZERO;
            RuleSet next = change.content().rules();
            out.report(new RuleFact.Changed(block.height(), next.version(), next.idleMillis()));
        });
        return isNew;
    }

    /**
     * Whether the remote end does not know the rules in use, so that its link must be closed. It is sent the decisions
     * for them first.
     */
    public boolean turnsAway(Session session) {
        int known = KnownVersion.of(session.agent());
        if (known >= Math.max(versionInUse, chain.headHeader().version())) {
            return false;
        }
        applied.values().stream()
                .filter(change -> change.content().rules().version() > known)
                .limit(SENT_MAX)
                .forEach(change -> out.send(session.link(), new Message.Proposal(change)));
        return true;
    }

    /** A link has ended with a Goodbye. */
    public void onGoodbye(Fault reason) {
        review();
        if (!isTurnedAway && reason == Fault.WRONG_VERSION && deciders.unknownVersion(current) > 0) {
            isTurnedAway = true;
            turnedAwayAt = chain.votesInBlocks().slot();
        }
    }

    /**
     * Whether this peer must sign nothing. The word of a link counts only together with the signatures of the decision.
     * Rationale: the ready validators then need no other.
     */
    public boolean isOutdated() {
        return versionNeeded > 0;
    }

    /** Also true while no link shows that decided, unknown rules do not apply yet, as after a restart. */
    public boolean mayBeOutdated() {
        return isOutdated() || (sessions.established().isEmpty() && deciders.unknownVersion(current) > 0);
    }

    // ------------------------------------------------------------------ time

    public void wake(long nowMillis, boolean canWrite) {
        review();
        boolean goesOn = chain.votesInBlocks().finalised().slot().isAfter(turnedAwayAt);
        int needed = isTurnedAway && !goesOn ? deciders.unknownVersion(current) : 0;
        if (needed > versionNeeded) {
            out.report(new RuleFact.UpdateNeeded(needed));
        }
        versionNeeded = needed;
        isTurnedAway = needed > 0;
        if (isUnsaved && canWrite && (!hasNews || nowMillis >= nextDeadline())) {
            isUnsaved = false;
            List<RuleChange> all = Stream.concat(applied.values().stream(), current.stream())
                    .distinct()
                    .toList();
            operations.expect(
                    out.persist(List.of(new StoredEntry.Proposals(all))), new PendingOperation.Housekeeping());
        }
        if (nowMillis >= nextDeadline()) {
            sessions.established().forEach(session -> established(session.link()));
            hasNews = false;
            sentMillis = nowMillis;
        }
    }

    public long nextDeadline() {
        if (hasNews) {
            return sentMillis + COLLECT_MILLIS;
        }
        return current.stream().anyMatch(this::isPossible) ? sentMillis + REPEAT_MILLIS : Long.MAX_VALUE;
    }

    // ------------------------------------------------------------------ status

    public boolean mayApprove(PublicKey key) {
        return deciders.mayApprove(key);
    }

    public RuleStatus status(long restsUntilMillis) {
        return new RuleStatus(
                active().rules(),
                active().sequence(),
                setup.rulesVersionMax(),
                versionNeeded,
                restsUntilMillis,
                current.stream()
                        .filter(this::isPossible)
                        .map(change -> new RuleStatus.Proposal(
                                change, deciders.waitOf(change), deciders.unready(change), deciders.signals(change)))
                        .toList(),
                sessions.established().stream()
                        .filter(session -> KnownVersion.of(session.agent()) < setup.rulesVersionMax())
                        .map(Session::node)
                        .toList());
    }
}
