package org.kindling.cli.bench;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --against anvil} and {@code --anvil}. */
final class AnvilOption {
    @Option(
            names = "--against",
            paramLabel = "OTHER",
            converter = Rival.class,
            description = "anvil: also send as many payments to this development node of Foundry.")
    private @Nullable String against;

    @Option(
            names = "--anvil",
            defaultValue = "anvil",
            paramLabel = "FILE",
            description = "Path of anvil, if it is not on the PATH.")
    private String anvil;

    /** The only program to compare payments with. */
    static final class Rival implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!text.equals("anvil")) {
                throw new TypeConversionException("it must be anvil");
            }
            return text;
        }
    }

    /** Empty without {@code --against}. */
    Optional<AnvilBench.Result> run(RequestLoad load, Path directory, Printer printer) {
        return against == null
                ? Optional.empty()
                : Optional.of(new AnvilBench(anvil, load, directory, printer::message).run());
    }
}
