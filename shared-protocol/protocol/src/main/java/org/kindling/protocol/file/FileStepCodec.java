package org.kindling.protocol.file;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/** The one encoding of each {@link FileStep}: a byte for its kind, then its fields, big-endian and without padding. */
public final class FileStepCodec {

    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final int SLICE_BYTES = 1 + Integer.BYTES;
    private static final List<FileStep.Claim.Extent> EXTENTS = List.of(FileStep.Claim.Extent.values());
    private static final List<FileStep.Refused.Reason> REASONS = List.of(FileStep.Refused.Reason.values());

    private FileStepCodec() {}

    public static Bytes encode(FileStep step) {
        return Bytes.wrap(encodeAfter(0, step));
    }

    /** A new array that ends with the step, after so many zeros. */
    public static byte[] encodeAfter(int headerBytes, FileStep step) {
        return step.fold(new Writer(headerBytes)).array();
    }

    /** The length of {@link #encode}'s result. */
    public static int size(FileStep step) {
        return step instanceof FileStep.Delivery data
                ? 2 + ID_BYTES + SLICE_BYTES + data.path().size() + data.bytes().size()
                : encode(step).size();
    }

    /** Reads all remaining bytes of the buffer. */
    public static FileStep decode(ByteBuffer in) throws MalformedException {
        try {
            FileStep step = read(in);
            Check.argument(!in.hasRemaining(), "bytes after the end");
            return step;
        } catch (BufferUnderflowException e) {
            throw new MalformedException(Fault.UNREADABLE, "an incomplete step of a file exchange", e);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static FileStep read(ByteBuffer in) throws MalformedException {
        int kind = in.get();
        return switch (kind) {
            case 1 -> new FileStep.Greet(FileEntry.flag(in));
            case 2 -> have(in);
            case 3 -> new FileStep.Get(id(in), slice(in), FileEntry.flag(in));
            case 4 ->
                new FileStep.Delivery(
                        id(in),
                        slice(in),
                        Bytes.wrap(FileEntry.take(in, Byte.toUnsignedInt(in.get()) * Hash.SIZE)),
                        Bytes.wrap(FileEntry.take(in, in.remaining())));
            case 5 -> new FileStep.Refused(id(in), slice(in), oneOf(REASONS, in));
            case 6 -> new FileStep.Challenge(id(in), in.getLong(), pieces(in));
            case 7 -> new FileStep.Response(in.getLong(), FileEntry.hash(in));
            case 8 -> rent(in);
            default -> throw new MalformedException(Fault.UNKNOWN_MESSAGE, "step " + kind + " of a file exchange");
        };
    }

    private static FileStep have(ByteBuffer in) {
        List<FileStep.Claim> claims = new ArrayList<>();
        while (in.hasRemaining() && claims.size() <= FileStep.Have.ITEMS_MAX) {
            claims.add(new FileStep.Claim(id(in), oneOf(EXTENTS, in), FileEntry.flag(in), pieces(in)));
        }
        return new FileStep.Have(claims);
    }

    private static FileStep rent(ByteBuffer in) throws MalformedException {
        Cheque cheque = Cheque.decode(Bytes.wrap(FileEntry.take(in, Cheque.SIZE)));
        return new FileStep.Rent(Tab.decode(FileEntry.take(in, in.remaining())), cheque);
    }

    private static Content.Id id(ByteBuffer in) {
        return new Content.Id(in.getLong(), in.getLong());
    }

    private static Slice slice(ByteBuffer in) {
        return new Slice(in.get(), in.getInt());
    }

    private static List<Integer> pieces(ByteBuffer in) {
        int count = Short.toUnsignedInt(in.getShort());
        Check.argument(count <= FileStep.Have.ITEMS_MAX, "%s pieces", count);
        List<Integer> pieces = new ArrayList<>();
        while (pieces.size() < count) {
            pieces.add(in.getInt());
        }
        return pieces;
    }

    private static <T> T oneOf(List<T> values, ByteBuffer in) {
        int number = in.get();
        Check.argument(number >= 0 && number < values.size(), "the unknown number %s", number);
        return values.get(number);
    }

    private record Writer(int headerBytes) implements FileStep.Cases<ByteBuffer> {

        @Override
        public ByteBuffer greet(FileStep.Greet step) {
            return start(1, 1).put(flag(step.isReply()));
        }

        @Override
        public ByteBuffer have(FileStep.Have step) {
            int size = step.claims().stream()
                    .mapToInt(claim -> ID_BYTES + 2 + size(claim.pieces()))
                    .sum();
            ByteBuffer out = start(2, size);
            for (FileStep.Claim claim : step.claims()) {
                put(out, claim.content()).put((byte) EXTENTS.indexOf(claim.extent()));
                put(out.put(flag(claim.isQuestion())), claim.pieces());
            }
            return out;
        }

        @Override
        public ByteBuffer get(FileStep.Get step) {
            return start(3, step.content(), step.slice(), 1).put(flag(step.isInsisting()));
        }

        @Override
        public ByteBuffer data(FileStep.Delivery step) {
            int size = 1 + step.path().size() + step.bytes().size();
            ByteBuffer out = start(4, step.content(), step.slice(), size);
            step.path().writeTo(out.put((byte) (step.path().size() / Hash.SIZE)));
            step.bytes().writeTo(out);
            return out;
        }

        @Override
        public ByteBuffer refused(FileStep.Refused step) {
            return start(5, step.content(), step.slice(), 1).put((byte) REASONS.indexOf(step.reason()));
        }

        @Override
        public ByteBuffer challenge(FileStep.Challenge step) {
            ByteBuffer out = start(6, ID_BYTES + Long.BYTES + size(step.pieces()));
            return put(put(out, step.content()).putLong(step.nonce()), step.pieces());
        }

        @Override
        public ByteBuffer response(FileStep.Response step) {
            return start(7, Long.BYTES + Hash.SIZE)
                    .putLong(step.nonce())
                    .put(step.digest().toArray());
        }

        @Override
        public ByteBuffer rent(FileStep.Rent step) {
            byte[] tab = step.tab().encoded();
            return start(8, Cheque.SIZE + tab.length)
                    .put(step.cheque().encoded().toArray())
                    .put(tab);
        }

        private ByteBuffer start(int kind, int size) {
            return ByteBuffer.allocate(headerBytes + 1 + size)
                    .position(headerBytes)
                    .put((byte) kind);
        }

        private ByteBuffer start(int kind, Content.Id content, Slice slice, int rest) {
            return put(start(kind, ID_BYTES + SLICE_BYTES + rest), content)
                    .put((byte) slice.level())
                    .putInt(slice.index());
        }

        private static ByteBuffer put(ByteBuffer out, Content.Id content) {
            return out.putLong(content.high()).putLong(content.low());
        }

        private static ByteBuffer put(ByteBuffer out, List<Integer> pieces) {
            out.putShort((short) pieces.size());
            pieces.forEach(out::putInt);
            return out;
        }

        private static int size(List<Integer> pieces) {
            return Short.BYTES + Integer.BYTES * pieces.size();
        }

        private static byte flag(boolean value) {
            return (byte) (value ? 1 : 0);
        }
    }
}
