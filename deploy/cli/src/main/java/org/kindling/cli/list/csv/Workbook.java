package org.kindling.cli.list.csv;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.kindling.protocol.Check;
import org.kindling.protocol.Unit;

/**
 * The sheet that was open when an .xlsx file (ECMA-376) was saved. The library resolves no XML entities.
 *
 * @param notes what a user may not expect
 */
record Workbook(List<Grid.Cells> rows, List<String> notes) {
    private static final int UNPACKED_BYTES_MAX = 32 << 20;
    private static final int TEXT_BYTES_MAX = 256 << 10;
    private static final int ROW_CELLS_MAX = 16_384;
    private static final int TYPE_ATTRIBUTE = (' ' << 24) | ('t' << 16) | ('=' << 8) | '"';
    private static final String TOO_LARGE = "the workbook is too large when unpacked; save the sheet as CSV";
    private static final Pattern TAG = Pattern.compile("(?:\\w+:)?(c|row|si|xf)[\\s/>]");
    private static final Pattern FAR_CELL = Pattern.compile("\\sr\\s*=\\s*[\"'](?![A-Z]{1,3}\\d+[\"'])");

    /** What spreadsheets show of a binary fraction. */
    private static final MathContext DIGITS = new MathContext(15);

    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].");
    private static final Pattern DAY = Pattern.compile("(?i)yy|(?<![a-z])d+(?![a-z])");

    static Workbook read(byte[] content) {
        try {
            requireSmall(content);
            try {
                return open(content);
            } catch (IllegalStateException unknownType) {
                return open(withDatesAsText(content));
            }
        } catch (IOException | RuntimeException e) {
            if (e instanceof IllegalArgumentException own
                    && e.getClass() == IllegalArgumentException.class
                    && e.getMessage() != null) {
                throw own;
            }
            throw new IllegalArgumentException("it is a damaged workbook; open it, and save the sheet as CSV", e);
        }
    }

    private static Workbook open(byte[] content) throws IOException {
        try (ReadableWorkbook book =
                new ReadableWorkbook(new ByteArrayInputStream(content), new ReadingOptions(true, false))) {
            return read(book);
        }
    }

    private static ZipFile zip(byte[] content) throws IOException {
        return ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(content))
                .get();
    }

    /** The library lacks the type {@code t="d"}, a date as in ISO 8601, but passes on the text of {@code t="e"}. */
    private static byte[] withDatesAsText(byte[] content) throws IOException {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try (ZipFile zip = zip(content);
                ZipOutputStream packed = new ZipOutputStream(copy)) {
            OutputStream out = new BufferedOutputStream(packed);
            for (ZipArchiveEntry part : Collections.list(zip.getEntries())) {
                packed.putNextEntry(new ZipEntry(part.getName()));
                try (InputStream in = new BufferedInputStream(zip.getInputStream(part))) {
                    for (int last = 0, next = in.read(); next >= 0; next = in.read()) {
                        out.write(last == TYPE_ATTRIBUTE && next == 'd' ? 'e' : next);
                        last = (last << Byte.SIZE) | (next == '\'' ? '"' : next);
                    }
                }
                out.flush();
            }
        }
        return copy.toByteArray();
    }

    private static Workbook read(ReadableWorkbook book) throws IOException {
        Sheet sheet = book.getActiveSheet().orElseGet(book::getFirstSheet);
        Set<String> notes = new LinkedHashSet<>();
        List<String> others = book.getSheets()
                .map(Sheet::getName)
                .filter(name -> !name.equals(sheet.getName()))
                .toList();
        if (!others.isEmpty()) {
            notes.add("only the sheet '" + sheet.getName() + "' is read; for '" + String.join("' or '", others)
                    + "', save the workbook with that one open");
        }
        LocalDate dayZero = book.isDate1904() ? LocalDate.of(1904, 1, 1) : DateColumn.DAY_ZERO;
        Grid grid = new Grid();
        try (Stream<Row> rows = sheet.openStream()) {
            int line = 0;
            for (Iterator<Row> each = rows.iterator(); each.hasNext(); ) {
                Row row = each.next();
                line = Math.max(line + 1, row.getRowNum());
                List<String> cells = new ArrayList<>();
                row.forEach(cell -> cells.add(cell == null ? "" : text(cell, dayZero)));
                while (!cells.isEmpty() && cells.getLast().isEmpty()) {
                    cells.removeLast();
                }
                Check.argument(
                        cells.size() <= Grid.COLUMNS_MAX, "line %s has more than %s cells", line, Grid.COLUMNS_MAX);
                grid.add(line, cells);
                if (row.isHidden() && !cells.isEmpty()) {
                    notes.add("warning: rows that are hidden or filtered out are read, too; --skip leaves them out");
                }
            }
        }
        return new Workbook(grid.rows(), List.copyOf(notes));
    }

    /** A date as in ISO 8601, and a number with a point and with the signs of its format. */
    private static String text(Cell cell, LocalDate dayZero) {
        if (!(cell.getValue() instanceof BigDecimal exact)
                || Math.abs((long) exact.scale()) > 2L * DIGITS.getPrecision()) {
            return Normalizer.normalize(cell.getText(), Normalizer.Form.NFC);
        }
        String format = Objects.requireNonNullElse(cell.getDataFormatString(), "");
        int builtIn = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
        if ((builtIn >= 14 && builtIn <= 17)
                || builtIn == 22
                || DAY.matcher(LITERALS.matcher(format).replaceAll(" ")).find()) {
            return dayZero.plusDays(exact.intValue()).toString();
        }
        BigDecimal number = exact.round(DIGITS)
                .setScale(Unit.DECIMALS_MAX, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        // The dollar of a built-in format stands for the currency of the reader's language.
        return CellFormat.shown(
                number,
                builtIn < 164 && !format.contains("[$")
                        ? format.replace("\\$", "").replace("$", "")
                        : format);
    }

    /** Unpacks all parts once, because their stated sizes may be false and the library has no limits. */
    private static void requireSmall(byte[] content) throws IOException {
        try (ZipFile zip = zip(content)) {
            Check.argument(
                    zip.getEntry("content.xml") == null,
                    "it is an OpenDocument workbook (.ods); save it as .xlsx or CSV");
            List<ZipArchiveEntry> parts = Collections.list(zip.getEntries());
            Check.argument(
                    parts.stream().anyMatch(part -> part.getName().startsWith("xl/")),
                    "it is a ZIP archive, and no .xlsx workbook; unpack it and import each file, or export it as CSV");
            long left = UNPACKED_BYTES_MAX;
            for (ZipArchiveEntry part : parts) {
                Check.argument(
                        part.getMethod() == ZipArchiveEntry.DEFLATED || part.getMethod() == ZipArchiveEntry.STORED,
                        "the workbook has an unusual compression; save the sheet as CSV");
                try (InputStream in = new BufferedInputStream(zip.getInputStream(part))) {
                    left -= size(in, left);
                }
            }
        }
    }

    /** Also bounds what the library keeps: one text, one row, and all shared strings and styles. */
    private static long size(InputStream part, long bytesMax) throws IOException {
        StringBuilder piece = new StringBuilder();
        Matcher tag = TAG.matcher("");
        long bytes = 0;
        // The list of formulas has cells without rows.
        int cells = Integer.MIN_VALUE;
        int kept = 0;
        for (int next = part.read(); next >= 0; next = part.read()) {
            if (next == '<') {
                switch (tag.reset(piece).lookingAt() ? tag.group(1) : "") {
                    case "row" -> cells = 0;
                    case "c" -> cells += FAR_CELL.matcher(piece).find() ? ROW_CELLS_MAX + 1 : 1;
                    case "si", "xf" -> kept++;
                    default -> {}
                }
                piece.setLength(0);
            } else if (next != 0) {
                piece.append((char) next);
            }
            if (++bytes > bytesMax
                    || piece.length() > TEXT_BYTES_MAX
                    || cells > ROW_CELLS_MAX
                    || kept > Grid.CELLS_MAX) {
                throw new IllegalArgumentException(TOO_LARGE);
            }
        }
        return bytes;
    }
}
