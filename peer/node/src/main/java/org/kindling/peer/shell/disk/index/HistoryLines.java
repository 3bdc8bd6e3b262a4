package org.kindling.peer.shell.disk.index;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.register.DuesByHand;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/**
 * Derives history lines (amounts sent and received per address) from a block. Deterministic.
 *
 * <p>Stake that is locked or withdrawn also has a line at its {@link Bond} address. Rationale: the history of a
 * validator's own address is full of rewards; unstaked amounts are easy to find among the few lines of the bond.
 */
public final class HistoryLines {
    /** Each record of files has a line at this address, which no key has. */
    public static final Address FILES =
            new Address(Hash.tagged(Domain.FILE).bytes().slice(0, Address.SIZE));

    /** One line in the history of one address. */
    record Line(Address address, HistoryLine entry) {}

    /** Amounts that left and arrived. */
    private record Flow(Amount sent, Amount received) {
        Flow plus(Flow other) {
            return new Flow(sent.plus(other.sent), received.plus(other.received));
        }
    }

    private HistoryLines() {}

    /**
     * The lines at one position of a block; none if it has no such position. The transactions are followed by the
     * reward for the block, and that by the rewards for its votes.
     *
     * @param reward units created with every block
     * @param votes rewards for the votes in the block, by receiver
     */
    static List<Line> at(BlockBytes block, int index, Amount reward, IndexedBlocks.Part<Map<Address, Amount>> votes)
            throws MalformedException {
        BlockHeader header = block.header();
        ChainPosition position = new ChainPosition(header.height(), index);
        List<Line> lines = new ArrayList<>(2);
        if (index < header.transactionCount()) {
            Optional<Transaction> transaction = Optional.of(block.transaction(index));
            for (Map.Entry<Address, Flow> flow : flows(transaction.get()).entrySet()) {
                lines.add(line(header, position, transaction, flow.getKey(), flow.getValue()));
            }
        } else if (index == header.transactionCount()) {
            Amount earned = reward.plus(block.fees());
            if (!earned.isZero()) {
                lines.add(line(header, position, Optional.empty(), header.producer(), new Flow(Amount.ZERO, earned)));
            }
        } else {
            votes.of(block).entrySet().stream()
                    .skip(index - header.transactionCount() - 1L)
                    .findFirst()
                    .ifPresent(vote -> lines.add(line(
                            header,
                            position,
                            Optional.empty(),
                            vote.getKey(),
                            new Flow(Amount.ZERO, vote.getValue()))));
        }
        return lines;
    }

    /**
     * Visits the address and position of each line of {@link #at}, in the order of the block.
     *
     * <p>Rationale: the index stores nothing else, and the amounts cost more than the positions.
     */
    static void forEachPosition(
            Block block, Amount reward, Map<Address, Amount> votes, BiConsumer<Address, ChainPosition> visitor) {
        boolean hasEarned = !reward.isZero();
        int index = 0;
        for (Transaction transaction : block.transactions()) {
            forEachAddress(transaction, new ChainPosition(block.height(), index++), visitor);
            hasEarned |= !transaction.body().fee().isZero();
        }
        if (hasEarned) {
            visitor.accept(block.header().producer(), new ChainPosition(block.height(), index));
        }
        for (Address voter : votes.keySet()) {
            visitor.accept(voter, new ChainPosition(block.height(), ++index));
        }
    }

    private static void forEachAddress(
            Transaction transaction, ChainPosition position, BiConsumer<Address, ChainPosition> visitor) {
        List<Payment> payments = Payloads.payments(transaction);
        if (payments.size() == 1 && !payments.get(0).to().equals(transaction.sender())) {
            visitor.accept(transaction.sender(), position);
            visitor.accept(payments.get(0).to(), position);
            return;
        }
        for (Address address : flows(transaction).keySet()) {
            visitor.accept(address, position);
        }
    }

    private static Line line(
            BlockHeader header, ChainPosition position, Optional<Transaction> transaction, Address address, Flow flow) {
        return new Line(address, new HistoryLine(position, header, transaction, flow.sent(), flow.received()));
    }

    private static Map<Address, Flow> flows(Transaction transaction) {
        Map<Address, Flow> flows = new LinkedHashMap<>();
        flows.put(transaction.sender(), new Flow(transaction.cost(), Amount.ZERO));
        return transaction.body().payload().fold(new PayloadFlows(transaction.sender(), flows));
    }

    /** Adds what a payload moves to the flows of a transaction. */
    private record PayloadFlows(Address sender, Map<Address, Flow> flows) implements PayloadCases<Map<Address, Flow>> {
        @Override
        public Map<Address, Flow> transfer(Payload.Transfer transfer) {
            credit(transfer.payments());
            return flows;
        }

        @Override
        public Map<Address, Flow> inscription(Payload.Inscription inscription) {
            if (BankTransfer.decode(inscription.content()).isPresent()) {
                return concern(EntryKind.PLEDGES.at());
            }
            return inscription.content().startsWith(FileRecord.PREFIX) ? concern(FILES) : flows;
        }

        @Override
        public Map<Address, Flow> notarisation(Payload.Notarisation notarisation) {
            return flows;
        }

        @Override
        public Map<Address, Flow> stake(Payload.Stake stake) {
            flows.put(Bond.of(sender, stake.validator()), new Flow(Amount.ZERO, stake.amount()));
            return flows;
        }

