package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.kindling.api.PeerRoutes;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.partner.Partners;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.PartnerClubs;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * Times single payments from one club to another, from the call of the Java client until the payee's balance is final
 * at the partner. Both clubs run in this process, each with one validator.
 */
public final class PartnersBench {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 10;

    private final int payments;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();

    /**
     * The figures.
     *
     * @param outOfRestMillis both ledgers rest before the payment
     * @param awakeMillis it follows the arrival of another one within a slot
     * @param claimBytes of the transactions that pay and confirm, in both ledgers
     */
    public record Result(int payments, Spread outOfRestMillis, Spread awakeMillis, Spread claimBytes) {}

    public record Spread(long median, long worst) {
        static Spread of(List<Double> values) {
            Distribution all = new Distribution(values);
            return new Spread(Math.round(all.median()), Math.round(all.max()));
        }
    }

    /**
     * @param payments of each of the two kinds
     * @param directory for the data of both clubs; not deleted
     */
    public PartnersBench(int payments, Path directory, Consumer<String> progress) {
        this.payments = payments;
        this.directory = directory;
        this.progress = progress;
    }

    public Result run() {
        try (PartnerClubs both = new PartnerClubs()) {
            both.start(
                    new PartnerClubs.Plan(directory, 2, 1, PartnerClubs.SLOT_MILLIS, UnaryOperator.identity()),
                    progress,
                    stopper);
            List<LocalNetwork> clubs = both.clubs();
            // The first payment loads classes.
            double _ = pay(clubs.get(0), clubs.get(1), 0);
            List<Double> outOfRest = new ArrayList<>();
            List<Double> awake = new ArrayList<>();
            for (int i = 0; i < payments; i++) {
                if (i % 5 == 0) {
                    progress.accept("timing payment " + (i + 1) + " of " + payments);
                }
                Await.until(
                        "both ledgers to rest", PATIENCE, () -> clubs.stream().allMatch(PartnersBench::isResting));
                long moment = i * PartnerClubs.SLOT_MILLIS / payments;
                outOfRest.add(pay(clubs.get(0), clubs.get(1), moment));
                awake.add(pay(clubs.get(0), clubs.get(1), moment));
            }
            List<Double> bytes = clubs.stream()
                    .flatMap(club -> Pledgings.of(club, PledgeAct.Report.class::isInstance).stream())
                    .map(claim -> (double) LedgerCodec.encode(claim).length)
                    .toList();
            return new Result(payments, Spread.of(outOfRest), Spread.of(awake), Spread.of(bytes));
        } catch (IOException e) {
            throw new StartFailed("a payment failed: " + e.getMessage(), e);
        }
    }

    private static boolean isResting(LocalNetwork club) {
        return PartnerClubs.ask(club, view -> view.rules().isResting())
                && club.peer(0)
                        .read(PeerRoutes.PARTNERS.at())
                        .filter(answer -> answer.partners().get(0).underWay() == 0)
                        .isPresent();
    }

    /**
     * @param momentMillis within a slot at which it begins
     * @return milliseconds
     */
    private double pay(LocalNetwork from, LocalNetwork to, long momentMillis) throws IOException {
        Wallet payer = from.wallet(1);
        Address payee = to.wallet(2).address();
        KindlingClient client = from.peer(0).client();
        Payload payment = Partners.of(client.peer())
                .pay(
                        payer.address(),
                        payee.text(to.spec().addressPrefix()) + "@" + to.spec().name(),
                        1,
                        "");
        long before = PartnerClubs.ask(to, view -> view.account(payee).balance().units());
        stopper.pause(Math.floorMod(momentMillis - System.currentTimeMillis(), PartnerClubs.SLOT_MILLIS));
        long start = System.nanoTime();
        Receipt _ = client.send(payer, payment);
        while (finalBalance(to, payee) <= before) {
            if (stopper.pause(POLL_MILLIS) || System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new StartFailed("a payment has not arrived at the partner");
            }
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static long finalBalance(LocalNetwork club, Address account) {
        return PartnerClubs.ask(club, view -> view.prove(List.of(account)))
                .flatMap(proof -> proof.accounts().get(0).verify(proof.header().stateRoot()))
                .map(proven -> proven.balance().units())
                .orElse(0L);
    }
}
