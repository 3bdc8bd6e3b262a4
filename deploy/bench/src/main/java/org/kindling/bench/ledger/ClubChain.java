package org.kindling.bench.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.kindling.api.member.People;
import org.kindling.localnet.spec.MemberNetwork;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.file.Volume;
import org.kindling.peer.club.files.DirectoryVolume;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/**
 * Writes the data directory of an old club: a private network with one validator and a treasury, which rests between
 * groups of payments. One payment of fifty is a deposit, and one of a hundred has a receipt.
 */
public final class ClubChain {
    /** The key of the only validator. */
    public static final KeyPair VALIDATOR = key("validator");

    private static final long SLOT_MILLIS = 500;
    private static final int PER_BLOCK = 25;
    private static final int PAYMENTS_A_DEPOSIT = 50;
    private static final int FILE_BYTES = 8 << 10;
    private static final long TREASURY_UNITS = 1_000_000_000;
    private static final long FIRST_DEPOSIT_UNITS = 500_000;
    private static final long VALID_MILLIS = 7 * 86_400_000L;

    private final Size size;
    private final KeyPair treasurer;
    private final List<KeyPair> members = new ArrayList<>();
    private final NetworkSpec spec;
    private final Map<PublicKey, Long> nonces = new HashMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Unsigned> waiting = new ArrayList<>();
    private Slot slot = Slot.of(1);

    /** All figures of a club follow from its payments: a million are those of 300 members in ten years. */
    public record Size(int payments) {
        private static final int PAYMENTS_A_FILE = 100;
        private static final long YEAR_MILLIS = 31_557_600_000L;
        private static final int PAYMENTS_A_YEAR = 100_000;

        public int members() {
            return Math.max(3, (int) (payments * 300L / 1_000_000));
        }

        public int files() {
            return payments / PAYMENTS_A_FILE;
        }

        public long ageMillis() {
            return payments * YEAR_MILLIS / PAYMENTS_A_YEAR;
        }
    }

    private record Unsigned(TransactionBody body, KeyPair key) {}

    /**
     * @param treasurer the administrator, whose account is the treasury
     * @param member one of the members
     * @param nowMillis shortly after the last block
     */
    public ClubChain(Size size, KeyPair treasurer, KeyPair member, long nowMillis) {
        this.size = size;
        this.treasurer = treasurer;
        members.add(member);
        IntStream.range(1, size.members()).forEach(number -> members.add(key("member " + number)));
        this.spec = spec(treasurer, nowMillis - size.ageMillis(), /* reward= */ 0);
    }

    static NetworkSpec spec(KeyPair treasurer, long genesisMillis, long reward) {
        NetworkSpec open = StakeNetwork.spec(new StakeNetwork.Plan(
                "bench",
                StakeNetwork.PREFIX,
                genesisMillis,
                new StakeNetwork.Terms(
                        SLOT_MILLIS,
                        /* slotsABlock= */ 1,
                        Voting.Stall.WAIT,
                        /* voteReward= */ 0,
                        /* leastStake= */ 0,
                        Duration.ofDays(1)),
                List.of(VALIDATOR),
                reward,
                List.of(new NetworkSpec.Allocation(Address.of(treasurer.publicKey()), Amount.of(TREASURY_UNITS)))));
        return MemberNetwork.spec(open, MembershipRules.Access.PRIVATE, 1, List.of(treasurer))
                .with(new RuleSet(RuleSet.LATEST_VERSION, RuleSet.IDLE_MILLIS_MAX, /* quotaBytes= */ 1 << 20))
                .with(new Unit("EUR", 2));
    }

    static KeyPair key(String name) {
        return KeyPair.fromSeed(
                Hash.sha256(name.getBytes(StandardCharsets.UTF_8)).bytes());
    }

    public NetworkSpec spec() {
        return spec;
    }

    /** An invitation for one member, valid for a week. */
    public static Invitation invitation(NetworkSpec spec, KeyPair admin, String name, long nowMillis) {
        KeyPair key = KeyPair.generate(new SecureRandom());
        Grant.Content content = new Grant.Content(
                spec.id(), key.publicKey(), MemberRole.MEMBER, 1, Height.of(nowMillis + VALID_MILLIS), name);
        return new Invitation(spec.membership().secret(), key.seed(), new Grant(content, List.of(content.sign(admin))));
    }

