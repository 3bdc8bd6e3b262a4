package org.kindling.localnet;

import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.partner.Partners;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.FileFailure;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.GenesisInvitation;
import org.kindling.localnet.spec.MemberNetwork;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.peer.shell.disk.store.RememberedPort;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.proof.Introduction;

/**
 * Clubs on this machine that are all partners of each other, with the rules of {@code kindling init}. Their keys are
 * derived from public values. Each has a directory with its name; those that exist are resumed, and an interrupted
 * start is completed.
 */
public final class PartnerClubs implements AutoCloseable {
    /** The names of the clubs, in the order in which they are founded. */
    public static final List<String> NAMES =
            List.of("rowing", "chess", "choir", "garden", "tennis", "theatre", "sailing", "hiking");

    /** Of each club; their accounts are counted from 1, after the treasury. */
    public static final List<String> MEMBERS = List.of("Anna", "Ben", "Cleo");

    public static final long SLOT_MILLIS = 500;

    /** What each member gets at the start. */
    public static final long MEMBER_UNITS = 100_000;

    private static final long LIMIT_UNITS = 1_000_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Height LAST_JOIN = Height.of(1_000_000_000);

    private final Facilities facilities = Facilities.open();
    private final List<LocalNetwork> clubs = new ArrayList<>();

    /**
     * @param peers of each club; all are validators of a new one
     * @param settings applied to the builder of each club
     */
    public record Plan(
            Path directory, int clubs, int peers, long slotMillis, UnaryOperator<LocalNetworkBuilder> settings) {}

    /** The directories of the clubs that exist. */
    public static List<Path> directories(Path directory) {
        return NAMES.stream()
                .map(directory::resolve)
                .takeWhile(club -> Files.exists(club.resolve(NetworkDirectory.SPEC_FILE)))
                .toList();
    }

    /** The wallet file of the treasury, which is account 0, or of a member. */
    public static Path wallet(Path club, int account) {
        return club.resolve(
                (account == 0 ? People.TREASURY : MEMBERS.get(account - 1).toLowerCase(Locale.ROOT)) + ".wallet");
    }

    public List<LocalNetwork> clubs() {
        return List.copyOf(clubs);
    }

    /**
     * Returns when each club can pay each other one.
     *
     * @param stopper ends the start early
     */
    public void start(Plan plan, Consumer<String> progress, Stopper stopper) {
        try {
            for (String name : NAMES.subList(0, plan.clubs())) {
                progress.accept("starting the club '" + name + "'");
                LocalNetwork club = build(plan, name);
                clubs.add(club);
                club.start(progress, stopper);
                if (stopper.isStopped()) {
                    return;
                }
                serveWallets(club.peer(0));
            }
            for (Stage stage : List.<Stage>of(club -> {}, PartnerClubs::admitMembers, this::addPartners)) {
                for (LocalNetwork club : clubs) {
                    stage.begin(club);
                }
                await("the transactions of the clubs", PartnerClubs::isSettled, stopper);
                if (stopper.isStopped()) {
                    return;
                }
            }
            progress.accept("the clubs confirm each other");
            await("the clubs to confirm each other", PartnerClubs::isConfirmed, stopper);
        } catch (IOException e) {
            throw new StartFailed(
                    "the clubs in '" + plan.directory() + "' cannot be set up: " + FileFailure.reason(e)
                            + "; the same command continues",
                    e);
        }
    }

    /** Sends those transactions that the ledger lacks; all earlier ones are final. */
    private interface Stage {
        void begin(LocalNetwork club) throws IOException;
    }

    private void await(String what, Predicate<LocalNetwork> isDone, Stopper stopper) {
        Await.until(what, PATIENCE, () -> stopper.isStopped() || clubs.stream().allMatch(isDone));
    }

    private LocalNetwork build(Plan plan, String name) throws IOException {
        Path directory = plan.directory().resolve(name);
        Optional<NetworkSpec> existing = NetworkDirectory.readSpec(directory);
        return plan.settings()
                .apply(LocalNetwork.builder(directory)
                        .spec(existing.isPresent() ? existing.get() : found(plan, name))
                        .peers(plan.peers())
                        .tracker(false)
                        .facilities(facilities))
                .build();
    }

    /** Writes the keys; the spec follows them. */
    private static NetworkSpec found(Plan plan, String name) throws IOException {
        Path directory = Files.createDirectories(plan.directory().resolve(name));
        for (int account = 0; account <= MEMBERS.size(); account++) {
            if (Files.notExists(wallet(directory, account))) {
                WalletFile.create(wallet(directory, account), DevKeys.key(name, account));
            }
        }
        List<KeyPair> validators = StakeNetwork.freshKeys(Math.min(plan.peers(), StakeNetwork.VALIDATORS_MAX));
        StakeNetwork.writeKeys(directory, validators);
        NetworkSpec open = StakeNetwork.spec(new StakeNetwork.Plan(
                name,
                StakeNetwork.PREFIX,
                System.currentTimeMillis(),
                new StakeNetwork.Terms(
                        plan.slotMillis(),
                        /* slotsABlock= */ 1,
                        Voting.Stall.WAIT,
                        /* voteReward= */ 0,
                        /* leastStake= */ 0,
                        Duration.ofDays(1)),
                validators,
                /* reward= */ 0,
                DevKeys.allocations(name, 1, StakeNetwork.DEVELOPMENT_UNITS)));
        return MemberNetwork.spec(open, MembershipRules.Access.PRIVATE, 1, List.of(DevKeys.key(name, 0)))
                .with(new RuleSet(RuleSet.LATEST_VERSION, Duration.ofHours(1).toMillis(), /* quotaBytes= */ 1 << 20))
                .with(new Unit("", 2));
    }

