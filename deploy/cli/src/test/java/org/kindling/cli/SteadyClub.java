package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Patience;

/**
 * Members use dues, files, a tab, a partner and a topic, whatever happens to the peers. Each activity has its own
 * wallet and thread, and takes the next peer in each round. A command that fails is typed again until it succeeds, and
 * must take effect exactly once.
 */
final class SteadyClub implements AutoCloseable {
    private static final List<String> MEMBERS = List.of("payer", "author", "guest", "bar", "traveller", "poster");
    private static final Duration ROUND_PAUSE = Duration.ofSeconds(8);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    /** Several faults in a row can hit the same peer. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(10);

    private static final int PERIODS = 3;
    private static final int FILE_BYTES_MAX = 300_000;
    private static final long EURO = 100;

    private enum Activity {
        DUES,
        FILES,
        CHEQUES,
        PARTNER_PAYMENTS,
        POSTS
    }

    private final TestNetwork club;
    private final TestNetwork partner;
    private final int peers;
    private final LocalDate today = LocalDate.now(ZoneId.systemDefault());
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Activity, Future<Integer>> rounds = new EnumMap<>(Activity.class);

    /** Starts at the peers 1 to {@code peers}. Both networks count in euros, and the partner runs as {@code me}. */
    SteadyClub(TestNetwork club, int peers, TestNetwork partner) throws IOException {
        this.club = club;
        this.partner = partner;
        this.peers = peers;
        club.play("peer-1$ treasury adopt %s --wait final", club.founder());
        admitMembers();
        addPartner();
        club.play("""
                peer-1$ tab open ~/guest.wallet --with ~/bar.wallet=100000 --until %s
                peer-1$ tab settle ~/bar.wallet
                """, today.plusDays(30));
        for (Activity activity : Activity.values()) {
            rounds.put(activity, threads.submit(() -> repeat(activity)));
        }
    }

    private void admitMembers() {
        for (String name : MEMBERS) {
            club.run("wallet new ~/%s.wallet", name).ok();
            CommandOutput.onceCaughtUp(() ->
                            club.peer(1).admin("member promote ~/%s.wallet --role member --wait available:1", name))
                    .ok();
            club.play("peer-1$ treasury deposit %s --to ~/%s.wallet=200000", club.founder(), name);
        }
    }

    private void addPartner() throws IOException {
        partner.me().serveWallets();
        String offer = partner.me().run("partner offer --limit 100000").text();
        String reply = club.peer(1)
                .run("partner add other %s %s --limit 100000", club.founder(), offer)
                .text();
        partner.play("me$ partner add other %s %s --limit 100000", partner.founder(), reply);
        for (TestPeer side : List.of(club.peer(1), partner.me())) {
            Patience.until(
                    "the partnership is open at " + side,
                    () -> side.run("partner list").out().contains("partner, open"));
        }
    }

    // ------------------------------------------------------------------ rounds

