package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.chain.ChainFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.body.Unverified;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/**
 * A ledger with its files during a stall of finality: blocks that are not final are frozen, and can still be reverted.
 *
 * <p>Two branches leave a final trunk. Ours is heavier and has no votes; on theirs, the absent validators finalise.
 */
final class StalledLedgerTest {
    private static final List<KeyPair> FOUNDERS = StakeChainFixture.keys(1);
    private static final KeyPair[] ALL = FOUNDERS.toArray(KeyPair[]::new);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);
    private static final int TRUNK = 10;
    private static final int FROZEN = 2 * FrozenPage.BLOCKS;
    private static final int OUR_HEIGHT = FROZEN + 40;

    /** Their branch is final from here on, and too short for a page. */
    private static final int THEIR_FIRST_PART = 60;

    private static final int THEIR_HEIGHT = FrozenPage.BLOCKS + 40;

    private static List<Block> ours;
    private static List<Block> theirs;
    private static List<Block> oursWithReturn;

    @TempDir
    private Path directory;

    private final RecordedReports reports = new RecordedReports();
    private final List<Path> crashes = new ArrayList<>();
    private boolean isRecordingCrashes;

    @BeforeAll
    static void makeBlocks() {
        StakeChainFixture stalled = new StakeChainFixture(SPEC, FOUNDERS, address(BlockFixture.ALICE), 0);
        grow(stalled, TRUNK - 1, ALL);
        grow(stalled, TRUNK);
        StakeChainFixture returning = stalled.fork(address(BlockFixture.BOB));
        stalled.order(BlockFixture.ALICE, Payload.Transfer.to(address(BlockFixture.BOB), Amount.of(1)));
        returning.order(BlockFixture.BOB, Payload.Transfer.to(address(BlockFixture.ALICE), Amount.of(2)));
        grow(stalled, OUR_HEIGHT);
        ours = List.copyOf(stalled.blocks());
        grow(stalled, OUR_HEIGHT + 4, ALL);
        oursWithReturn = stalled.blocks();
        grow(returning, THEIR_FIRST_PART - 4);
        grow(returning, THEIR_HEIGHT, ALL);
        theirs = returning.blocks();
    }

    private static void grow(StakeChainFixture branch, int height, KeyPair... voters) {
        while (branch.blocks().size() < height) {
            branch.grow(voters);
        }
    }

    @BeforeEach
    void stall() throws IOException {
        try (Ledger peer = new Ledger(data())) {
            peer.take(ours);
            peer.index();
        }
    }

    @Test
    void aStartReadsOnlyTheNewestBlocksAndFinalityResumesOnThem() throws IOException {
        try (Ledger peer = new Ledger(data())) {
            assertThat(peer.store.storedState().headers()).hasSize(OUR_HEIGHT - FROZEN);
            assertThat(peer.lastFinal.slot().value()).isLessThan(TRUNK);
            assertFollows(peer, ours);

            peer.take(oursWithReturn);

            assertThat(peer.lastFinal.slot()).isEqualTo(Slot.of(OUR_HEIGHT + 2));
        }
    }

    @Test
    void aLighterBranchThatBecomesFinalRevertsFrozenBlocks() throws IOException {
        try (Ledger peer = new Ledger(data())) {
            peer.take(theirs);

            assertThat(peer.abandoned).isEqualTo(ours.subList(TRUNK, OUR_HEIGHT));
            assertThat(peer.store.archive().frozen().id(FrozenPage.BLOCKS))
                    .contains(theirs.get(FrozenPage.BLOCKS - 1).id());
            assertThat(peer.chain.branches(10)).isEmpty();
            assertFollows(peer, theirs);
        }
        try (Ledger peer = new Ledger(data())) {
            assertThat(peer.store.storedState().headers()).hasSize(THEIR_HEIGHT - FrozenPage.BLOCKS);
            assertThat(peer.store
                            .storedState()
                            .snapshot()
                            .orElseThrow()
                            .height()
                            .value())
                    .isBetween((long) FrozenPage.BLOCKS, (long) THEIR_HEIGHT);
            assertFollows(peer, theirs);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void theFinalBranchIsFollowedWhileThePagesAreStillThoseOfTheAbandonedOne() throws IOException {
        List<Block> firstPart = theirs.subList(0, THEIR_FIRST_PART);
        try (Ledger peer = new Ledger(data())) {
            peer.take(firstPart);

            assertThat(peer.chain.branches(10)).singleElement().satisfies(branch -> {
                assertThat(branch.fork().value()).isEqualTo(TRUNK);
                assertThat(branch.height().value()).isEqualTo(OUR_HEIGHT);
            });
            assertFollows(peer, firstPart);
        }
        try (Ledger peer = new Ledger(data())) {
            assertThat(peer.store.archive().frozen().height()).isEqualTo(FROZEN);
            assertThat(peer.chain.isBehindBestHeader()).isFalse();
            assertFollows(peer, firstPart);
        }
    }

    @Test
    void aPeerThatIsKilledAtAnyWriteOfTheNewPageStaysOnTheFinalBranch() throws IOException {
        try (Ledger peer = new Ledger(data())) {
            isRecordingCrashes = true;
            peer.take(theirs);
            isRecordingCrashes = false;
        }

        assertThat(crashes).hasSizeGreaterThanOrEqualTo(3);
        for (Path crashed : crashes) {
            try (Ledger peer = new Ledger(crashed)) {
                assertFollows(peer, theirs.subList(0, (int) peer.chain.height().value()));
                assertThat(peer.chain.height().value()).isGreaterThan(FrozenPage.BLOCKS);
                peer.take(theirs);
                assertThat(peer.store.archive().frozen().height()).isEqualTo(FrozenPage.BLOCKS);
                assertFollows(peer, theirs);
            }
        }
    }

    @Test
    void aPeerThatIsKilledWhileItFetchesTheOtherBranchContinues() throws IOException {
        try (Ledger peer = new Ledger(data())) {
            peer.take(theirs.subList(0, THEIR_FIRST_PART / 2));
            crash();
        }

        try (Ledger peer = new Ledger(crashes.get(0))) {
            assertFollows(peer, ours);
            peer.take(theirs);
            assertFollows(peer, theirs);
        }
    }

    @Test
    void damagedFrozenBlocksDoNotHideTheFinalCheckpoint() throws IOException {
        try (BlockLog log = BlockLog.open(
                        data().resolve("blocks.log"), SPEC.id(), ChannelFile::open, reports, (file, frozen) -> {});
                RandomAccessFile file = new RandomAccessFile(log.path().toFile(), "rw")) {
            for (int height : List.of(TRUNK - 1, TRUNK, FrozenPage.BLOCKS)) {
                file.seek(log.entry(ours.get(height - 1).id())
                                .orElseThrow()
                                .place()
                                .offset()
                        + 40);
                file.write(new byte[16]);
            }
        }

        try (Ledger peer = new Ledger(data())) {
            peer.take(oursWithReturn.subList(OUR_HEIGHT, oursWithReturn.size()));

            assertThat(peer.lastFinal.slot()).isEqualTo(Slot.of(OUR_HEIGHT + 2));
            assertThat(peer.store.archive().damaged()).isNotEmpty();
        }
    }

    /** As a release leaves it that freezes only justified blocks. */
    @Test
    void aStalledLedgerWithoutPagesIsFrozenAfterTheStart() throws IOException {
        Files.move(data().resolve("frozen"), directory.resolve("elsewhere"));

        try (Ledger peer = new Ledger(data())) {
            peer.freeze();

            assertThat(peer.store.archive().frozen().height()).isEqualTo(FROZEN);
            assertFollows(peer, ours);
        }
    }

    @Test
    void pagesOfTheFirstVersionAreReadAndMarkedBeforeTheyChange() throws IOException {
        Path pages = data().resolve("frozen/pages");
        Files.write(
                pages, ByteBuffer.wrap(Files.readAllBytes(pages)).putInt(8, 1).array());

        try (Ledger peer = new Ledger(data())) {
            assertThat(peer.store.archive().frozen().height()).isEqualTo(FROZEN);
            peer.take(theirs);
        }

        assertThat(ByteBuffer.wrap(Files.readAllBytes(pages)).getInt(8)).isEqualTo(2);
    }

    private static void assertFollows(Ledger peer, List<Block> branch) {
        Block tip = branch.get(branch.size() - 1);
        assertThat(peer.chain.head().block()).isEqualTo(tip.id());
        assertThat(peer.chain.state().root()).isEqualTo(tip.header().stateRoot());
        assertThat(peer.chain.headersAfter(List.of(), 2 * FROZEN))
                .isEqualTo(branch.stream().map(Block::header).toList());
        assertThat(branch)
                .allSatisfy(block -> assertThat(peer.chain.block(block.id())).contains(block));
        peer.index();
        for (Block paying : List.of(ours.get(TRUNK), theirs.get(TRUNK))) {
            assertThat(peer.store
                            .index()
                            .transaction(paying.transactions().get(0).id()))
                    .matches(found -> found.isPresent() == branch.contains(paying), "only payments of the best chain");
        }
    }

    private Path data() {
        return directory.resolve("peer");
    }

    /** Keeps the files as SIGKILL leaves them now. */
    private void crash() throws IOException {
        Path copy = directory.resolve("crash-" + crashes.size());
        try (Stream<Path> files = Files.walk(data())) {
            for (Path file : files.filter(any -> !any.startsWith(data().resolve("index")))
                    .toList()) {
                Files.copy(file, copy.resolve(data().relativize(file)));
            }
        }
        crashes.add(copy);
    }

    private LogFile open(Path path) throws IOException {
        LogFile file = ChannelFile.open(path);
        return path.endsWith("pages") ? new Watched(file) : file;
    }

    /** Records a crash before each change and after each write. */
    private final class Watched implements LogFile {
        private final LogFile file;

        Watched(LogFile file) {
            this.file = file;
        }

        private void changing() throws IOException {
            if (isRecordingCrashes) {
                crash();
            }
        }

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            changing();
            int half = from.remaining() / 2;
            file.write(from.slice(from.position(), half), at);
            changing();
            file.write(from.position(from.position() + half), at + half);
        }

        @Override
        public void truncate(long size) throws IOException {
            changing();
            file.truncate(size);
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            return file.read(into, at);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** A chain on a store, which writes what a peer writes. */
    private final class Ledger implements Closeable {
        private final Store store;
        private final Chain chain;
        private final Outbox outbox = new Outbox();
        private final List<Block> abandoned = new ArrayList<>();
        private final List<Block> unwritten = new ArrayList<>();
        private Checkpoint lastFinal;
        private Checkpoint justified;

        Ledger(Path data) throws IOException {
            PrivateFiles.createDirectory(data);
            store = Store.open(data, SPEC, new Store.World(StalledLedgerTest.this::open, Runnable::run, reports));
            chain = new Chain(SPEC, ChainFixture.limits(), store.archive(), store.storedState());
            lastFinal = chain.votesInBlocks().finalised();
            justified = chain.votesInBlocks().justified();
            chain.startForkChoiceAt(justified, justified.slot());
        }

        /** Fetches a branch, however light, as a peer does while nothing becomes final. */
        void take(List<Block> branch) throws IOException {
            branch.forEach(block -> chain.offerHeader(block.header(), ChainFixture.NOW));
            chain.seek(branch.get(branch.size() - 1).id());
            for (Block block : branch) {
                chain.offerBody(block, new Unverified(List.of(), List.of()), outbox);
                for (List<Action> actions = outbox.drain(); !actions.isEmpty(); actions = outbox.drain()) {
                    actions.forEach(action -> compute((Action.Compute) action));
                }
                if (unwritten.size() >= 10) {
                    write();
                }
            }
            write();
        }

        private void compute(Action.Compute action) {
            changed(chain.computed((BlockOutcome) action.computation().run(SignatureRule.best()), outbox));
        }

        private void changed(List<ChainChange> changes) {
            for (ChainChange change : changes) {
                if (change instanceof ChainChange.TipMoved moved) {
                    abandoned.addAll(moved.abandoned());
                } else if (change instanceof ChainChange.Applied applied) {
                    unwritten.add(applied.block());
                    var votes =
                            chain.checkpoints().votesAt(applied.block().id()).orElseThrow();
                    assertThat(chain.checkpoints().isOn(lastFinal.orLater(votes.finalised()), lastFinal))
                            .isTrue();
                    lastFinal = lastFinal.orLater(votes.finalised());
                    justified = justified.orLater(votes.justified());
                    changed(chain.startForkChoiceAt(justified, justified.slot()));
                }
            }
        }

        private void write() throws IOException {
            List<StoredEntry> entries = new ArrayList<>();
            unwritten.forEach(block -> entries.add(new StoredEntry.CheckedBlock(block)));
            entries.add(new StoredEntry.FinalCheckpoint(new LastFinal(lastFinal, Optional.empty())));
            chain.stateFileDue().ifPresent(snapshot -> entries.add(new StoredEntry.StateSnapshot(snapshot)));
            store.persist(entries);
            unwritten.forEach(block -> chain.persisted(block.id()));
            unwritten.clear();
            freeze();
        }

        void freeze() throws IOException {
            for (var page = chain.freezer().next();
                    page.isPresent();
                    page = chain.freezer().next()) {
                store.persist(List.of(new StoredEntry.OldBlocks(page.get())));
                chain.freezer().written(page.get());
            }
        }

        /** Moves the index to the head in small steps, as a peer does. */
        void index() {
            assertThat(Stream.generate(() -> store.index().follow(chain.head().block(), 64))
                            .limit(30)
                            .anyMatch(isThere -> isThere))
                    .as("whether the index reaches the head")
                    .isTrue();
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }
}
