package org.kindling.localnet;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.MachineShare;
import org.kindling.localnet.process.PeerMemory;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.GenesisInvitation;
import org.kindling.localnet.spec.MemberNetwork;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.shell.Facilities;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.MembershipRules;

/** The settings of a {@link LocalNetwork}. */
public final class LocalNetworkBuilder {
    private static final Height LAST_JOIN = Height.of(1_000_000_000);

    private final Path directory;
    private int peers = 4;
    private String name = "local";
    private int accounts = 4;
    private Duration slot = Duration.ofMillis(500);
    private Optional<NetworkSpec> spec = Optional.empty();
    private boolean isPrivate;
    private boolean hasLatestRules;
    private boolean hasTracker = true;
    private boolean isProcesses;
    private Optional<Limits> limits = Optional.empty();
    private FileSettings files = FileSettings.STANDARD;
    private String host = "127.0.0.1";
    private OptionalInt firstAtHome = OptionalInt.empty();
    private Optional<Facilities> sharedFacilities = Optional.empty();
    private Function<Path, KeyPair> keyReader = WalletFile::read;
    private Consumer<String> exits = message -> {};

    /** The settings, once the directory has its network. */
    record Plan(
            Path directory,
            NetworkSpec spec,
            int peers,
            boolean hasTracker,
            boolean isProcesses,
            Limits limits,
            FileSettings files,
            String host,
            OptionalInt firstAtHome,
            Optional<Facilities> sharedFacilities,
            Function<Path, KeyPair> keyReader,
            Consumer<String> exits) {
        boolean isAtHome(int peer) {
            return firstAtHome.isPresent() && peer >= firstAtHome.getAsInt();
        }

        /** Adds an invitation to the capsule of a peer, if the first development account is an administrator. */
        Optional<Capsule> admitting(Optional<Capsule> capsule) {
            KeyPair admin = DevKeys.key(spec.name(), 0);
            if (!spec.membership().admins().contains(admin.publicKey())
                    || capsule.flatMap(Capsule::invitation).isPresent()) {
                return capsule;
            }
            Capsule own = new GenesisInvitation(1, LAST_JOIN, "").of(spec, admin, List.of());
            return Optional.of(
                    capsule.flatMap(given -> own.invitation().map(given::with)).orElse(own));
        }
    }

    LocalNetworkBuilder(Path directory) {
        this.directory = directory;
    }

    /** The number of peers at the start; 4 by default. In a new network the first 20 are validators. */
    public LocalNetworkBuilder peers(int count) {
        Check.argument(count >= 1, "a network has at least 1 peer, not %s", count);
        peers = count;
        return this;
    }

    /** The name of a new network; {@code local} by default. */
    public LocalNetworkBuilder name(String networkName) {
        name = networkName;
        return this;
    }

    /** The number of funded accounts in a new network; 4 by default. */
    public LocalNetworkBuilder accounts(int count) {
        accounts = count;
        return this;
    }

    /** The interval between the blocks of a new network; 500 ms by default. A block is final two or three later. */
    public LocalNetworkBuilder slot(Duration interval) {
        slot = interval;
        return this;
    }

    /**
     * Whether a new network is private; it is open by default. A private one has the latest rules and no fees. The
     * first development account is its administrator, and invites each peer as a member.
     */
    public LocalNetworkBuilder membersOnly(boolean isWanted) {
        isPrivate = isWanted;
        return this;
    }

    /** Whether a new open network has the latest rules, which tabs need; by default it has the first ones. */
    public LocalNetworkBuilder latestRules(boolean isWanted) {
        hasLatestRules = isWanted;
        return this;
    }

    /** Runs this network instead of a new one with proof of stake. The keys of validators are in the directory. */
    public LocalNetworkBuilder spec(NetworkSpec network) {
        spec = Optional.of(network);
        return this;
    }

    /** Whether a tracker introduces the peers, which is the default, or they invite each other. */
    public LocalNetworkBuilder tracker(boolean isWanted) {
        hasTracker = isWanted;
        return this;
    }

