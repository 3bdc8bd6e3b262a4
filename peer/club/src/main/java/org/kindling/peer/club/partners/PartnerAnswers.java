package org.kindling.peer.club.partners;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.Charter;

/** Partnerships in the words of the API. */
public final class PartnerAnswers {
    private PartnerAnswers() {}

    public static PartnerAnswer partner(
            StateView state, String prefix, PledgeRegister.Partner partner, Post.Contact contact) {
        StoredPartner stored = state.partner(partner.pledge());
        PledgeAct.Open open = partner.open();
        Charter other = partner.trusted().charter().orElseThrow();
        boolean hasRunningChild =
                open.role() == Partnership.Role.PARENT && !stored.status().hasEnded() || stored.lacksNotice();
        return new PartnerAnswer(
                partner.pledge().id(),
                open.name(),
                switch (open.role()) {
                    case PARTNER -> PartnerAnswer.Relation.PARTNER;
                    case PARENT -> PartnerAnswer.Relation.CHILD;
                    case CHILD -> PartnerAnswer.Relation.PARENT;
                },
                state(stored.stage()),
                other.rules().name(),
                other.fingerprint(),
                other.rules().addressPrefix(),
                open.treasury().text(other.rules().addressPrefix()),
                partner.pledge().address().text(prefix),
                stored.limit(),
                stored.owed() + stored.banked(),
                stored.underWay(),
                stored.sendable(),
                stored.held(),
                stored.sent(),
                stored.received(),
                stored.returned(),
                stored.noticeMillis(),
                ifSet(stored.dueMillis()),
                ifSet(hasRunningChild ? stored.heardMillis() + stored.silenceMillis() : 0),
                partner.contact().urls().stream().map(WalletUrl::text).toList(),
                contact.last(),
                contact.runsUntil(),
                contact.problem(),
                Instant.ofEpochMilli(partner.timeMillis()),
                Bytes.wrap(open.terms().encoded()).hex(),
                Optional.of(true).filter(any -> stored.isChecked()),
                Optional.of(stored.journal())
                        .filter(any -> stored.isChecked())
                        .map(journal -> stored.keepsBalances() ? journal.taken() : journal.length()),
                Optional.of(true).filter(any -> contact.hasDiverged()),
                letterDue(stored, partner, contact));
    }

    /** After a restart only the last letter with news is known, so this can be too early. */
    private static Optional<Instant> letterDue(
            StoredPartner stored, PledgeRegister.Partner partner, Post.Contact contact) {
        if (!stored.isChecked() || stored.keepsBalances() || stored.stage() != Partnership.Stage.OPEN) {
            return Optional.empty();
        }
        long newsMillis = partner.trusted().charter().orElseThrow().rules().beginOf(stored.seen());
        long heardMillis = contact.last().map(Instant::toEpochMilli).orElse(Math.max(newsMillis, partner.timeMillis()));
        return ifSet(heardMillis + stored.silenceMillis());
    }

    static ChildAccountsAnswer.Owned account(StoredPartner child, String prefix, PledgeAct.Choice choice) {
        CheckedAccount account = child.account(choice);
        return new ChildAccountsAnswer.Owned(
                choice.account(),
                choice.payee().text(prefix),
                choice.approvals().stream()
                        .findFirst()
                        .map(own -> own.signature().bytes().hex()),
                account.balance(),
                account.spent(),
                ifSet(account.dueMillis()));
    }

    private static PartnerAnswer.State state(Partnership.Stage stage) {
        return switch (stage) {
            case UNKNOWN, WAITING -> PartnerAnswer.State.WAITING;
            case OPEN -> PartnerAnswer.State.OPEN;
            case ENDING -> PartnerAnswer.State.ENDING;
            case DECIDED -> PartnerAnswer.State.DECIDED;
            case ENDED -> PartnerAnswer.State.ENDED;
        };
    }

    public static ForeignPaymentsAnswer.Sent payment(
            StoredPartner stored, String prefix, PledgeRegister.Partner partner, SentPayments.Sent sent) {
        Remittance payment = sent.payment();
        return new ForeignPaymentsAnswer.Sent(
                sent.transaction(),
                sent.total() <= stored.confirmed()
                        ? ForeignPaymentsAnswer.State.ARRIVED
                        : sent.total() <= stored.confirmed() + stored.returned()
                                ? ForeignPaymentsAnswer.State.RETURNED
                                : ForeignPaymentsAnswer.State.UNDER_WAY,
                payment.payer().text(prefix),
                payment.payee()
                        .text(partner.trusted().charter().orElseThrow().rules().addressPrefix()),
                Optional.of(MemberName.shown(sent.payeeName())).filter(name -> !name.isEmpty()),
                payment.amount().units(),
                Optional.of(payment.reference()).filter(text -> !text.isEmpty()),
                Instant.ofEpochMilli(sent.timeMillis()));
    }

    private static Optional<Instant> ifSet(long millis) {
        return millis > 0 ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }
}