    /** The other clubs reach this listener. */
    private void serveWallets(LocalPeer peer) {
        Integer _ = Await.result(
                RememberedPort.in(peer.directory().resolve("partners.port"))
                        .listen(0, port -> listen(peer, port), port -> port),
                peer + " does not serve its partners");
    }

    private Future<Integer> listen(LocalPeer peer, int port) {
        try {
            RunningPeer running = peer.inJvm().orElseThrow();
            running.serveWallets(facilities, PublicOptions.plain(LocalTracker.LOOPBACK, port));
            return Future.succeededFuture(
                    URI.create(running.walletUrl().orElseThrow().text()).getPort());
        } catch (StartFailed e) {
            return Future.failedFuture(e);
        }
    }

    private static void admitMembers(LocalNetwork club) throws IOException {
        KindlingClient client = club.peer(0).client();
        Wallet treasury = club.wallet(0);
        long sent = ask(club, view -> view.nextNonce(treasury.address()));
        if (sent == 0) {
            Receipt _ = client.send(
                    treasury,
                    new PayloadV2.Rename(treasury.publicKey(), club.spec().name()));
        }
        List<Payment> funds = new ArrayList<>();
        for (int account = 1; account <= MEMBERS.size(); account++) {
            Wallet member = club.wallet(account);
            funds.add(new Payment(member.address(), Amount.of(MEMBER_UNITS)));
            if (ask(club, view -> view.nextNonce(member.address())) == 0) {
                Invitation invitation = new GenesisInvitation(1, LAST_JOIN, MEMBERS.get(account - 1))
                        .of(club.spec(), treasury.key(), List.of())
                        .invitation()
                        .orElseThrow();
                Receipt _ = client.send(member, new Payload.Join(invitation.credentialOf(member.publicKey())));
            }
        }
        if (sent <= 1) {
            Receipt _ = client.send(treasury, new Payload.Transfer(funds));
        }
    }

    private void addPartners(LocalNetwork club) throws IOException {
        KindlingClient client = club.peer(0).client();
        Partners own = Partners.of(client.peer());
        List<PartnerAnswer> known = own.list();
        for (LocalNetwork other :
                clubs.stream().filter(any -> !any.equals(club)).toList()) {
            String name = other.spec().name();
            Partners theirs = Partners.of(other.peer(0).api());
            PledgeAct.Contact contact = theirs.contact();
            Optional<PartnerAnswer> added = known.stream()
                    .filter(partner -> partner.name().equals(name))
                    .findFirst();
            if (added.isEmpty()) {
                Introduction introduction = theirs.introduce(
                        LIMIT_UNITS, Duration.ofMillis(Partnership.NOTICE_MILLIS), password(club, other), contact);
                Receipt _ = client.send(club.wallet(0), own.add(name, introduction));
            } else if (added.get().state() != PartnerAnswer.State.ENDED
                    && !added.get()
                            .urls()
                            .equals(contact.urls().stream().map(WalletUrl::text).toList())) {
                Receipt _ = client.send(club.wallet(0), own.locate(name, contact));
            }
        }
    }

    /** The same on both sides, and after an interruption. */
    private static Hash password(LocalNetwork one, LocalNetwork other) {
        return Hash.sha256(Stream.of(one, other)
                .sorted(Comparator.comparing(club -> club.spec().name()))
                .map(club -> club.spec().membership().secret())
                .reduce(Bytes.EMPTY, Bytes::concat)
                .toArray());
    }

    /** Whether nothing waits, and the latest transaction is final. */
    private static boolean isSettled(LocalNetwork club) {
        return ask(
                club,
                view -> view.mempoolSize() == 0
                        && view.prove(List.of())
                                .filter(proof -> LongStream.rangeClosed(
                                                proof.header().height().value() + 1,
                                                view.head().height().value())
                                        .allMatch(height -> view.headerAt(Height.of(height))
                                                        .orElseThrow()
                                                        .fields()
                                                        .transactionCount()
                                                == 0))
                                .isPresent());
    }

    private static boolean isConfirmed(LocalNetwork club) {
        return club.peer(0)
                .read(PeerRoutes.PARTNERS.at())
                .filter(answer ->
                        answer.partners().stream().noneMatch(partner -> partner.state() == PartnerAnswer.State.WAITING))
                .isPresent();
    }

    /** Asks the first peer of a club. */
    public static <T> T ask(LocalNetwork club, Function<PeerView, T> question) {
        return Await.result(club.peer(0).inJvm().orElseThrow().node().ask(question), club.peer(0) + " does not answer");
    }

    @Override
    public void close() {
        try {
            clubs.parallelStream().forEach(LocalNetwork::close);
        } finally {
            Await.result(facilities.close(), "the event loops did not stop");
        }
    }
}
