package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberRole;

/**
 * The treasury uses its powers at one peer, each on a new member. Their bounds, of which some lie months ahead, are
 * tried on copies of the state.
 */
record TreasuryCheck(SmallClub club, MemberCommands commands, BooksCheck books, LabPeer at) {
    private static final PublicKey TREASURY = Founding.FOUNDER.publicKey();
    private static final Purpose DEPOSIT = Purpose.of(Purpose.Kind.DEPOSIT, "");
    private static final long UNITS = 5_000;

    /** A deposit is a mistake, and the member has spent most of it. */
    void reverse() {
        PublicKey member = commands.admit(at).publicKey();
        Hash booking = deposit(member);
        trial(member).ifPresent(trial -> {
            club.count("reversal-tried");
            expect(trial.copy(), reversal(member, booking, UNITS + 1), 0, "more than its booking");
            expect(trial.copy(), reversal(member, Hash.ZERO, 1), 0, "a reversal without a booking");
            expect(trial.copy(), reversal(Founding.EVE.publicKey(), booking, 1), 0, "another member's booking");
            expect(trial.copy(), charge(member, Purpose.Kind.WITHDRAWAL, Schedule.ONCE), 0, "other money");
            expect(trial.copy().pass(Duration.ofDays(61)), reversal(member, booking, 1), 0, "a late reversal");
            long reversible = isFromBeforeUpgrade(booking) ? 0 : UNITS - 1;
            trial.sendAlone(member, spending());
            expect(trial.pass(Duration.ofDays(59)), reversal(member, booking, UNITS - 1), reversible, "a reversal");
            expect(trial, reversal(member, booking, 1), 0, "a second reversal");
        });
        office().send(member, spending());
        vote(reversal(member, booking, UNITS - 1));
        vote(reversal(member, booking, 1));
    }

    private boolean isFromBeforeUpgrade(Hash booking) {
        return SmallClub.blocksOf(at.view().orElseThrow()).stream()
                .filter(block -> block.header().version() < Feature.REVERSALS.firstVersion())
                .flatMap(block -> block.transactions().stream())
                .anyMatch(transaction -> transaction.id().equals(booking));
    }

    void close() {
        PublicKey member = commands.admit(at).publicKey();
        deposit(member);
        Request closing = Request.of(member, Charge.closing(toTreasury(UNITS)), 0);
        trial(member).ifPresent(trial -> {
            club.count("closing-tried");
            expect(trial, closing, 0, "a notice");
            expect(trial.copy().pass(Duration.ofDays(31)), closing, 0, "the closing of a present member's account");
            trial.sendAlone(
                    Attempts.PUPPET,
                    trial.decision(member, Optional.empty(), /* isNotice= */ false, powers().quorum()));
            expect(trial.pass(Duration.ofDays(29)), closing, 0, "an early closing");
            expect(trial.copy().pass(Duration.ofDays(2)), closing, UNITS, "a closing");
            trial.sendAlone(member, new Payload.Answer(closing, Payload.Answer.Action.DECLINE));
            expect(trial.pass(Duration.ofDays(2)), closing, 0, "a closing against an objection");
        });
        commands.decide(at, member, Optional.empty());
        vote(closing);
    }

    /** A kept account gets a deposit and pays dues; then its owner may take it over. */
    void keep(boolean isTakenOver) {
        office().adopt();
        KeyPair first = club.newcomer();
        PublicKey member = first.publicKey();
        Grant.Content grant =
                new Grant.Content(club.spec().id(), member, MemberRole.MEMBER, 1, Height.of(1_000_000), "Kept");
        office().sendAlone(
                        first,
                        new Payload.Join(Credential.of(
                                new Grant(
                                        grant, LabClub.approvals(club.founding().admins(), grant::sign)),
                                first,
                                member)));
        deposit(member);
        long today = Duration.ofMillis(club.simulation().now().toEpochMilli()).toDays();
        Request dues = charge(member, Purpose.Kind.DUES, new Schedule(today - 1, 0, 1, 12));
        KeyPair invitation = club.newcomer();
        PublicKey phone = club.newcomer().publicKey();
        Payload use = takeover(member, phone, invitation);
        trial(member)
                .filter(any -> view(at).nextNonce(Address.of(member))
                        == view(at).account(Address.of(member)).nonce())
                .ifPresent(trial -> {
                    club.count("kept-account-tried");
                    expect(trial, dues, 1, "the dues of a kept account");
                    for (PublicKey signer : signers()) {
                        expect(!trial.sendAlone(phone, use), "too few signers give a kept account away");
                        trial.sendAlone(signer, takeover(member, invitation.publicKey(), books.keyOf(signer)));
                    }
                    expect(
                            trial.sendAlone(phone, use) && trial.copy().send(member, List.of(phone), spending()),
                            "a kept account cannot be taken over");
                    expect(trial, charge(member, Purpose.Kind.WITHDRAWAL, Schedule.ONCE), 0, "money after a takeover");
                });
        vote(dues);
        if (isTakenOver) {
            office().sendAsSigners(signer -> takeover(member, invitation.publicKey(), signer));
            office().sendAlone(invitation, use);
        }
    }

