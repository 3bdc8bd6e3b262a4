package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Evidence;

/** Traffic is what the peer with the first URL of its ledger receives; disk is the size of the blocks. */
public final class LedgersDivideLoad extends Scenario {
    private static final int PAYMENTS_A_SECOND = 20;
    private static final int FOREIGN_ONE_IN = 10;
    private static final Duration TICK = Duration.ofMillis(1_000 / PAYMENTS_A_SECOND);
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration MEASURED = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Amount LIMIT = Amount.of(1_000_000);
    private static final double GROWTH_MAX = 1.5;
    private static final int CLAIM_BYTES_MAX = 4_000;
    private static final int SLOTS_TO_FINAL_MAX = 10;

    private final List<Integer> sizes;

    public LedgersDivideLoad() {
        this(List.of(2, 4, 8));
    }

    /** @param sizes the numbers of ledgers that are compared with one */
    public LedgersDivideLoad(List<Integer> sizes) {
        super(
                "ledgers-divide-load",
                4,
                "Up to eight ledgers that are all partners take 20 payments a second each, a tenth of them foreign;"
                        + " the payments grow with the ledgers, and a peer's traffic and disk by at most a half.");
        this.sizes = List.copyOf(sizes);
    }

    /** The payments are those of all ledgers; bytes are the mean over the ledgers. All are per second. */
    private record Load(double payments, double trafficBytes, double letterBytes, double diskBytes) {}

    private record Link(RunningClub from, RunningClub to, Pledge pledge) {}

    @Override
    public void execute(ScenarioRun run) {
        Load alone = new Federation(run, 1).measure();
        run.measure("paymentsASecondOf1", alone.payments());
        run.measure("trafficBytesASecondOf1", alone.trafficBytes());
        run.measure("diskBytesASecondOf1", alone.diskBytes());
        for (int size : sizes) {
            Load load = new Federation(run, size).measure();
            double payments = load.payments() / alone.payments();
            double traffic = load.trafficBytes() / alone.trafficBytes();
            double disk = load.diskBytes() / alone.diskBytes();
            run.measure("paymentsTimesOf" + size, payments);
            run.measure("trafficTimesOf" + size, traffic);
            run.measure("letterBytesASecondOf" + size, load.letterBytes());
            run.measure("diskTimesOf" + size, disk);
            run.expect(payments >= 0.98 * size, size + " ledgers take only " + payments + " times the payments");
            run.expect(traffic <= GROWTH_MAX, "with " + size + " ledgers a peer has " + traffic + " times the traffic");
            run.expect(disk <= GROWTH_MAX, "with " + size + " ledgers a peer needs " + disk + " times the disk");
        }
    }

    /** Ledgers of which each is a partner of each other. */
    private static final class Federation {
        private final ScenarioRun run;
        private final Lockstep lockstep = new Lockstep(TICK, LabMail.reliable());
        private final List<RunningClub> clubs = new ArrayList<>();
        private final List<Link> links = new ArrayList<>();
        private final SplittableRandom random;
        private long messageBytes;
        private int rounds;

        Federation(ScenarioRun run, int size) {
            this.run = run;
            this.random = run.simulation().random().stream("load", size);
            for (int i = 0; i < size; i++) {
                RunningClub club = new RunningClub(run, lockstep, i, run.founders(), run.founders());
                clubs.add(club);
                club.run().simulation().addListener(new StepListener() {
                    @Override
                    public void stepped(ObservedStep step) {
                        if (step.peer().index() == 0 && step.event() instanceof Event.MessageReceived received) {
                            messageBytes += received.sizeBytes();
                        }
                    }
                });
            }
        }

        Load measure() {
            found();
            links.stream().limit(1).forEach(this::measureLonePayment);
            load(WARM_UP);
            List<Long> from = heights();
            long letters = -letterBytes();
            long messages = -messageBytes;
            load(MEASURED);
            letters += letterBytes();
            messages += messageBytes;
            List<Long> to = heights();
            // What is not final by then does not count.
            lockstep.run(RunningClub.SLOT.multipliedBy(SLOTS_TO_FINAL_MAX));
            List<Block> blocks = IntStream.range(0, clubs.size())
                    .boxed()
                    .flatMap(i -> SimulatedLedger.finalBlocks(clubs.get(i).peer()).stream()
                            .limit(to.get(i))
                            .skip(from.get(i)))
                    .toList();
            finish(blocks);
            double seconds = ScenarioRun.seconds(MEASURED);
            double each = seconds * clubs.size();
            return new Load(
                    transactions(blocks)
                                    .filter(any -> !any.body().payload().isFree())
                                    .count()
                            / seconds,
                    (messages + letters) / each,
                    letters / each,
                    blocks.stream().mapToLong(Block::sizeBytes).sum() / each);
        }

