package org.kindling.cli.network;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.CutPeers;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Steps;
import org.kindling.peer.boundary.Voter;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberRole;
import org.slf4j.LoggerFactory;

/**
 * A network in which no block becomes final, as a running peer sees it: the last final block, the validators and the
 * arbiters.
 *
 * <p>A validator counts as absent only if the peer has received no recent vote of it, or if the arbiter names it.
 *
 * @param validators those with the most stake, in descending order
 * @param isIsolated whether the peer has no links
 * @param isByAdministrators whether the administrators take the place of the arbiters
 */
public record StuckNetwork(
        Where where,
        Voting.Operators operators,
        List<Validator> validators,
        boolean isIsolated,
        boolean isByAdministrators) {
    private static final String NOTHING_SIGNED = "; nothing was signed";
    /** A peer that has received a header but not its block is behind for a moment. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The last final block.
     *
     * @param height of that block
     */
    public record Where(NetworkId network, int rulesId, Checkpoint lastFinal, long height) {}

    /**
     * A validator.
     *
     * @param label by which its owner knows it: the address of its rewards, and its name as a member
     */
    record Validator(Voter voter, String label) {
        /** As a peer of an earlier release describes it. */
        Validator(PublicKey key, String label, long stake, boolean isSilent) {
            this(new Voter(key, Voter.Part.PRESENT, stake, isSilent ? Voter.Sign.ABSENT : Voter.Sign.VOTES, 0), label);
        }

        PublicKey key() {
            return voter.key();
        }

        long stake() {
            return voter.stake();
        }

        boolean isSilent() {
            return voter.sign() != Voter.Sign.VOTES;
        }
    }

    /** A network whose arbiters can exclude validators. */
    public StuckNetwork(Where where, Voting.Operators operators, List<Validator> validators, boolean isIsolated) {
        this(where, operators, validators, isIsolated, /* isByAdministrators= */ false);
    }

    /**
     * Queries the peer; fails if the network is not stalled.
     *
     * @param admin the administrator who will sign; administrators also count if there are no arbiters
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public static StuckNetwork seenBy(PeerOption peer, Optional<PublicKey> admin) {
        FinalityAnswer finality = finality(peer);
        boolean isByAdministrators = admin.isPresent() || finality.recovery().isEmpty();
        if (admin.isPresent() && finality.administratorsRecovery().isEmpty()) {
            throw refused(
                    "administrators can exclude validators only in a network with members and version 2 of the rules");
        }
        FinalityAnswer.Recovery recovery = (isByAdministrators
                        ? finality.administratorsRecovery()
                                .map(terms -> new FinalityAnswer.Recovery(
                                        terms.lastFinal(), terms.needed(), administrators(peer, admin)))
                        : finality.recovery())
                .orElseThrow(() -> refused(
                        "this network was created without arbiters, so it cannot continue without the absent validators: "
                                + finality.summary().words()));
        requireStuck(finality.summary());
        StatusAnswer status = peer.read(PeerRoutes.STATUS);
        List<MemberAnswer> members = CutPeers.members(status, peer.client());
        admin.ifPresent(key -> warnUnlessProvable(key, members, recovery.lastFinal()));
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        FinalitySummary.Checkpoint last = recovery.lastFinal();
        return new StuckNetwork(
                new Where(
                        network.id(),
                        (int) network.branch(),
                        new Checkpoint(Slot.of(last.slot()), last.block()),
                        last.height()),
                new Voting.Operators(recovery.needed(), recovery.operators()),
                validators(finality, network.addressPrefix(), members),
                status.links() == 0,
                isByAdministrators);
    }

    /** Wallets and proofs count an invited administrator only if its join was final before the stall. */
    private static void warnUnlessProvable(
            PublicKey admin, List<MemberAnswer> members, FinalitySummary.Checkpoint last) {
        if (members.stream()
                .filter(member -> member.key().equals(admin) && member.changes() == 0)
                .anyMatch(member -> member.provenance().origin().equals(Optional.of(MemberAnswer.Origin.INVITATION))
                        && member.provenance()
                                .joined()
                                .filter(last.time()::isBefore)
                                .isPresent())) {
            LoggerFactory.getLogger(StuckNetwork.class)
                    .warn(
                            "this administrator has joined during the stall, so phones will need new wallet links and no proof file can be made; if possible, let an earlier one sign");
        }
    }

    /** As many as a statement can name, the signing one among them. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static List<PublicKey> administrators(PeerOption peer, Optional<PublicKey> signing) {
        return peer.read(PeerRoutes.MEMBERS).members().stream()
                .filter(member -> member.role().includes(MemberRole.ADMIN))
                .map(MemberAnswer::key)
                .sorted(Comparator.comparing(key -> !signing.equals(Optional.of(key))))
                .limit(Voting.Operators.MAX)
                .sorted()
                .toList();
    }

    /** What those who sign are called. */
    String signer() {
        return isByAdministrators ? "administrator" : "arbiter";
    }

    /** The option for their key. */
    String signerOption() {
        return isByAdministrators ? "--admin-key" : "--operator";
    }

    /** The address is derived here, so that a peer cannot put a known address beside another key. */
    private static List<Validator> validators(FinalityAnswer finality, String prefix, List<MemberAnswer> members) {
        Function<PublicKey, String> label = key -> Address.of(key).text(prefix)
                + Steps.name(key, members).map(name -> "  " + name).orElse("");
        return finality.voters()
                .map(voters -> voters.stream()
                        .map(voter -> new Validator(
                                new Voter(
                                        voter.validator(),
                                        named(voter.part(), Voter.Part.PRESENT),
                                        voter.stake(),
                                        named(voter.sign(), Voter.Sign.LINKED),
                                        voter.lastSeen()
                                                .map(Instant::toEpochMilli)
                                                .orElse(0L)),
                                label.apply(voter.validator()))))
                .orElseGet(() -> finality.validators().stream()
                        .map(old -> new Validator(
                                old.validator(), label.apply(old.validator()), old.stake(), !old.votedLately())))
                .toList();
    }

    /** @param cautious what a value of a later release counts as */
    private static <E extends Enum<E>> E named(String slug, E cautious) {
        return Stream.of(cautious.getDeclaringClass().getEnumConstants())
                .filter(value -> Slug.of(value).equals(slug))
                .findFirst()
                .orElse(cautious);
    }

    private static FinalityAnswer finality(PeerOption peer) {
        ApiRoute.Target<Void, FinalityAnswer> all = PeerRoutes.FINALITY.at().with("count", 1000);
        return WaitOption.within(
                        SYNC_TIMEOUT,
                        () -> Optional.of(peer.answer(all).value())
                                .filter(answer -> answer.summary().state() != FinalitySummary.State.WAITING))
                .orElseGet(() -> peer.answer(all).value());
    }

    private static void requireStuck(FinalitySummary finality) {
        String reason = finality.words();
        switch (finality.state()) {
            case STALLED -> {}
            case WORKS -> throw refused("the network is not stalled: " + reason);
            case WAITING ->
                throw new CommandFailed(
                        ExitCode.NOT_READY, reason + "; try again once 'kindling status' no longer says so");
            case OFF, CONFLICT, UNKNOWN -> throw refused(reason);
        }
    }

    private static CommandFailed refused(String reason) {
        return new CommandFailed(ExitCode.REFUSED, reason + NOTHING_SIGNED);
    }

    /**
     * The statement to sign.
     *
     * @param lost validators that are lost for good; if empty, all silent ones
     */
    public Recovery.Content without(Collection<PublicKey> lost) {
        lost.forEach(this::requireValidator);
        if (lost.isEmpty() && isIsolated) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this peer has no links, so it cannot tell which validators are absent" + NOTHING_SIGNED
                            + "; ask another peer, or name the lost validators with --exclude KEY; the validators are:\n"
                            + String.join(
                                    "\n",
                                    lines(validators.stream()
                                            .map(Validator::key)
                                            .toList())));
        }
        Predicate<Validator> isAbsent = lost.isEmpty()
                ? validator -> validator.voter().isMissed()
                : validator -> lost.contains(validator.key());
        List<PublicKey> absent = validators.stream()
                .filter(isAbsent)
                .map(Validator::key)
                .limit(Recovery.ABSENT_MAX)
                .sorted()
                .toList();
        if (absent.isEmpty()) {
            throw refused("every validator votes again, so blocks will become final without an exclusion");
        }
        if (validators.stream().allMatch(Validator::isSilent)) {
            throw refused(
                    "this peer has received no recent vote at all, so it may be disconnected itself; ask another peer, or"
                            + " try again in a minute");
        }
        return new Recovery.Content(where.network(), where.rulesId(), where.lastFinal(), absent);
    }

    /**
     * Rejects a statement of another arbiter that this peer's observations do not confirm.
     *
     * @param lost validators that are lost for good, whatever this peer observes
     */
    public void requireObserved(RecoveryStatement recoveryStatement, Collection<PublicKey> lost) {
        Recovery.Content content = recoveryStatement.content();
        if (!content.network().equals(where.network()) || content.rulesId() != where.rulesId()) {
            throw refused("this statement is about another network, "
                    + content.network().hex() + "; name a peer of that one with --data or --api");
        }
        if (!content.lastFinal().equals(where.lastFinal())) {
            throw refused("this statement is about an earlier stall, at slot "
                    + content.lastFinal().slot() + ", and the network is now stalled at slot "
                    + where.lastFinal().slot() + "; create a new one: leave out the file");
        }
        for (Recovery.Approval approval : recoveryStatement.approvals()) {
            if (!operators.keys().contains(approval.operator())) {
                throw refused(
                        "this statement is signed by " + approval.operator().hex() + ", which is not an " + signer()
                                + " of this network; create a new one: leave out the file");
            }
        }
        for (PublicKey absent : content.absent()) {
            boolean isObservedAbsent = requireValidator(absent).isSilent() && !isIsolated;
            if (!isObservedAbsent && !lost.contains(absent)) {
                throw refused("this statement lists validator " + absent.hex() + " as absent, but this peer "
                        + (isIsolated ? "has no links and cannot confirm it" : "receives its votes")
                        + "; if you know that it is lost for good, add --exclude " + absent.hex());
            }
        }
        requireEnoughLeft(content.absent());
    }

    /** Refuses to exclude a validator that is known to run: it would go on with another history. */
    public void requireNoneRuns(List<PublicKey> absent) {
        List<PublicKey> running = absent.stream()
                .filter(key -> requireValidator(key).voter().sign().runs())
                .toList();
        if (!running.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "these validators are not lost, and to exclude them may split the network for good"
                                    + NOTHING_SIGNED
                                    + "; run 'kindling doctor' at their peers, or add --force if they can never vote again:\n"
                                    + String.join("\n", lines(running)))
                    .because("validator-runs");
        }
    }

    /** Whether one of these was seen within a day. */
    public boolean mayOnlySleep(List<PublicKey> absent) {
        return absent.stream().anyMatch(key -> requireValidator(key).voter().sign() == Voter.Sign.SEEN_LATELY);
    }

    private Validator requireValidator(PublicKey key) {
        return validators.stream()
                .filter(validator -> validator.key().equals(key))
                .findFirst()
                .orElseThrow(
                        () -> refused(key.hex() + " is not a validator of this network; GET /v1/finality lists them"));
    }

    /** Rationale: otherwise the arbiters would sign an exclusion after which still no block becomes final. */
    private void requireEnoughLeft(List<PublicKey> absent) {
        long left = stakeOf(validator -> !absent.contains(validator.key()));
        long voting = stakeOf(validator -> !absent.contains(validator.key()) && !validator.isSilent());
        if (left == 0) {
            throw refused(
                    "without these validators none would be left to make blocks; start one of them, or continue in a new network: kindling network fork");
        }
        if (!Voter.suffice(validators.stream().map(Validator::voter).toList(), absent)) {
            boolean isOneHindered = validators.stream()
                    .map(Validator::voter)
                    .anyMatch(voter -> voter.isMissed() && voter.sign().runs() && !absent.contains(voter.key()));
            throw refused(
                    "even without these validators no block would become final: " + percent(voting, left)
                            + " of the remaining stake votes, and more than two thirds are needed; "
                            + (isOneHindered
                                    ? "first run 'kindling doctor' at the validators that run but do not vote, which 'kindling status' names"
                                    : "name all lost validators, or create a new statement without --exclude, which lists all silent ones"));
        }
    }

    /** One line per validator: key, label, share of the stake, and its last sign of life. */
    public List<String> lines(List<PublicKey> keys) {
        return validators.stream()
                .filter(validator -> keys.contains(validator.key()))
                .map(validator -> "  " + validator.key().hex() + "  " + validator.label() + "  "
                        + (validator.stake() > 0
                                ? shareOf(List.of(validator.key()))
                                : Slug.of(validator.voter().part()))
                        + sign(validator.voter()))
                .toList();
    }

    private static String sign(Voter voter) {
        return switch (voter.sign()) {
            case VOTES -> "  votes";
            case VOTES_ELSEWHERE -> "  votes for other blocks";
            case LINKED -> "  is linked";
            case SEEN_LATELY, ABSENT ->
                voter.lastSeenMillis() == 0
                        ? ""
                        : "  last seen "
                                + Instant.ofEpochMilli(voter.lastSeenMillis()).truncatedTo(ChronoUnit.SECONDS);
        };
    }

    private long stakeOf(Predicate<Validator> which) {
        return validators.stream().filter(which).mapToLong(Validator::stake).sum();
    }

    /** Share of the total stake that these validators have, in percent. */
    public String shareOf(List<PublicKey> keys) {
        return percent(stakeOf(validator -> keys.contains(validator.key())), stakeOf(validator -> true));
    }

    private static String percent(long part, long whole) {
        return (whole == 0 ? 0 : 100 * part / whole) + " %";
    }

    /**
     * Adds the signature of an arbiter. An arbiter that has signed before may submit the statement again once enough
     * have signed.
     */
    public RecoveryStatement signed(RecoveryStatement recoveryStatement, KeyPair operator) {
        PublicKey key = operator.publicKey();
        if (!operators.keys().contains(key)) {
            throw refused("this key does not belong to an " + signer() + " of this network"
                    + (isByAdministrators
                            ? "; 'kindling member list' shows them"
                            : "; 'network create' wrote their keys to operator-N.wallet"));
        }
        if (!recoveryStatement.isSignedBy(key)) {
            return recoveryStatement.signedBy(operator);
        }
        int missing = missing(recoveryStatement);
        if (missing > 0) {
            throw refused("this " + signer() + " has already signed the statement; it needs the signatures of "
                    + Count.of(missing, "other " + signer()));
        }
        return recoveryStatement;
    }

    /** How many more arbiters must sign. */
    public int missing(RecoveryStatement recoveryStatement) {
        return Math.max(0, operators.needed() - recoveryStatement.approvals().size());
    }
}
