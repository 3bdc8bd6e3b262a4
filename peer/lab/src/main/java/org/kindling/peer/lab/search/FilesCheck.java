package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;

/** The operations and faults of files in a small club, and what must hold of them. */
final class FilesCheck {

    static final KeyPair OWNER = Founding.BOB;

    /** Two pieces, and less than one block. */
    private static final List<Integer> SIZES = List.of(Content.PIECE_BYTES + 1, 700);

    private static final Map<ClubEvent.Kind, FileRecord.Change.Kind> CHANGES = Map.of(
            ClubEvent.Kind.REMOVE_FILE,
            FileRecord.Change.Kind.REMOVE,
            ClubEvent.Kind.RESTORE_FILE,
            FileRecord.Change.Kind.RESTORE,
            ClubEvent.Kind.ERASE_FILE,
            FileRecord.Change.Kind.ERASE);

    private static final int END_SLOTS = 200;
    private static final long CAPACITY_BYTES = 1L << 40;

    private final SmallClub club;
    private final Submissions submissions;
    private final SplittableRandom random;
    private final List<SimulatedFile> files = new ArrayList<>();

    /** The whole copies at the last look, unless a fault has hit their disks since. */
    private final Set<Copy> kept = new HashSet<>();

    private final Set<LabPeer> full = new HashSet<>();

    /** @param disks how often the disk of the machine had been replaced */
    private record Copy(LabPeer machine, int disks, Content content) {
        Copy(LabPeer machine, SimulatedFile file) {
            this(machine, machine.disk().replacements(), file.content());
        }
    }

    FilesCheck(SmallClub club, Submissions submissions) {
        this.club = club;
        this.submissions = submissions;
        this.random = club.simulation().random().stream("files of the club");
    }

    // ------------------------------------------------------------------ operations and faults

    /** A new file, or a known one again. */
    void add(LabPeer at) {
        if (files.isEmpty() || (files.size() < SIZES.size() && random.nextBoolean())) {
            files.add(SimulatedFile.of(club.simulation(), "file " + files.size(), SIZES.get(files.size())));
            add(at, files.getLast());
        } else {
            add(at, anyFile(at));
        }
    }

    private void add(LabPeer at, SimulatedFile file) {
        if (submissions.submit(at, OWNER, file.addition())) {
            SimulatedFile.Transfer upload = file.upload(at);
            club.simulation().runUntil(upload::isOver, Duration.ofMillis(50), Founding.SLOT.multipliedBy(6));
        }
    }

    /** Adds the first one if there is none. */
    SimulatedFile anyFile(LabPeer at) {
        if (files.isEmpty()) {
            add(at);
            club.await(() -> true, 1);
        }
        return files.get(random.nextInt(files.size()));
    }

    /** By the owner, by an administrator, or by a member that may not; another administrator may agree to erase. */
    void change(LabPeer at, ClubEvent event) {
        FileRecord.Change.Kind kind = Objects.requireNonNull(CHANGES.get(event.kind()));
        Payload payload = anyFile(at).change(kind, OWNER.publicKey());
        List<KeyPair> senders = List.of(OWNER, OWNER, Founding.EVE, Founding.EVE, Founding.ANNA);
        submissions.submit(at, senders.get(random.nextInt(senders.size())), payload);
        if (kind == FileRecord.Change.Kind.ERASE && random.nextBoolean()) {
            List<KeyPair> admins = club.founding().admins();
            submissions.submit(at, admins.getLast(), payload);
        }
    }

    /** A byte changes or the folder is deleted, and a client reads the file. */
    void damage(LabPeer at) {
        SimulatedFile file = anyFile(at);
        if (random.nextInt(3) == 0) {
            at.files().volume().wipe();
            kept.removeIf(copy -> copy.machine().equals(at));
        } else {
            at.files()
                    .volume()
                    .rot(file.content(), random.nextBoolean() ? 0 : file.bytes().size() - 1);
        }
        if (FileModel.State.PRESENT == stateAt(at, file)) {
            file.download(at);
        }
    }

    void fillOrFree(LabPeer machine) {
        boolean isFull = !full.remove(machine);
        if (isFull) {
            full.add(machine);
        }
        machine.files().volume().setCapacity(isFull ? machine.files().settings().reserveBytes() / 4 : CAPACITY_BYTES);
    }

