package org.kindling.tracker.directory.lease;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.kindling.protocol.Check;

/**
 * Numbered rows of bit fields, in pages outside the heap. The room of a removed row is used again.
 *
 * <p>Rationale: pages are never copied to grow, and the collector keeps no free space in proportion to them.
 */
public sealed class PackedRows permits HashedRows {
    public static final int NONE = -1;

    private static final int PAGE_BITS = 10;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;

    private final int rowBytes;
    private final Field nextFree;
    private ByteBuffer[] pages = new ByteBuffer[1];
    private int used;
    private int size;
    private int freed = NONE;

    /** Some bits of each row, within eight bytes. */
    public record Field(int firstBit, int bits) {
        public static final Field START = new Field(0, 0);

        public Field {
            Check.argument(firstBit % Byte.SIZE + bits <= Long.SIZE, "a field lies within eight bytes");
        }

        public Field then(int nextBits) {
            return new Field(firstBit + bits, nextBits);
        }

        /** The next field, for a number up to this, or for a link to one of so many rows. */
        public Field thenUpTo(int most) {
            return then(Integer.SIZE - Integer.numberOfLeadingZeros(most));
        }

        private long mask() {
            return -1L >>> -bits << (firstBit & 7);
        }
    }

    /** @param last of a row, which has at least the size of a link */
    public PackedRows(int rowsMax, Field last) {
        this.rowBytes = (last.firstBit + last.bits + Byte.SIZE - 1) / Byte.SIZE;
        this.nextFree = Field.START.thenUpTo(rowsMax);
    }

    public int size() {
        return size;
    }

    /** A free row, whose fields the caller must set. There must be room. */
    public int add() {
        size++;
        if (freed != NONE) {
            int row = freed;
            freed = link(row, nextFree);
            return row;
        }
        if (used % PAGE_ROWS == 0) {
            int page = used / PAGE_ROWS;
            pages = page < pages.length ? pages : Arrays.copyOf(pages, 2 * page);
            pages[page] =
                    ByteBuffer.allocateDirect(PAGE_ROWS * rowBytes + Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        }
        return used++;
    }

    public void remove(int row) {
        link(row, nextFree, freed);
        freed = row;
        size--;
    }

    public long read(int row, Field field) {
        return (pages[row >> PAGE_BITS].getLong(offset(row, field)) & field.mask()) >>> (field.firstBit & 7);
    }

    /** Keeps the low bits of the value. */
    public void write(int row, Field field, long value) {
        ByteBuffer page = pages[row >> PAGE_BITS];
        int at = offset(row, field);
        page.putLong(at, (page.getLong(at) & ~field.mask()) | (value << (field.firstBit & 7) & field.mask()));
    }

    /** A row, or {@link #NONE}. */
    public int link(int row, Field field) {
        return (int) read(row, field) - 1;
    }

    public void link(int row, Field field, int other) {
        write(row, field, other + 1L);
    }

    private int offset(int row, Field field) {
        return (row & (PAGE_ROWS - 1)) * rowBytes + (field.firstBit >> 3);
    }
}
