package org.kindling.peer.lab.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.RenewedSecret;

/**
 * Configuration of a simulated peer, the same at every start.
 *
 * @param endpoint where it listens, and the source address of its dials
 * @param isReachable whether it has a public address at which others can dial it
 * @param advertised the endpoints in its own peer record; its true endpoint unless it is misconfigured
 * @param rewardTo receives the rewards of this peer's blocks, and of no other peer's
 * @param validator signs its votes, and its blocks where validators make them; its own key unless it copies another
 *     validator
 * @param credential admits it to a network with members
 * @param home what lies in front of it, if it is at home; {@code endpoint} then has the public address of that home
 * @param isPunching whether it punches holes
 * @param rulesVersionMax the latest version of the rules that its release knows
 * @param vouched the block that its capsule names
 * @param renewed the secret for trackers that its invitation names
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record PeerPlan(
        NetworkSpec spec,
        KeyPair key,
        Limits limits,
        Endpoint endpoint,
        boolean isReachable,
        List<Endpoint> advertised,
        List<String> trackers,
        List<Seed> seeds,
        List<Door> doors,
        boolean isMining,
        Address rewardTo,
        KeyPair validator,
        Optional<Credential> credential,
        Optional<HomeKind> home,
        boolean isPunching,
        int rulesVersionMax,
        Optional<VouchedBlock> vouched,
        Optional<RenewedSecret> renewed) {

    /** A peer that advertises its true endpoint, is not at home and punches no holes. */
    public PeerPlan(
            NetworkSpec spec,
            KeyPair key,
            Limits limits,
            Endpoint endpoint,
            boolean isReachable,
            List<String> trackers,
            List<Seed> seeds,
            List<Door> doors,
            boolean isMining,
            Address rewardTo) {
        this(
                spec,
                key,
                limits,
                endpoint,
                isReachable,
                isReachable ? List.of(endpoint) : List.of(),
                trackers,
                seeds,
                doors,
                isMining,
                rewardTo,
                key,
                /* credential= */ Optional.empty(),
                /* home= */ Optional.empty(),
                /* isPunching= */ false,
                RuleSet.LATEST_VERSION,
                /* vouched= */ Optional.empty(),
                /* renewed= */ Optional.empty());
    }

    public PeerPlan {
        advertised = List.copyOf(advertised);
        trackers = List.copyOf(trackers);
        seeds = List.copyOf(seeds);
        doors = List.copyOf(doors);
    }

    /** The same peer with a capsule that names these doors. */
    public PeerPlan withDoors(List<Door> others) {
        return with(to -> to.doors = others);
    }

    /** The same peer, which advertises these endpoints. */
    public PeerPlan advertising(List<Endpoint> endpoints) {
        return with(to -> to.advertised = endpoints);
    }

    /** The same peer, mining and voting with the key of this validator. */
    public PeerPlan votingAs(KeyPair other) {
        return with(to -> {
            to.isMining = true;
            to.validator = other;
        });
    }

    /** The same peer behind a router: it has an open port, advertises nothing and punches holes. */
    public PeerPlan atHome(HomeKind kind) {
        return with(to -> {
            to.home = Optional.of(kind);
            to.isPunching = true;
            to.isReachable = false;
            to.advertised = List.of();
        });
    }

    /** The same peer, which punches holes until it finds that others can dial it. */
    public PeerPlan punching() {
        return with(to -> to.isPunching = true);
    }

    /** The port for links from other machines; 0 if there is none. */
    public int openPort() {
        return isReachable || home.isPresent() ? endpoint.port() : 0;
    }

    public PeerSetup setup(RandomGenerator random, Archive archive) {
        return new PeerSetup(
                spec,
                key,
                limits,
                advertised,
                openPort(),
                trackers,
                seeds,
                doors,
                List.of(),
                TrackerService.STANDBY,
                isMining,
                validator,
                rewardTo,
                "kindling-lab/1",
                credential,
                random,
                archive,
                isPunching,
                rulesVersionMax,
                vouched,
                renewed);
    }

    /** A copy with some components changed. */
    public PeerPlan with(Consumer<Changes> change) {
        Changes to = new Changes();
        change.accept(to);
        return new PeerPlan(
                to.spec,
                to.key,
                to.limits,
                to.endpoint,
                to.isReachable,
                to.advertised,
                to.trackers,
                to.seeds,
                to.doors,
                to.isMining,
                to.rewardTo,
                to.validator,
                to.credential,
                to.home,
                to.isPunching,
                to.rulesVersionMax,
                to.vouched,
                to.renewed);
    }

    /** The components by name; each starts with the value of this record. */
    public final class Changes {
        public NetworkSpec spec = PeerPlan.this.spec;
        public KeyPair key = PeerPlan.this.key;
        public Limits limits = PeerPlan.this.limits;
        public Endpoint endpoint = PeerPlan.this.endpoint;
        public boolean isReachable = PeerPlan.this.isReachable;
        public List<Endpoint> advertised = PeerPlan.this.advertised;
        public List<String> trackers = PeerPlan.this.trackers;
        public List<Seed> seeds = PeerPlan.this.seeds;
        public List<Door> doors = PeerPlan.this.doors;
        public boolean isMining = PeerPlan.this.isMining;
        public Address rewardTo = PeerPlan.this.rewardTo;
        public KeyPair validator = PeerPlan.this.validator;
        public Optional<Credential> credential = PeerPlan.this.credential;
        public Optional<HomeKind> home = PeerPlan.this.home;
        public boolean isPunching = PeerPlan.this.isPunching;
        public int rulesVersionMax = PeerPlan.this.rulesVersionMax;
        public Optional<VouchedBlock> vouched = PeerPlan.this.vouched;
        public Optional<RenewedSecret> renewed = PeerPlan.this.renewed;
    }
}
