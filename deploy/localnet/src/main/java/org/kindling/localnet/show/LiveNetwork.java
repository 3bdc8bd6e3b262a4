package org.kindling.localnet.show;

import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.load.Acceptance;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.lab.compare.Censors;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FinalityGaps;
import org.kindling.peer.shell.PeerNode;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Transaction;

/**
 * A {@link LocalNetwork} as the page shows it: its members, their payments, and what their peers report.
 *
 * <p>Changes are made by one thread; the state can be read by any.
 */
abstract class LiveNetwork implements AutoCloseable {
    /** The server and the tracker in {@link Transfers}; members are counted from 0. */
    static final int CENTRE = -1;

    /** In each network, killed ones included. */
    static final int MEMBERS_MAX = 100;

    /** One for each member, then one that adds files and has a tab, the censored one, and one for double spends. */
    static final int ACCOUNTS = MEMBERS_MAX + 3;

    private static final int CENSORED = MEMBERS_MAX + 1;

    private static final int PROMPT_BLOCKS = 5;

    /** A record is usually in the next block, but few validators may be left to make one. */
    private static final int LISTING_BLOCKS = 30;

    private final Design design;
    private final LocalNetwork network;
    private final DoubleSupplier clock;
    private final int promptSeconds;
    private final Map<Integer, Member> members = new ConcurrentSkipListMap<>();
    private final ChainWatch chain = new ChainWatch();
    private final Payments payments;
    private final DoubleSpends doubleSpends;
    private final FinalityGaps gaps = new FinalityGaps();
    private final Set<Integer> suspecting = new ConcurrentSkipListSet<>();
    private final Transfers transfers = new Transfers();
    private final ClubBar bar;
    private final CensoredPayer censored;

    /** Empty in a network of another command, whose payments are those that others submit to its peers. */
    private final Optional<PaymentLoad> load;

    private volatile Set<Integer> cutOff = Set.of();
    private volatile Optional<Delivery> delivery = Optional.empty();

    /** The last second in which a peer answered slowly or refused a payment as busy. */
    private volatile double overloadedAt = Double.NEGATIVE_INFINITY;

    /**
     * @param isOwn whether the page starts and closes the network, and lets its members pay
     * @param clock the present time of the page in seconds; 0 until all networks run
     */
    LiveNetwork(Design design, LocalNetwork network, boolean isOwn, DoubleSupplier clock) {
        this.design = design;
        this.network = network;
        this.clock = clock;
        // A payment usually takes two to three blocks to become final.
        this.promptSeconds = (int)
                Math.max(PROMPT_BLOCKS, Math.ceil(PROMPT_BLOCKS * network.spec().blockIntervalMillis() / 1_000.0));
        this.payments = new Payments(promptSeconds);
        this.doubleSpends =
                new DoubleSpends(network.spec(), network.wallet(ACCOUNTS - 1).key());
        this.bar = new ClubBar(network, network.wallet(MEMBERS_MAX));
        this.censored = new CensoredPayer(network, network.wallet(CENSORED).address());
        this.load = isOwn
                ? Optional.of(
                        new PaymentLoad(network, CENSORED + 1, Optional.of(new SplittableRandom()), new Counter()))
                : Optional.empty();
    }

    final Design design() {
        return design;
    }

    final LocalNetwork network() {
        return network;
    }

    final ChainWatch chain() {
        return chain;
    }

    final Payments payments() {
        return payments;
    }

    final ClubBar bar() {
        return bar;
    }

    final Transfers transfers() {
        return transfers;
    }

    /** The members on the far side of the split; none if there is no split. */
    final Set<Integer> cutOff() {
        return cutOff;
    }

    final Collection<Member> members() {
        return members.values();
    }

    /** Adds the member if it is new. */
    final Member member(int number) {
        return members.computeIfAbsent(number, Member::new);
    }

    // ------------------------------------------------------------------ changes

    /**
     * Starts the network with its first members.
     *
     * @param stopper ends the start early
     */
    abstract void start(int founders, Consumer<String> progress, Stopper stopper);

    /** Starts members who have an invitation, or know only the address of the server or tracker, if there is one. */
    abstract void add(List<Integer> numbers, boolean areInvited);

    /** Kills the server or tracker. */
    abstract void killServer();

    /** Kills the peers that these members run. */
    abstract void killPeersOf(List<Integer> numbers);

    /** Separates these members from all others. */
    void split(List<Integer> side) {
        cutOff = Set.copyOf(side);
    }

