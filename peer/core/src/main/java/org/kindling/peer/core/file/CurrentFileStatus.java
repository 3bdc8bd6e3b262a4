package org.kindling.peer.core.file;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Height;

/** Answers questions about files from the parts that know. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record CurrentFileStatus(
        Catalogue catalogue,
        Shelf shelf,
        DiskRoom room,
        Partners partners,
        Optional<String> failure,
        Supplier<Activity> counters)
        implements FileStatus {

    @Override
    public List<ListedFile> all() {
        return catalogue.files();
    }

    @Override
    public Optional<ListedFile> find(Hash id) {
        return catalogue.find(id);
    }

    @Override
    public Height height() {
        return catalogue.height();
    }

    @Override
    public boolean isErased(ListedFile file) {
        return catalogue.isErased(file);
    }

    /** An empty file has no bytes to lose, so it counts as whole at every partner. */
    @Override
    public Copies copies(Content content) {
        Optional<Holding> listed = shelf.listed(content);
        List<NodeId> checked = partners.all().stream()
                .filter(partner ->
                        listed.map(holding -> partner.passed.get(holding.index)).orElse(content.size() == 0))
                .map(Partner::node)
                .toList();
        return listed.map(holding -> new Copies(
                        holding.storedBytes(),
                        holding.isWhole(),
                        checked,
                        partners.count(partner -> partner.seemsWhole(holding)),
                        Optional.ofNullable(holding.refusal)))
                .orElseGet(() -> new Copies(0, content.size() == 0, checked, checked.size(), Optional.empty()));
    }

    @Override
    public Space space() {
        return room.space(failure);
    }

    @Override
    public Optional<FileRefusal> refusal(PublicKey owner, long bytes) {
        return room.refusal(owner, bytes);
    }

    @Override
    public Share share(PublicKey owner) {
        return room.share(owner);
    }

    @Override
    public Activity activity() {
        return counters.get();
    }
}
