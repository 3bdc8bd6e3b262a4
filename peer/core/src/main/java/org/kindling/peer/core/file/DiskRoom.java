package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;

/**
 * Decides which contents get room on the disk.
 *
 * <p>A peer keeps every content that fits. To make room for a scarce one, it gives up a copy if three audited holders
 * are closer to the content, by the exclusive or of its id and their node ids. Rationale: the closest holders never
 * give up theirs, so peers that decide at the same moment cannot all drop the same content.
 */
final class DiskRoom {

    private final Shelf shelf;
    private final Partners partners;
    private final Catalogue catalogue;
    private final Supplier<StateView> state;
    private final NodeId self;
    private final boolean hasMembers;

    private FileSettings settings = FileSettings.STANDARD;

    /** Free space beyond the reserve at the last measurement; negative if there is less. */
    private long spareBytes = Long.MAX_VALUE / 2;

    private long storedBytes;

    /** The contents that could be given up at the first look since the last measurement. */
    private @Nullable List<Holding> surplus;

    DiskRoom(Shelf shelf, Partners partners, Catalogue catalogue, Supplier<StateView> state, PeerSetup setup) {
        this.shelf = shelf;
        this.partners = partners;
        this.catalogue = catalogue;
        this.state = state;
        this.self = NodeId.of(setup.key().publicKey());
        this.hasMembers = setup.spec().membership().isOn();
    }

    void configure(FileSettings changed) {
        settings = changed;
    }

    long quotaBytes() {
        return settings.quota(hasMembers);
    }

    long reserveBytes() {
        return settings.reserveBytes();
    }

    boolean isDiskFull() {
        return spareBytes <= 0;
    }

    FileStatus.Space space(Optional<String> failure) {
        return new FileStatus.Space(
                quotaBytes(), shelf.usedBytes(), settings.share(hasMembers), reserveBytes(), isDiskFull(), failure);
    }

    /** Gives back what exceeds the quota or reaches into the reserve, as far as other peers have it. */
    void measured(long freeBytes) {
        spareBytes = freeBytes - reserveBytes();
        storedBytes = shelf.all().stream().mapToLong(Holding::storedBytes).sum();
        surplus = null;
        int others = freeBytes < reserveBytes() / 2 ? Partners.COPIES_KEPT - 1 : Partners.COPIES_KEPT;
        for (Holding holding : shelf.all()) {
            if (shelf.usedBytes() > limitBytes() && (isSurplus(holding, others) || canBeFetchedLater(holding))) {
                shelf.drop(holding);
            }
        }
    }

    /** Nothing more is written until the next measurement. */
    void diskFilled() {
        spareBytes = Math.min(spareBytes, 0);
    }

    /**
     * Reserves room for a listed content, unless it has some.
     *
     * @param mayEvict whether other contents may be given up for it
     */
    Optional<FileRefusal> admit(Holding holding, boolean mayEvict) {
        if (holding.isKept()) {
            return Optional.empty();
        }
        PublicKey owner = Objects.requireNonNull(holding.owner);
        List<Holding> evicted = new ArrayList<>();
        Optional<FileRefusal> refusal =
                plan(owner, holding.content.size(), mayEvict ? this::surplus : List::of, evicted);
        if (refusal.isEmpty()) {
            evicted.forEach(shelf::drop);
            shelf.reserve(holding);
        }
        refusal.ifPresent(reason -> shelf.refuse(holding, reason));
        return refusal;
    }

    /** The same for a client, which does not wait for the next measurement. */
    Optional<FileRefusal> admitAtOnce(Holding holding) {
        return admit(holding, /* mayEvict= */ true).flatMap(first -> {
            surplus = null;
            return admit(holding, /* mayEvict= */ true);
        });
    }

    Optional<FileRefusal> refusal(PublicKey owner, long bytes) {
        return plan(owner, bytes, this::findSurplus, new ArrayList<>());
    }

    FileStatus.Share share(PublicKey owner) {
        StateView now = state.get();
        boolean isClub = hasMembers && (now.isAdmin(owner) || now.isTreasury(owner));
        long used = shelf.usedByOwner().getOrDefault(owner, 0L);
        if (isStranger(now, owner)) {
            used = shelf.usedByOwner().entrySet().stream()
                    .filter(other -> isStranger(now, other.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return new FileStatus.Share(used, isClub ? quotaBytes() : settings.share(hasMembers));
    }

    private boolean isStranger(StateView now, PublicKey owner) {
        return hasMembers && !now.member(owner).isKnown() && !now.isTreasury(owner);
    }

    /** Adds the contents that have to go first. */
    private Optional<FileRefusal> plan(
            PublicKey owner, long bytes, Supplier<List<Holding>> candidates, List<Holding> evicted) {
        if (quotaBytes() == 0) {
            return Optional.of(FileRefusal.NOT_STORING);
        }
        FileStatus.Share share = share(owner);
        long overShare = share.limitBytes() < quotaBytes() ? share.usedBytes() + bytes - share.limitBytes() : 0;
        long overLimit = shelf.usedBytes() + bytes - limitBytes();
        if ((overShare > 0 || overLimit > 0) && bytes <= share.limitBytes()) {
            for (Holding other : candidates.get()) {
                boolean isOwn = owner.equals(other.owner);
                if (((isOwn && overShare > 0) || overLimit > 0) && isSurplus(other, Partners.COPIES_KEPT)) {
                    evicted.add(other);
                    overShare -= isOwn ? other.content.size() : 0;
                    overLimit -= other.content.size();
                }
            }
        }
        if (overShare > 0) {
            return Optional.of(FileRefusal.SHARE_FULL);
        }
        boolean isQuota = overLimit + limitBytes() > quotaBytes();
        return overLimit > 0 ? Optional.of(isQuota ? FileRefusal.QUOTA_FULL : FileRefusal.DISK_FULL) : Optional.empty();
    }

    private long limitBytes() {
        return Math.min(quotaBytes(), storedBytes + spareBytes);
    }

    private List<Holding> surplus() {
        if (surplus == null) {
            surplus = findSurplus();
        }
        return surplus;
    }

    /** Those that the ledger does not know come first. */
    private List<Holding> findSurplus() {
        return shelf.all().stream()
                .filter(holding -> isSurplus(holding, Partners.COPIES_KEPT))
                .sorted(Comparator.comparing(Holding::isListed))
                .toList();
    }

    private boolean isSurplus(Holding holding, int others) {
        if (!holding.isListed()) {
            return holding.isKept() && catalogue.isCurrent();
        }
        return holding.isWhole()
                && partners.count(partner -> partner.passed.get(holding.index)
                                && Long.compareUnsigned(distance(holding, partner.node()), distance(holding, self)) < 0)
                        >= others;
    }

    private boolean canBeFetchedLater(Holding holding) {
        return holding.state == Holding.State.PARTIAL && partners.count(other -> other.seemsWhole(holding)) > 0;
    }

    private static long distance(Holding holding, NodeId node) {
        return holding.id.high() ^ node.bytes().longAt(0);
    }
}
