package org.kindling.cli.member;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.kindling.api.json.Answer;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.ValidatorChange;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.peer.boundary.Forecast.Objection;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipCodec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A decision about a member: predicted, approved here, and submitted once enough administrators have approved. */
public final class MemberDecision {
    private static final String SCHEME = "kindling-decision:";
    private static final String UNUSED_INVITATION =
            "to withdraw an unused invitation that was created elsewhere, name its text or file, or its key with --force";

    @Mixin
    private Printer printer;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private WaitTargetOption waiting;

    @Option(
            names = "--force",
            description = "Sign although the command objects, even if blocks or finality may stop for good.")
    private boolean isForced;

    @Option(names = "--dry-run", description = "State the effect and any objection; sign nothing.")
    private boolean isDryRun;

    /**
     * The result of a command.
     *
     * @param decision as text; empty if nothing was signed
     * @param id of the transaction; empty if none was submitted
     */
    private record Outcome(
            Prediction prediction,
            Optional<String> decision,
            int missingApprovals,
            boolean isRepeated,
            Optional<Hash> id,
            boolean isNotice) {
        Outcome(
                Prediction prediction,
                Optional<String> decision,
                int missingApprovals,
                boolean isRepeated,
                Optional<Hash> id) {
            this(prediction, decision, missingApprovals, isRepeated, id, /* isNotice= */ false);
        }

        static Outcome unsigned(Prediction prediction) {
            return new Outcome(prediction, Optional.empty(), 0, false, Optional.empty());
        }

        Output output() {
            return new Output(
                    prediction.key(),
                    RoleName.of(isNotice ? prediction.before() : prediction.role()),
                    prediction.isOfPeer() ? Optional.of(prediction.answer()) : Optional.empty(),
                    decision,
                    missingApprovals > 0 ? Optional.of(missingApprovals) : Optional.empty(),
                    isRepeated ? Optional.of(true) : Optional.empty(),
                    id,
                    isNotice ? Optional.of(true) : Optional.empty());
        }
    }

    /** The output of {@code --json}. */
    private record Output(
            PublicKey member,
            RoleName role,
            Optional<Answer<ForecastAnswer>> forecast,
            Optional<String> decision,
            Optional<Integer> missingApprovals,
            Optional<Boolean> alreadyWaiting,
            Optional<Hash> id,
            Optional<Boolean> onlyNotice) {}

    /**
     * @param member as the user names it
     * @param role empty to remove the member
     */
    void decide(String member, Optional<MemberRole> role) {
        decide(member, role, /* isWrittenOff= */ false);
    }

