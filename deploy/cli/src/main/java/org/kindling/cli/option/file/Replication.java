package org.kindling.cli.option.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.Count;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.SharedFiles;

/** Waits for the copies of files at other peers, and explains why some are missing. */
public final class Replication {
    private Replication() {}

    /**
     * Waits until the files are copied, or until for this time no file was finished and the peer has sent no content.
     *
     * @param isCopied tested with the present state of each file
     * @param progress receives how many are finished
     * @return those that are not; erased and empty files need no copy
     */
    public static List<FileAnswer> await(
            PeerOption peer,
            List<FileAnswer> files,
            Predicate<FileAnswer> isCopied,
            Duration stall,
            IntConsumer progress) {
        SharedFiles shared = peer.query(client -> KindlingClient.connect(client).files());
        UnaryOperator<List<FileAnswer>> lackingOf =
                some -> peer
                        .query(client ->
                                shared.find(some.stream().map(FileAnswer::id).toList()))
                        .stream()
                        .filter(file ->
                                file.state() != FileAnswer.State.ERASED && file.size() > 0 && !isCopied.test(file))
                        .toList();
        for (List<FileAnswer> lacking = lackingOf.apply(files); ; ) {
            progress.accept(files.size() - lacking.size());
            List<FileAnswer> watched = lacking.subList(0, Math.min(FilesAnswer.IDS_MAX, lacking.size()));
            long sent = sentBytes(peer);
            boolean hasMoved = !watched.isEmpty()
                    && WaitOption.within(
                                    stall,
                                    () -> Optional.of(true)
                                            .filter(any ->
                                                    lackingOf.apply(watched).size() < watched.size()))
                            .isPresent();
            int before = lacking.size();
            lacking = lackingOf.apply(lacking);
            if (lacking.isEmpty()
                    || stall.isZero()
                    || (!hasMoved && lacking.size() == before && sentBytes(peer) == sent)) {
                return lacking;
            }
        }
    }

    private static long sentBytes(PeerOption peer) {
        return peer.read(PeerRoutes.STATUS)
                .files()
                .map(files -> files.activity().sentBytes())
                .orElse(0L);
    }

    /**
     * Why a file that this peer has lacks copies, and what to do; one sentence for each cause.
     *
     * @param present the other peers that have passed an audit of it
     * @param wanted how many should have
     */
    public static List<String> advice(StatusAnswer status, int present, int wanted) {
        int partners = status.files().map(files -> files.activity().partners()).orElse(0);
        List<String> advice = new ArrayList<>();
        if (partners > present) {
            advice.add(Count.of(partners - present, "linked peer") + " could store it, but "
                    + (partners - present == 1 ? "has" : "have") + " no room, or not finished: run 'kindling doctor'"
                    + " there, and raise its --file-quota or --file-share if that is full or 0");
        }
        if (status.links() > partners) {
            int silent = status.links() - partners;
            advice.add(Count.of(silent, "linked peer") + (silent == 1 ? " exchanges" : " exchange")
                    + " no files: update a peer of an earlier release, and let a new one catch up");
        }
        if (status.links() < wanted || advice.isEmpty()) {
            advice.add((status.links() == 0
                            ? "no other peer is linked"
                            : "this peer has only " + Count.of(status.links(), "link"))
                    + ": start the peer of a member, or a server; until then, keep a copy with 'kindling backup'");
        }
        return advice;
    }
}
