package org.kindling.bench.ledger;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.kindling.bench.Rounding;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.NotReady;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Measures how soon a newcomer to a long ledger can pay, and when it has the whole history. All peers run in this
 * process and share its cores; the times begin before the newcomer starts. Afterwards another newcomer, which takes no
 * snapshot, fetches the same chain.
 */
public final class JoinBench {
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final KeyPair PAYER =
            KeyPair.fromSeed(Hash.sha256(new byte[] {1}).bytes());
    private static final Address PAYING = Address.of(PAYER.publicKey());
    private static final Amount FEE = Amount.of(100);

    private final int blocks;
    private final int transfers;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * @param accounts rounded up to whole transfers
     * @param directory directory for the data of all peers; not deleted
     */
    public JoinBench(int blocks, int accounts, Path directory, Consumer<String> progress) {
        this.progress = progress;
        this.blocks = blocks;
        this.transfers = (accounts + Payload.Transfer.PAYMENTS_MAX - 1) / Payload.Transfer.PAYMENTS_MAX;
        this.directory = directory;
    }

    /**
     * @param snapshotHeight 0 if the newcomer took none
     * @param paidSeconds until a payment at the newcomer has reached the serving peer
     * @param heightAfterRestart of the newcomer, alone
     * @param syncSeconds until the newcomer without a snapshot has all blocks
     * @param shareOfSync the speed of the history, divided by that of this sync
     */
    public record Result(
            long snapshotHeight,
            double paidSeconds,
            double historySeconds,
            long heightAfterRestart,
            double syncSeconds,
            double shareOfSync) {}

    public Result run() throws IOException {
        NetworkSpec spec = VotedChain.spec(
                        blocks,
                        System.currentTimeMillis(),
                        List.of(new NetworkSpec.Allocation(PAYING, Amount.of(1_000_000_000))))
                .with(new RuleSet(RuleSet.LATEST_VERSION, RuleSet.IDLE_MILLIS_MAX));
        progress.accept("building " + blocks + " blocks");
        VouchedBlock vouched = build(spec);
        progress.accept("starting the serving peer, which builds its index");
        Facilities facilities = Facilities.open();
        try {
            PeerNode server = start(
                    facilities, PeerOptions.in(directory.resolve("server")).of(spec));
            Await.until(
                    "the index",
                    TIMEOUT,
                    () -> Await.result(server.askIndex(Index::height), "no index")
                                    .value()
                            == blocks,
                    NotReady::new);
            return measure(facilities, server, vouched);
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    private VouchedBlock build(NetworkSpec spec) throws IOException {
        try (PeerFiles files = PeerFiles.open(directory.resolve("server"), report -> {})) {
            files.apiToken(new SecureRandom());
            files.nodeKey(new SecureRandom());
            try (Store store = files.store(spec, Runnable::run)) {
                VotedChain chain = new VotedChain(spec, store);
                for (int nonce = 0; nonce < transfers; nonce++) {
                    chain.include(transfer(spec, nonce, Height.of(transfers)));
                    chain.grow(1, /* isStalled= */ false);
                }
                chain.grow(blocks - transfers, /* isStalled= */ false);
                return chain.certify();
            }
        }
    }

    private static Transaction transfer(NetworkSpec spec, int nonce, Height expiry) {
        List<Payment> payments = IntStream.range(0, Payload.Transfer.PAYMENTS_MAX)
                .mapToObj(number -> ByteBuffer.allocate(Address.SIZE)
                        .putInt(nonce)
                        .putInt(number)
                        .array())
                .map(address -> new Payment(new Address(Bytes.wrap(address)), Amount.of(1)))
                .toList();
        return new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        PAYER.publicKey(),
                        nonce,
                        FEE,
                        expiry,
                        new Payload.Transfer(payments))
                .sign(PAYER);
    }

    private Result measure(Facilities facilities, PeerNode server, VouchedBlock vouched) {
        NetworkSpec spec = server.spec();
        PeerOptions alone = PeerOptions.in(directory.resolve("newcomer")).of(spec);
        Capsule capsule =
                new Capsule(spec.id(), List.of(), List.of(new Door(server.node(), server.endpoint())), vouched);
        Transaction payment = transfer(spec, transfers, Height.of(blocks + 1_000L));
        long start = System.nanoTime();
        PeerNode newcomer = start(facilities, alone.invitedBy(capsule));
        await(
                newcomer,
                view -> view.account(PAYING).nonce() == transfers
                        && view.head().height().value() == blocks);
        long base = ask(newcomer, view -> view.history().base().value());
        Verdict verdict = Await.result(newcomer.submit(payment), "the newcomer does not answer");
        Check.invariant(verdict.isAccepted(), "the payment is refused: %s", verdict);
        await(server, view -> view.waiting(payment.id()).isPresent());
        double paid = secondsSince(start);
        progress.accept("the newcomer has paid after " + paid + " s");
        await(newcomer, view -> !view.history().hasGap());
        double complete = secondsSince(start);
        Await.result(newcomer.close(), "the newcomer did not stop");
        double synced = sync(facilities, spec, capsule);
        Await.result(server.close(), "the serving peer did not stop");
        PeerNode again = start(facilities, alone);
        long height = ask(again, view -> view.head().height().value());
        Await.result(again.close(), "the newcomer did not stop");
        return new Result(base, paid, complete, height, synced, Rounding.hundredths(synced / complete));
    }

    /** The seconds of an ordinary sync. */
    private double sync(Facilities facilities, NetworkSpec spec, Capsule capsule) {
        Limits.Sync usual = Limits.standard().sync();
        Limits withoutSnapshot = Limits.standard()
                .withSync(new Limits.Sync(
                        usual.blocksPerLink(),
                        usual.blocksAhead(),
                        usual.blockTimeoutMillisMin(),
                        usual.blockTimeoutMillisMax(),
                        usual.headersTimeoutMillis(),
                        /* snapshotBehindBlocks= */ Integer.MAX_VALUE));
        long start = System.nanoTime();
        PeerNode peer = start(
                facilities,
                PeerOptions.in(directory.resolve("ordinary"))
                        .of(spec)
                        .invitedBy(capsule)
                        .within(withoutSnapshot));
        await(peer, view -> view.head().height().value() == blocks);
        double seconds = secondsSince(start);
        Await.result(peer.close(), "the newcomer without a snapshot did not stop");
        return seconds;
    }

    private static double secondsSince(long nanos) {
        return Rounding.hundredths((System.nanoTime() - nanos) / 1e9);
    }

    private static PeerNode start(Facilities facilities, PeerOptions options) {
        return PeerNode.start(facilities, options)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private static <T> T ask(PeerNode peer, Function<PeerView, T> question) {
        return Await.result(peer.ask(question), "a peer does not answer");
    }

    private static void await(PeerNode peer, Function<PeerView, Boolean> condition) {
        Await.until("the newcomer", TIMEOUT, () -> ask(peer, condition), NotReady::new);
    }
}