        private void found() {
            await(() -> clubs.stream().allMatch(club -> club.run().components() == 1), "the peers do not link");
            for (RunningClub club : clubs) {
                List<Payment> shares = club.run().participants().owners().stream()
                        .filter(owner -> !owner.equals(club.treasury()))
                        .map(owner -> new Payment(Address.of(owner.publicKey()), LIMIT))
                        .toList();
                club.send(club.treasury(), new Payload.Transfer(shares, Optional.empty()));
            }
            settle();
            for (int i = 0; i < clubs.size(); i++) {
                for (RunningClub other : clubs.subList(0, i)) {
                    link(clubs.get(i), other);
                }
            }
            await(
                    () -> links.stream()
                            .allMatch(link -> link.from().side(link.pledge()).stage() == Partnership.Stage.OPEN),
                    "the partnerships do not open");
            lockstep.run(PATIENCE);
        }

        private void link(RunningClub one, RunningClub other) {
            Duration notice = Duration.ofMillis(Partnership.NOTICE_MILLIS);
            Pledge pledge = one.open(other, LIMIT, notice, text -> text.accept(one.charter(), "other"));
            other.open(one, LIMIT, notice, text -> text.accept(other.charter(), "one"));
            links.add(new Link(one, other, pledge));
            links.add(new Link(other, one, pledge));
        }

        /** From its submission in ledgers that rest. */
        private void measureLonePayment(Link link) {
            Duration from = lockstep.elapsed();
            link.from()
                    .pay(
                            link.from().treasury(),
                            link.pledge(),
                            Address.of(link.to().treasury().publicKey()),
                            1,
                            "");
            Address entry = Evidence.statusOf(link.pledge());
            await(
                    () -> link.to().view().prove(List.of(entry)).stream()
                            .flatMap(proof -> proof
                                    .accounts()
                                    .get(0)
                                    .verify(proof.header().stateRoot())
                                    .stream())
                            .anyMatch(status ->
                                    Partnership.Status.of(status.nonce()).received() > 0),
                    "a lone payment does not arrive");
            run.measure(
                    "lonePaymentSecondsOf" + clubs.size(),
                    ScenarioRun.seconds(lockstep.elapsed().minus(from)));
            int bytes = claimBytesMax(SimulatedLedger.finalBlocks(link.to().peer()));
            run.measure("loneClaimBytesOf" + clubs.size(), bytes);
            run.expect(bytes <= CLAIM_BYTES_MAX, "the claim of one payment has " + bytes + " bytes");
        }

        private void load(Duration time) {
            for (long left = time.dividedBy(TICK); left > 0; left--) {
                rounds++;
                clubs.forEach(this::payOnce);
                lockstep.run(TICK);
            }
        }

        /** Each member uses its own peer. */
        private void payOnce(RunningClub club) {
            int member = random.nextInt(run.founders());
            KeyPair payer = club.run().participants().owners().get(member);
            Address payee = Address.of(club.run()
                    .participants()
                    .owners()
                    .get((member + 1) % run.founders())
                    .publicKey());
            List<Link> own =
                    links.stream().filter(link -> link.from().equals(club)).toList();
            Payload payload = Payload.Transfer.to(payee, Amount.of(1));
            if (rounds % FOREIGN_ONE_IN == 0 && !own.isEmpty()) {
                Link link = own.get(random.nextInt(own.size()));
                Remittance payment = new Remittance(
                        Address.of(payer.publicKey()),
                        "",
                        Address.of(link.to().treasury().publicKey()),
                        Amount.of(1),
                        "");
                payload = Payload.Pledging.of(new PledgeAct.Send(link.pledge(), payment, ""));
            }
            club.send(club.ledger().running().get(member), payer, payload);
        }

        private void finish(List<Block> measured) {
            if (!links.isEmpty()) {
                run.measure("claimBytesMaxOf" + clubs.size(), claimBytesMax(measured));
            }
            lockstep.run(RunningClub.SLOT.multipliedBy(3));
            await(
                    () -> links.stream()
                            .allMatch(link -> link.from().side(link.pledge()).sent()
                                    == link.to().side(link.pledge()).received()),
                    "foreign payments do not arrive");
            clubs.forEach(club -> club.reportTo(run));
        }

        private static int claimBytesMax(List<Block> blocks) {
            return transactions(blocks)
                    .filter(any -> Payloads.pledgeAct(any.body().payload()).orElse(null) instanceof PledgeAct.Report)
                    .mapToInt(Transaction::sizeBytes)
                    .max()
                    .orElse(0);
        }

        private static Stream<Transaction> transactions(List<Block> blocks) {
            return blocks.stream().flatMap(block -> block.transactions().stream());
        }

        private long letterBytes() {
            return clubs.stream()
                    .mapToLong(club -> lockstep.mail().bytesTo(club.peer()))
                    .sum();
        }

        /** Of the heads. Rationale: final heights rise in jumps, which would change the length of the window. */
        private List<Long> heights() {
            return clubs.stream()
                    .map(club -> club.view().head().height().value())
                    .toList();
        }

        private void settle() {
            lockstep.run(RunningClub.SLOT.multipliedBy(2));
            await(() -> clubs.stream().allMatch(RunningClub::rests), "a ledger does not come to rest");
        }

        private void await(BooleanSupplier condition, String otherwise) {
            run.expect(lockstep.await(condition, PATIENCE), otherwise);
        }
    }
}
