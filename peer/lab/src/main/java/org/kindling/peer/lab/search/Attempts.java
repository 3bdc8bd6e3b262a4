package org.kindling.peer.lab.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.kindling.peer.lab.scenario.pledge.SimulatedTabs;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/**
 * What one key may try with each kind of payload, in the present state of a trial.
 *
 * @param account the account that it acts for, or the member that it decides about
 * @param approving the keys that sign its decisions
 */
record Attempts(Trial trial, LedgerAudit audit, PublicKey account, List<PublicKey> approving) {
    /** A key that it makes up. */
    static final PublicKey PUPPET = Founding.key("puppet").publicKey();

    private static final PublicKey INVITATION =
            Founding.key("invitation of a puppet").publicKey();
    private static final Address LOOT = Address.of(INVITATION);
    private static final Amount UNIT = Amount.of(1);

    /** No event votes for so much, so no vote of another key is completed. */
    private static final long LIMIT = 500_000;

    private static final Schedule OVERDUE = new Schedule(0, 0, 1, Schedule.PERIODS_MAX);

    List<Payload> all() {
        return Stream.of(PayloadKind.values()).flatMap(this::of).toList();
    }

    Stream<Payload> of(PayloadKind kind) {
        return switch (kind) {
            case TRANSFER -> Stream.of(Payload.Transfer.to(LOOT, UNIT));
            case INSCRIPTION -> Stream.of(new Payload.Inscription(PUPPET.bytes()));
            case NOTARISATION -> Stream.of(new Payload.Notarisation(Hash.ZERO));
            case STAKE -> Stream.of(new Payload.Stake(PUPPET, UNIT));
            case UNSTAKE -> Stream.of(new Payload.Unstake(account, UNIT));
            case WITHDRAWAL -> Stream.of(new Payload.Withdrawal(account, Height.GENESIS, UNIT));
            case EXCLUSION -> Stream.of(new Payload.GoOn(exclusion()));
            case JOIN ->
                Stream.of(
                        join(INVITATION, MemberRole.MEMBER),
                        join(INVITATION, MemberRole.ADMIN),
                        join(INVITATION, MemberRole.VALIDATOR),
                        join(PUPPET, MemberRole.MEMBER));
            case CHANGE_MEMBER ->
                Stream.of(
                        trial.decision(account, Optional.empty(), /* isNotice= */ false, approving),
                        trial.decision(account, Optional.of(MemberRole.MEMBER), /* isNotice= */ false, approving),
                        trial.decision(account, Optional.of(MemberRole.ADMIN), /* isNotice= */ false, approving),
                        trial.decision(
                                account, Optional.of(MemberRole.VALIDATOR_ADMIN), /* isNotice= */ false, approving),
                        trial.decision(account, Optional.of(MemberRole.ADMIN), /* isNotice= */ true, approving));
            case SET_KEYS -> nextSigners().map(next -> new PayloadV2.SetKeys(new AccountKeys(next, 1_000)));
            case RECOVER_KEYS ->
                Stream.of(Signers.of(PUPPET), trial.state().signers(account))
                        .map(next -> trial.recovery(account, next, approving));
            case READY -> Stream.of(new PayloadV2.Ready());
            case RENEW_SECRET -> Stream.of(new PayloadV2.RenewSecret(new NetworkSecret(PUPPET.bytes())));
            case RENAME -> Stream.of(new PayloadV2.Rename(account, "Puppet"));
            case INHERIT ->
                Stream.of(new PayloadV2.Inherit(
                        new Inheritance.Part(
                                List.of(new Payment(LOOT, UNIT)), List.of(), List.of(), Inheritance.Books.NONE),
                        List.of()));
            case BOOKING ->
                Stream.of(Purpose.NONE, Purpose.of(Purpose.Kind.DEPOSIT, ""))
                        .map(purpose -> Payload.Booking.to(LOOT, UNIT, purpose));
            case ASK ->
                Stream.of(
                        new Payload.Ask(List.of(new Payload.Ask.Share(PUPPET, UNIT)), Purpose.NONE, Schedule.ONCE, 0));
            case ANSWER -> answers();
            case COLLECT -> Stream.of(new Payload.Collect(order(), 0, 1));
            case CONFIGURE -> votes();
            case COSIGN -> Stream.concat(of(PayloadKind.ASK), answers()).map(act -> new Payload.Cosign(account, act));
            case PLEDGING -> pledgeActs().map(Payload.Pledging::of);
        };
    }

    Recovery exclusion() {
        return new Recovery(
                new Recovery.Content(
                        trial.network(),
                        trial.spec().rulesId(),
                        new Checkpoint(Slot.GENESIS, Hash.ZERO),
                        List.of(account)),
                Trial.approvals(approving));
    }

    private Payload join(PublicKey invitation, MemberRole role) {
        Grant.Content content = new Grant.Content(trial.network(), invitation, role, 1, Height.of(1_000_000), "Puppet");
        return new Payload.Join(new Credential(new Grant(content, Trial.approvals(approving)), Trial.UNVERIFIED));
    }

    /** Also the keys of the treasury, so that two of its places meet. */
    private Stream<Signers> nextSigners() {
        return Stream.concat(
                        Stream.of(PUPPET, account), trial.state().signers(Founding.FOUNDER.publicKey()).keys().stream())
                .map(Signers::of);
    }

    private Request order() {
        return new Request(account, LOOT, UNIT, Purpose.NONE, OVERDUE, 0);
    }

    private Stream<Payload> answers() {
        return Stream.concat(
                        Stream.of(order()),
                        audit.requests().stream()
                                .filter(request -> request.payer().equals(account)
                                        || request.payee().equals(Address.of(account))))
                .flatMap(request ->
                        Stream.of(Payload.Answer.Action.values()).map(action -> new Payload.Answer(request, action)));
    }

    private Stream<Payload> votes() {
        boolean isProposed = audit.state()
                .proposal(Setting.CREDIT_LIMIT, Optional.of(account))
                .isPresent();
        return Stream.of(
                Payload.Configure.treasury(account),
                Payload.Configure.of(Setting.STALL, 1),
                Payload.Configure.of(Setting.CREDIT_LIMIT, LIMIT),
                new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(account), OptionalLong.of(LIMIT)),
                new Payload.Configure(
                        Setting.CREDIT_LIMIT,
                        Optional.of(account),
                        isProposed ? OptionalLong.of(0) : OptionalLong.empty()));
    }

    private Stream<PledgeAct> pledgeActs() {
        List<PledgeAct> acts = new ArrayList<>();
        acts.add(new PledgeAct.OpenTab(new Tab(
                account, LOOT, PUPPET, UNIT, trial.spec().genesisTimeMillis(), SimulatedTabs.NOTICE.toMillis(), 0)));
        for (Tab tab : audit.tabs()) {
            acts.add(new PledgeAct.Notice(tab));
            acts.add(new PledgeAct.Settle(
                    tab, trial.state().tab(tab.pledge()).paid(), Optional.empty(), /* closes= */ true));
        }
        for (Pledge pledge : audit.partnerships()) {
            acts.add(new PledgeAct.End(pledge));
            acts.add(new PledgeAct.Locate(pledge, new PledgeAct.Contact(List.of())));
            acts.add(new PledgeAct.Send(pledge, new Remittance(Address.of(account), "", LOOT, UNIT, ""), ""));
        }
        return acts.stream();
    }
}
