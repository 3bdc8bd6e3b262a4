package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;
import static org.kindling.peer.lab.search.Founding.ANNA;
import static org.kindling.peer.lab.search.Founding.BOB;
import static org.kindling.peer.lab.search.Founding.EVE;
import static org.kindling.peer.lab.search.Founding.FOUNDER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/** The commands of members and administrators at a running peer; a decision is signed only without an objection. */
final class MemberCommands {

    private static final long RECOVERY_MILLIS = Duration.ofDays(14).toMillis();

    private static final int UPGRADE_SLOTS = 60;

    private final SmallClub club;
    private final Submissions submissions;
    private final Function<PublicKey, KeyPair> pairs;
    private final List<KeyPair> keysOfAnna = new ArrayList<>(List.of(ANNA));
    private final Map<Recovery.Content, Slot> finalAtExclusion = new HashMap<>();
    private int renames;
    private int secrets;
    private int exclusions;

    /** @param pairs of the signers of the treasury */
    MemberCommands(SmallClub club, Submissions submissions, Function<PublicKey, KeyPair> pairs) {
        this.pairs = pairs;
        this.club = club;
        this.submissions = submissions;
    }

    /** Admits the members that have only a wallet, and gives units to each machine, except in a child. */
    void admitMembers(LabPeer at) {
        join(at, "Eve", MemberRole.ADMIN);
        join(at, "Anna", MemberRole.MEMBER);
        join(at, "Bob", MemberRole.MEMBER);
        for (LabPeer machine : club.founding().kind().isChild() ? List.<LabPeer>of() : club.machines()) {
            submissions.submit(
                    at,
                    FOUNDER,
                    Payload.Transfer.to(Founding.addressOf(machine.plan().key()), Amount.of(1_000_000)));
        }
    }

    private void join(LabPeer at, String name, MemberRole role) {
        KeyPair key = Founding.key(name);
        submissions.submit(
                at,
                key,
                new Payload.Join(
                        club.founding().invitation(club.spec(), name, role).credentialOf(key.publicKey())));
    }

    void allowRecovery(LabPeer at) {
        setKeys(at, Signers.of(ANNA.publicKey()));
    }

    /** @return whether the peer has accepted it */
    boolean pay(LabPeer at) {
        // If all disks were lost, only the founder has units.
        boolean hasUnits =
                !view(at).account(Founding.addressOf(at.plan().key())).balance().isZero();
        Payload payment = Payload.Transfer.to(Founding.addressOf(ANNA), Amount.of(1 + at.index()));
        Optional<Signers> signers = view(at).keys(Founding.addressOf(FOUNDER))
                .map(status -> status.keys().signers());
        if (hasUnits || signers.isEmpty()) {
            return submissions.submit(at, hasUnits ? at.plan().key() : FOUNDER, payment);
        }
        PartlySigned signed = new PartlySigned(submissions.body(at, FOUNDER, payment, signers), List.of());
        for (PublicKey signer : signers.get().keys()) {
            signed = signed.signedBy(pairs.apply(signer));
        }
        return submissions.submit(at, signed.complete());
    }

    /** A new member, without waiting for its block. */
    KeyPair admit(LabPeer at) {
        KeyPair member = club.newcomer();
        decide(at, member.publicKey(), Optional.of(MemberRole.MEMBER));
        return member;
    }

    /** The first key, as earlier releases did, and then the only present one. */
    void promote(LabPeer at, PublicKey member) {
        decide(at, member, Optional.of(MemberRole.ADMIN));
        List<PublicKey> present = club.audit(at).powers().signers(member).keys();
        if (present.size() == 1 && !present.contains(member)) {
            decide(at, present.get(0), Optional.of(MemberRole.ADMIN));
        }
    }

    /** Changes to the latest version of the rules, with another length of rests. */
    void upgrade(LabPeer at, boolean waits) {
        RuleSet present = view(at).rules().active();
        RuleSet next = new RuleSet(RuleSet.LATEST_VERSION, present.idleMillis() + 1_000, present.quotaBytes());
        club.people().stream()
                .filter(key -> view(at).mayApproveRules(key.publicKey()))
                .forEach(key -> RuleCommands.approve(at, key, next, Height.GENESIS));
        if (club.await(() -> view(at).rules().active().equals(next), waits ? UPGRADE_SLOTS : 1)) {
            club.count("rules-upgraded");
        }
        club.awaitRest(UPGRADE_SLOTS / 4);
    }

    /**
     * @param role empty for a removal
     * @return whether it was signed and accepted
     */
    boolean decide(LabPeer at, PublicKey key, Optional<MemberRole> role) {
        Forecast forecast = view(at).forecast(key, role);
        if (forecast.objection()
                .filter(reason -> reason != Forecast.Objection.SIGNER_NEEDED)
                .isPresent()) {
            club.note(at + " objects: " + forecast.objection().get().slug());
            return false;
        }
        MemberChange.Content content = new MemberChange.Content(club.spec().id(), key, role, forecast.sequence());
        Set<KeyPair> approving = new LinkedHashSet<>(club.founding().admins());
        TreasuryGuard.of(view(at)::account)
                .filter(guard -> role.isEmpty() && approving.size() == 1 && guard.needs(key))
                .ifPresent(guard ->
                        guard.able().stream().limit(guard.needed()).map(pairs).forEach(approving::add));
        TreasuryGuard.overValidators(view(at)::account, club.spec().membership().adminsNeeded())
                .filter(any -> role.equals(Optional.of(MemberRole.VALIDATOR)))
                .ifPresent(guard -> guard.able().stream().limit(2).map(pairs).forEach(approving::add));
        return submissions.submit(
                at,
                FOUNDER,
                new Payload.ChangeMember(
                        new MemberChange(content, LabClub.approvals(List.copyOf(approving), content::sign))));
    }

