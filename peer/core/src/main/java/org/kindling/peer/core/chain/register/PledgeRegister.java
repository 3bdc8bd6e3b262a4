package org.kindling.peer.core.chain.register;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.WrittenJournal;

/** The tabs and partnerships of a chain. The state has only their ids, so the rest follows from its transactions. */
public final class PledgeRegister {
    private final Map<Pledge, OpenedTab> tabs = new LinkedHashMap<>();
    private final Map<Pledge, Side> sides = new LinkedHashMap<>();
    private Hash lastBlock = Hash.ZERO;

    /** In a checked child. */
    private Optional<Side> checkedBy = Optional.empty();

    /**
     * @param transaction that opened it, or brought it into a fork
     * @param timeMillis of the block with that transaction
     */
    public record OpenedTab(Pledge pledge, Tab tab, Hash transaction, long timeMillis) {}

    /**
     * A partnership as of one block. Immutable.
     *
     * @param contact the latest one
     * @param trusted the charter of the other ledger, and the certificate of the validators that are trusted
     * @param outbox the payments that are not confirmed
     * @param owners of the accounts of a checked child; the child knows those that have given notice
     */
    public record Partner(
            Pledge pledge,
            PledgeAct.Open open,
            PledgeAct.Contact contact,
            Evidence trusted,
            SentPayments outbox,
            long timeMillis,
            WrittenJournal journal,
            List<PledgeAct.Choice> owners) {
        /** Without a journal. */
        public Partner(
                Pledge pledge,
                PledgeAct.Open open,
                PledgeAct.Contact contact,
                Evidence trusted,
                SentPayments outbox,
                long timeMillis) {
            this(pledge, open, contact, trusted, outbox, timeMillis, new WrittenJournal(List.of()), List.of());
        }

        public boolean isChecked() {
            return Evidence.isChecked(open.evidence());
        }

        /** The same with the password that the other ledger knows. */
        public Partner unsealed(NetworkSpec spec) {
            return new Partner(
                    pledge,
                    SealedPasswords.unseal(spec.membership().secret(), open),
                    contact,
                    trusted,
                    outbox,
                    timeMillis,
                    journal,
                    owners);
        }

        /** The same partnership as an act, for a fork. */
        public PledgeAct.Open reopened() {
            PledgeAct.Open plain = new PledgeAct.Open(
                    open.terms(),
                    open.role(),
                    open.name(),
                    open.treasury(),
                    contact,
                    open.password(),
                    trusted.encoded());
            return isChecked() ? Evidence.checked(plain) : plain;
        }
    }

    private static final class Side {
        private final PledgeAct.Open open;
        private final long timeMillis;
        private final List<SentPayments.Sent> sent = new ArrayList<>();
        private final List<WrittenJournal.Line> journal = new ArrayList<>();
        private final Map<PublicKey, PledgeAct.Choice> owners = new LinkedHashMap<>();
        private PledgeAct.Contact contact;
        private Evidence trusted;

        /** Before the first payment, which in a fork is not the first of the partnership. */
        private Remittance.Batch start = Remittance.Batch.NONE;

        /** The number of payments that are confirmed. */
        private int confirmed;

        Side(PledgeAct.Open open, long timeMillis) {
            this.open = open;
            this.timeMillis = timeMillis;
            this.contact = open.contact();
            this.trusted = Evidence.decode(open.evidence()).orElseThrow();
        }

        SentPayments from(int count) {
            List<SentPayments.Sent> rest = sent.subList(count, sent.size());
            return count == 0
                    ? new SentPayments(start.previous(), start.before(), rest)
                    : new SentPayments(
                            sent.get(count - 1).digest(), sent.get(count - 1).total(), rest);
        }

        Partner partner() {
            return new Partner(
                    open.pledge(),
                    open,
                    contact,
                    trusted,
                    from(confirmed),
                    timeMillis,
                    new WrittenJournal(journal),
                    List.copyOf(owners.values()));
        }

        boolean isChecked(Partnership.Role role) {
            return open.role() == role && Evidence.isChecked(open.evidence());
        }

        void own(PledgeAct.Choice choice) {
            owners.putIfAbsent(choice.account(), choice);
        }

        void write(Transaction transaction, BlockHeader block) {
            journal.add(WrittenJournal.Line.after(journal, transaction, block.height()));
        }
    }

    /** Whether it needs every transaction from now on, as in a checked child. */
    public boolean readsAll() {
        return checkedBy.isPresent();
    }

    /** Until it {@link #readsAll}, blocks without a line at {@link EntryKind#PLEDGES} can be left out. */
    public void add(Block block) {
        block.transactions().forEach(transaction -> add(transaction, block.header()));
    }

    /** Adds the next transaction, of the block with this header. */
    public void add(Transaction transaction, BlockHeader header) {
        Payload payload = transaction.body().payload();
        if (checkedBy.isPresent() && JournalPage.pays(transaction)) {
            checkedBy.get().write(transaction, header);
        }
        Payloads.pledgeAct(payload).ifPresent(act -> add(act, new Reader(transaction, header, false)));
        Payloads.inheritedPledges(payload).forEach(act -> add(act, new Reader(transaction, header, true)));
    }

