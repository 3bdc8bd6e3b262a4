package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.schema.AnchorMessage;
import org.kindling.protocol.schema.ApprovalMessage;
import org.kindling.protocol.schema.ContactMessage;
import org.kindling.protocol.schema.ExitBalanceMessage;
import org.kindling.protocol.schema.ExitMessage;
import org.kindling.protocol.schema.FollowMessage;
import org.kindling.protocol.schema.OpenPartnershipMessage;
import org.kindling.protocol.schema.PartnershipMessage;
import org.kindling.protocol.schema.PaymentMessage;
import org.kindling.protocol.schema.PledgeActMessage;
import org.kindling.protocol.schema.ReadyMessage;
import org.kindling.protocol.schema.RemittanceMessage;
import org.kindling.protocol.schema.RemittancesMessage;
import org.kindling.protocol.schema.ReportMessage;
import org.kindling.protocol.schema.SendMessage;
import org.kindling.protocol.schema.SettleMessage;
import org.kindling.protocol.schema.TabMessage;

/** Converts pledges and their acts to and from their messages. */
public final class PledgeCodec {
    static final CanonicalForm<TabMessage, Tab> TAB =
            new CanonicalForm<>("tab", 256, TabMessage.getDefaultInstance(), PledgeCodec::tab, Tab::encoded);

    // The status of a report that stands for another act. Rationale: released clients refuse an unknown field.
    private static final long LEAVE = 1;
    private static final long WITHDRAW = 2;

    private static final CanonicalForm<ExitBalanceMessage, ExitBalanceMessage> NOTICE = new CanonicalForm<>(
            "notice", 256, ExitBalanceMessage.getDefaultInstance(), in -> in, ExitBalanceMessage::toByteArray);
    private static final CanonicalForm<RemittanceMessage, Remittance> WITHDRAWAL = new CanonicalForm<>(
            "withdrawal", 256, RemittanceMessage.getDefaultInstance(), PledgeCodec::remittance, Remittance::encoded);

    private PledgeCodec() {}

    static PledgeActMessage toSchema(PledgeAct act) {
        return act.fold(new Writer(PledgeActMessage.newBuilder())).build();
    }

    static PledgeAct act(PledgeActMessage in) {
        return switch (in.getActCase()) {
            case OPEN_TAB -> new PledgeAct.OpenTab(tab(in.getOpenTab()));
            case NOTICE -> new PledgeAct.Notice(tab(in.getNotice()));
            case SETTLE -> settle(in.getSettle());
            case OPEN -> open(in.getOpen());
            case LOCATE -> new PledgeAct.Locate(pledge(in), contact(in.getLocate()));
            case SEND ->
                new PledgeAct.Send(
                        pledge(in),
                        remittance(in.getSend().getPayment()),
                        in.getSend().getPayeeName());
            case FOLLOW ->
                new PledgeAct.Follow(
                        terms(in.getFollow().getTerms()),
                        anchor(in.getFollow().getFrom()),
                        anchor(in.getFollow().getTo()),
                        bytes(in.getFollow().getEvidence()));
            case REPORT -> report(pledge(in), in.getReport());
            case END -> new PledgeAct.End(pledge(in));
            case GIVE_BACK -> new PledgeAct.Return(pledge(in), batch(in.getGiveBack()));
            case EXIT ->
                new PledgeAct.Exit(
                        pledge(in),
                        in.getExit().getBalancesList().stream()
                                .map(PledgeCodec::balance)
                                .toList(),
                        bytes(in.getExit().getEvidence()));
            case RELEASE ->
                new PledgeAct.Release(
                        pledge(in),
                        address(in.getRelease().getTo()),
                        Amount.of(in.getRelease().getAmount()));
            case ACT_NOT_SET -> throw new IllegalArgumentException("a pledge without an act");
        };
    }