    /** The power fails while a file spreads. */
    void cutPower(LabPeer at) {
        add(at);
        club.simulation().run(Duration.ofMillis(random.nextInt(600)));
        LabPeer machine = club.running().get(random.nextInt(club.running().size()));
        club.simulation().crash(machine);
        club.start(machine);
    }

    // ------------------------------------------------------------------ checks

    /** A copy leaves a disk that has room only once its erasure is final there. */
    void look() {
        for (LabPeer machine : club.running()) {
            for (SimulatedFile file : files) {
                Copy copy = new Copy(machine, file);
                if (full.contains(machine)
                        || machine.files().status().orElseThrow().space().isDiskFull()) {
                    kept.remove(copy);
                } else if (file.isWholeAt(machine) && hasTrace(machine, file)) {
                    kept.add(copy);
                } else if (!hasTrace(machine, file) && kept.remove(copy)) {
                    club.count("file-deleted");
                    if (!model(machine, view(machine).finality().lastHeight()).wasErased(id(file))) {
                        club.fail(
                                ClubProperty.FILES,
                                machine + " has deleted " + file.entry().name() + " early");
                    }
                }
            }
        }
    }

    /** In a club whose peers agree: all disks get room, and each peer is asked to check its files. */
    void finish() {
        if (files.isEmpty()
                || club.machines().stream()
                        .anyMatch(machine -> view(machine).history().hasGap())) {
            return;
        }
        look();
        List.copyOf(full).forEach(this::fillOrFree);
        club.machines().forEach(machine -> machine.files().ask(new FileRequest.Check(), begun -> {}));
        club.await(() -> firstFault().isEmpty(), END_SLOTS);
        firstFault().ifPresent(how -> club.fail(ClubProperty.FILES, how));
        for (SimulatedFile file : files) {
            boolean isCopied =
                    club.machines().size() > 1 && club.machines().stream().allMatch(file::isWholeAt);
            club.count(
                    isCopied
                            ? "file-copied"
                            : "file-" + Slug.of(stateAt(club.machines().get(0), file)));
        }
    }

    private Optional<String> firstFault() {
        LabPeer first = club.machines().get(0);
        FileModel atHead = model(first, view(first).head().height());
        FileModel settled = model(first, view(first).finality().lastHeight());
        for (SimulatedFile file : files) {
            FileModel.State state = atHead.state(id(file));
            boolean isListed = state == FileModel.State.PRESENT || state == FileModel.State.REMOVED;
            boolean survives = isListed && club.machines().stream().anyMatch(file::isOnDiskOf);
            for (LabPeer machine : club.machines()) {
                String which = machine + ": " + file.entry().name();
                if (stateAt(machine, file) != state) {
                    return Optional.of(which + " is " + stateAt(machine, file) + ", and should be " + state);
                } else if (!isListed && settled.state(id(file)) == FileModel.State.ERASED && hasTrace(machine, file)) {
                    return Optional.of(which + " is erased, and still on the disk");
                } else if (survives && !file.isOnDiskOf(machine)) {
                    return Optional.of(which + " is not copied");
                } else if (isListed && file.miscountAt(machine, club.machines()).isPresent()) {
                    return file.miscountAt(machine, club.machines());
                }
            }
        }
        return Optional.empty();
    }

    private static FileModel.State stateAt(LabPeer machine, SimulatedFile file) {
        FileStatus status = machine.files().status().orElseThrow();
        return status.find(id(file))
                .map(listed -> status.isErased(listed)
                        ? FileModel.State.ERASED
                        : listed.removal().isPresent() ? FileModel.State.REMOVED : FileModel.State.PRESENT)
                .orElse(FileModel.State.UNKNOWN);
    }

    private FileModel model(LabPeer machine, Height upTo) {
        List<Block> blocks = SmallClub.blocksOf(view(machine));
        return new FileModel(
                club.founding(),
                blocks.stream().filter(block -> !block.height().isAbove(upTo)).toList());
    }

    private static Hash id(SimulatedFile file) {
        return file.id(OWNER.publicKey());
    }

    private static boolean hasTrace(LabPeer machine, SimulatedFile file) {
        return !machine.files().volume().namesOf(file.content()).isEmpty();
    }
}
