package org.kindling.bench.club;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.StatementQuery;
import org.kindling.api.member.RoleName;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.bench.Rounding;
import org.kindling.bench.ledger.ClubChain;
import org.kindling.client.Books;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.NetworkSpec;

/** One club, and the measurements of a round. They use a copy of its directory, because a join changes the ledger. */
final class BenchClub {
    private static final String PEER = "peer";
    private static final Duration HALF_YEAR = Duration.ofDays(183);

    /** In this time a peer's allowance of requests for one member is full again, as after a member's usual pause. */
    private static final long PAUSE_MILLIS = 3_500;

    private final ClubChain.Size size;
    private final ClubBench.Plan plan;
    private final NetworkSpec spec;
    private final Path work;
    private final Map<String, List<ClubBench.Figure>> figures = new LinkedHashMap<>();
    private final Consumer<String> progress;
    private int round;

    private interface Step {
        Browser.Visit run() throws IOException;
    }

    /**
     * Makes the club, unless it is in that directory already.
     *
     * @param work a new directory
     */
    BenchClub(ClubChain.Size size, ClubBench.Plan plan, Path kept, Path work, Consumer<String> progress)
            throws IOException {
        this.size = size;
        this.plan = plan;
        this.work = work;
        this.progress = progress;
        if (NetworkDirectory.readSpec(kept).isEmpty()) {
            make(kept);
        }
        this.spec = NetworkDirectory.readSpec(kept).orElseThrow();
        copy(kept, work);
        WalletFile.create(StakeNetwork.keyFile(work, 1), ClubChain.VALIDATOR);
    }