    /** @param chosen the members that the action adds, kills, cuts off or makes censors */
    final void perform(FailurePlan.Kind action, List<Integer> chosen) {
        int validators = Math.min(chosen.size(), network.founders());
        Censors censors = censored.censors();
        switch (action) {
            case NEWCOMERS -> add(chosen, false);
            case INVITED -> add(chosen, true);
            case KILL_SERVERS -> killServer();
            case KILL_MEMBERS -> {
                chosen.forEach(number -> member(number).setAlive(false));
                killPeersOf(chosen);
            }
            case SPLIT -> split(chosen);
            case DOUBLE_SPEND -> spendTwice();
            case LYING_TRACKER -> {
                // New members come in the way that is usual in this network.
                network.tracker().ifPresent(LocalTracker::lie);
                add(chosen, design == Design.PURE);
            }
            case CENSOR -> censored.setCensors(new Censors(validators, censors.withholding()));
            case WITHHOLD_VOTES -> censored.setCensors(new Censors(censors.omitting(), validators));
            case RESTORE -> {
                censored.setCensors(Censors.NONE);
                bar.setSelling(false);
                network.restore();
                members().forEach(member -> member.setAlive(true));
                cutOff = Set.of();
            }
        }
    }

    /** Kills the server or tracker and all members, and then lets the bar sell until they are restored. */
    final void blackOut() {
        killServer();
        perform(FailurePlan.Kind.KILL_MEMBERS, List.copyOf(members.keySet()));
        bar.setSelling(true);
    }

    // ------------------------------------------------------------------ payments

    /** Lets one member pay that runs and has joined before, or buy at the bar. The censored payer uses any peer. */
    final void payOnce() {
        bar.sell();
        List<Integer> payers = new ArrayList<>(payers().toList());
        for (int turn = 1; censored.censors().omitting() > 0 && turn <= payers.size(); turn += Censors.TURN) {
            payers.add(turn, CENSORED);
        }
        load.ifPresent(own -> own.payOnce(payers, payer -> peerOf(payer == CENSORED ? payers.get(0) : payer)));
    }

    private Stream<Integer> payers() {
        return members().stream()
                .filter(member -> member.isAlive() && member.hasJoined())
                .map(Member::number);
    }

    /** Pays the same money to a member on each side of the split; each hands its payment to the ledger that it uses. */
    private void spendTwice() {
        List<Optional<LocalPeer>> peers = Stream.of(false, true)
                .flatMap(isCutOff -> payers().filter(number -> cutOff.contains(number) == isCutOff)
                        .limit(1))
                .map(this::peerOf)
                .toList();
        load.ifPresent(own -> own.spendTwice(
                doubleSpends, network.wallet(0).key(), network.wallet(1).key(), peers));
    }

    private final class Counter implements PaymentLoad.Listener {
        @Override
        public void sending(Transaction payment) {
            payments.submitted(payment.id(), clock.getAsDouble());
            censored.submitted(payment, clock.getAsDouble());
        }

        @Override
        public void answered(PaymentLoad.Attempt attempt) {
            if (!attempt.answer().isAccepted()) {
                censored.failed(attempt.payment().id());
                payments.failed(attempt.payment().id());
            } else if (design == Design.CLIENT_SERVER && attempt.account() != CENSORED) {
                transfers.add(Transfers.Kind.PAYMENT, attempt.account(), CENTRE);
            }
            if (attempt.answer().kind() == Acceptance.Kind.BUSY) {
                overloadedAt = clock.getAsDouble();
            }
        }

        @Override
        public void unreachable() {
            payments.failed(clock.getAsDouble());
        }
    }

    // ------------------------------------------------------------------ files