    /** Whether each peer is a process of its own, which needs the command {@code kindling} on the class path. */
    public LocalNetworkBuilder processes(boolean isWanted) {
        isProcesses = isWanted;
        return this;
    }

    /** The limits of peers in this JVM; by default the standard ones, lowered to a share of cores and heap. */
    public LocalNetworkBuilder limits(Limits ofEachPeer) {
        limits = Optional.of(ofEachPeer);
        return this;
    }

    /** How much of the disk each peer gives to files; by default none in an open network. */
    public LocalNetworkBuilder files(FileSettings ofEachPeer) {
        files = ofEachPeer;
        return this;
    }

    /** The address at which peers in this JVM accept links; loopback by default. APIs are always on loopback. */
    public LocalNetworkBuilder host(String address) {
        host = address;
        return this;
    }

    /**
     * Puts the peers behind simulated routers that refuse unsolicited connections, so that they link by hole punching.
     * Only for peers in this JVM, on loopback.
     *
     * @param reachable the number of first peers that accept connections nevertheless
     */
    public LocalNetworkBuilder homes(int reachable) {
        Check.argument(reachable >= 0, "the number of reachable peers is at least 0, not %s", reachable);
        firstAtHome = OptionalInt.of(reachable);
        return this;
    }

    /** Uses these event loops and workers, which the caller closes after the network. */
    public LocalNetworkBuilder facilities(Facilities shared) {
        sharedFacilities = Optional.of(shared);
        return this;
    }

    /** Reads the key file of a validator in this JVM; called once for each file. */
    public LocalNetworkBuilder keyReader(Function<Path, KeyPair> reader) {
        keyReader = reader;
        return this;
    }

    /** Receives a message, on any thread, for each peer that ends without being told to. */
    public LocalNetworkBuilder onExit(Consumer<String> listener) {
        exits = listener;
        return this;
    }

    /** Starts the network, and returns when all peers are linked and answer. */
    public LocalNetwork start() {
        LocalNetwork network = build();
        try {
            Stopper interruption = new Stopper();
            network.start(message -> {}, interruption);
            network.awaitAnswers(message -> {}, interruption);
            if (interruption.isStopped()) {
                throw new StartFailed("interrupted while the network in '" + directory + "' started");
            }
            return network;
        } catch (RuntimeException failure) {
            try (network) {
                throw failure;
            }
        }
    }

    /** Writes the files of a new network; {@link LocalNetwork#start(Consumer, Stopper)} starts it. */
    public LocalNetwork build() {
        Check.argument(
                firstAtHome.isEmpty() || (!isProcesses && host.equals(LocalTracker.LOOPBACK)),
                "simulated routers need peers in this JVM on loopback; leave out processes(true) and host(…)");
        NetworkSpec network =
                spec.or(() -> NetworkDirectory.readSpec(directory)).orElseGet(this::newNetwork);
        NetworkDirectory.writeSpecIfAbsent(directory, network);
        return new LocalNetwork(new Plan(
                directory,
                network,
                peers,
                hasTracker,
                isProcesses,
                limits.orElseGet(() -> PeerMemory.fit(
                        MachineShare.limits(peers), Runtime.getRuntime().maxMemory() / Math.max(1, peers))),
                files,
                host,
                firstAtHome,
                sharedFacilities,
                keyReader,
                exits));
    }

    private NetworkSpec newNetwork() {
        List<KeyPair> validators = StakeNetwork.freshKeys(Math.min(peers, StakeNetwork.VALIDATORS_MAX));
        NetworkSpec network = StakeNetwork.development(name, validators, slot.toMillis(), accounts);
        StakeNetwork.writeKeys(directory, validators);
        RuleSet latest = new RuleSet(RuleSet.LATEST_VERSION, /* idleMillis= */ 0, /* quotaBytes= */ 0);
        return isPrivate
                ? MemberNetwork.spec(network, MembershipRules.Access.PRIVATE, 1, List.of(DevKeys.key(name, 0)))
                        .with(latest)
                : hasLatestRules ? network.with(latest) : network;
    }
}
