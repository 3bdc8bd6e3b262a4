package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet}: keys, transactions, stakes and balances. */
@Command(
        name = "wallet",
        description = "Create keys, send units and records, stake units, and show balances.",
        mixinStandardHelpOptions = true,
        subcommands = {
            WalletNewCommand.class,
            WalletRestoreCommand.class,
            WalletPassphraseCommand.class,
            WalletSendCommand.class,
            WalletCancelCommand.class,
            WalletSignCommand.class,
            WalletSubmitCommand.class,
            WalletJoinCommand.class,
            WalletStakeCommand.class,
            WalletUnstakeCommand.class,
            WalletWithdrawCommand.class,
            WalletHistoryCommand.class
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
public final class WalletCommand {
    public static final String PREFIX = "kd";

    @Command(
            name = "address",
            description = "Print the address of a wallet.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling wallet address alice.wallet")
    void address(
            @Parameters(paramLabel = "FILE") Path file,
            @Option(
                            names = "--prefix",
                            defaultValue = PREFIX,
                            paramLabel = "PREFIX",
                            description = "Address prefix of the network (default: ${DEFAULT-VALUE}).")
                    String prefix,
            @Mixin Printer printer) {
        print(address(WalletFile.publicKey(file), prefix), printer);
    }

    static String address(PublicKey key, String prefix) {
        try {
            return Address.of(key).text(prefix);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--prefix is '" + prefix + "': " + e.getMessage(), e);
        }
    }

    private static void print(String address, Printer printer) {
        printer.result(JsonNodeFactory.instance.objectNode().put("address", address), address);
    }

    @Command(
            name = "balance",
            description = "Show the balance of a wallet or an address; for a wallet also its stake on its own key.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling wallet balance alice.wallet --data me")
    void balance(
            @Parameters(paramLabel = "FILE|ADDRESS") String wallet, @Mixin PeerOption peer, @Mixin Printer printer) {
        JsonNode account =
                peer.ask(client -> client.read("/v1/accounts/" + addressOf(wallet, client.read("/v1/network"))));
        Optional<JsonNode> stake = peer.ask(client -> ownStake(wallet, client));
        if (printer.isJson()) {
            stake.ifPresent(holding -> ((ObjectNode) account)
                    .<ObjectNode>set("staked", holding.path("staked"))
                    .set("isGuilty", holding.path("isGuilty")));
            printer.json(account);
            return;
        }
        printer.line(account.path("balance").asText());
        stake.map(holding -> holding.path("staked").asLong())
                .filter(units -> units > 0 && !peer.ask(StakeTransactions::areAppointed))
                .ifPresent(units -> printer.message(
                        "and " + units + " units staked on its own key; unstake them with 'kindling wallet unstake'"));
        if (stake.isPresent()) {
            peer.ask(client -> obstacle(stake.get(), client)).ifPresent(printer::message);
        }
    }

    /** Why the validator with the key of this wallet does not vote; empty if it does, or if it runs at another peer. */
    private static Optional<String> obstacle(JsonNode holding, ApiClient client) throws IOException {
        JsonNode running = client.read("/v1/status").path("validator");
        boolean isHere =
                running.path("key").asText().equals(holding.path("validator").asText());
        if (isHere && !running.path("votes").asBoolean()) {
            return Optional.of("its validator " + running.path("words").asText() + "; "
                    + running.path("remedy").asText());
        }
        if (!holding.path("isGuilty").asBoolean()) {
            return Optional.empty();
        }
        return Optional.of((StakeTransactions.areAppointed(client)
                        ? "its own key never votes again"
                        : "half of the stake on its own key is lost")
                + ": the key was proven to have signed two contradicting votes");
    }

    /** Empty in a network without validators, and for an address, whose public key is unknown. */
    private static Optional<JsonNode> ownStake(String wallet, ApiClient client) throws IOException {
        JsonNode network = client.read("/v1/network");
        if (isAddress(network.path("addressPrefix").asText(), wallet)) {
            return Optional.empty();
        }
        PublicKey key = WalletFile.publicKey(Path.of(wallet));
        return client.find("/v1/stakes/" + addressOf(wallet, network) + "/" + key.hex());
    }

    public static Address parse(String prefix, String text) {
        try {
            return Address.parse(prefix, text);
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + text + "' is not an address of this network; addresses begin with " + prefix
                            + "1 and contain a checksum",
                    e);
        }
    }

    /** Whether the text is meant as an address, not as a file. QR codes contain addresses in upper case (BIP 173). */
    private static boolean isAddress(String prefix, String text) {
        return text.toLowerCase(Locale.ROOT).startsWith(prefix + "1");
    }

    /** Resolves a wallet file, or an address as text, to an address. */
    static String addressOf(String wallet, JsonNode network) {
        String prefix = network.path("addressPrefix").asText();
        if (isAddress(prefix, wallet)) {
            return parse(prefix, wallet).text(prefix);
        }
        return Address.of(WalletFile.publicKey(Path.of(wallet))).text(prefix);
    }
}
