package org.kindling.peer.shell;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.files.ShellQuoting;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.boundary.storage.StoredState.Signatures;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.disk.store.BackupMark;
import org.kindling.peer.shell.disk.store.CredentialFile;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.peer.shell.disk.store.OpenDirectory;
import org.kindling.peer.shell.disk.store.RememberedPort;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.peer.shell.disk.store.TrustFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Credential;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a peer: data directory, network spec, sockets and core, in this order. */
record PeerStart(Facilities facilities, PeerOptions options, List<PeerService> services) {
    /** A lighter branch may be higher than the best chain by a few blocks. */
    private static final long SIDE_BRANCH_BLOCKS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(PeerStart.class);
    private static final String PORT_FILE = "listen.port";

    /**
     * If the start fails, everything is closed cleanly before the future fails: the caller may then end the process.
     */
    Future<PeerNode> start() {
        return blocking(() -> OpenDirectory.open(options.directory(), options.nodeKey()))
                .compose(locked -> network(locked)
                        .compose(spec -> blocking(() -> open(locked, spec)))
                        .recover(failure -> closed(locked.directory(), failure)))
                .compose(this::deploy);
    }

    /** Validates the options against the network before anything is written. */
    private OpenDirectory open(OpenDirectory.Locked locked, NetworkSpec spec) throws IOException {
        rewardAddress(spec, locked.key());
        return locked.open(spec, facilities.workers().background());
    }

    private Address rewardAddress(NetworkSpec spec, KeyPair node) throws IOException {
        Optional<String> named = options.production().rewardTo();
        if (named.isEmpty()) {
            return Address.of(validator(node).publicKey());
        }
        try {
            return Address.parse(spec.addressPrefix(), named.get());
        } catch (MalformedException e) {
            throw new IOException("the reward address is invalid: " + e.getMessage(), e);
        }
    }

    /**
     * Under proof of work, and for a peer that makes no blocks, the node's own key is used: it has no stake and no
     * vote.
     */
    private KeyPair validator(KeyPair node) {
        return options.production().validator().orElse(node);
    }

    private Future<NetworkSpec> network(OpenDirectory.Locked locked) {
        Optional<NetworkSpec> known = options.spec().or(locked::network);
        if (known.isPresent()) {
            return networkMismatch(known.get())
                    .<Future<NetworkSpec>>map(Future::failedFuture)
                    .orElseGet(() -> Future.succeededFuture(known.get()));
        }
        return options.capsule()
                .map(capsule -> fetchSpec(capsule, locked.key()))
                .orElseGet(() -> Future.failedFuture(locked.directory().whyNoNetwork()));
    }

    private Future<NetworkSpec> fetchSpec(Capsule capsule, KeyPair own) {
        LOG.info("asks the peers and trackers of the capsule for the rules of network {}", capsule.network());
        boolean mayPunch =
                options.isListening() && options.nat().isPunching() && !new Endpoint(options.host(), 1).isLoopback();
        return new SpecFetcher(facilities)
                .fetch(
                        capsule,
                        mayPunch
                                ? Optional.of(InetSocketAddress.createUnresolved(options.host(), options.port()))
                                : Optional.empty(),
                        own);
    }

    /**
     * The error if the capsule belongs to another network than the directory: its trackers and peers would be of no
     * use.
     */
    private Optional<String> networkMismatch(NetworkSpec spec) {
        return options.capsule()
                .filter(capsule -> !capsule.network().equals(spec.id()))
                .map(capsule -> "the capsule is for network " + capsule.network() + ", but " + options.directory()
                        + " is for network '" + spec.name() + "' (" + spec.id() + "); choose another data directory");
    }

    private Future<PeerNode> deploy(OpenDirectory openDirectory) {
        PeerVerticle verticle = new PeerVerticle(openDirectory);
        return facilities
                .vertx()
                .deployVerticle(verticle)
                .map(deployed -> verticle.node())
                .recover(failure -> closed(openDirectory::close, failure));
    }