    /**
     * Submits the record of the file at its origin, and waits until that peer would take the bytes.
     *
     * @return the reason of a failure
     */
    final Optional<String> list(SampleFile file) {
        try {
            RunningPeer origin = origin(file);
            KindlingClient client = peerOf(file.author()).orElseThrow().client();
            Receipt _ =
                    client.send(network.wallet(MEMBERS_MAX), fileRecord(file).inscription());
            Await.until(
                    "a block with its record",
                    Duration.ofMillis(LISTING_BLOCKS * network.spec().blockIntervalMillis()),
                    () -> !upload(origin, file, Bytes.EMPTY).equals(new FileReply.Refused(FileRefusal.UNLISTED)));
            return Optional.empty();
        } catch (IOException | StartFailed e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Gives the bytes to the origin, from which the members then fetch them.
     *
     * @param failure of {@link #list}
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    final void deliver(SampleFile file, Optional<String> failure) {
        Delivery next = new Delivery(file, clock.getAsDouble());
        delivery = Optional.of(next);
        endDownloads();
        try {
            if (failure.isPresent()) {
                next.fail(failure.get());
            } else if (upload(origin(file), file, file.bytes()) instanceof FileReply.Refused refused) {
                next.fail("the origin refuses it: " + Slug.of(refused.reason()));
            } else {
                beginDownloads(
                        next,
                        fileRecord(file).id(network.wallet(MEMBERS_MAX).key().publicKey(), file.entry()));
            }
        } catch (StartFailed e) {
            next.fail(String.valueOf(e.getMessage()));
        }
    }

    private static FileRecord.Add fileRecord(SampleFile file) {
        return new FileRecord.Add(List.of(file.entry()), Optional.empty());
    }

    private RunningPeer origin(SampleFile file) {
        return peerOf(file.author())
                .flatMap(LocalPeer::inJvm)
                .orElseThrow(() -> new StartFailed(
                        design == Design.CLIENT_SERVER ? "the server cannot be reached" : "its peer does not run"));
    }

    private static FileReply upload(RunningPeer origin, SampleFile file, Bytes bytes) {
        return Await.result(
                origin.node().files(new FileRequest.Upload(file.content(), 0, bytes)), "the origin does not answer");
    }

    /** Peers fetch each file by themselves; other members have to ask for the one with this id. */
    void beginDownloads(Delivery begun, Hash id) {}

    void endDownloads() {}

    /** Whether a server still delivers the file, and has sent less than half; on a busy machine it is late. */
    boolean isServerBeforeHalfway() {
        return false;
    }

    /** The origin is the author's peer, or else the server. */
    abstract boolean hasOrigin(SampleFile file);

    /** Kills the author of the file, and its origin. */
    void killOrigin(SampleFile file) {
        perform(FailurePlan.Kind.KILL_MEMBERS, List.of(file.author()));
    }

    final Optional<Delivery> delivery() {
        return delivery;
    }

    final Optional<Delivery.State> fileState() {
        return delivery.map(last -> last.state(members(), hasOrigin(last.file()), clock.getAsDouble()));
    }

    // ------------------------------------------------------------------ state

    /** Asks a peer. It is overloaded if the question or its events wait for a quarter of the time between blocks. */
    final <T> Future<T> ask(RunningPeer peer, Function<PeerView, T> question) {
        double asked = clock.getAsDouble();
        return peer.node().ask(question).onSuccess(answer -> {
            double now = clock.getAsDouble();
            double waitMillis = Math.max(
                    1_000 * (now - asked), (double) peer.node().vitals().eventWaitMillis());
            if (waitMillis >= network.spec().blockIntervalMillis() / 4.0) {
                overloadedAt = now;
            }
        });
    }

    /** Reports what a started peer receives, under this number. */
    final void observe(int number, LocalPeer peer) {
        PeerNode node = peer.inJvm().orElseThrow().node();
        transfers.know(node.node(), number);
        node.listen(fact -> {
            transfers.heard(number, fact);
            if (fact instanceof VotingFact.Finalised finalised) {
                gaps.reached(finalised.height().value(), clock.getAsDouble());
            } else if (fact instanceof TrackerFact.Suspected) {
                suspecting.add(number);
            } else if (load.isEmpty() && fact instanceof Fact.SubmissionSettled settled) {
                payments.submitted(settled.transaction(), clock.getAsDouble());
                if (!settled.verdict().isAccepted()) {
                    payments.failed(settled.transaction());
                }
            }
        });
    }

    /** Reads the state of all peers; completes without waiting for them. */
    abstract void read();

    /** The peer through which this member pays; empty if it reaches none. */
    abstract Optional<LocalPeer> peerOf(int member);

    /** The tip that the member knows; empty before the first. */
    abstract Optional<ChainWatch.Tip> tip(Member member);

    abstract List<PageFrame.Link> links();

    /** Whether the server or tracker runs; empty if there is none. */
    abstract Optional<Boolean> hasServer();

    /** Empty unless the members run peers. */
    abstract Optional<PageFrame.Peers> peers();

    final PageFrame.Network state() {
        Map<Member, ChainWatch.Tip> tips = new LinkedHashMap<>();
        members().forEach(member -> tip(member).ifPresent(tip -> tips.put(member, tip)));
        ChainWatch.Progress progress = chain.update(List.copyOf(tips.values()));
        double now = clock.getAsDouble();
        payments.update(progress.included(), progress.newlyFinal(), now);
        doubleSpends.update(progress);
        Map<Hash, Integer> branches = chain.branches(List.copyOf(tips.values()));
        boolean hasFinality = network.spec().voting().isOn();
        return new PageFrame.Network(
                design.shortName(),
                members().stream()
                        .map(member -> new PageFrame.MemberState(
                                member.number(),
                                member.state(),
                                member.hasJoined(),
                                Optional.ofNullable(tips.get(member)).map(tip -> branches.get(tip.block()))))
                        .toList(),
                links(),
                cutOff.stream().sorted().toList(),
                suspecting.size(),
                now - overloadedAt <= promptSeconds,
                promptSeconds,
                doubleSpends.fates(),
                hasFinality ? Optional.of((int) gaps.presentSeconds(now)) : Optional.empty(),
                hasFinality ? Optional.of((int) gaps.longestSeconds(now)) : Optional.empty(),
                peers(),
                hasServer(),
                fileState(),
                bar.state(),
                censored.update(progress.newlyFinal(), now));
    }

    /** Closes the network only if it is the page's own. */
    @Override
    public final void close() {
        bar.close();
        endDownloads();
        load.ifPresent(own -> {
            own.close();
            network.close();
        });
    }
}