    static TabMessage toSchema(Tab tab) {
        return TabMessage.newBuilder()
                .setPayer(schema(tab.payer().bytes()))
                .setPayee(schema(tab.payee().bytes()))
                .setSigner(schema(tab.signer().bytes()))
                .setAmount(tab.amount().units())
                .setUntilMillis(tab.untilMillis())
                .setNoticeMillis(tab.noticeMillis())
                .setSerial(tab.serial())
                .build();
    }

    private static Tab tab(TabMessage in) {
        return new Tab(
                new PublicKey(bytes(in.getPayer())),
                address(in.getPayee()),
                new PublicKey(bytes(in.getSigner())),
                Amount.of(in.getAmount()),
                in.getUntilMillis(),
                in.getNoticeMillis(),
                in.getSerial());
    }

    private static PledgeAct settle(SettleMessage in) {
        Tab tab = tab(in.getTab());
        Optional<Cheque> cheque = in.getSignature().isEmpty()
                ? Optional.empty()
                : Optional.of(new Cheque(
                        tab.id(),
                        Amount.of(in.getTotal()),
                        Amount.of(in.getAmount()),
                        new Signature(bytes(in.getSignature()))));
        return new PledgeAct.Settle(tab, in.getPaid(), cheque, in.getCloses());
    }

    static PartnershipMessage toSchema(Partnership terms) {
        return PartnershipMessage.newBuilder()
                .setFirst(schema(terms.first().bytes()))
                .setSecond(schema(terms.second().bytes()))
                .setLimit(terms.limit().units())
                .setNoticeMillis(terms.noticeMillis())
                .setSilenceMillis(terms.silenceMillis())
                .setSerial(terms.serial())
                .build();
    }

    private static Partnership terms(PartnershipMessage in) {
        return new Partnership(
                hash(in.getFirst()),
                hash(in.getSecond()),
                Amount.of(in.getLimit()),
                in.getNoticeMillis(),
                in.getSilenceMillis(),
                in.getSerial());
    }

    private static PledgeAct open(OpenPartnershipMessage in) {
        return new PledgeAct.Open(
                terms(in.getTerms()),
                Partnership.Role.of(in.getRole()),
                in.getName(),
                address(in.getTreasury()),
                contact(in.getContact()),
                hash(in.getPassword()),
                bytes(in.getEvidence()));
    }

    public static ContactMessage toSchema(PledgeAct.Contact contact) {
        return ContactMessage.newBuilder()
                .addAllUrls(contact.urls().stream().map(WalletUrl::text).toList())
                .build();
    }

    public static PledgeAct.Contact contact(ContactMessage in) {
        return new PledgeAct.Contact(
                in.getUrlsList().stream().map(WalletUrl::new).toList());
    }

    static RemittanceMessage toSchema(Remittance payment) {
        return RemittanceMessage.newBuilder()
                .setPayer(schema(payment.payer().bytes()))
                .setPayerName(payment.payerName())
                .setPayee(schema(payment.payee().bytes()))
                .setAmount(payment.amount().units())
                .setReference(payment.reference())
                .build();
    }

    private static Remittance remittance(RemittanceMessage in) {
        return new Remittance(
                address(in.getPayer()),
                in.getPayerName(),
                address(in.getPayee()),
                Amount.of(in.getAmount()),
                in.getReference());
    }

    public static RemittancesMessage toSchema(Remittance.Batch batch) {
        return RemittancesMessage.newBuilder()
                .setPrevious(unlessZero(batch.previous()))
                .setBefore(batch.before())
                .addAllPayments(
                        batch.payments().stream().map(PledgeCodec::toSchema).toList())
                .build();
    }

    public static Remittance.Batch batch(RemittancesMessage in) {
        return new Remittance.Batch(
                orZero(in.getPrevious()),
                in.getBefore(),
                in.getPaymentsList().stream().map(PledgeCodec::remittance).toList());
    }

    private static AnchorMessage toSchema(Partnership.Anchor anchor) {
        return AnchorMessage.newBuilder()
                .setValidators(schema(anchor.validators().bytes()))
                .setSlot(anchor.slot().value())
                .build();
    }

