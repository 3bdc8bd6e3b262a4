package org.kindling.cli.option;

import org.kindling.protocol.Printable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an argument that is signed and stored for ever, such as a reference or a name, to what its user sees. */
public final class LedgerText implements ITypeConverter<String> {
    /** What Java makes of bytes that do not fit the locale. */
    private static final char REPLACEMENT = '\uFFFD';

    @Override
    public String convert(String text) {
        if (text.indexOf(REPLACEMENT) >= 0) {
            throw new TypeConversionException(
                    "the text has characters that this locale lacks; set a UTF-8 locale, such as LC_ALL=C.UTF-8");
        }
        return Printable.typed(text);
    }
}
