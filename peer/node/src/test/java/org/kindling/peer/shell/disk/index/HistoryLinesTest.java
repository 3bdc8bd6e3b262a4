package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;

final class HistoryLinesTest {
    private static final Address PAYER = TestBlocks.person(1);
    private static final Address PAYEE = TestBlocks.person(2);
    private static final Address PRODUCER = TestBlocks.person(5);

    @Test
    void thePayerSendsAmountAndFeeAndEveryPayeeGetsOneLine() {
        Transaction payment = TestBlocks.transaction(
                1, new Payload.Transfer(List.of(to(PAYEE, 10), to(TestBlocks.person(3), 4), to(PAYEE, 1))));

        List<HistoryLines.Line> lines = lines(Amount.ZERO, payment);

        assertThat(lines)
                .containsExactly(
                        line(PAYER, 0, payment, 17, 0),
                        line(PAYEE, 0, payment, 0, 11),
                        line(TestBlocks.person(3), 0, payment, 0, 4),
                        reward(1, 2, payment));
    }

    @Test
    void aPaymentToTheSenderHasBothAmountsInOneLine() {
        Transaction payment = TestBlocks.transaction(1, new Payload.Transfer(List.of(to(PAYER, 10))));

        assertThat(lines(Amount.ZERO, payment)).first().isEqualTo(line(PAYER, 0, payment, 12, 10));
    }

    @Test
    void aRecordCostsItsFee() {
        Transaction record = TestBlocks.transaction(1, new Payload.Inscription(Bytes.of((byte) 1)));

        assertThat(lines(Amount.ZERO, record)).first().isEqualTo(line(PAYER, 0, record, 2, 0));
    }

    @Test
    void stakeAndUnstakeHaveALineAtTheBond() {
        PublicKey validator = PublicKey.of(new byte[PublicKey.SIZE]);
        Transaction stake = TestBlocks.transaction(1, new Payload.Stake(validator, Amount.of(10)));
        Transaction unstake = TestBlocks.transaction(1, new Payload.Unstake(validator, Amount.of(4)));

        assertThat(lines(Amount.ZERO, stake))
                .startsWith(line(PAYER, 0, stake, 12, 0), line(Bond.of(PAYER, validator), 0, stake, 0, 10));
        assertThat(lines(Amount.ZERO, unstake))
                .startsWith(line(PAYER, 0, unstake, 2, 0), line(Bond.of(PAYER, validator), 0, unstake, 4, 0));
    }

    @Test
    void theProducerGetsRewardAndFeesInOneLineOfItsOwn() {
        Transaction first = TestBlocks.transaction(1);
        Transaction second = TestBlocks.transaction(2);

        assertThat(lines(Amount.of(50), first, second)).last().isEqualTo(reward(2, 54, first, second));
        assertThat(lines(Amount.ZERO)).isEmpty();
    }

    @Test
    void theIndexGetsTheAddressAndPositionOfEveryLine() {
        Block full = block(
                TestBlocks.transaction(1, new Payload.Transfer(List.of(to(PAYEE, 10)))),
                TestBlocks.transaction(1, new Payload.Transfer(List.of(to(PAYER, 10)))),
                TestBlocks.transaction(1, new Payload.Transfer(List.of(to(PAYEE, 1), to(PRODUCER, 4), to(PAYEE, 1)))),
                TestBlocks.transaction(1, new Payload.Inscription(Bytes.of((byte) 1))),
                TestBlocks.transaction(1, new Payload.Stake(PublicKey.of(new byte[PublicKey.SIZE]), Amount.of(10))));
        Map<Address, Amount> votes = Map.of(PAYEE, Amount.of(1), PRODUCER, Amount.of(2));

        for (Block block : List.of(full, block())) {
            for (Amount reward : List.of(Amount.ZERO, Amount.of(50))) {
                List<Tuple> visited = new ArrayList<>();
                HistoryLines.forEachPosition(block, reward, votes, (address, at) -> visited.add(tuple(address, at)));

                assertThat(all(block, reward, votes))
                        .extracting(
                                HistoryLines.Line::address, line -> line.entry().position())
                        .isEqualTo(visited);
            }
        }
    }

    private static Payment to(Address payee, long amount) {
        return new Payment(payee, Amount.of(amount));
    }

    private static Block block(Transaction... transactions) {
        return TestBlocks.block(TestBlocks.GENESIS, 1, 5, List.of(transactions));
    }

    private static List<HistoryLines.Line> lines(Amount reward, Transaction... transactions) {
        return all(block(transactions), reward, Map.of());
    }

    /** The lines at all positions of a block, and at one more. */
    static List<HistoryLines.Line> all(Block block, Amount reward, Map<Address, Amount> votes) {
        try {
            BlockBytes bytes = BlockBytes.of(LedgerCodec.encode(block));
            List<HistoryLines.Line> lines = new ArrayList<>();
            for (int index = 0; index <= block.transactions().size() + votes.size() + 1; index++) {
                lines.addAll(HistoryLines.at(bytes, index, reward, any -> votes));
            }
            return lines;
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    private static HistoryLines.Line line(Address who, int index, Transaction only, long sent, long received) {
        return new HistoryLines.Line(
                who,
                new HistoryLine(
                        new ChainPosition(Height.of(1), index),
                        block(only).header(),
                        Optional.of(only),
                        Amount.of(sent),
                        Amount.of(received)));
    }

    private static HistoryLines.Line reward(int index, long amount, Transaction... transactions) {
        Block block = block(transactions);
        return new HistoryLines.Line(
                PRODUCER,
                new HistoryLine(
                        new ChainPosition(Height.of(1), index),
                        block.header(),
                        Optional.empty(),
                        Amount.ZERO,
                        Amount.of(amount)));
    }
}