    /** Signed in turn with the invited administrator, by the founding ones, and by the operators if there are any. */
    void exclude(LabPeer at, List<PublicKey> validators) {
        List<KeyPair> signers = new ArrayList<>(club.founding().admins());
        int turn = Math.floorMod(club.simulation().seed() + exclusions++, 3);
        if (turn == 1 && isEveInOffice(at)) {
            signers.set(0, EVE);
        } else if (turn == 0 && !club.founding().operators().isEmpty()) {
            signers = club.founding().operators();
        }
        Recovery.Content content = new Recovery.Content(
                club.spec().id(),
                club.spec().rulesId(),
                view(at).finalInBlocks(),
                validators.stream().sorted().toList());
        finalAtExclusion.merge(content, view(at).finality().last().slot(), Slot::orLater);
        club.note(validators.stream().map(club::machineOf).toList() + " are excluded");
        submissions.submit(
                at, signers.get(0), new Payload.GoOn(new Recovery(content, LabClub.approvals(signers, content::sign))));
    }

    /** Whether no peer at which this exclusion was made knew that slot to be final. */
    boolean wasUnknown(Slot slot, Recovery exclusion) {
        return slot.isAfter(finalAtExclusion.getOrDefault(exclusion.content(), slot));
    }

    void dismissOrRecall(LabPeer at) {
        decide(at, EVE.publicKey(), Optional.of(isEveInOffice(at) ? MemberRole.MEMBER : MemberRole.ADMIN));
    }

    /** False while a decision about her waits. */
    private static boolean isEveInOffice(LabPeer at) {
        MemberEntry eve = StateView.of(view(at)::account).member(EVE.publicKey());
        return eve.is(MemberRole.ADMIN)
                && view(at).forecast(EVE.publicKey(), Optional.empty()).sequence() == eve.sequence();
    }

    void rename(LabPeer at) {
        boolean isBack = renames++ % 2 == 1;
        submissions.submit(at, FOUNDER, new PayloadV2.Rename((isBack ? BOB : ANNA).publicKey(), "Former " + renames));
        submissions.submit(at, FOUNDER, new PayloadV2.Rename((isBack ? ANNA : BOB).publicKey(), "Anna"));
    }

    void renewSecret(LabPeer at) {
        submissions.submit(
                at,
                FOUNDER,
                new PayloadV2.RenewSecret(
                        new NetworkSecret(Founding.key("secret " + secrets++).seed())));
    }

    void changeKey(LabPeer at) {
        StateView state = view(at)::account;
        PublicKey second = state.isReplaced(BOB.publicKey())
                ? state.signers(BOB.publicKey()).keys().get(0)
                : BOB.publicKey();
        setKeys(
                at,
                new Signers(
                        1,
                        Stream.of(nextKeyOfAnna().publicKey(), second).sorted().toList()));
    }

    void replaceKey(LabPeer at) {
        setKeys(at, Signers.of(nextKeyOfAnna().publicKey()));
    }

    private void setKeys(LabPeer at, Signers next) {
        Signers present = view(at).keys(Founding.addressOf(ANNA))
                .map(status -> status.keys().signers())
                .orElse(Signers.of(ANNA.publicKey()));
        KeyPair signer = keysOfAnna.stream()
                .filter(key -> present.keys().contains(key.publicKey()))
                .findFirst()
                .orElseThrow();
        TransactionBody body = submissions.body(
                at, ANNA, new PayloadV2.SetKeys(new AccountKeys(next, RECOVERY_MILLIS)), Optional.of(present));
        submissions.submit(
                at, new PartlySigned(body, List.of()).signedBy(signer).complete());
    }

    void recoverKey(LabPeer at) {
        long sequence =
                view(at).keys(Founding.addressOf(ANNA)).map(KeyStatus::sequence).orElse(0L);
        KeyRecovery.Content content = new KeyRecovery.Content(
                club.spec().id(),
                ANNA.publicKey(),
                sequence,
                Signers.of(nextKeyOfAnna().publicKey()));
        submissions.submit(
                at,
                FOUNDER,
                new PayloadV2.RecoverKeys(new KeyRecovery(
                        content, LabClub.approvals(club.founding().admins(), content::sign))));
    }

    private KeyPair nextKeyOfAnna() {
        KeyPair next = Founding.key("Anna " + keysOfAnna.size());
        keysOfAnna.add(next);
        return next;
    }

    /** Every key that was meant to sign for her account at some time, apart from the second signer. */
    List<KeyPair> keysOfAnna() {
        return keysOfAnna;
    }
}