    /** The verticle a peer runs in: undeployed when the peer stops, and stops the peer when Vert.x closes. */
    private final class PeerVerticle implements Deployable {
        private final OpenDirectory openDirectory;
        private @Nullable PeerNode node;

        PeerVerticle(OpenDirectory openDirectory) {
            this.openDirectory = openDirectory;
        }

        PeerNode node() {
            if (node == null) {
                throw new PeerStopped("the peer was never started");
            }
            return node;
        }

        @Override
        public Future<?> deploy(Context context) {
            PeerNode created = new PeerNode(
                    facilities,
                    context,
                    options.shellLimits(),
                    openDirectory,
                    options.directory(),
                    options.seeds()
                            .withDhtNodes(doors().stream().map(Door::endpoint).toList()));
            node = created;
            if (options.nat().isRouterSimulated()) {
                created.simulateRouter();
            }
            return listening(created)
                    .compose(bound -> {
                        boolean isPunching =
                                mayBeBehindNat(bound) && options.nat().isPunching() && created.preparePunching();
                        return blocking(() -> restored(openDirectory, bound, isPunching, created.now()));
                    })
                    .map(restored -> {
                        created.start(restored.core(), options, services, restored.absentKey());
                        if (options.nat().isMapping()
                                && openPort(created.endpoint()) != 0
                                && !created.endpoint().isLoopback()) {
                            created.mapPort();
                        }
                        return restored;
                    });
        }

        private Future<Endpoint> listening(PeerNode created) {
            return options.isListening()
                    ? RememberedPort.in(options.directory().resolve(PORT_FILE))
                            .listen(options.port(), port -> created.listen(options.host(), port), Endpoint::port)
                    : Future.succeededFuture(created.endpoint());
        }

        @Override
        public Future<?> undeploy(Context context) {
            return node == null ? Future.succeededFuture() : node.leave();
        }
    }

    private record Restored(Peer core, Optional<AbsentKey> absentKey) {}

    private Restored restored(OpenDirectory openDirectory, Endpoint bound, boolean isPunching, Instant now)
            throws IOException {
        StoredState recovered = storedState(openDirectory, false);
        Peer core = new Peer(setup(openDirectory, bound, isPunching), recovered, now);
        if (hasSignaturesOfAnotherKey(recovered, core.view(), openDirectory)) {
            // A start with the wrong key file must not hinder the next one with the key that the ledger counts.
            if (AbsentKey.find(options, core.view()).isEmpty()) {
                BackupMark.in(options.directory()).write();
            }
            recovered = storedState(openDirectory, true);
            core = new Peer(setup(openDirectory, bound, isPunching), recovered, now);
        }
        long stored = highestViable(recovered.headers(), core.view());
        long height = core.view().head().height().value();
        if (stored - height > SIDE_BRANCH_BLOCKS) {
            String loss = "the blocks on disk reach height " + stored + ", but only those up to " + height
                    + " are usable: the next one is damaged, or was written by a version with other rules";
            if (options.production().validator().isPresent()
                    && !options.production().isTakingOver()) {
                throw new IOException(
                        loss + "; nothing was changed. Start the version that wrote '" + options.directory()
                                + "', or leave out --validator to fetch the blocks from other peers, or add --take-over to vote"
                                + " on the chain that ends at height " + height);
            }
            LOG.warn(
                    "{} {}; the others are fetched again from other peers",
                    openDirectory.node().shortHex(),
                    loss);
            if (recovered.signatures() == Signatures.ON_DISK
                    && core.view().presence(openDirectory.key().publicKey()).isValidator()
                    && !options.production().isTakingOver()) {
                // A node key cannot be left out, so it waits as after a restored backup.
                core = new Peer(
                        setup(openDirectory, bound, isPunching),
                        recovered.with(recovered.lastSigned(), Signatures.MISSING),
                        now);
            }
        }
        Optional<AbsentKey> absent = absentKey(openDirectory, core.view());
        if (options.production().isTakingOver() && recovered.signatures() == Signatures.ON_DISK) {
            // The next vote would clear the alarm of a second signer too, but a rest or a pause can delay it for days.
            openDirectory.store().persist(List.of(new StoredEntry.ValidatorSigned(recovered.lastSigned())));
        }
        return new Restored(core, absent);
    }