    /** In whatever stage each partnership is. */
    void bookBankTransfers() {
        for (Pledge pledge : club.audit(at).partnerships()) {
            Payload transfer = new BankTransfer(pledge, /* isReceived= */ true, UNITS).payload();
            trial().filter(trial -> trial.state().partner(pledge).role() == Partnership.Role.PARTNER)
                    .ifPresent(trial -> {
                        club.count("bank-transfer-tried");
                        long before = trial.state().partner(pledge).banked();
                        trial.sendAlone(Founding.EVE.publicKey(), transfer);
                        trial.send(TREASURY, signers(), transfer);
                        expect(
                                trial.state().partner(pledge).banked() == before + UNITS,
                                "a bank transfer is not booked by the treasury alone");
                    });
            office().send(TREASURY, transfer);
        }
    }

    /** If no signer objects, the administrators can give the treasury to a new key. */
    void recoverLostKeys() {
        if (powers().treasury().isPresent() && !powers().signers(TREASURY).equals(Signers.of(TREASURY))) {
            Trial trial = new Trial(club.spec(), club.audit(at).state());
            PublicKey next = Attempts.PUPPET;
            trial.sendAlone(next, trial.recovery(TREASURY, Signers.of(next), powers().quorum()));
            expect(
                    trial.pass(Duration.ofDays(14)).send(TREASURY, List.of(next), new Payload.Notarisation(Hash.ZERO)),
                    "a treasury with lost keys cannot be recovered");
        }
    }

    private Hash deposit(PublicKey member) {
        office().adopt();
        Hash id = office().send(TREASURY, Payload.Booking.to(Address.of(member), Amount.of(UNITS), DEPOSIT))
                .id();
        office().settle();
        return id;
    }

    /** Empty unless the admission and the deposit have arrived. */
    private Optional<Trial> trial(PublicKey member) {
        return trial().filter(
                        trial -> trial.net(member) == UNITS && powers().known().contains(member));
    }

    /** Empty under earlier rules, and unless the treasury can sign, also months later. */
    private Optional<Trial> trial() {
        Trial trial = new Trial(club.spec(), club.audit(at).state());
        return Optional.of(trial)
                .filter(any -> powers().areBounded()
                        && powers().treasury().isPresent()
                        && trial.copy().pass(Duration.ofDays(100)).send(TREASURY, signers(), spending()));
    }

    /** Its signers vote one after the other, and only the last vote may take anything. */
    private void expect(Trial trial, Request charge, long units, String what) {
        long before = trial.net(charge.payer());
        for (PublicKey signer : signers()) {
            expect(trial.net(charge.payer()) == before, "too few signers take " + what);
            trial.sendAlone(signer, Charge.vote(TREASURY, charge));
            trial.sendAlone(signer, new Payload.Collect(charge, 0, 1));
        }
        long taken = before - trial.net(charge.payer());
        expect(taken == units, "the treasury takes " + taken + " in place of " + units + " as " + what);
    }

    private void expect(boolean holds, String otherwise) {
        if (!holds) {
            club.fail(ClubProperty.TREASURY, otherwise);
        }
    }

    private void vote(Request charge) {
        office().sendAsSigners(signer -> Charge.vote(TREASURY, charge));
    }

    private Payload takeover(PublicKey account, PublicKey next, KeyPair approving) {
        KeyRecovery.Content content = new KeyRecovery.Content(club.spec().id(), account, 0, Signers.of(next));
        return new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(approving))));
    }

    private static Payload spending() {
        return Payload.Booking.to(Founding.addressOf(Founding.EVE), Amount.of(UNITS - 100), Purpose.NONE);
    }

    private static Request reversal(PublicKey member, Hash booking, long units) {
        return Request.of(member, Charge.reversal(toTreasury(units), booking, DEPOSIT), 0);
    }

    private static Request charge(PublicKey member, Purpose.Kind kind, Schedule schedule) {
        return new Request(member, Address.of(TREASURY), Amount.of(1), Purpose.of(kind, ""), schedule, 0);
    }

    private static Payment toTreasury(long units) {
        return new Payment(Address.of(TREASURY), Amount.of(units));
    }

    private List<PublicKey> signers() {
        return powers().able(TREASURY).stream()
                .limit(powers().signers(TREASURY).needed())
                .toList();
    }

    private Powers powers() {
        return club.audit(at).powers();
    }

    private LabTreasurer office() {
        return books.at(at);
    }
}
