package org.kindling.peer.shell;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * All options of one peer; only the directory is required.
 *
 * @param folder data directory; created if missing
 * @param spec the network; if empty, the one of the directory, or else the one of the capsule, fetched from the peers
 *     and
 *     trackers it names
 * @param capsule an invitation; its trackers and bootstrap peers are used in addition to those named here
 * @param host address to listen on
 * @param port port to listen on; 0 for the one used last, at first any free one
 * @param isListening whether to listen at all; if not, no other peer can connect to this one
 * @param advertised endpoints where other peers can reach this one; if empty, the bound address, unless that is a
 *     wildcard
 * @param seeds other sources of peer addresses: the local network, DNS seeds
 * @param doors bootstrap peers to connect to
 * @param trackerService whether to answer tracker announces at the peer's own port
 * @param production how the peer takes part in making blocks
 * @param nodeKey the key that identifies the peer, if the directory has it encrypted
 * @param nat hole punching and port mapping
 * @param files how much of the disk files may take
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record PeerOptions(
        Path folder,
        Optional<NetworkSpec> spec,
        Optional<Capsule> capsule,
        String host,
        int port,
        boolean isListening,
        List<Endpoint> advertised,
        List<String> trackers,
        SeedOptions seeds,
        List<Door> doors,
        List<PeerRecord> records,
        TrackerService trackerService,
        Production production,
        String agent,
        Limits limits,
        ShellLimits shellLimits,
        Optional<KeyPair> nodeKey,
        NatOptions nat,
        FileSettings files) {
    /** From the jar's manifest; classes run without a jar have no version. */
    private static final String AGENT = Optional.ofNullable(
                    PeerOptions.class.getPackage().getImplementationVersion())
            .map(version -> "kindling/" + version)
            .orElse("kindling");

    public PeerOptions {
        Check.argument(port >= 0 && port <= 65_535, "port %s is outside 0..65535", port);
        advertised = List.copyOf(advertised);
        trackers = List.copyOf(trackers);
        doors = List.copyOf(doors);
        records = List.copyOf(records);
    }

    /** With the standard {@link FileSettings}. */
    public PeerOptions(
            Path folder,
            Optional<NetworkSpec> spec,
            Optional<Capsule> capsule,
            String host,
            int port,
            boolean isListening,
            List<Endpoint> advertised,
            List<String> trackers,
            SeedOptions seeds,
            List<Door> doors,
            List<PeerRecord> records,
            TrackerService trackerService,
            Production production,
            String agent,
            Limits limits,
            ShellLimits shellLimits,
            Optional<KeyPair> nodeKey,
            NatOptions nat) {
        this(
                folder,
                spec,
                capsule,
                host,
                port,
                isListening,
                advertised,
                trackers,
                seeds,
                doors,
                records,
                trackerService,
                production,
                agent,
                limits,
                shellLimits,
                nodeKey,
                nat,
                FileSettings.STANDARD);
    }

    /** With the standard {@link NatOptions}. */
    public PeerOptions(
            Path folder,
            Optional<NetworkSpec> spec,
            Optional<Capsule> capsule,
            String host,
            int port,
            boolean isListening,
            List<Endpoint> advertised,
            List<String> trackers,
            SeedOptions seeds,
            List<Door> doors,
            List<PeerRecord> records,
            TrackerService trackerService,
            Production production,
            String agent,
            Limits limits,
            ShellLimits shellLimits,
            Optional<KeyPair> nodeKey) {
        this(
                folder,
                spec,
                capsule,
                host,
                port,
                isListening,
                advertised,
                trackers,
                seeds,
                doors,
                records,
                trackerService,
                production,
                agent,
                limits,
                shellLimits,
                nodeKey,
                NatOptions.STANDARD);
    }

    /** For a directory whose node key is not encrypted. */
    public PeerOptions(
            Path folder,
            Optional<NetworkSpec> spec,
            Optional<Capsule> capsule,
            String host,
            int port,
            boolean isListening,
            List<Endpoint> advertised,
            List<String> trackers,
            SeedOptions seeds,
            List<Door> doors,
            List<PeerRecord> records,
            TrackerService trackerService,
            Production production,
            String agent,
            Limits limits,
            ShellLimits shellLimits) {
        this(
                folder,
                spec,
                capsule,
                host,
                port,
                isListening,
                advertised,
                trackers,
                seeds,
                doors,
                records,
                trackerService,
                production,
                agent,
                limits,
                shellLimits,
                Optional.empty());
    }

    /** Defaults: listens on a free loopback port, knows no other peers and makes no blocks. */
    public static PeerOptions in(Path folder) {
        return new PeerOptions(
                folder,
                Optional.empty(),
                Optional.empty(),
                "127.0.0.1",
                0,
                true,
                List.of(),
                List.of(),
                SeedOptions.NONE,
                List.of(),
                List.of(),
                TrackerService.STANDBY,
                Production.NONE,
                AGENT,
                Limits.standard(),
                ShellLimits.standard());
    }

    /** The data directory: {@link #folder} under the name that the manual uses. */
    public Path directory() {
        return folder;
    }

    public PeerOptions of(NetworkSpec network) {
        return with(to -> to.spec = Optional.of(network));
    }

    /** Joins by a short capsule. */
    public PeerOptions invitedBy(Capsule invitation) {
        return with(to -> to.capsule = Optional.of(invitation));
    }

    /** Joins by a capsule file, which holds the network spec: nothing needs to be fetched. */
    public PeerOptions invitedBy(CapsuleFile invitation) {
        return with(to -> {
            to.spec = Optional.of(invitation.spec());
            to.capsule = Optional.of(invitation.capsule());
            to.records = invitation.records();
        });
    }

    public PeerOptions listeningOn(String otherHost, int otherPort) {
        return with(to -> {
            to.host = otherHost;
            to.port = otherPort;
        });
    }

    public PeerOptions reachableAt(List<Endpoint> others) {
        return with(to -> to.advertised = others);
    }

    public PeerOptions asking(List<String> others) {
        return with(to -> to.trackers = others);
    }

    public PeerOptions knowing(List<Door> others) {
        return with(to -> to.doors = others);
    }

    /** Uses these sources of peer addresses in addition to trackers. */
    public PeerOptions seeking(SeedOptions others) {
        return with(to -> to.seeds = others);
    }

    /** Connects to other peers, but accepts no connections. */
    public PeerOptions notListening() {
        return with(to -> to.isListening = false);
    }

    /** Whether to answer tracker announces: never, always, or while the network has no tracker. */
    public PeerOptions serving(TrackerService service) {
        return with(to -> to.trackerService = service);
    }

    /** Pays block rewards to this address. */
    public PeerOptions rewarding(String address) {
        return with(to -> to.production = production.rewarding(address));
    }

    /** Makes blocks by proof of work. */
    public PeerOptions mining() {
        return with(to -> to.production = production.mining());
    }

    /** Votes with this validator key and, in a proof-of-stake network, makes blocks with it. */
    public PeerOptions validating(KeyPair key) {
        return with(to -> to.production = production.with(key));
    }

    /**
     * Records in this file, outside the data directory, what the validator key has signed. At the next start it shows
     * whether the data directory is new or was restored from a backup.
     */
    public PeerOptions recordingSignaturesIn(Path file) {
        return with(to -> to.production = production.recordedIn(file));
    }

    /** As {@link #recordingSignaturesIn}, for the file beside a further copy of the wallet. */
    public PeerOptions alsoRecordingSignaturesIn(Path file) {
        return with(to -> to.production = production.alsoRecordedIn(file));
    }

    /** The key may have signed more than its files say, so the peer starts as from a restored backup. */
    public PeerOptions lackingSignatures() {
        return with(to -> to.production = production.lackingSignatures());
    }

    /**
     * Votes although another copy of the validator key was seen in use, which must have been stopped for good, and
     * although the data directory may lack votes of the key, which no running peer may know.
     */
    public PeerOptions takingOver() {
        return with(to -> to.production = production.takingOver());
    }

    /** Opens a directory whose node key is encrypted. */
    public PeerOptions unlockedWith(KeyPair key) {
        return with(to -> to.nodeKey = Optional.of(key));
    }

    /** Whether to punch holes and to map the port. */
    public PeerOptions traversing(NatOptions others) {
        return with(to -> to.nat = others);
    }

    /** How much of the disk files may take. */
    public PeerOptions storing(FileSettings others) {
        return with(to -> to.files = others);
    }

    public PeerOptions within(Limits others) {
        return with(to -> to.limits = others);
    }

    public PeerOptions within(ShellLimits others) {
        return with(to -> to.shellLimits = others);
    }

    private PeerOptions with(Consumer<Changes> change) {
        Changes to = new Changes();
        change.accept(to);
        return new PeerOptions(
                to.folder,
                to.spec,
                to.capsule,
                to.host,
                to.port,
                to.isListening,
                to.advertised,
                to.trackers,
                to.seeds,
                to.doors,
                to.records,
                to.trackerService,
                to.production,
                to.agent,
                to.limits,
                to.shellLimits,
                to.nodeKey,
                to.nat,
                to.files);
    }

    /** The components by name; each starts with the value of this record. */
    private final class Changes {
        private Path folder = PeerOptions.this.folder;
        private Optional<NetworkSpec> spec = PeerOptions.this.spec;
        private Optional<Capsule> capsule = PeerOptions.this.capsule;
        private String host = PeerOptions.this.host;
        private int port = PeerOptions.this.port;
        private boolean isListening = PeerOptions.this.isListening;
        private List<Endpoint> advertised = PeerOptions.this.advertised;
        private List<String> trackers = PeerOptions.this.trackers;
        private SeedOptions seeds = PeerOptions.this.seeds;
        private List<Door> doors = PeerOptions.this.doors;
        private List<PeerRecord> records = PeerOptions.this.records;
        private TrackerService trackerService = PeerOptions.this.trackerService;
        private Production production = PeerOptions.this.production;
        private String agent = PeerOptions.this.agent;
        private Limits limits = PeerOptions.this.limits;
        private ShellLimits shellLimits = PeerOptions.this.shellLimits;
        private Optional<KeyPair> nodeKey = PeerOptions.this.nodeKey;
        private NatOptions nat = PeerOptions.this.nat;
        private FileSettings files = PeerOptions.this.files;
    }
}
