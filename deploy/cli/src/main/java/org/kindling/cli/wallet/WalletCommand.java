package org.kindling.cli.wallet;

import org.kindling.cli.wallet.file.WalletAddressCommand;
import org.kindling.cli.wallet.file.WalletNewCommand;
import org.kindling.cli.wallet.file.WalletPassphraseCommand;
import org.kindling.cli.wallet.file.WalletRestoreCommand;
import org.kindling.cli.wallet.send.WalletCancelCommand;
import org.kindling.cli.wallet.send.WalletCosignCommand;
import org.kindling.cli.wallet.send.WalletJoinCommand;
import org.kindling.cli.wallet.send.WalletObjectCommand;
import org.kindling.cli.wallet.send.WalletPayBackCommand;
import org.kindling.cli.wallet.send.WalletSendCommand;
import org.kindling.cli.wallet.send.WalletSetKeysCommand;
import org.kindling.cli.wallet.send.WalletSignCommand;
import org.kindling.cli.wallet.send.WalletSubmitCommand;
import org.kindling.cli.wallet.stake.WalletStakeCommand;
import org.kindling.cli.wallet.stake.WalletUnstakeCommand;
import org.kindling.cli.wallet.stake.WalletWithdrawCommand;
import picocli.CommandLine.Command;

/** {@code kindling wallet}: keys, transactions, stakes and balances. */
@Command(
        name = "wallet",
        description = "Create keys, send units and data, stake units, and show balances.",
        mixinStandardHelpOptions = true,
        subcommands = {
            WalletNewCommand.class,
            WalletRestoreCommand.class,
            WalletPassphraseCommand.class,
            WalletSendCommand.class,
            WalletCancelCommand.class,
            WalletPayBackCommand.class,
            WalletSignCommand.class,
            WalletSubmitCommand.class,
            WalletCosignCommand.class,
            WalletKeysCommand.class,
            WalletSetKeysCommand.class,
            WalletObjectCommand.class,
            WalletJoinCommand.class,
            WalletStakeCommand.class,
            WalletUnstakeCommand.class,
            WalletWithdrawCommand.class,
            WalletHistoryCommand.class,
            WalletAddressCommand.class,
            WalletBalanceCommand.class,
            WalletLinkCommand.class,
            WalletPageCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet new alice.wallet",
            "  kindling wallet address alice.wallet",
            "  kindling wallet balance alice.wallet --data me",
            "  kindling wallet send alice.wallet --to kd1…=25 --data me --wait final",
            "  kindling wallet history alice.wallet --data me",
            "  kindling wallet stake alice.wallet 20000000 --data me"
        })
public final class WalletCommand {}