    /** Writes blocks and the contents of files to the directory of a new peer. */
    public void writeTo(Path directory, Consumer<String> progress) throws IOException {
        try (PeerFiles files = PeerFiles.open(directory, report -> progress.accept(report.line()))) {
            files.apiToken(new SecureRandom());
            KeyPair node = files.nodeKey(new SecureRandom());
            try (Store store = files.store(spec, Runnable::run)) {
                VotedChain chain = new VotedChain(spec, List.of(VALIDATOR), store);
                found(chain, node);
                pay(chain, new DirectoryVolume(directory), progress);
                chain.handOver();
            }
        }
    }

    private void found(VotedChain chain, KeyPair node) throws IOException {
        send(treasurer, new PayloadV2.Rename(treasurer.publicKey(), spec.name()));
        join(node, People.FOUNDER);
        include(chain, 0);
        for (int number = 0; number < members.size(); number++) {
            join(members.get(number), "Member " + (number + 1));
            deposit(members.get(number), FIRST_DEPOSIT_UNITS);
            include(chain, 0);
        }
    }

    private void pay(VotedChain chain, Volume volume, Consumer<String> progress) throws IOException {
        int groups = (size.payments() + PER_BLOCK - 1) / PER_BLOCK;
        long slotsAGroup = (size.ageMillis() / SLOT_MILLIS - slot.value()) / groups;
        for (int made = 1; made <= size.payments(); made++) {
            int from = random.nextInt(members.size());
            KeyPair payer = members.get(from);
            if (made % PAYMENTS_A_DEPOSIT == 1) {
                deposit(payer, 2_000);
            } else {
                KeyPair payee = members.get((from + 1 + random.nextInt(members.size() - 1)) % members.size());
                Payment payment = new Payment(Address.of(payee.publicKey()), Amount.of(random.nextInt(100, 1_000)));
                Hash id = send(payer, new Payload.Transfer(List.of(payment), Optional.of("Purchase " + made)));
                if (made % Size.PAYMENTS_A_FILE == 0) {
                    FileEntry receipt = store(volume, "receipt-" + made + ".pdf");
                    send(payer, new FileRecord.Add(List.of(receipt), Optional.of(id)).inscription());
                }
            }
            if (made % PER_BLOCK == 0 || made == size.payments()) {
                include(chain, slotsAGroup);
            }
            if (made % Size.PAYMENTS_A_YEAR == 0) {
                progress.accept(made + " of " + size.payments() + " payments are written");
            }
        }
    }

    private FileEntry store(Volume volume, String name) {
        byte[] bytes = new byte[FILE_BYTES];
        random.nextBytes(bytes);
        FileEntry entry = new FileHasher().add(bytes, 0, bytes.length).finish(name);
        try (Volume.Handle file = volume.create(entry.content().root().hex() + "-" + bytes.length)) {
            file.write(0, bytes);
        }
        return entry;
    }

    private void join(KeyPair member, String name) {
        Invitation invitation = invitation(spec, treasurer, name, spec.beginOf(slot));
        send(member, new Payload.Join(invitation.credentialOf(member.publicKey())));
    }

    private void deposit(KeyPair member, long units) {
        send(
                treasurer,
                Payload.Booking.to(
                        Address.of(member.publicKey()), Amount.of(units), Purpose.of(Purpose.Kind.DEPOSIT, "Cash")));
    }

    private Hash send(KeyPair key, Payload payload) {
        TransactionBody body = new TransactionBody(
                spec.id(),
                spec.rulesId(),
                key.publicKey(),
                nonces.merge(key.publicKey(), 1L, Long::sum) - 1,
                Amount.ZERO,
                Height.of(spec.beginOf(slot) + VALID_MILLIS),
                payload);
        waiting.add(new Unsigned(body, key));
        return body.id();
    }

    /** Makes the waiting transactions final; the next ones follow so many slots later, or as soon as possible. */
    private void include(VotedChain chain, long slots) throws IOException {
        chain.wake(
                slot,
                waiting.parallelStream()
                        .map(unsigned -> unsigned.body().sign(unsigned.key()))
                        .toList());
        waiting.clear();
        slot = slot.plus(Math.max(VotedChain.BLOCKS_A_REST, slots));
    }
}