    private void add(PledgeAct act, Reader reader) {
        lastBlock = reader.block.id();
        act.fold(reader);
    }

    /** The id of the last block with an act. */
    public Hash lastBlock() {
        return lastBlock;
    }

    /** Oldest first, also the closed ones. */
    public List<OpenedTab> tabs() {
        return List.copyOf(tabs.values());
    }

    public Optional<OpenedTab> tab(Pledge pledge) {
        return Optional.ofNullable(tabs.get(pledge));
    }

    /** Oldest first, also the ended ones. */
    public List<Partner> partners() {
        return sides.values().stream().map(Side::partner).toList();
    }

    public Optional<Partner> partner(Pledge pledge) {
        return Optional.ofNullable(sides.get(pledge)).map(Side::partner);
    }

    /** All payments to another ledger that this chain has. */
    public SentPayments sent(Pledge pledge) {
        Side side = sides.get(pledge);
        return side == null ? SentPayments.EMPTY : side.from(0);
    }

    private final class Reader implements PledgeAct.Cases<PledgeRegister> {
        private final Transaction transaction;
        private final BlockHeader block;
        private final boolean isInherited;

        Reader(Transaction transaction, BlockHeader block, boolean isInherited) {
            this.transaction = transaction;
            this.block = block;
            this.isInherited = isInherited;
        }

        private PledgeRegister change(PledgeAct act, Consumer<Side> change) {
            Optional.ofNullable(sides.get(act.pledge())).ifPresent(change);
            return PledgeRegister.this;
        }

        private void append(Side side, Remittance payment, String payeeName) {
            SentPayments end = side.from(side.sent.size());
            side.sent.add(new SentPayments.Sent(
                    payment,
                    payeeName,
                    end.before() + payment.amount().units(),
                    payment.after(end.previous()),
                    transaction.id(),
                    block.height(),
                    block.timeMillis()));
        }

        @Override
        public PledgeRegister openTab(PledgeAct.OpenTab act) {
            tabs.put(act.pledge(), new OpenedTab(act.pledge(), act.tab(), transaction.id(), block.timeMillis()));
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister open(PledgeAct.Open act) {
            sides.put(act.pledge(), new Side(act, block.timeMillis()));
            checkedBy =
                    Optional.ofNullable(sides.get(act.pledge())).filter(side -> side.isChecked(Partnership.Role.CHILD));
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister locate(PledgeAct.Locate act) {
            return change(act, side -> side.contact = act.contact());
        }

        @Override
        public PledgeRegister send(PledgeAct.Send act) {
            return change(act, side -> {
                append(side, act.payment(), act.payeeName());
                if (side.isChecked(Partnership.Role.PARENT)
                        && act.payment().payee().equals(transaction.sender())) {
                    side.own(PledgeAct.Choice.same(transaction.body().sender()));
                }
            });
        }

        @Override
        public PledgeRegister leave(PledgeAct.Leave act) {
            return change(act, side -> {
                side.own(act.choice());
                if (act.total() > 0) {
                    side.write(transaction, block);
                }
            });
        }

        @Override
        public PledgeRegister withdraw(PledgeAct.Withdraw act) {
            return change(act, side -> append(side, act.payment(), ""));
        }

        @Override
        public PledgeRegister follow(PledgeAct.Follow act) {
            Evidence steps = Evidence.decode(act.evidence()).orElseThrow();
            return change(
                    act, side -> side.trusted = Evidence.of(steps.charter().orElseThrow(), steps.finality()));
        }

        @Override
        public PledgeRegister report(PledgeAct.Report act) {
            long total = act.seen().status().received();
            return change(act, side -> {
                while (side.confirmed < side.sent.size()
                        && side.sent.get(side.confirmed).total() <= total) {
                    side.confirmed++;
                }
                for (Transaction each : readsAll() ? Evidence.journal(act) : List.<Transaction>of()) {
                    side.own(((PledgeAct.Leave)
                                    Payloads.pledgeAct(each.body().payload()).orElseThrow())
                            .choice());
                }
            });
        }

        /** In a fork, this act lists the outbox from its confirmed total on. */
        @Override
        public PledgeRegister giveBack(PledgeAct.Return act) {
            return change(act, side -> {
                if (isInherited) {
                    side.start = side.sent.isEmpty() ? act.batch() : side.start;
                    act.batch().payments().forEach(payment -> append(side, payment, ""));
                }
            });
        }

        @Override
        public PledgeRegister notice(PledgeAct.Notice act) {
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister settle(PledgeAct.Settle act) {
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister end(PledgeAct.End act) {
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister exit(PledgeAct.Exit act) {
            return PledgeRegister.this;
        }

        @Override
        public PledgeRegister release(PledgeAct.Release act) {
            return PledgeRegister.this;
        }
    }
}