    private static Partnership.Anchor anchor(AnchorMessage in) {
        return new Partnership.Anchor(hash(in.getValidators()), Slot.of(in.getSlot()));
    }

    static PledgeAct.Report asReport(PledgeAct.Leave act) {
        return asReport(act, LEAVE, toSchema(act.choice(), act.total()).toByteArray());
    }

    static PledgeAct.Report asReport(PledgeAct.Withdraw act) {
        return asReport(act, WITHDRAW, act.payment().encoded());
    }

    private static PledgeAct.Report asReport(PledgeAct act, long kind, byte[] content) {
        PledgeAct.Sighting none = new PledgeAct.Sighting(Hash.ZERO, Optional.empty(), 0, Partnership.Status.of(kind));
        return new PledgeAct.Report(act.pledge(), none, Hash.ZERO, Remittance.Batch.NONE, Bytes.wrap(content));
    }

    /** Any other field or status makes the encoding differ from the canonical one. */
    private static PledgeAct ofCheckedChild(Pledge pledge, ReportMessage in) {
        byte[] content = in.getEvidence().toByteArray();
        try {
            if (in.getStatus() == WITHDRAW) {
                return new PledgeAct.Withdraw(pledge, WITHDRAWAL.decode(content));
            }
            ExitBalanceMessage notice = NOTICE.decode(content);
            return new PledgeAct.Leave(pledge, choice(notice), notice.getAmount());
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static PledgeAct report(Pledge pledge, ReportMessage in) {
        if (!in.hasSigned() && hash(in.getRoot()).equals(Hash.ZERO)) {
            return ofCheckedChild(pledge, in);
        }
        return new PledgeAct.Report(
                pledge,
                new PledgeAct.Sighting(
                        hash(in.getRoot()),
                        in.hasSigned() ? Optional.of(anchor(in.getSigned())) : Optional.empty(),
                        in.getTimeMillis(),
                        Partnership.Status.of(in.getStatus())),
                orZero(in.getConfirmed()),
                batch(in.getBatch()),
                bytes(in.getEvidence()));
    }

    public static ExitBalanceMessage toSchema(PledgeAct.Balance balance) {
        return toSchema(balance.choice(), balance.amount().units());
    }

    private static ExitBalanceMessage toSchema(PledgeAct.Choice choice, long units) {
        ExitBalanceMessage.Builder out = ExitBalanceMessage.newBuilder()
                .setAccount(schema(choice.account().bytes()))
                .setPayee(schema(choice.payee().bytes()))
                .setAmount(units);
        for (Recovery.Approval approval : choice.approvals()) {
            out.addApprovals(ApprovalMessage.newBuilder()
                    .setOperator(schema(approval.operator().bytes()))
                    .setSignature(schema(approval.signature().bytes())));
        }
        return out.build();
    }

    public static PledgeAct.Balance balance(ExitBalanceMessage in) {
        return new PledgeAct.Balance(choice(in), Amount.of(in.getAmount()));
    }

    private static PledgeAct.Choice choice(ExitBalanceMessage in) {
        List<Recovery.Approval> approvals = in.getApprovalsList().stream()
                .map(each -> new Recovery.Approval(
                        new PublicKey(bytes(each.getOperator())), new Signature(bytes(each.getSignature()))))
                .toList();
        return new PledgeAct.Choice(new PublicKey(bytes(in.getAccount())), address(in.getPayee()), approvals);
    }

    private static Pledge pledge(PledgeActMessage in) {
        return new Pledge(hash(in.getPledge()));
    }

    private static Hash hash(ByteString in) {
        return new Hash(bytes(in));
    }

    private static Hash orZero(ByteString in) {
        return in.isEmpty() ? Hash.ZERO : hash(in);
    }

    private static ByteString unlessZero(Hash hash) {
        return hash.equals(Hash.ZERO) ? ByteString.EMPTY : schema(hash.bytes());
    }

    private static Address address(ByteString in) {
        return new Address(bytes(in));
    }

    private record Writer(PledgeActMessage.Builder out) implements PledgeAct.Cases<PledgeActMessage.Builder> {
        private PledgeActMessage.Builder about(PledgeAct act) {
            return out.setPledge(schema(act.pledge().id().bytes()));
        }

        @Override
        public PledgeActMessage.Builder openTab(PledgeAct.OpenTab act) {
            return out.setOpenTab(toSchema(act.tab()));
        }

        @Override
        public PledgeActMessage.Builder notice(PledgeAct.Notice act) {
            return out.setNotice(toSchema(act.tab()));
        }

        @Override
        public PledgeActMessage.Builder settle(PledgeAct.Settle act) {
            SettleMessage.Builder settle = SettleMessage.newBuilder()
                    .setTab(toSchema(act.tab()))
                    .setPaid(act.paid())
                    .setCloses(act.closes());
            act.cheque()
                    .ifPresent(cheque -> settle.setTotal(cheque.total().units())
                            .setAmount(cheque.amount().units())
                            .setSignature(schema(cheque.signature().bytes())));
            return out.setSettle(settle);
        }

        @Override
        public PledgeActMessage.Builder open(PledgeAct.Open act) {
            return out.setOpen(OpenPartnershipMessage.newBuilder()
                    .setTerms(toSchema(act.terms()))
                    .setRole(act.role().code())
                    .setName(act.name())
                    .setTreasury(schema(act.treasury().bytes()))
                    .setContact(toSchema(act.contact()))
                    .setPassword(schema(act.password().bytes()))
                    .setEvidence(schema(act.evidence())));
        }

        @Override
        public PledgeActMessage.Builder locate(PledgeAct.Locate act) {
            return about(act).setLocate(toSchema(act.contact()));
        }

        @Override
        public PledgeActMessage.Builder send(PledgeAct.Send act) {
            return about(act)
                    .setSend(SendMessage.newBuilder()
                            .setPayment(toSchema(act.payment()))
                            .setPayeeName(act.payeeName()));
        }

        @Override
        public PledgeActMessage.Builder follow(PledgeAct.Follow act) {
            return out.setFollow(FollowMessage.newBuilder()
                    .setTerms(toSchema(act.terms()))
                    .setFrom(toSchema(act.from()))
                    .setTo(toSchema(act.to()))
                    .setEvidence(schema(act.evidence())));
        }

        @Override
        public PledgeActMessage.Builder report(PledgeAct.Report act) {
            PledgeAct.Sighting seen = act.seen();
            ReportMessage.Builder report = ReportMessage.newBuilder()
                    .setRoot(schema(seen.root().bytes()))
                    .setTimeMillis(seen.timeMillis())
                    .setStatus(seen.status().stored())
                    .setConfirmed(unlessZero(act.confirmed()))
                    .setBatch(toSchema(act.batch()))
                    .setEvidence(schema(act.evidence()));
            seen.signed().ifPresent(anchor -> report.setSigned(toSchema(anchor)));
            return about(act).setReport(report);
        }

        @Override
        public PledgeActMessage.Builder end(PledgeAct.End act) {
            return about(act).setEnd(ReadyMessage.getDefaultInstance());
        }

        @Override
        public PledgeActMessage.Builder giveBack(PledgeAct.Return act) {
            return about(act).setGiveBack(toSchema(act.batch()));
        }

        @Override
        public PledgeActMessage.Builder exit(PledgeAct.Exit act) {
            return about(act)
                    .setExit(ExitMessage.newBuilder()
                            .addAllBalances(act.balances().stream()
                                    .map(PledgeCodec::toSchema)
                                    .toList())
                            .setEvidence(schema(act.evidence())));
        }

        @Override
        public PledgeActMessage.Builder release(PledgeAct.Release act) {
            return about(act)
                    .setRelease(PaymentMessage.newBuilder()
                            .setTo(schema(act.treasury().bytes()))
                            .setAmount(act.amount().units()));
        }
    }
}
