package org.kindling.cli.network;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.Unit;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Option;

/** How people write the amounts of a new network. */
public final class UnitOption {
    @Option(
            names = "--unit",
            paramLabel = "SYMBOL",
            converter = LedgerText.class,
            description = "Symbol of amounts, such as EUR (default: none).")
    private @Nullable String symbol;

    @Option(
            names = "--decimals",
            paramLabel = "N",
            description =
                    "Digits after the decimal point of amounts; they can never be changed (default: 2 with 'init', otherwise 0).")
    private @Nullable Integer decimals;

    /** For a network that must have the unit of another one. */
    public static UnitOption of(Unit unit) {
        UnitOption same = new UnitOption();
        same.symbol = unit.symbol();
        same.decimals = unit.decimals();
        return same;
    }

    /** With cents, unless the decimals are given. */
    UnitOption forClub() {
        UnitOption club = new UnitOption();
        club.symbol = symbol;
        club.decimals = decimals == null ? 2 : decimals;
        return club;
    }

    /** Rejects a symbol or decimals that differ from those of the existing network. */
    public void requireSame(NetworkSpec existing, Path directory) {
        Unit unit = existing.unit();
        if ((symbol != null && !symbol.equals(unit.symbol())) || (decimals != null && decimals != unit.decimals())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the network in '" + directory + "' was founded with "
                                    + (unit.symbol().isEmpty() ? "no unit" : "the unit " + unit.symbol()) + " and "
                                    + Count.of(unit.decimals(), "decimal")
                                    + ", which can never be changed; leave out --unit and --decimals, or found another"
                                    + " one with a new --out DIR and --data DIR")
                    .because("other-unit");
        }
    }

    boolean hasSymbol() {
        return !symbol().isEmpty();
    }

    private String symbol() {
        return symbol == null ? "" : symbol;
    }

    NetworkSpec applyTo(NetworkSpec network) {
        Unit unit;
        try {
            unit = new Unit(symbol(), decimals == null ? 0 : decimals);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--unit, --decimals: " + e.getMessage(), e);
        }
        if (!unit.equals(Unit.PLAIN) && !Feature.UNITS.isIn(network.firstRules())) {
            throw new CommandFailed(
                    ExitCode.USAGE, "earlier releases know no unit; leave out --rules, or --unit and --decimals");
        }
        return network.with(unit);
    }
}
