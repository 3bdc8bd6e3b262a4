package org.kindling.peer.lab.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.FileTask;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;

/** What the shell does for the files of one peer: it runs their tasks, lists them, and asks for clients. */
public final class LabFiles {

    private static final long LOOK_NANOS = 250_000_000;
    private static final long RETRY_NANOS = 1_000_000_000;
    private static final long TASK_NANOS_MAX = 500_000;

    /** 200 MB/s. */
    private static final long NANOS_PER_BYTE = 5;

    private static final int SLOW_ONE_IN = 256;
    private static final long SLOW_NANOS_MAX = 200_000_000;

    /** The system writes what is not synced within this time. */
    private static final long WRITE_BACK_NANOS = 30_000_000_000L;

    /** The paths of pieces are written without a look at the free space. */
    private static final long PATHS_BYTES = 64 * 1024;

    private final LabPeer owner;
    private final SplittableRandom random;
    private final LabVolume volume;
    private final Map<Long, Consumer<FileReply>> asked = new HashMap<>();

    private FileSettings settings = FileSettings.STANDARD;
    private long lastNumber;
    private long writtenBackNanos;

    /** Null until the first look of a run. */
    private @Nullable FileRegister register;

    private Height height = Height.GENESIS;
    private Hash block = Hash.ZERO;
    private boolean hasFiles;
    private boolean isLooking;

    LabFiles(Simulation simulation, LabPeer owner) {
        this.owner = owner;
        this.random = simulation.random().stream("files", owner.index());
        this.volume = new LabVolume(random, simulation.faultCounts());
    }

    /** It survives crashes. */
    public LabVolume volume() {
        return volume;
    }

    public FileSettings settings() {
        return settings;
    }

    /** These settings hold from now on, also after a restart. */
    public void configure(FileSettings other) {
        settings = other;
        tell(new FileEvent.Configured(other));
    }

    /** Empty while the peer is stopped. */
    public Optional<FileStatus> status() {
        return owner.view().flatMap(PeerView::files);
    }

    /** Asks as a local client does; a peer that stops does not answer. */
    public void ask(FileRequest request, Consumer<FileReply> reply) {
        asked.put(++lastNumber, reply);
        tell(new FileEvent.Asked(lastNumber, request));
    }

    void answer(long number, FileReply reply) {
        Consumer<FileReply> client = Objects.requireNonNull(asked.remove(number), "a request is answered twice");
        later(TASK_NANOS_MAX, () -> client.accept(reply));
    }

    /** The work is done before its result arrives, so that a crash can come between them. */
    void run(FileTask task) {
        long nanosMax = random.nextInt(SLOW_ONE_IN) == 0 ? SLOW_NANOS_MAX : TASK_NANOS_MAX;
        later(random.nextLong(nanosMax), () -> {
            writeBack();
            long before = volume.usedBytes();
            FileEvent result = task.run(volume);
            if (volume.usedBytes() > before && volume.freeBytes() + PATHS_BYTES < settings.reserveBytes()) {
                throw new InvariantViolation(
                        "files leave the reserve",
                        volume.freeBytes() + " bytes are free",
                        owner,
                        owner.simulation(),
                        null);
            }
            later(1 + task.bytes() * NANOS_PER_BYTE, () -> tell(result));
        });
    }

    private void writeBack() {
        long nanos = owner.simulation().eventQueue().nanos();
        if (nanos - writtenBackNanos > WRITE_BACK_NANOS) {
            writtenBackNanos = nanos;
            volume.flush();
        }
    }

    void started() {
        if (!settings.equals(FileSettings.STANDARD)) {
            configure(settings);
        }
        follow();
    }

    void crash() {
        writeBack();
        volume.cutPower();
        asked.clear();
        register = null;
        hasFiles = false;
        isLooking = false;
    }

    /** The best chain has changed. Nothing is read before a record of files has been submitted in this run. */
    void follow() {
        if (owner.simulation().hasFiles() && !isLooking) {
            isLooking = true;
            later(LOOK_NANOS, this::look);
        }
    }

    private void look() {
        PeerView view = owner.view().orElseThrow();
        if (register == null || !(height.isGenesis() || view.isOnBestChain(block))) {
            register = new FileRegister(view.spec());
            height = Height.GENESIS;
        }
        for (; view.head().height().isAbove(height); height = height.next()) {
            Optional<Block> next = view.headerAt(height.next()).flatMap(header -> view.block(header.id()));
            if (next.isEmpty()) {
                later(RETRY_NANOS, this::look);
                return;
            }
            register.add(next.get());
            block = next.get().id();
        }
        isLooking = false;
        hasFiles |= !register.files().isEmpty();
        if (hasFiles) {
            tell(new FileEvent.Listed(register.files(), height, view.head().block()));
        }
    }

    private void tell(FileEvent event) {
        owner.deliver(new Event.FileNews(event));
    }

    /** Does nothing if the peer has stopped by then. */
    private void later(long nanos, Runnable task) {
        int incarnation = owner.incarnation();
        owner.simulation().eventQueue().after(nanos, () -> {
            if (owner.isAlive() && owner.incarnation() == incarnation) {
                task.run();
            }
        });
    }
}