    /** @param isWrittenOff whether the treasury gives up the debt of a member that is removed */
    void decide(String member, Optional<MemberRole> role, boolean isWrittenOff) {
        role.ifPresent(next -> admin.grants(next, peer));
        Roster roster = prepare();
        MemberNames names = new MemberNames(roster, /* areInvitationsMeant= */ role.isEmpty());
        PublicKey key = continuation.earlier().stream()
                .flatMap(step -> Payloads.decision(step).stream())
                .map(change -> change.content().member())
                .findFirst()
                .orElseGet(() -> concerned(names.resolve(member), role));
        if (role.isPresent() && roster.invitation(key).isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            roster.label(key) + " is no member; nothing was changed; once it is used, name the member"
                                    + " as 'kindling member list' shows it")
                    .because("unknown-member");
        }
        if (role.isPresent() && roster.role(key).isEmpty()) {
            if (role.get() != MemberRole.MEMBER
                    && !isForced
                    && Club.stateOf(peer).has(Feature.PRESENT_KEYS)) {
                requireNoDevice(key);
            }
            names.confirmUnused(roster.name(key), key, 1, isForced || isDryRun, printer);
            admin.warnOfCredit(peer);
        }
        Optional<Departure> departure = role.isEmpty() && (roster.role(key).isPresent() || continuation.continues())
                ? (isWrittenOff ? Optional.of(Club.of(peer, "a write-off")) : Club.ifAny(peer))
                        .map(club -> new Departure(club, key, isWrittenOff, isForced))
                : Optional.empty();
        Optional<Actor> treasury =
                departure.filter(any -> isWrittenOff).map(books -> admin.treasury(books.club(), peer));
        departure.ifPresent(books -> books.show(printer, isDryRun));
        Outcome outcome = admin.sender(price, peer).exclusively(() -> {
            Prediction prediction = Prediction.afterContact(peer, key, role);
            boolean isMistyped = role.isPresent()
                    ? MemberNames.isKey(member) && names.similar(member).isPresent()
                    : roster.invitation(key).isEmpty();
            if (prediction.isNewKey() && isMistyped && !isForced) {
                throw names.unknown(member, role.isPresent() ? "to admit this key, add --force" : UNUSED_INVITATION);
            }
            boolean isOwn =
                    admin.keys(peer).stream().anyMatch(pair -> pair.publicKey().equals(key));
            if (prediction.needsNotice() && !isOwn && prediction.objection().isEmpty()) {
                return giveNotice(roster, prediction);
            }
            MemberChange.Content content = new MemberChange.Content(roster.network(), key, role, prediction.sequence());
            return submit(roster, prediction, content, List.of());
        });
        try {
            if (treasury.isPresent() && !isDryRun) {
                writeOff(departure.orElseThrow(), treasury.get(), outcome);
            }
        } finally {
            finish(roster, outcome);
        }
    }

    /** One of several signers of an account gets no holder when it is replaced. */
    private void requireNoDevice(PublicKey key) {
        Club club = Club.underAnyRules(peer);
        if (club.member(key).isEmpty()
                && club.signedBy(key).stream()
                        .allMatch(account -> club.laterKey(account).isEmpty())) {
            club.requireLinked(key);
        }
    }

    /** The key whose role changes: a member that has replaced its first key administers with its present one. */
    private PublicKey concerned(PublicKey member, Optional<MemberRole> role) {
        if (peer.query(client -> client.account(Address.of(member))).keys().isEmpty()) {
            return member;
        }
        Club club = Club.underAnyRules(peer);
        Optional<PublicKey> later =
                club.laterKey(member).filter(any -> club.role(member).isPresent());
        boolean administers = later.filter(club::isAdmin).isPresent();
        if (role.isEmpty() && later.flatMap(club::role).isPresent()) {
            String words = "the present key of " + club.name(member)
                    + " has a role of its own, which stays until: kindling member revoke "
                    + later.get().hex() + admin.asTyped(peer);
            if (administers && !isForced) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                words + "\nnothing was signed; run that first (--force overrides this)")
                        .because(Fault.KEY_REPLACED.slug());
            }
            printer.message("warning: " + words);
        }
        if (role.isEmpty() && !isForced) {
            Departure.requireBarred(club, member);
        }
        boolean isOfLater = role.equals(Optional.of(MemberRole.ADMIN))
                ? !club.has(member, MemberRole.VALIDATOR)
                : administers && role.equals(Optional.of(MemberRole.MEMBER)) && role.equals(club.role(member));
        if (isOfLater && later.isPresent()) {
            printer.message(club.name(member) + " has replaced its first key, so this concerns its present one");
            return later.get();
        }
        if (role.filter(next -> next != MemberRole.MEMBER).isPresent() && club.isReplaced(member)) {
            printer.message("warning: this concerns the first key of " + club.name(member) + ", which is replaced");
        }
        return member;
    }

    /** Rationale for the order: the debt can grow until the removal is in a block. */
    private void writeOff(Departure departure, Actor treasury, Outcome outcome) {
        if (outcome.id().isEmpty() || outcome.isNotice()) {
            printer.message("nothing is written off yet; after the removal, run 'kindling treasury write-off'");
            return;
        }
        departure.club().awaitBlock(admin.keys(peer).get(0).publicKey());
        Dispatch dispatch = Dispatch.of(peer);
        departure.writeOff(treasury, dispatch);
        dispatch.transactions().forEach(id -> waiting.until(id, peer, printer));
    }

    /**
     * Gives a member a role as one step of another command, and returns once that is in a block.
     *
     * @return false if further administrators must approve; the text for them is then the result of the command
     */
    public static boolean assign(
            PublicKey key,
            MemberRole role,
            List<Path> admins,
            Function<Path, KeyPair> reader,
            Club club,
            Dispatch dispatch) {
        MemberDecision step = new MemberDecision();
        step.printer = dispatch.printer();
        step.peer = dispatch.peer();
        step.price = dispatch.price();
        step.continuation = dispatch.continuation();
        step.waiting = dispatch.waiting();
        step.admin = AdminOption.of(admins, reader);
        Roster roster = step.prepare();
        Outcome outcome = step.admin.sender(step.price, step.peer).exclusively(() -> {
            Prediction prediction = Prediction.afterContact(step.peer, key, Optional.of(role));
            MemberChange.Content content =
                    new MemberChange.Content(roster.network(), key, Optional.of(role), prediction.sequence());
            return step.submit(roster, prediction, content, List.of());
        });
        if (outcome.id().isEmpty()) {
            step.finish(roster, outcome);
            return false;
        }
        dispatch.add(outcome.id().get());
        club.awaitBlock(step.admin.keys(step.peer).get(0).publicKey());
        return true;
    }

    /** Adds the approval of the administrators here to a decision of others. */
    void approve(String text) {
        MemberChange change = parse(text);
        MemberChange.Content content = change.content();
        content.role().ifPresent(next -> admin.grants(next, peer));
        Roster roster = prepare();
        roster.requireSameNetwork(content.network(), "decision");
        printer.message("approved so far by "
                + change.approvals().stream()
                        .map(approval -> roster.label(approval.operator()))
                        .collect(Collectors.joining(" and ")));
        finish(roster, admin.sender(price, peer).exclusively(() -> {
            if (content.isNotice()) {
                throw new CommandFailed(ExitCode.REFUSED, "this is a notice, which needs no further approval");
            }
            Prediction prediction = Prediction.afterContact(peer, content.member(), content.role());
            return submit(roster, prediction, content, change.approvals());
        }));
    }

    /** Reads the keys first, because their files must stay closed while one is locked. */
    private Roster prepare() {
        admin.keys(peer);
        waiting.requireReachable(peer);
        return Roster.of(peer, printer);
    }

    private Outcome submit(
            Roster roster, Prediction prediction, MemberChange.Content content, List<Recovery.Approval> earlier) {
        Optional<Outcome> repeated = prediction.is(Objection.ALREADY_WAITING) ? repeated(prediction) : Optional.empty();
        if (repeated.isPresent()) {
            return repeated.get();
        }
        for (Transaction step : continuation.earlier()) {
            Optional<MemberChange> made = Payloads.decision(step)
                    .filter(change -> !change.content().isNotice()
                            && change.content().member().equals(prediction.key())
                            && change.content().role().equals(prediction.role()));
            if (made.isPresent() && prediction.before().equals(prediction.role())) {
                return new Outcome(
                        prediction, made.map(MemberDecision::text), 0, /* isRepeated= */ true, Optional.of(step.id()));
            }
        }
        if (prediction.isStillLeaving() && waiting.needsFinality() && !isDryRun) {
            printer.message("this was decided before, so nothing was signed; the validator is still needed");
            return new Outcome(prediction, Optional.empty(), 0, /* isRepeated= */ true, Optional.empty());
        }
        check(roster, prediction, content);
        if (isDryRun) {
            printer.message("nothing was signed, because of --dry-run");
            return Outcome.unsigned(prediction);
        }
        MemberChange change = new MemberChange(content, admin.approvals(earlier, peer, content::sign));
        Optional<String> decision = Optional.of(text(change));
        boolean barsSigner = content.role().isEmpty()
                && roster.needed(/* isCritical= */ true) > 1
                && TreasuryGuard.of(new Preview(Club.stateOf(peer)))
                        .filter(guard -> guard.needs(content.member()))
                        .isPresent();
        int missing = AdminOption.missing(
                roster,
                prediction.isCritical() || barsSigner,
                change.approvals().size());
        Predicate<MemberRole> validates = role -> role.includes(MemberRole.VALIDATOR);
        boolean appoints = content.role().filter(validates).isPresent()
                && prediction.before().filter(validates).isEmpty();
        int signers = appoints ? AdminOption.missingSigners(peer, change.approvals()) : 0;
        if (missing + signers > 0) {
            printer.message("nothing was changed yet: " + AdminOption.words(missing, signers)
                    + " must approve this with: kindling member approve TEXT --admin-key FILE --data DIR");
            return new Outcome(prediction, decision, missing + signers, /* isRepeated= */ false, Optional.empty());
        }
        Hash id =
                admin.sender(price, peer).send(new Payload.ChangeMember(change)).id();
        printer.message("logged by the peer; takes effect with the next block");
        return new Outcome(prediction, decision, 0, /* isRepeated= */ false, Optional.of(id));
    }

    /** Announces the end of an administrator's role, which the ledger accepts only after a delay. */
    private Outcome giveNotice(Roster roster, Prediction prediction) {
        String label = roster.label(prediction.key());
        Optional<Instant> due = prediction.member().noticeDue();
        if (due.isPresent()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            label + " has had notice, and can object until "
                                    + due.get().truncatedTo(ChronoUnit.SECONDS)
                                    + "; nothing was signed; repeat this command then")
                    .because(Fault.NOTICE_NEEDED.slug());
        }
        printer.message(
                "this only gives " + label + " notice, because it is an administrator and its own key does not"
                        + " approve. It can object for two days, which from version 3 of the rules on pause while the network stands still");
        if (isDryRun) {
            printer.message("nothing was signed, because of --dry-run");
            return Outcome.unsigned(prediction);
        }
        MemberChange.Content content = new MemberChange.Content(
                roster.network(), prediction.key(), prediction.before(), prediction.sequence(), /* isNotice= */ true);
        MemberChange notice = new MemberChange(content, admin.approvals(List.of(), peer, content::sign));
        Hash id =
                admin.sender(price, peer).send(new Payload.ChangeMember(notice)).id();
        return new Outcome(
                prediction,
                Optional.of(text(notice)),
                0,
                /* isRepeated= */ false,
                Optional.of(id),
                /* isNotice= */ true);
    }

    /** The decision that waits for a block, as if this command had submitted it. */
    private Optional<Outcome> repeated(Prediction prediction) {
        Optional<Roster.Waiting> same = Roster.of(peer, printer).waiting().stream()
                .filter(other ->
                        other.member().equals(prediction.key()) && other.role().equals(prediction.role()))
                .reduce((first, last) -> last);
        return same.map(decision -> {
            printer.message("this decision already waits for a block, so no second one was signed; blocks are made only"
                    + " while a validator runs");
            String text = text(Base64.getDecoder().decode(decision.encoded()));
            return new Outcome(prediction, Optional.of(text), 0, /* isRepeated= */ true, Optional.of(decision.id()));
        });
    }

    /** States the effect, and fails if there is an objection that {@code --force} does not override. */
    private void check(Roster roster, Prediction prediction, MemberChange.Content content) {
        Objections objections = new Objections(roster, prediction, admin.asTyped(peer));
        Optional<String> objection = objections.words();
        boolean isPossible = objection.isEmpty() || prediction.canBeForced();
        if (isPossible) {
            objections.requireSequence(content.sequence());
            new Effects(roster, prediction).ofDecision(isOwnPeer(prediction)).forEach(printer::message);
            if (prediction.role().isEmpty()) {
                Departure.warnOfSharedKeys(Club.underAnyRules(peer), prediction.key(), roster, printer);
            }
        }
        if (objection.isPresent() && isPossible && isForced) {
            printer.message("warning: " + objection.get() + "; --force overrides this");
        } else if (objection.isPresent()) {
            if (isDryRun && printer.isJson()) {
                printer.json(Outcome.unsigned(prediction).output());
            }
            throw objections.refusal(objection.get());
        }
    }

    private boolean isOwnPeer(Prediction prediction) {
        return NodeId.of(prediction.key()).equals(peer.query(PeerClient::status).node());
    }

    /** Waits if asked to. The id is printed also if that fails, because the decision was submitted. */
    private void finish(Roster roster, Outcome outcome) {
        if (outcome.id().isEmpty()) {
            if (outcome.isRepeated()) {
                ValidatorChange.await(outcome.prediction().key(), /* isEntering= */ false, peer, waiting, printer);
            }
            if (printer.isJson() || outcome.decision().isPresent()) {
                printer.result(outcome.output(), outcome.decision().orElse(""));
            }
            if (outcome.missingApprovals() > 0 && roster.needed(/* isCritical= */ true) == 1) {
                throw AdminOption.signersMissing();
            }
            return;
        }
        Hash id = outcome.id().get();
        try {
            if (!isDryRun) {
                requireVisible(roster, outcome.prediction(), id);
                waiting.untilReported(id, peer, printer);
                Prediction change = outcome.prediction();
                if (change.changesValidators()
                        && !outcome.isNotice()
                        && !change.validators().isEmpty()) {
                    ValidatorChange.await(
                            change.key(), change.validators().contains(change.key()), peer, waiting, printer);
                }
            }
        } finally {
            printer.result(outcome.output(), id.hex());
        }
        if (outcome.isNotice()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            roster.label(outcome.prediction().key())
                                    + " has got notice, and is still an administrator; repeat this command in two days")
                    .because(Fault.NOTICE_NEEDED.slug());
        }
    }

    /** A peer that removes itself from a private network never sees the blocks that {@code --wait} needs. */
    private void requireVisible(Roster roster, Prediction prediction, Hash id) {
        boolean isBlind = roster.isPrivate() && prediction.role().isEmpty() && !prediction.keepsLinks();
        if (waiting.needsBlocks() && isBlind && isOwnPeer(prediction)) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "the removal was submitted, but this peer receives no blocks after it, so --wait cannot"
                                    + " follow it here; ask the peer of another member: kindling tx " + id.hex()
                                    + " --data DIR")
                    .because("own-peer-removed");
        }
    }

    private static String text(MemberChange change) {
        return text(MembershipCodec.encode(change));
    }

    private static String text(byte[] encoded) {
        return SCHEME + Base64.getUrlEncoder().withoutPadding().encodeToString(encoded);
    }

    private static MemberChange parse(String text) {
        List<MemberChange> changes = new MailedText(text).values(SCHEME, MemberDecision::signed);
        if (changes.size() == 1) {
            return changes.get(0);
        }
        throw new CommandFailed(
                ExitCode.REFUSED,
                changes.isEmpty()
                        ? "this is no decision of 'kindling member', or it is truncated; ask its sender for a new copy"
                        : "the text has " + changes.size() + " different decisions; copy only one of them");
    }

    private static Optional<MemberChange> signed(String text) {
        try {
            return Optional.of(MembershipCodec.change(Base64.getUrlDecoder().decode(text.substring(SCHEME.length()))))
                    .filter(change -> change.isTrulySigned(SignatureRule.best()));
        } catch (MalformedException | IllegalArgumentException incomplete) {
            return Optional.empty();
        }
    }
}
