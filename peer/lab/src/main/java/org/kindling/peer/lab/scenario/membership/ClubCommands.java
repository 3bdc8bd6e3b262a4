package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.rules.SideBooks;
import org.kindling.peer.lab.scenario.rules.Treasury;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/** Gives the commands of administrators and members, as the command line does: a decision only without objection. */
final class ClubCommands {
    private static final int MACHINES_MAX = 14;
    private static final int RECORDS_MAX = 4;
    private static final int VARIANTS = 4;
    private static final long REST_SLOTS = 20;
    /** Objections to what the ledger and the links are made to survive; some steps overrule them, as --force does. */
    private static final Set<Forecast.Objection> HARMLESS =
            Set.of(Forecast.Objection.LAST_VALIDATOR, Forecast.Objection.CARRIES_VALIDATOR);

    private final LabClub club;
    private final Treasury treasury;
    private final SideBooks books;
    private final List<Invitation> invitations = new ArrayList<>();
    private final Map<String, Long> outcomes = new TreeMap<>();
    private final Set<PublicKey> excluded = new TreeSet<>();
    private Optional<Decision> previous = Optional.empty();

    /** @param role empty for a removal */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Decision(PublicKey key, Optional<MemberRole> role) {}

    ClubCommands(LabClub club) {
        this.club = club;
        this.treasury = new Treasury(club.run());
        this.books = new SideBooks(club.run(), club.submissions()::submitUnfollowed);
    }

    /** How many decisions were signed, and how many met each objection. */
    Map<String, Long> outcomes() {
        return outcomes;
    }

    void give(ClubStep step) {
        step.place(club.places()).ifPresent(place -> new Command(step, place).give());
    }

    /** One command at one peer. */
    private final class Command {
        private final ClubStep step;
        private final LabPeer place;
        private final PeerView view;

        Command(ClubStep step, LabPeer place) {
            this.step = step;
            this.place = place;
            this.view = LabClub.view(place);
        }

        void give() {
            switch (step.kind()) {
                case INVITE_MEMBER -> invite(MemberRole.MEMBER, 2).ifPresent(this::join);
                case INVITE_VALIDATOR -> invite(MemberRole.VALIDATOR, 1).ifPresent(this::join);
                case INVITE_ONLY -> invite(MemberRole.MEMBER, 1);
                case JOIN -> step.target(invitations).ifPresent(this::join);
                case WITHDRAW -> step.target(invitations).ifPresent(this::withdraw);
                case REVOKE -> member(role -> true).ifPresent(key -> decide(key, Optional.empty()));
                case REVOKE_MISTYPED -> revokeMistyped();
                case PROMOTE -> change(role -> role != MemberRole.VALIDATOR, MemberRole.VALIDATOR);
                case PROMOTE_ABSENT -> decide(club.newWallet().publicKey(), Optional.of(MemberRole.VALIDATOR));
                case DEMOTE -> change(role -> role.includes(MemberRole.VALIDATOR), MemberRole.MEMBER);
                case MAKE_ADMIN -> change(role -> role != MemberRole.ADMIN, MemberRole.ADMIN);
                case MAKE_VALIDATOR_ADMIN ->
                    change(role -> role != MemberRole.VALIDATOR_ADMIN, MemberRole.VALIDATOR_ADMIN);
                case USE_TREASURY -> {
                    useTreasury();
                    books.keep(place, approvers(/* isCritical= */ true));
                }
                case RENEW_SECRET -> renewSecret();
                case RENAME -> {
                    rename();
                    books.keep(place, approvers(/* isCritical= */ true));
                }
                case READMIT -> readmit();
                case REPLACE_ADMIN -> replaceAdmin();
                case REPEAT -> previous.ifPresent(decision -> decide(decision.key(), decision.role()));
                case WRITE -> write();
                case WRITE_WITH_GAP -> writeWithGap();
                case CHANGE_RULES -> changeRules();
                case RECOVER -> recover();
                case STRANGER, STOP, START, RESTART, LOSE_DISK, RESTORE_BACKUP, SET_CLOCK, SPLIT, CUT_OFF, HEAL ->
                    throw new IllegalArgumentException(step.kind() + " is no command");
            }
        }

        private Optional<MemberRole> role(KeyPair key) {
            return view.memberKey(key.publicKey()).role();
        }

        private Optional<PublicKey> member(Predicate<MemberRole> hasRole) {
            return step.target(club.machineKeys().stream()
                            .filter(key -> role(key).filter(hasRole).isPresent())
                            .toList())
                    .map(KeyPair::publicKey);
        }

