package org.kindling.peer.core.file;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.transaction.FinalHeight;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * Which contents the ledger wants kept, and which erased.
 *
 * <p>A file is withheld from the first block in which it counts as erased, and deleted once such a block is final.
 * Rationale: only the time of the ledger decides, so a wrong clock erases nothing unless the
 * validators have it.
 */
final class Catalogue {

    private final Chain chain;
    private final FinalHeight finalHeight;
    private final Finality finality;

    private List<ListedFile> files = List.of();
    private Map<Hash, ListedFile> byId = new LinkedHashMap<>();
    private Moment head = Moment.GENESIS;
    private Hash headBlock = Hash.ZERO;
    private Moment settled = Moment.GENESIS;

    /** The removed files that are not deleted yet. */
    private List<ListedFile> removed = List.of();

    private long withheld;
    private boolean hasChanged = true;

    private record Moment(Height height, long timeMillis) {

        static final Moment GENESIS = new Moment(Height.GENESIS, 0);

        boolean erases(ListedFile file) {
            return file.isErasedAt(height, timeMillis);
        }
    }

    /**
     * @param owners for each content to keep, oldest first
     * @param erased those to delete
     */
    record Contents(Map<Content, PublicKey> owners, Set<Content> erased) {}

    Catalogue(Chain chain, FinalHeight finalHeight, Finality finality) {
        this.chain = chain;
        this.finalHeight = finalHeight;
        this.finality = finality;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged list is the same object
    void listed(FileEvent.Listed event) {
        if (event.files() != files) {
            files = event.files();
            byId = new LinkedHashMap<>();
            files.forEach(file -> byId.put(file.id(), file));
            hasChanged = true;
        }
        headBlock = event.block();
        head = new Moment(
                event.height(),
                chain.header(headBlock).map(BlockHeader::timeMillis).orElse(head.timeMillis()));
        hasChanged |= withheld != removed.stream().filter(head::erases).count();
    }

    /** What to keep and what to delete, if that may differ from the last result. */
    Optional<Contents> takeChange() {
        if (hasChanged || !removed.isEmpty()) {
            settle();
        }
        if (!hasChanged) {
            return Optional.empty();
        }
        hasChanged = false;
        removed = files.stream()
                .filter(file -> file.removal().isPresent() && !settled.erases(file))
                .toList();
        withheld = removed.stream().filter(head::erases).count();
        Map<Content, PublicKey> owners = new LinkedHashMap<>();
        Set<Content> erased = new LinkedHashSet<>();
        Set<Content> spared = new LinkedHashSet<>();
        for (ListedFile file : files) {
            Content content = file.entry().content();
            (settled.erases(file) ? erased : spared).add(content);
            if (!isErased(file) && content.size() > 0) {
                owners.putIfAbsent(content, file.owner());
            }
        }
        erased.removeAll(spared);
        return Optional.of(new Contents(owners, erased));
    }

    private void settle() {
        Height height = Height.of(Math.min(finalHeight.height(), head.height().value()));
        if (!height.equals(settled.height()) && isCurrent() && !finality.view().hasConflict()) {
            chain.headerAt(height).ifPresent(header -> settled = new Moment(height, header.timeMillis()));
            hasChanged |= removed.stream().anyMatch(settled::erases);
        }
    }

    /** Whether the list covers all final blocks, and no link is known to have later ones. */
    boolean isCurrent() {

        return chain.isComplete()
                && head.height().value() >= finalHeight.height()
                && chain.isOnBestChain(headBlock)
                && (!chain.bestHeader().height().isAbove(chain.height().next())
                        || (finality.view().isOn()
                                && !finality.view().hasConflict()
                                && chain.bestHeadersLeaveBelow(finalHeight.height())));
    }

    boolean isErased(ListedFile file) {
        return head.erases(file) || settled.erases(file);
    }

    List<ListedFile> files() {
        return files;
    }

    Optional<ListedFile> find(Hash id) {
        return Optional.ofNullable(byId.get(id));
    }

    Height height() {
        return head.height();
    }
}
