package org.kindling.cli.wallet.send;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.transaction.SignersOption;
import org.kindling.protocol.ledger.AccountKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling wallet set-keys}: changes who controls an account. */
@Command(
        name = "set-keys",
        description = {
            "Change who signs for an account, or allow its recovery; its address and its units stay.",
            "The earlier keys lose the account with the next block, unless they are named again."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet set-keys old.wallet --signer new.wallet --data me --wait final",
            "  kindling wallet set-keys club.wallet --signer anna.wallet --signer bob.wallet --needed 2 --data me",
            "  kindling wallet set-keys anna.wallet --recovery 14d --data me"
        })
public final class WalletSetKeysCommand implements Runnable {
    @Mixin
    private KeyChange change;

    @Mixin
    private SignersOption signers;

    @Option(
            names = "--recovery",
            paramLabel = "TIME",
            description = "Let the administrators give the account other signers after this time, such as 14d, in which"
                    + " the present ones can object; or 'off' (default: as it is, at first off).")
    private @Nullable String recovery;

    @Override
    public void run() {
        Optional<Long> delay = Optional.ofNullable(recovery).map(WalletSetKeysCommand::delayMillis);
        if (!signers.areNamed() && delay.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "say what changes, with --signer or --recovery");
        }
        change.run((present, account, network) -> {
            if (delay.orElse(0L) > 0 && !Memberships.hasMembers(network)) {
                throw new CommandFailed(
                        ExitCode.REFUSED, "this network is open, so it has no administrators; leave out --recovery");
            }
            return new AccountKeys(
                    change.signers(signers, account).orElse(present.signers()), delay.orElse(present.recoveryMillis()));
        });
    }

    private static long delayMillis(String text) {
        long millis =
                text.equals("off") ? 0 : Durations.positive("--recovery", text).toMillis();
        if (millis > AccountKeys.RECOVERY_MILLIS_MAX) {
            throw new CommandFailed(ExitCode.USAGE, "--recovery is " + text + "; it must be 'off', or at most 366d");
        }
        return millis;
    }
}
