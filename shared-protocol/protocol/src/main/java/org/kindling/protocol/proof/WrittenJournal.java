package org.kindling.protocol.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Transaction;

/** The journal of a checked child or of its parent, from the first transaction on. */
public record WrittenJournal(List<WrittenJournal.Line> lines) {
    private static final int FRAMING_BYTES = 4;

    /**
     * @param encoded the transaction. Rationale: decoded, it takes several times the memory
     * @param digest of the journal with it
     * @param bytes what it takes in a report, which repeats a withdrawal
     */
    public record Line(Bytes encoded, Hash digest, Height height, int bytes) {
        /** The line that follows these. */
        public static Line after(List<Line> earlier, Transaction transaction, Height height) {
            int repeated = JournalPage.remittance(transaction)
                    .map(sent -> sent.encoded().length + FRAMING_BYTES)
                    .orElse(0);
            return new Line(
                    transaction.encoded(),
                    JournalPage.extend(digestAt(earlier, earlier.size()), transaction),
                    height,
                    transaction.sizeBytes() + FRAMING_BYTES + repeated);
        }

        private Transaction transaction() {
            try {
                return LedgerReader.transaction(encoded.toArray());
            } catch (MalformedException e) {
                throw new IllegalStateException("a transaction of a block cannot be decoded", e);
            }
        }
    }

    public WrittenJournal {
        lines = List.copyOf(lines);
    }

    private static Hash digestAt(List<Line> lines, int length) {
        return length == 0 ? Hash.ZERO : lines.get(length - 1).digest();
    }

    /** After the block at this height. */
    public int length(Height last) {
        int length = lines.size();
        while (length > 0 && lines.get(length - 1).height().isAbove(last)) {
            length--;
        }
        return length;
    }

    /**
     * Up to a block, in pages of a size.
     *
     * @param taken where they begin; without it they are the newest ones
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public List<JournalPage> pages(Optional<Long> taken, Height last, int bytesMax, int most) {
        int length = length(last);
        List<Integer> starts = new ArrayList<>();
        int room = 0;
        for (int at = (int) Math.min(length, taken.orElse(0L)); at < length; at++) {
            if (lines.get(at).bytes() > room) {
                starts.add(at);
                room = bytesMax;
            }
            room -= lines.get(at).bytes();
        }
        int count = starts.size();
        starts.add(length);
        return IntStream.range(taken.isPresent() ? 0 : Math.max(0, count - most), count)
                .limit(most)
                .mapToObj(page -> page(starts.get(page), starts.get(page + 1)))
                .toList();
    }

    private JournalPage page(int from, int to) {
        return new JournalPage(
                digestAt(lines, from),
                from,
                lines.subList(from, to).stream().map(Line::transaction).toList());
    }
}
