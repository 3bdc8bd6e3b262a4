package org.kindling.peer.core.file;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.Volume;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.identity.NodeId;

/**
 * The format of contents on a {@link Volume}. These methods run outside the step, as {@link FileTask}s.
 *
 * <p>A content is one file, {@code ROOT-SIZE}: its bytes, and then for each piece the path to the root. So a piece is
 * verified by itself whenever it is read, and damage costs one piece. The name ends in {@code .part} until all pieces
 * are synced, and in {@code .upload} while a client sends the bytes in order.
 */
record ContentStore(Volume volume) {

    private static final String PART = ".part";
    private static final String UPLOAD = ".upload";
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{64})-([1-9][0-9]{0,10})(\\.part|\\.upload)?");

    /** What became of bytes that were to be stored. */
    enum Written {
        STORED,
        FORGED,
        DISK_FULL
    }

    /** @param contents for each, whether it is whole */
    record Scan(Map<Content, Boolean> contents, long freeBytes) {}

    /** @param pieces those that are valid; if all are, the content is whole and synced */
    record Examined(BitSet pieces, long uploadedBytes) {}

    /** @param bytes how many the upload has now */
    record Appended(Written outcome, long bytes) {}

    /** A slice with its path. */
    record Proven(Bytes path, Bytes bytes, Paths ofPiece) {}

    /** The paths of all slices of one verified piece. */
    record Paths(Content content, int piece, HashTree tree, Bytes abovePiece) {
        Bytes of(Slice slice) {
            int block = (int) (slice.offset() % Content.PIECE_BYTES) / Content.BLOCK_BYTES;
            return tree.path(slice.level(), block >> slice.level()).concat(abovePiece);
        }
    }

    private record Piece(Bytes bytes, HashTree tree, Bytes path) {}

    Scan scan() {
        Map<Content, Boolean> contents = new LinkedHashMap<>();
        for (String name : volume.names().stream().sorted().toList()) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches() && Long.parseLong(parts.group(2)) <= Content.BYTES_MAX) {
                Content content = new Content(Long.parseLong(parts.group(2)), Hash.fromHex(parts.group(1)));
                // A crash may leave unfinished files beside the whole one, whose name sorts first.
                if (Boolean.TRUE.equals(contents.putIfAbsent(content, parts.group(3) == null))) {
                    volume.delete(name);
                }
            }
        }
        return new Scan(contents, volume.freeBytes());
    }

    /** Empty if the piece is missing or damaged. */
    Optional<Proven> read(Content content, Slice slice) {
        return readInto(byte[]::new, content, slice);
    }

    private Optional<Proven> readInto(IntFunction<byte[]> arrays, Content content, Slice slice) {
        return reading(content, file -> piece(file, content, slice.piece(), arrays))
                .map(piece -> {
                    int from = (int) (slice.offset() % Content.PIECE_BYTES);
                    Paths paths = new Paths(content, slice.piece(), piece.tree(), piece.path());
                    Bytes part = piece.bytes().slice(from, from + content.length(slice));
                    if (part.size() < piece.bytes().size()) {
                        volume.giveBack(piece.bytes().unwrap());
                    }
                    return new Proven(paths.of(slice), part, paths);
                });
    }

    /**
     * Reads and verifies only the slice, if an earlier read had the same piece. Rationale: a slow link asks for single
     * blocks, and each would cost the hashes of sixteen. The result is for one link, which may reuse its array.
     */
    Optional<Proven> read(Content content, Slice slice, @Nullable Paths earlier) {
        if (earlier == null
                || earlier.piece() != slice.piece()
                || !earlier.content().equals(content)) {
            return readInto(volume::borrow, content, slice);
        }
        byte[] bytes = new byte[content.length(slice)];
        Bytes path = earlier.of(slice);
        return reading(content, file -> {
            try {
                return file.read(slice.offset(), bytes) && HashTree.proves(content, slice, bytes, path)
                        ? Optional.of(new Proven(path, Bytes.wrap(bytes), earlier))
                        : Optional.empty();
            } catch (Volume.Failed unreadable) {
                return Optional.empty();
            }
        });
    }

    /** The answer of this holder to an audit; empty if a piece is missing or damaged. */
    Optional<Hash> digest(Content content, FileStep.Challenge challenge, NodeId holder) {
        return reading(content, file -> {
            MessageDigest digest = Hash.digest();
            byte[] nonce =
                    ByteBuffer.allocate(Long.BYTES).putLong(challenge.nonce()).array();
            Hash.tagged(Domain.FILE_AUDIT, nonce, holder.bytes().toArray())
                    .bytes()
                    .update(digest);
            for (int index : challenge.pieces()) {
                Optional<Piece> piece = piece(file, content, index, byte[]::new);
                if (piece.isEmpty()) {
                    return Optional.empty();
                }
                piece.get().bytes().update(digest);
            }
            return Optional.of(Hash.of(digest.digest()));
        });
    }

    /** Whether the pieces from {@code from} (inclusive) to {@code to} (exclusive) are valid. */
    boolean isIntact(Content content, int from, int to) {
        return reading(
                        content,
                        file -> Optional.of(valid(file, content, from, to).cardinality() == to - from))
                .orElse(false);
    }

    /** Verifies a slice from another peer, and stores it. Its bytes must not be read afterwards. */
    Written write(Content content, FileStep.Delivery data, long reserveBytes, boolean isSynced) {
        byte[] bytes = data.bytes().unwrap();
        if (!HashTree.proves(content, data.slice(), bytes, data.path())) {
            return Written.FORGED;
        }
        if (exists(name(content))) {
            return Written.STORED;
        }
        if (volume.freeBytes() - bytes.length < reserveBytes) {
            return Written.DISK_FULL;
        }
        try (Volume.Handle file = volume.create(name(content) + PART)) {
            int end = data.path().size();
            file.write(data.slice().offset(), bytes);
            volume.giveBack(bytes);
            file.write(
                    pathOffset(content, data.slice().piece()),
                    data.path().slice(end - pathBytes(content), end).toArray());
            if (isSynced) {
                file.sync();
            }
        }
        return Written.STORED;
    }

    /** Makes a content whole whose pieces were all written; false if they are gone. */
    boolean finish(Content content) {
        if (!exists(name(content) + PART)) {
            return exists(name(content));
        }
        makeWhole(content, PART);
        return true;
    }

    /** Verifies every piece, and gives the file the name that fits the result. */
    Examined examine(Content content) {
        if (length(name(content) + UPLOAD) >= content.size() && !exists(name(content))) {
            finishUpload(content);
        }
        BitSet pieces = reading(content, file -> Optional.of(valid(file, content, 0, content.pieces())))
                .orElseGet(BitSet::new);
        if (pieces.cardinality() == content.pieces()) {
            finish(content);
        } else if (exists(name(content))) {
            volume.rename(name(content), name(content) + PART);
        }
        return new Examined(pieces, Math.min(content.size(), length(name(content) + UPLOAD)));
    }

    /** A power cut may undo the rename of an upload that was acknowledged. If it is damaged, its sound pieces stay. */
    private void finishUpload(Content content) {
        if (addPaths(content, new UploadHashes())) {
            makeWhole(content, UPLOAD);
        } else if (exists(name(content) + PART)) {
            volume.delete(name(content) + UPLOAD);
        } else {
            volume.rename(name(content) + UPLOAD, name(content) + PART);
        }
    }

    /** Continues an upload. With its last byte it is verified, and becomes the whole content or is discarded. */
    Appended append(FileRequest.Upload upload, UploadHashes hashes, long reserveBytes, boolean isSynced) {
        Content content = upload.content();
        long offset = upload.offset();
        Bytes bytes = upload.bytes();
        if (exists(name(content))) {
            return new Appended(Written.STORED, content.size());
        }
        long length = Math.min(content.size(), length(name(content) + UPLOAD));
        if (offset < length || bytes.isEmpty()) {
            // A client resumes, and the file may have been damaged since it stopped.
            hashes.forget(0);
        } else if (offset == length) {
            if (volume.freeBytes() - bytes.size() < reserveBytes) {
                return new Appended(Written.DISK_FULL, length);
            }
            try (Volume.Handle file = volume.create(name(content) + UPLOAD)) {
                file.write(offset, bytes.unwrap());
                if (isSynced) {
                    file.sync();
                }
            } catch (Volume.Failed failed) {
                // Earlier bytes may be lost too.
                hashes.forget(0);
                throw failed;
            }
            hashes.written(offset, bytes);
            length += bytes.size();
        }
        if (length < content.size()) {
            return new Appended(Written.STORED, length);
        }
        if (length > content.size() || !addPaths(content, hashes)) {
            volume.delete(name(content) + UPLOAD);
            return new Appended(Written.FORGED, 0);
        }
        makeWhole(content, UPLOAD);
        return new Appended(Written.STORED, length);
    }

    /** @return the free bytes afterwards */
    long erase(Content content) {
        List.of("", PART, UPLOAD).forEach(ending -> volume.delete(name(content) + ending));
        return volume.freeBytes();
    }

    /** @return whether the uploaded bytes have the root */
    private boolean addPaths(Content content, UploadHashes hashes) {
        hashes.catchUp();
        try (Volume.Handle file = volume.create(name(content) + UPLOAD)) {
            List<Hash> tops = new ArrayList<>();
            byte[] bytes = new byte[0];
            for (int index = 0; index < content.pieces(); index++) {
                Hash known = hashes.top(index);
                if (known != null) {
                    tops.add(known);
                    continue;
                }
                Slice piece = content.piece(index);
                bytes = bytes.length == content.length(piece) ? bytes : new byte[content.length(piece)];
                if (!file.read(piece.offset(), bytes)) {
                    return false;
                }
                tops.add(HashTree.ofSlice(bytes, bytes.length, piece.level()).top());
            }
            hashes.forget(0);
            HashTree tree = HashTree.ofPieces(tops, content.height());
            boolean isRight = tree.top().equals(content.root());
            for (int index = 0; isRight && index < content.pieces(); index++) {
                file.write(
                        pathOffset(content, index),
                        tree.path(content.piece(index).level(), index).toArray());
            }
            return isRight;
        }
    }

    private void makeWhole(Content content, String ending) {
        try (Volume.Handle file = volume.create(name(content) + ending)) {
            file.sync();
        }
        volume.rename(name(content) + ending, name(content));
        volume.delete(name(content) + (ending.equals(PART) ? UPLOAD : PART));
    }

    private <T> Optional<T> reading(Content content, Function<Volume.Handle, Optional<T>> reader) {
        return volume.open(name(content))
                .or(() -> volume.open(name(content) + PART))
                .flatMap(opened -> {
                    try (Volume.Handle file = opened) {
                        return reader.apply(file);
                    }
                });
    }

    private BitSet valid(Volume.Handle file, Content content, int from, int to) {
        BitSet valid = new BitSet();
        for (int index = from; index < to; index++) {
            Optional<Piece> piece = piece(file, content, index, volume::borrow);
            piece.ifPresent(read -> volume.giveBack(read.bytes().unwrap()));
            valid.set(index, piece.isPresent());
        }
        return valid;
    }

    /** A sector that cannot be read counts as damage. */
    private static Optional<Piece> piece(Volume.Handle file, Content content, int index, IntFunction<byte[]> arrays) {
        Slice slice = content.piece(index);
        byte[] bytes = arrays.apply(content.length(slice));
        byte[] path = new byte[pathBytes(content)];
        try {
            if (!file.read(pathOffset(content, index), path) || !file.read(slice.offset(), bytes)) {
                return Optional.empty();
            }
        } catch (Volume.Failed unreadable) {
            return Optional.empty();
        }
        HashTree tree = HashTree.ofSlice(bytes, bytes.length, slice.level());
        return Optional.of(new Piece(Bytes.wrap(bytes), tree, Bytes.wrap(path)))
                .filter(piece -> tree.isPartOf(content, slice, piece.path()));
    }

    private boolean exists(String name) {
        Optional<Volume.Handle> file = volume.open(name);
        file.ifPresent(Volume.Handle::close);
        return file.isPresent();
    }

    private long length(String name) {
        Optional<Volume.Handle> opened = volume.open(name);
        if (opened.isEmpty()) {
            return 0;
        }
        try (Volume.Handle file = opened.get()) {
            return file.length();
        }
    }

    private static String name(Content content) {
        return content.root().hex() + "-" + content.size();
    }

    private static int pathBytes(Content content) {
        return Math.max(0, content.height() - Content.PIECE_LEVEL) * Hash.SIZE;
    }

    private static long pathOffset(Content content, int piece) {
        return content.size() + (long) piece * pathBytes(content);
    }
}