    /** The spec is written after the blocks, so an interrupted club is made again. */
    private void make(Path kept) throws IOException {
        progress.accept("making a club of " + size.members() + " members and " + size.payments() + " payments");
        deleteTree(kept.resolve(PEER));
        ClubChain chain =
                new ClubChain(size, plan.treasurer().key(), plan.member().key(), System.currentTimeMillis());
        chain.writeTo(kept.resolve(PEER), progress);
        NetworkDirectory.writeSpecIfAbsent(kept, chain.spec());
        progress.accept("building its index");
        try (ClubPeer peer = ClubPeer.start(kept.resolve(PEER), "--network", kept.toString())) {
            peer.awaitAll(size.files());
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> tree = Files.walk(directory)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    /** By the name of the work, one for each round so far. */
    Map<String, List<ClubBench.Figure>> figures() {
        return figures;
    }

    void measure(Browser browser) throws IOException {
        round++;
        long start = System.nanoTime();
        try (ClubPeer peer = ClubPeer.start(
                work.resolve(PEER),
                "--network=" + work,
                "--validator=" + StakeNetwork.keyFile(work, 1),
                "--public-listen=127.0.0.1:0")) {
            peer.awaitAll(size.files());
            note("start", ClubBench.Figure.of(1, secondsSince(start), peer.cpuSeconds()));
            useWallets(browser, peer);
            readStatement(peer);
            backUp();
            join(peer);
        }
    }

    private void useWallets(Browser browser, ClubPeer peer) throws IOException {
        String origin = peer.api()
                .call(PeerRoutes.WALLETS.at())
                .listener()
                .flatMap(WalletsAnswer.Listener::url)
                .orElseThrow();
        int year = period().since().getYear();
        long rows = rows();
        browser.restore(origin, plan.member().words());
        visit("firstOpening", 1, peer, () -> browser.open(origin));
        browser.leave();
        pause();
        visit("laterOpening", 1, peer, () -> browser.open(origin));
        pause();
        visit(
                "memberStatement",
                Math.max(1, 2 * rows / size.members()),
                peer,
                () -> browser.visit(List.of("More", "Statement"), "Statement " + year, year));
        pause();
        browser.restore(origin, plan.member().words());
        visit("firstPayment", 1, peer, () -> browser.prepareToPay(origin));
        browser.restore(origin, plan.treasurer().words());
        browser.open(origin);
        pause();
        visit("treasurerView", size.members(), peer, () -> browser.visit(List.of("Treasury", "Members"), "Members", 0));
        browser.leave();
        browser.open(origin);
        pause();
        String title = "The club’s statement";
        visit("clubStatement", rows, peer, () -> browser.visit(List.of("Treasury", title), title + " " + year, year));
        browser.leave();
    }

    /** The calendar year of half a year before the last payment. */
    private StatementQuery period() {
        long begin = spec.genesisTimeMillis();
        Instant within = Instant.ofEpochMilli(Math.max(begin, begin + size.ageMillis() - HALF_YEAR.toMillis()));
        return StatementQuery.year(within.atZone(ZoneId.systemDefault()).getYear(), ZoneId.systemDefault());
    }

    /** About so many payments are in that year. */
    private long rows() {
        long begin = spec.genesisTimeMillis();
        long millis =
                Math.min(begin + size.ageMillis(), period().endMillis()) - Math.max(begin, period().beginMillis());
        return Math.max(1, size.payments() * millis / size.ageMillis());
    }

    /** All rows, as {@code kindling statement} reads them. The operator's listener has not read the books before. */
    private void readStatement(ClubPeer peer) throws IOException {
        double before = peer.cpuSeconds();
        long start = System.nanoTime();
        int rows = Books.statement(peer.api(), period()).value().rows().size();
        note("wholeStatement", ClubBench.Figure.of(Math.max(1, rows), secondsSince(start), peer.cpuSeconds() - before));
    }

    private static void pause() {
        new Stopper().pause(PAUSE_MILLIS);
    }

    private void visit(String name, long job, ClubPeer peer, Step step) throws IOException {
        double before = peer.cpuSeconds();
        Browser.Visit visit = step.run();
        note(
                name,
                new ClubBench.Figure(
                        job,
                        visit.seconds(),
                        Optional.of(peer.cpuSeconds() - before),
                        Optional.of(visit.requests()),
                        Optional.of(visit.bytes()),
                        visit.failure()));
    }

    private void backUp() throws IOException {
        Path copy = work.resolve("backup");
        long start = System.nanoTime();
        long bytes = new PeerBackup(work.resolve(PEER))
                .copyTo(copy, Services.installed(), /* hasBulk= */ true, percent -> {})
                .bytes();
        note(
                "backup",
                new ClubBench.Figure(
                        bytes,
                        secondsSince(start),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(bytes),
                        Optional.empty()));
        deleteTree(copy);
    }

    private void join(ClubPeer peer) throws IOException {
        Capsule capsule;
        try {
            capsule = Capsule.parse(peer.api().call(PeerRoutes.CAPSULE.at()).capsule())
                    .with(ClubChain.invitation(
                            spec, plan.treasurer().key(), "Newcomer " + round, System.currentTimeMillis()));
        } catch (MalformedException e) {
            throw new IOException("the capsule of the peer cannot be read: " + e.getMessage(), e);
        }
        Path data = work.resolve("newcomer");
        long start = System.nanoTime();
        try (ClubPeer newcomer = ClubPeer.start(data, "--join", capsule.text())) {
            newcomer.await(
                    "the join",
                    status -> status.membership()
                            .filter(own -> own.role() == RoleName.MEMBER)
                            .isPresent());
            note("join", ClubBench.Figure.of(size.members(), secondsSince(start), newcomer.cpuSeconds()));
            if (plan.awaitsHistory()) {
                newcomer.awaitAll(size.files());
                note("wholeJoin", ClubBench.Figure.of(size.payments(), secondsSince(start), newcomer.cpuSeconds()));
            }
        }
        deleteTree(data);
    }

    private void note(String name, ClubBench.Figure figure) {
        figures.computeIfAbsent(name, any -> new ArrayList<>()).add(figure);
        progress.accept("round " + round + ", " + size.payments() + " payments, " + name + ": "
                + Rounding.hundredths(figure.seconds()) + " s"
                + figure.failure().map(words -> "; " + words).orElse(""));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
