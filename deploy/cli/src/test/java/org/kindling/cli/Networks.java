package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.kindling.tracker.Patience;

/** The usual test networks. Their options are those of {@code network create}. */
public final class Networks {
    private Networks() {}

    /** The private network {@code club}, whose only validator runs in this JVM as {@code me}. */
    public static TestNetwork club(Path directory, String options) throws IOException {
        return started(
                TestNetwork.found(directory, "club", "--profile private --slot 500ms " + options),
                TestNetwork::startFounder);
    }

    public static TestNetwork club(Path directory) throws IOException {
        return club(directory, "");
    }

    /** The same with any profile. It returns a second later, when the validator has made a block final. */
    static TestNetwork withOneValidator(Path directory, String options) throws IOException {
        return started(
                TestNetwork.found(directory, "club", "--slot 500ms " + options),
                club -> club.startFounder()
                        .await(
                                "a block is final",
                                status -> status.at("/finality/final/height").asLong() > 0));
    }

    /**
     * The private network {@code chess-club} in euros, which rests. Its validator {@code me} and the member
     * {@code second} run in this JVM and serve wallets.
     *
     * @param host in the URLs for wallets; it must lead to 127.0.0.1
     */
    static TestNetwork forWallets(Path directory, String host) throws Exception {
        return forWallets(directory, host, "", TestPeer::start);
    }

    /** The same with this version of the rules. */
    static TestNetwork forWalletsUnderRules(int version, Path directory, String host) throws Exception {
        return forWallets(directory, host, " --rules " + version, TestPeer::start);
    }

    /** The same with processes. */
    static TestNetwork forWalletsAsProcesses(Path directory, String host) throws Exception {
        return forWallets(directory, host, "", TestPeer::spawn);
    }

    /** The same with only the peer of this name as a process. */
    static TestNetwork forWalletsWithProcess(String name, Path directory, String host) throws Exception {
        return forWallets(directory, host, "", (peer, options) -> {
            if (peer.directory().endsWith(name)) {
                peer.spawn(options);
            } else {
                peer.start(options);
            }
        });
    }

    private interface PeerStart {
        void of(TestPeer peer, String options) throws Exception;
    }

    private static TestNetwork forWallets(Path directory, String host, String options, PeerStart start)
            throws Exception {
        String rules = "--profile private --slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2";
        return started(TestNetwork.found(directory, "chess-club", rules + options), club -> {
            start.of(club.me().servingWalletsAt(host), club.asFounder());
            TestPeer second = club.peer("second").servingWalletsAt(host);
            start.of(second, "--join " + club.me().admin("invite create").text());
            Patience.until(
                    "the second peer knows both URLs",
                    () -> second.read("/v1/wallets").path("urls").size() == 2);
            club.play("admin@me$ member rename ~/chess-club/founder.wallet Treasurer --wait final");
        });
    }

    /** The network {@code village}: a tracker, and validators of equal stake as processes, numbered from 1. */
    static TestNetwork validators(int count, Path directory, String options) throws Exception {
        return started(TestNetwork.found(directory, "village", "--validators " + count + " " + options), network -> {
            network.startTracker();
            spawnTogether(network, IntStream.rangeClosed(1, count).boxed().toList());
        });
    }

    /** The same in this JVM, except for the peers with these numbers. */
    static TestNetwork validatorsInJvm(int count, Path directory, String options, Integer... processes)
            throws Exception {
        return started(TestNetwork.found(directory, "village", "--validators " + count + " " + options), network -> {
            network.startTracker();
            spawnTogether(network, List.of(processes));
            IntStream.rangeClosed(1, count)
                    .mapToObj(network::peer)
                    .filter(peer -> !peer.isRunning())
                    .forEach(peer -> peer.start(network.entrance()));
        });
    }

    /** The same with each peer as a process in a namespace of its own. */
    static TestNetwork validators(NetworkNamespaces namespaces, int count, Path directory, String options)
            throws Exception {
        return started(TestNetwork.found(directory, "village", "--validators " + count + " " + options), network -> {
            network.spreadOver(namespaces);
            network.spawnTracker();
            spawnTogether(network, IntStream.rangeClosed(1, count).boxed().toList());
        });
    }

    /** Starts these peers at the same time, with the options of a first start. */
    static void spawnTogether(TestNetwork network, List<Integer> numbers) throws Exception {
        for (int number : numbers) {
            network.peer(number).launch(List.of(), network.entrance());
        }
        for (int number : numbers) {
            network.peer(number).process().ready();
        }
    }

    /** The network {@code hamlet} with proof of work and one {@link DevAccount}. Nothing runs yet. */
    public static TestNetwork mined(Path directory) {
        return TestNetwork.found(
                directory, "hamlet", "--consensus pow --interval 1 --half-life 60 --rules 1 --dev-accounts 1");
    }

    private interface Start<X extends Exception> {
        void of(TestNetwork network) throws X;
    }

    /** Leaves nothing running if the start fails. */
    private static <X extends Exception> TestNetwork started(TestNetwork network, Start<X> start) throws X {
        boolean isStarted = false;
        try {
            start.of(network);
            isStarted = true;
            return network;
        } finally {
            if (!isStarted) {
                network.close();
            }
        }
    }
}
