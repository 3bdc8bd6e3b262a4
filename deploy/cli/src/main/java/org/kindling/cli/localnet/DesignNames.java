package org.kindling.cli.localnet;

import java.util.Iterator;
import java.util.List;
import org.kindling.peer.lab.compare.Design;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The designs that an option offers: reads their names, and lists them for shell completion. */
abstract class DesignNames implements ITypeConverter<Design>, Iterable<String> {
    private final List<Design> designs;

    private DesignNames(Design... designs) {
        this.designs = List.of(designs);
    }

    /** Of {@code show --only}. */
    static final class Shown extends DesignNames {
        Shown() {
            super(Design.CLIENT_SERVER, Design.PURE, Design.HYBRID);
        }
    }

    /** Of {@code demo --mode}. */
    static final class Demonstrated extends DesignNames {
        Demonstrated() {
            super(Design.HYBRID, Design.PURE);
        }
    }

    final List<Design> designs() {
        return designs;
    }

    @Override
    public final Design convert(String text) {
        return designs.stream()
                .filter(design -> design.shortName().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("it must be one of " + String.join(", ", this)));
    }

    @Override
    public final Iterator<String> iterator() {
        return designs.stream().map(Design::shortName).iterator();
    }
}