        /** The administrators that approve, chosen by the step; the first one sends the decision. */
        private List<KeyPair> approvers(boolean isCritical) {
            List<KeyPair> admins = new ArrayList<>(admins());
            Collections.rotate(admins, step.place());
            return admins.subList(0, club.spec().membership().needed(isCritical));
        }

        private List<KeyPair> approvers(MemberRole role, boolean isCritical) {
            return role.includes(MemberRole.VALIDATOR)
                    ? books.appointing(view, approvers(isCritical))
                    : approvers(isCritical);
        }

        private List<KeyPair> admins() {
            return club.allKeys().stream()
                    .filter(key -> role(key)
                            .filter(role -> role.includes(MemberRole.ADMIN))
                            .isPresent())
                    .toList();
        }

        private Optional<Invitation> invite(MemberRole role, int uses) {
            Invitation invitation = LabClub.invitation(
                    club.spec(), club.newKey(), role, uses, approvers(role, role != MemberRole.MEMBER));
            invitations.add(invitation);
            return Optional.of(invitation);
        }

        private void join(Invitation invitation) {
            if (club.machines().size() < MACHINES_MAX) {
                LabPeer machine = club.start(place, key -> Optional.of(invitation.credentialOf(key)));
                Grant.Content content = invitation.grant().content();
                note(machine + " joins as " + content.role().word() + " with " + club.nameOf(content.invitation()));
            }
        }

        /** The command knows that this key is an invitation, which the ledger does not before it is used. */
        private void withdraw(Invitation invitation) {
            decide(
                    new Decision(invitation.grant().content().invitation(), Optional.empty()),
                    Set.of(Forecast.Objection.UNKNOWN_KEY));
        }

        private void revokeMistyped() {
            boolean isSigned = decide(club.newKey().publicKey(), Optional.empty());
            club.run().expect(!isSigned, "the removal of an unknown key was signed");
        }

        private void change(Predicate<MemberRole> from, MemberRole to) {
            member(from).ifPresent(key -> decide(key, Optional.of(to)));
        }

        private void readmit() {
            step.target(club.machineKeys().stream()
                            .filter(key -> role(key).isEmpty()
                                    && view.memberKey(key.publicKey()).changes() > 0)
                            .toList())
                    .ifPresent(key -> decide(key.publicKey(), Optional.of(MemberRole.MEMBER)));
        }

        /** Both decisions wait at once, so the earlier administrators approve both. */
        private void replaceAdmin() {
            PublicKey leaving = step.target(admins()).orElseThrow().publicKey();
            if (decide(club.newWallet().publicKey(), Optional.of(MemberRole.ADMIN))) {
                club.simulation().run(Slots.of(step.isAtOnce() ? 0.5 : 2));
                decide(leaving, Optional.empty());
            }
        }

        private boolean decide(PublicKey key, Optional<MemberRole> role) {
            return decide(new Decision(key, role), step.place() % VARIANTS == 1 ? HARMLESS : Set.of());
        }

        /** @return whether it was signed and submitted */
        private boolean decide(Decision decision, Set<Forecast.Objection> ignored) {
            previous = Optional.of(decision);
            Forecast forecast = view.forecast(decision.key(), decision.role());
            Optional<Forecast.Objection> objection = forecast.objection().filter(found -> !ignored.contains(found));
            outcomes.merge(objection.map(Forecast.Objection::slug).orElse("signed"), 1L, Long::sum);
            if (objection.isPresent()) {
                return false;
            }
            boolean isCritical = Stream.of(forecast.before(), decision.role())
                    .flatMap(Optional::stream)
                    .anyMatch(role -> role != MemberRole.MEMBER);
            List<KeyPair> approvers = approvers(decision.role().orElse(MemberRole.MEMBER), isCritical);
            boolean isNotice = forecast.needsNotice()
                    && approvers.stream().noneMatch(admin -> admin.publicKey().equals(decision.key()));
            MemberChange.Content content = new MemberChange.Content(
                    club.spec().id(),
                    decision.key(),
                    isNotice ? forecast.before() : decision.role(),
                    forecast.sequence(),
                    isNotice);
            KeyPair sender = approvers.get(0);
            Payload payload =
                    new Payload.ChangeMember(new MemberChange(content, LabClub.approvals(approvers, content::sign)));
            club.submissions().submit(place, sender, view.nextNonce(Address.of(sender.publicKey())), payload);
            note(club.nameOf(decision.key())
                    + decision.role().map(role -> " is made " + role.word()).orElse(" is removed")
                    + (isNotice ? " after a notice" : ""));
            return true;
        }