    /** Returns the number of rounds, all of which are complete. */
    private int repeat(Activity activity) throws IOException, InterruptedException {
        int round = 0;
        do {
            round++;
            TestPeer peer = club.peer(1 + round % peers);
            switch (activity) {
                case DUES -> agreeToDues(peer, round);
                case FILES -> addFile(peer, round);
                case CHEQUES -> buy(peer, round);
                case PARTNER_PAYMENTS -> payBothWays(peer, round);
                case POSTS -> type(peer, "topic post ~/poster.wallet news %s --id %s", round, round);
            }
        } while (!stopped.await(ROUND_PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        return round;
    }

    /** All periods have begun, so the validators collect them at once. */
    private void agreeToDues(TestPeer peer, int round) throws IOException {
        type(
                peer,
                "dues set %s 1 ~/payer.wallet --every year --first %s --last %s --category c%s --reference dues-%s"
                        + " --wait final",
                club.founder(),
                today.minusYears(PERIODS - 1).minusDays(2),
                today.plusDays(30),
                round,
                round);
        Patience.within(COMMAND_LIMIT).until("the dues of round " + round + " are listed", () -> {
            for (JsonNode order : type(peer, "request list --json").json().findParents("reference")) {
                if (order.path("reference").asText().equals("dues-" + round)) {
                    type(
                            peer,
                            "request pay ~/payer.wallet %s --wait final",
                            order.path("id").asText());
                    return true;
                }
            }
            return false;
        });
    }

    private void addFile(TestPeer peer, int round) throws IOException {
        Path file = Files.write(club.directory().resolve("file-" + round), content(round));
        type(peer, "file add ~/author.wallet %s --copies 2 --wait final", file);
    }

    private static byte[] content(int round) {
        SplittableRandom random = new SplittableRandom(round);
        byte[] bytes = new byte[random.nextInt(1, FILE_BYTES_MAX)];
        random.nextBytes(bytes);
        return bytes;
    }

    private void buy(TestPeer peer, int round) throws IOException {
        String cheque = club.run("tab pay ~/guest.wallet %s=%s", address(club, "bar.wallet"), price(round))
                .text();
        club.run("tab accept ~/bar.wallet %s --price %s", cheque, price(round)).ok();
        type(peer, "tab settle ~/bar.wallet");
    }

    private static int price(int round) {
        return 1 + round % 7;
    }

    private void payBothWays(TestPeer peer, int round) throws IOException {
        type(peer, "wallet send ~/traveller.wallet --to treasury@other=3 --reference there-%s --wait final", round);
        type(
                partner.me(),
                "wallet send %s --to %s@other=2 --reference back-%s --wait final",
                partner.founder(),
                address(club, "traveller.wallet"),
                round);
    }

    /** Types a command until it succeeds, and prints each different failure. */
    private static CommandOutput type(TestPeer peer, String line, Object... values) throws IOException {
        long end = System.nanoTime() + COMMAND_LIMIT.toNanos();
        Set<String> failures = new HashSet<>();
        while (true) {
            CommandOutput output = peer.run(line, values);
            if (output.exitCode() == 0 || System.nanoTime() > end) {
                return output.ok();
            }
            if (failures.add(output.err())) {
                System.out.print(peer + ": '" + line + "' ended with " + output.exitCode() + ": " + output.err());
            }
            Wait.pause(RETRY_PAUSE);
        }
    }

    /** Throws the failure of an activity that has ended. */
    void assertRunning() throws Exception {
        for (Future<Integer> activity : rounds.values()) {
            if (activity.isDone()) {
                activity.get();
            }
        }
    }

    /** Completes the present rounds, and prints how many there were. */
    void finish() throws Exception {
        stopped.countDown();
        for (Activity activity : Activity.values()) {
            System.out.println(count(activity) + " rounds of " + activity);
        }
    }

    private int count(Activity activity) throws Exception {
        return Objects.requireNonNull(rounds.get(activity)).get();
    }

    // ------------------------------------------------------------------ checks

    /** After {@link #finish}, and while no other payments are made. */
    void tookEffectOnceAt(TestPeer peer) throws Exception {
        isPaid(peer, address(club, "payer.wallet"), "dues-", count(Activity.DUES), PERIODS * EURO);
        chequesAreSettled(peer);
        partnersAgree(peer);
        filesAreWhole(peer);
        topicIsComplete(peer);
        supplyAddsUp(club, peer);
        supplyAddsUp(partner, partner.me());
    }

    /** The account has moved this amount with the reference of each round, and nothing else with that prefix. */
    private static void isPaid(TestPeer peer, String account, String prefix, int count, long units) throws IOException {
        Map<String, Long> expected = new TreeMap<>();
        IntStream.rangeClosed(1, count).forEach(round -> expected.put(prefix + round, units));
        Map<String, Long> paid = new TreeMap<>();
        Patience.until(peer + " has the payments " + prefix + "1 to " + count, () -> {
            paid.clear();
            for (JsonNode movement : movements(peer, account)) {
                String reference = movement.path("reference").asText();
                if (reference.startsWith(prefix)) {
                    paid.merge(reference, movement.path("amount").asLong(), Long::sum);
                }
            }
            return paid.values().stream().mapToLong(Long::longValue).sum() >= count * units;
        });
        assertThat(paid).as("payments at %s", peer).isEqualTo(expected);
    }

    private void chequesAreSettled(TestPeer peer) throws Exception {
        String treasury = address(club, club.founder());
        assertThat(movements(peer, address(club, "bar.wallet")))
                .as("what the bar has received of its tab, at %s", peer)
                .filteredOn(movement -> !movement.path("payer").asText().equals(treasury))
                .map(movement -> movement.path("amount").asLong())
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, count(Activity.CHEQUES))
                        .mapToObj(round -> price(round) * EURO)
                        .toList());
    }