    /**
     * The highest stored block, apart from branches without the justified checkpoint. Rationale: one that grew during
     * an outage of finality can be far higher than the chain that has won.
     *
     * @param headers parents before their children
     */
    private static long highestViable(List<BlockHeader> headers, PeerView view) {
        Height justified = view.finality().justifiedHeight();
        Set<Hash> abandoned = new HashSet<>();
        long highest = 0;
        for (BlockHeader header : headers) {
            if (abandoned.contains(header.parent())
                    || !header.height().isAbove(justified) && !view.isOnBestChain(header.id())) {
                abandoned.add(header.id());
            } else {
                highest = Math.max(highest, header.height().value());
            }
        }
        return highest;
    }

    private Optional<AbsentKey> absentKey(OpenDirectory openDirectory, PeerView view) throws IOException {
        Optional<AbsentKey> absent = AbsentKey.atStart(options, view);
        if (absent.isPresent()) {
            if (options.production().isTakingOver()
                    && options.production().validator().isEmpty()) {
                throw new IOException(
                        "--take-over needs the key with which '" + options.directory() + "' has voted; add --validator "
                                + absent.get().wallet().map(ShellQuoting::word).orElse("FILE"));
            }
            LOG.warn(
                    "{} {}; {}",
                    openDirectory.node().shortHex(),
                    absent.get().words(),
                    absent.get().remedy(view));
        }
        return absent;
    }

    /**
     * Whether the directory has last signed with another key than this validator, and so knows nothing about it. The
     * blocks that appoint the key may still be missing.
     */
    private boolean hasSignaturesOfAnotherKey(StoredState recovered, PeerView view, OpenDirectory openDirectory)
            throws IOException {
        PublicKey key = view.ownValidator().key();
        return options.production().validator().isPresent()
                && (view.presence(key).isValidator() || !isKnownAsUnused())
                && !recovered.lastSigned().equals(LastSigned.NOTHING)
                && SigningKeyFile.in(options.directory())
                        .filter(last -> !last.key().equals(key))
                        .isPresent()
                && signerRecords().stream()
                        .noneMatch(record ->
                                record.node().equals(openDirectory.node().hex()));
    }

    private StoredState storedState(OpenDirectory openDirectory, boolean isOfAnotherKey) throws IOException {
        StoredState recovered = openDirectory.store().storedState();

        LastSigned known = recovered.lastSigned();
        Optional<LastSigned> ahead = signerRecords().stream()
                .filter(record -> record.isAheadOf(openDirectory.spec().id(), openDirectory.node(), known))
                .map(record -> record.signed().orElse(LastSigned.NOTHING))
                .reduce(LastSigned::and);
        boolean isBackup = BackupMark.in(options.directory()).isValid(known)
                || isOfAnotherKey
                || options.production().lacksSignatures();
        if (options.production().isTakingOver()) {
            boolean isComplete = ahead.isEmpty() && !isBackup && !known.equals(LastSigned.NOTHING);
            return recovered.with(known.withoutTwin(), isComplete ? Signatures.ON_DISK : Signatures.ABANDONED);
        }
        if (ahead.isEmpty() && !isBackup && known.equals(LastSigned.NOTHING) && !isKnownAsUnused()) {
            return recovered.with(known, Signatures.UNKNOWN);
        }
        return ahead.map(recorded -> recovered.with(known.and(recorded), Signatures.MISSING))
                .orElse(isBackup ? recovered.with(known, Signatures.MISSING) : recovered);
    }