        @Override
        public Map<Address, Flow> unstake(Payload.Unstake unstake) {
            flows.put(Bond.of(sender, unstake.validator()), new Flow(unstake.amount(), Amount.ZERO));
            return flows;
        }

        @Override
        public Map<Address, Flow> withdrawal(Payload.Withdrawal withdrawal) {
            flows.merge(sender, new Flow(Amount.ZERO, withdrawal.amount()), Flow::plus);
            return flows;
        }

        @Override
        public Map<Address, Flow> goOn(Payload.GoOn goOn) {
            return flows;
        }

        @Override
        public Map<Address, Flow> join(Payload.Join join) {
            return registered();
        }

        @Override
        public Map<Address, Flow> changeMember(Payload.ChangeMember change) {
            return registered();
        }

        @Override
        public Map<Address, Flow> setKeys(PayloadV2.SetKeys payload) {
            return flows;
        }

        @Override
        public Map<Address, Flow> recoverKeys(PayloadV2.RecoverKeys payload) {
            return concern(Address.of(payload.recovery().content().account()));
        }

        @Override
        public Map<Address, Flow> ready(PayloadV2.Ready payload) {
            return flows;
        }

        @Override
        public Map<Address, Flow> renewSecret(PayloadV2.RenewSecret payload) {
            return flows;
        }

        @Override
        public Map<Address, Flow> rename(PayloadV2.Rename payload) {
            return registered();
        }

        @Override
        public Map<Address, Flow> inherit(PayloadV2.Inherit payload) {
            credit(payload.part().balances());
            Inheritance.Books books = payload.part().books();
            books.debts().forEach(debt -> flows.merge(debt.to(), new Flow(debt.amount(), Amount.ZERO), Flow::plus));
            if (!books.requests().isEmpty()) {
                concern(EntryKind.REQUESTS.at());
            }
            if (!books.pledges().isEmpty()) {
                concern(EntryKind.PLEDGES.at());
            }
            return payload.part().named().isEmpty() ? flows : registered();
        }

        @Override
        public Map<Address, Flow> booking(Payload.Booking payload) {
            credit(payload.payments());
            return DuesByHand.reads(payload) ? concern(EntryKind.REQUESTS.at()) : flows;
        }

        @Override
        public Map<Address, Flow> ask(Payload.Ask payload) {
            payload.shares().forEach(share -> concern(Address.of(share.payer())));
            return concern(EntryKind.REQUESTS.at());
        }

        @Override
        public Map<Address, Flow> answer(Payload.Answer payload) {
            Request request = payload.request();
            if (payload.pays()) {
                credit(List.of(new Payment(request.payee(), request.amount())));
            }
            if ((payload.action() == Payload.Answer.Action.ACCEPT && !payload.pays()) || DuesByHand.reads(payload)) {
                concern(EntryKind.REQUESTS.at());
            }
            concern(request.from());
            return concern(request.payee());
        }

        @Override
        public Map<Address, Flow> collect(Payload.Collect payload) {
            flows.merge(payload.order().from(), new Flow(payload.amount(), Amount.ZERO), Flow::plus);
            credit(List.of(new Payment(payload.order().payee(), payload.amount())));
            return DuesByHand.reads(payload) ? concern(EntryKind.REQUESTS.at()) : flows;
        }

        @Override
        public Map<Address, Flow> configure(Payload.Configure payload) {
            payload.member().map(Address::of).ifPresent(this::concern);
            return flows;
        }

        @Override
        public Map<Address, Flow> cosign(Payload.Cosign payload) {
            for (Request request : payload.requests()) {
                concern(request.from());
                concern(request.payee());
            }
            return concern(EntryKind.REQUESTS.at());
        }

        @Override
        public Map<Address, Flow> pledging(Payload.Pledging payload) {
            PledgeAct act = payload.act();
            Address pledge = act.pledge().address();
            flows.merge(pledge, new Flow(Amount.ZERO, act.deposit()), Flow::plus);
            if (act instanceof PledgeAct.Withdraw taken) {
                flows.merge(taken.payment().payer(), new Flow(taken.payment().amount(), Amount.ZERO), Flow::plus);
                credit(List.of(new Payment(pledge, taken.payment().amount())));
            }
            for (PledgeAct.Payout payout : act.payouts()) {
                flows.merge(pledge, new Flow(payout.amount(), Amount.ZERO), Flow::plus);
                credit(List.of(new Payment(payout.to(), payout.amount())));
            }
            act.tabConcerned().ifPresent(tab -> {
                concern(Address.of(tab.payer()));
                concern(tab.payee());
            });
            return concern(EntryKind.PLEDGES.at());
        }

        /** Gives an address a line, even if nothing moves. */
        private Map<Address, Flow> concern(Address address) {
            flows.putIfAbsent(address, new Flow(Amount.ZERO, Amount.ZERO));
            return flows;
        }

        private void credit(List<Payment> payments) {
            for (Payment payment : payments) {
                flows.merge(payment.to(), new Flow(Amount.ZERO, payment.amount()), Flow::plus);
            }
        }

        private Map<Address, Flow> registered() {
            return concern(EntryKind.REGISTRY.at());
        }
    }

    /** The addresses in whose histories a transaction appears. */
    public static Set<Address> addresses(Transaction transaction) {
        return flows(transaction).keySet();
    }
}