    private void partnersAgree(TestPeer peer) throws Exception {
        int count = count(Activity.PARTNER_PAYMENTS);
        for (TestPeer side : List.of(peer, partner.me())) {
            boolean isClub = side.equals(peer);
            String account = isClub ? address(club, "traveller.wallet") : address(partner, partner.founder());
            isPaid(side, account, "there-", count, 3 * EURO);
            isPaid(side, account, "back-", count, 2 * EURO);
            Patience.until(
                    "nothing is under way at " + side,
                    () -> side.read("/v1/partners/other").path("underWay").asLong() == 0);
            assertThat(side.read("/v1/partners/other").path("owed").asLong())
                    .as("owed to the partner, at %s", side)
                    .isEqualTo((isClub ? count : -count) * EURO);
        }
    }

    private void filesAreWhole(TestPeer peer) throws Exception {
        Path saved = club.directory().resolve("saved-at-" + peer);
        type(peer, "file get --all --to %s", saved);
        assertThat(peer.run("file list --json").json().findValues("sha256"))
                .as("files listed at %s", peer)
                .hasSize(count(Activity.FILES));
        for (int round = 1; round <= count(Activity.FILES); round++) {
            assertThat(saved.resolve("file-" + round)).hasBinaryContent(content(round));
        }
    }

    private void topicIsComplete(TestPeer peer) throws Exception {
        List<JsonNode> posts = new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(type(peer, "topic read news --json").text())
                .readAll();
        assertThat(posts)
                .as("numbers and texts of the posts at %s", peer)
                .map(post -> post.path("number") + " " + post.path("text").asText())
                .isEqualTo(IntStream.rangeClosed(1, count(Activity.POSTS))
                        .mapToObj(round -> round + " " + round)
                        .toList());
    }

    /** There are no rewards, so members and pledges together hold what the first accounts had. */
    private static void supplyAddsUp(TestNetwork network, TestPeer peer) throws IOException {
        NetworkSpec spec = network.spec();
        Set<String> accounts = new HashSet<>();
        for (String list : List.of("/v1/members", "/v1/tabs", "/v1/partners")) {
            accounts.addAll(peer.read(list).findValuesAsText("address"));
        }
        long total = 0;
        for (String account : accounts) {
            total += peer.read("/v1/accounts/" + account).path("balance").asLong();
        }
        assertThat(total)
                .as("units of %s at %s", spec.name(), peer)
                .isEqualTo(spec.genesisSupply().units() - spec.voting().stake().units());
    }

    private static List<JsonNode> movements(TestPeer peer, String account) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        String before = "";
        do {
            JsonNode page = peer.read("/v1/accounts/" + account + "/history?kind=transaction" + before);
            page.path("lines").forEach(line -> line.path("movements").forEach(all::add));
            before = page.has("next") ? "&before=" + page.path("next").asText() : "";
        } while (!before.isEmpty());
        return all;
    }

    private static String address(TestNetwork network, String wallet) {
        return Address.of(network.keyPair(wallet).publicKey())
                .text(network.spec().addressPrefix());
    }

    @Override
    public void close() throws InterruptedException {
        stopped.countDown();
        threads.shutdownNow();
        assertThat(threads.awaitTermination(COMMAND_LIMIT.toMillis(), TimeUnit.MILLISECONDS))
                .as("the activities have ended")
                .isTrue();
    }
}