    /**
     * A node key is as old as its directory, and a program that passes a key without a record vouches for it. The
     * record of an earlier start of this peer shows nothing: that start may have had a copy of the key, too.
     */
    private boolean isKnownAsUnused() throws IOException {
        Optional<Path> file = options.production().signerRecord();
        return file.isEmpty() || FirstStartMark.isValid(file.get(), System.currentTimeMillis());
    }

    private List<SignerFile> signerRecords() throws IOException {
        List<SignerFile> records = new ArrayList<>();
        for (Path file : options.production().signerRecords()) {
            SignerFile.read(file).ifPresent(records::add);
        }
        return records;
    }

    private PeerSetup setup(OpenDirectory openDirectory, Endpoint bound, boolean isPunching) throws IOException {
        List<String> trackers = new ArrayList<>(options.trackers());
        options.capsule().map(Capsule::trackers).orElse(List.of()).stream()
                .filter(url -> !trackers.contains(url))
                .forEach(trackers::add);
        TrustFile trustFile = new TrustFile(options.directory(), openDirectory.reports());
        if (options.production().isTakingOver()) {
            // The operator gives up the blocks that no peer has, and an earlier capsule may name one of them.
            trustFile.delete();
        }
        Optional<TrustFile.Trust> trust = trustFile.of(options.capsule());
        return new PeerSetup(
                openDirectory.spec(),
                openDirectory.key(),
                options.limits(),
                advertised(bound),
                openPort(bound),
                trackers,
                options.seeds().seeds(),
                doors(),
                options.records(),
                options.trackerService(),
                options.production().makesBlocks(openDirectory.spec().rules()),
                validator(openDirectory.key()),
                rewardAddress(openDirectory.spec(), openDirectory.key()),
                options.agent(),
                credential(openDirectory),
                new SecureRandom(),
                openDirectory.store().archive(),
                isPunching,
                RuleSet.LATEST_VERSION,
                trust.map(TrustFile.Trust::vouched),
                trust.flatMap(TrustFile.Trust::renewed));
    }

    /** The credential of the invitation named at this start, which is kept, or of the one before. */
    private Optional<Credential> credential(OpenDirectory openDirectory) throws IOException {
        CredentialFile file = new CredentialFile(options.directory(), openDirectory.reports());
        Optional<Credential> fresh = options.capsule()
                .flatMap(Capsule::invitation)
                .map(invitation -> invitation.credentialOf(openDirectory.key().publicKey()));
        if (fresh.isPresent()) {
            file.keep(fresh.get());
            return fresh;
        }
        return file.read();
    }

    private List<Door> doors() {
        return Stream.concat(options.doors().stream(), options.capsule().map(Capsule::doors).orElse(List.of()).stream())
                .distinct()
                .toList();
    }

    private List<Endpoint> advertised(Endpoint bound) {
        boolean isWildcard = bound.host().equals("0.0.0.0") || bound.host().equals("::");
        if (!options.advertised().isEmpty() || isWildcard || facilities.wayOut().isProxied()) {
            return options.advertised();
        }
        return List.of(bound);
    }

    /** The port to advertise at observed addresses; 0 behind a proxy or on loopback, where others cannot reach it. */
    private int openPort(Endpoint bound) {
        boolean isOpen = options.isListening()
                && !facilities.wayOut().isProxied()
                && (options.nat().isRouterSimulated()
                        || bound.ip().filter(IpAddress::isLoopback).isEmpty());
        return isOpen ? bound.port() : 0;
    }

    /** Whether it has an open port, and neither the options nor the bound address say where that is reached. */
    private boolean mayBeBehindNat(Endpoint bound) {
        return openPort(bound) != 0
                && options.advertised().isEmpty()
                && bound.ip().filter(ip -> !ip.isPublic()).isPresent();
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return facilities.vertx().executeBlocking(work, false);
    }

    private <T> Future<T> closed(Closeable opened, Throwable failure) {
        return blocking(() -> {
                    opened.close();
                    return opened;
                })
                .transform(closing -> Future.failedFuture(failure));
    }
}
