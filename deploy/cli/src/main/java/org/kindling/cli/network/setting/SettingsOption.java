package org.kindling.cli.network.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import picocli.CommandLine.Option;

/** {@code --stall} and {@code --private-debts}, for a new and for a running network. */
public final class SettingsOption {
    static final String DEFAULT = "default";

    @Option(
            names = "--stall",
            paramLabel = "TIME",
            description = "For how long nothing must have become final before validators can be excluded, such as 1d;"
                    + " at most 30d. '" + DEFAULT + "' is eight checkpoints.")
    private @Nullable String stall;

    @Option(
            names = "--private-debts",
            paramLabel = "on|off",
            description = "Whether the phone of a member reads only its own account and the club's totals.")
    private @Nullable String privateDebts;

    /** One for each option that is given. */
    public List<Payload.Configure> votes() {
        List<Payload.Configure> votes = new ArrayList<>();
        if (stall != null) {
            votes.add(stall.equals(DEFAULT) ? reset(Setting.STALL) : stall(stall));
        }
        if (privateDebts != null) {
            votes.add(
                    switch (privateDebts) {
                        case "on" -> Payload.Configure.of(Setting.PRIVATE_DEBTS, 1);
                        case "off" -> reset(Setting.PRIVATE_DEBTS);
                        default ->
                            throw new CommandFailed(
                                    ExitCode.USAGE, "--private-debts is '" + privateDebts + "'; it must be on or off");
                    });
        }
        return votes;
    }

    private static Payload.Configure stall(String text) {
        long millis = Durations.positive("--stall", text).toMillis();
        if (millis > Setting.STALL.most()) {
            throw new CommandFailed(ExitCode.USAGE, "--stall is " + text + "; it must be 'default', or at most 30d");
        }
        return Payload.Configure.of(Setting.STALL, millis);
    }

    static Payload.Configure reset(Setting setting) {
        return new Payload.Configure(setting, Optional.empty(), OptionalLong.empty());
    }
}