        /** In a community only members write. */
        private void useTreasury() {
            if (club.spec().membership().isPrivate()
                    || view.memberKey(treasury.firstKey()).role().isPresent()) {
                treasury.use(place, approvers(/* isCritical= */ true));
            } else {
                decide(treasury.firstKey(), Optional.of(MemberRole.MEMBER));
            }
        }

        private void rename() {
            KeyPair sender = approvers(/* isCritical= */ false).get(0);
            LabPeer named = step.target(club.machines()).orElseThrow();
            Payload payload = new PayloadV2.Rename(named.plan().key().publicKey(), "name " + step.target());
            club.submissions().submit(place, sender, view.nextNonce(Address.of(sender.publicKey())), payload);
            club.simulation()
                    .instruct(place, new Instruction.ServeWallets(new WalletUrl("http://peer-" + place.index())));
            note(named + " is renamed");
        }

        private void renewSecret() {
            KeyPair sender = approvers(/* isCritical= */ false).get(0);
            Payload payload =
                    new PayloadV2.RenewSecret(new NetworkSecret(club.newKey().seed()));
            club.submissions().submit(place, sender, view.nextNonce(Address.of(sender.publicKey())), payload);
            note("the secret is renewed");
        }

        private void changeRules() {
            RuleSet rules = new RuleSet(
                    RuleSet.LATEST_VERSION,
                    REST_SLOTS * Slots.MILLIS * (step.target() % VARIANTS),
                    step.target() % 3 == 0 ? RuleSet.QUOTA_BYTES_MIN : 0);
            approvers(/* isCritical= */ true)
                    .forEach(admin -> RuleCommands.approve(place, admin, rules, Height.GENESIS));
            note(rules + " is approved");
        }

        /**
         * The excluded ones are too few to make another branch final, unless an earlier statement has excluded others
         * there.
         */
        private void recover() {
            List<PeerView.Validator> all = view.turnout(Recovery.ABSENT_MAX).heaviest();
            List<PublicKey> silent = all.stream()
                    .filter(validator -> !validator.hasVotedLately())
                    .map(PeerView.Validator::key)
                    .sorted()
                    .toList();
            if (view.finality().isStalled() && !silent.isEmpty() && silent.size() < Forecast.needed(all.size())) {
                long elsewhere = all.stream()
                        .map(PeerView.Validator::key)
                        .filter(key -> silent.contains(key) || !excluded.contains(key))
                        .count();
                if (silent.size() >= Forecast.needed((int) elsewhere)) {
                    club.simulation().faultCounts().count(ClubPromises.MUTUAL_EXCLUSION);
                }
                excluded.addAll(silent);
                Recovery.Content content =
                        new Recovery.Content(view.network(), club.spec().rulesId(), view.finalInBlocks(), silent);
                List<KeyPair> approvers = approvers(/* isCritical= */ true);
                KeyPair sender = approvers.get(0);
                Payload payload = new Payload.GoOn(new Recovery(content, LabClub.approvals(approvers, content::sign)));
                club.submissions().submit(place, sender, view.nextNonce(Address.of(sender.publicKey())), payload);
                outcomes.merge("recoveries", 1L, Long::sum);
                note(silent.stream().map(club::nameOf).toList() + " are excluded");
            }
        }

        /** A replacement may be given at another peer. */
        private void write() {
            KeyPair sender = place.plan().key();
            long first = view.nextNonce(Address.of(sender.publicKey()));
            boolean isMany = step.target() % VARIANTS == 0;
            int records = isMany ? ClubSubmissions.MANY_RECORDS : 1 + step.target() % RECORDS_MAX;
            club.submissions().write(place, sender, first, records);
            note(records + " records are written");
            if (step.target() % VARIANTS == 1) {
                club.simulation().run(Duration.ofMillis(step.place()));
                step.target(club.places()).ifPresent(other -> {
                    club.submissions().replace(other, sender, first);
                    club.run().note("the first is replaced at " + other);
                });
            }
        }

        /** Enough to fill a mempool. In a community network only the keys of members can try. */
        private void writeWithGap() {
            List<KeyPair> senders = club.spec().membership().isPrivate()
                    ? Stream.generate(club::newKey)
                            .limit(LabClub.MEMPOOL_MAX / ClubSubmissions.RECORDS_AT_ONCE + 1)
                            .toList()
                    : List.of(place.plan().key());
            for (KeyPair sender : senders) {
                long first = view.nextNonce(Address.of(sender.publicKey())) + 1;
                club.submissions().write(place, sender, first, ClubSubmissions.RECORDS_AT_ONCE);
                club.simulation().run(Slots.of(0.25));
            }
            note("records are written behind missing nonces");
        }

        private void note(String event) {
            club.run().note(event + " at " + place + (step.isAtOnce() ? ", and at once" : ""));
        }
    }
}
