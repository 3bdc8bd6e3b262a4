package org.kindling.cli.network.setting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.SettingAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.Votes;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling network set}: shows the settings of a network, or votes for others. */
@Command(
        name = "set",
        description = {
            "Show or change the length of a stall, the size of blocks, the period for reversals, and private debts.",
            "A change needs as many administrators as a new validator; in a network without members the arbiters vote."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network set --data me",
            "  kindling network set --stall 1d --admin-key club/founder.wallet --data me",
            "  kindling network set --private-debts on --block-size 256KiB --admin-key club/founder.wallet --data me"
        })
public final class NetworkSetCommand implements Runnable {
    private static final long KIB = 1_024;

    @Mixin
    private SettingsOption settings;

    @Option(
            names = "--block-size",
            paramLabel = "SIZE",
            description =
                    "Most bytes of transactions in a block: 128KiB to 768KiB, or '" + SettingsOption.DEFAULT + "'.")
    private @Nullable String blockSize;

    @Option(
            names = "--reversal-period",
            paramLabel = "TIME",
            description =
                    "For how long the treasury can reverse later bookings: up to 400d, 'off', or 'default' for 60d.")
    private @Nullable String reversalPeriod;

    @Option(names = "--admin-key", paramLabel = "FILE|DIR", description = Votes.KEYS)
    private List<Path> admins = List.of();

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    private record Output(
            SettingAnswer stall,
            SettingAnswer blockSize,
            SettingAnswer privateDebts,
            Optional<SettingAnswer> reversalPeriod) {}

    @Override
    public void run() {
        List<Payload.Configure> chosen = new ArrayList<>(settings.votes());
        if (blockSize != null) {
            chosen.add(blockSize(blockSize));
        }
        Club club = dispatch.club("a setting");
        if (reversalPeriod != null) {
            chosen.add(reversalPeriod(reversalPeriod));
            Sending.require(Feature.REVERSALS, club.network(), "a period for reversals");
            club.requireTreasury();
        }
        if (chosen.isEmpty()) {
            show(club);
            return;
        }
        if (admins.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "administrators or arbiters vote on settings; add --admin-key FILE");
        }
        Votes votes = new Votes(
                dispatch,
                club,
                admins.stream()
                        .map(file -> Actor.ofKey(file, passphrase.readAny(file)))
                        .toList());
        for (Payload.Configure vote : chosen) {
            votes.cast(vote, words(vote.setting(), vote.value().stream().boxed().findFirst()));
        }
        dispatch.finish();
    }

    private static Payload.Configure blockSize(String text) {
        if (text.equals(SettingsOption.DEFAULT)) {
            return SettingsOption.reset(Setting.BLOCK_SIZE);
        }
        long bytes = Count.bytes(text);
        if (bytes < Setting.BLOCK_SIZE.least() || bytes > Setting.BLOCK_SIZE.most()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--block-size is " + text + "; it must be 'default', or from " + Setting.BLOCK_SIZE.least() / KIB
                            + "KiB to " + Setting.BLOCK_SIZE.most() / KIB + "KiB");
        }
        return Payload.Configure.of(Setting.BLOCK_SIZE, bytes);
    }

    private static Payload.Configure reversalPeriod(String text) {
        if (text.equals(SettingsOption.DEFAULT)) {
            return SettingsOption.reset(Setting.REVERSAL_PERIOD);
        }
        long millis = text.equals("off")
                ? 0
                : Durations.positive("--reversal-period", text).toMillis();
        if (millis > Setting.REVERSAL_PERIOD.most()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--reversal-period is " + text + "; it must be 'default', 'off', or at most 400d");
        }
        return Payload.Configure.of(Setting.REVERSAL_PERIOD, millis);
    }

    /** @param chosen empty for the default */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static String words(Setting setting, Optional<Long> chosen) {
        long value = chosen.orElse(setting == Setting.REVERSAL_PERIOD ? Charge.REVERSAL_MILLIS : 0);
        return switch (setting) {
            case STALL ->
                "validators can be excluded after a stall of "
                        + (value == 0 ? "eight checkpoints" : Durations.approximate(Duration.ofMillis(value)));
            case BLOCK_SIZE -> "a block has at most " + (value == 0 ? setting.most() : value) / KIB + " KiB";
            case PRIVATE_DEBTS ->
                value == 0 ? "phones read all accounts" : "a member's phone reads only its own account";
            case REVERSAL_PERIOD ->
                value == 0
                        ? "the treasury cannot reverse a new booking"
                        : "the treasury can reverse a new booking for "
                                + Durations.approximate(Duration.ofMillis(value));
            case TREASURY, CREDIT_LIMIT -> throw new IllegalArgumentException(setting + " has a command of its own");
        };
    }

    private void show(Club club) {
        Printer printer = dispatch.printer();
        List<Setting> all = new ArrayList<>(List.of(Setting.STALL, Setting.BLOCK_SIZE, Setting.PRIVATE_DEBTS));
        if (Feature.REVERSALS.isIn(club.network().versionOfRules())
                && club.treasuryKey().isPresent()) {
            all.add(Setting.REVERSAL_PERIOD);
        }
        List<SettingAnswer> answers = all.stream()
                .map(setting -> club.setting(setting, Optional.empty()))
                .toList();
        if (printer.isJson()) {
            printer.json(new Output(
                    answers.get(0),
                    answers.get(1),
                    answers.get(2),
                    answers.stream().skip(3).findFirst()));
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            Setting setting = all.get(i);
            SettingAnswer answer = answers.get(i);
            printer.line(words(setting, answer.value()));
            answer.proposal()
                    .ifPresent(open ->
                            printer.line("  proposed, with " + open.voters().size() + " of " + answer.needed()
                                    + " votes: " + words(setting, open.value())));
        }
    }
}
