package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.WalletException;
import org.kindling.files.FileHash;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What equal commands have in common: their name, their signers, and the arguments that say what is to be done.
 *
 * @param wallet the file of the first key among the arguments
 * @param isKnown false if what is to be sent comes through a pipe, and the command is no {@link PipeReader}
 */
record Meaning(Hash hash, Optional<Path> wallet, boolean isKnown) {
    /** Arguments whose content says what is sent. Sending the same content again pays nothing twice. */
    private static final Pattern CONTENT =
            Pattern.compile(".* (import \\w+ #0|submit #0|cosign #1|--notarize|--notarise|--inscribe|--record)");

    /** Options that say only how, and through which peer. */
    private static final Set<String> INCIDENTAL = Set.of(
            "--another",
            "--api",
            "--continue",
            "--give-up",
            "--copies",
            "--copy",
            "--data",
            "--fee",
            "--force",
            "--json",
            "--max-fee",
            "--passphrase-file",
            "--save",
            "--timeout",
            "--token-file",
            "--until-arrived",
            "--valid-for",
            "--verbose",
            "--wait",
            "--yes");

    /** With {@code --nonce}, other values of these ask for a replacement. */
    private static final Set<String> REPLACING = Set.of("--fee", "--valid-for");

    /** A larger file counts by its path. */
    private static final long CONTENT_BYTES_MAX = 1 << 20;

    /** A command refuses a larger input at once, which hashing it would delay. */
    private static final long INPUT_BYTES_MAX = 64 << 20;

    static Meaning of(CommandSpec command) {
        boolean hasNonce = command.commandLine().getParseResult().hasMatchedOption("--nonce");
        Map<String, ArgSpec> arguments = new TreeMap<>();
        command.positionalParameters()
                .forEach(each -> arguments.put("#" + each.index().min(), each));
        command.options().forEach(each -> arguments.put(Settings.name(each), each));
        arguments.keySet().removeIf(name -> INCIDENTAL.contains(name) && !(hasNonce && REPLACING.contains(name)));

        StringBuilder text = new StringBuilder(command.qualifiedName());
        List<Path> wallets = new ArrayList<>();
        List<Optional<String>> contents = new ArrayList<>();
        arguments.forEach((name, argument) -> {
            boolean isPath = List.of(argument.auxiliaryTypes()).contains(Path.class);
            for (String value : values(argument, command)) {
                if (CONTENT.matcher(command.qualifiedName() + " " + name).matches()) {
                    Optional<String> content = content(value, name.equals("--notarize") || name.equals("--notarise"))
                            .or(() -> command.userObject() instanceof PipeReader reader
                                    ? reader.readPipe().map(Hash::hex)
                                    : Optional.empty());
                    contents.add(content);
                    text.append('\0').append(name).append('=').append(content.orElse(""));
                } else {
                    text.append('\0')
                            .append(name)
                            .append('=')
                            .append(isPath ? identity(Path.of(value), wallets) : withPlainAmount(argument, value));
                }
            }
        });
        return new Meaning(
                Hash.sha256(text.toString().getBytes(StandardCharsets.UTF_8)),
                wallets.stream().findFirst(),
                contents.stream().allMatch(Optional::isPresent));
    }

    /** 10, 10.00 and 10,00 EUR are one amount. The unit of the network is not known yet. */
    private static String withPlainAmount(ArgSpec argument, String value) {
        if (!argument.paramLabel().endsWith("AMOUNT")) {
            return value;
        }
        int start = value.lastIndexOf('=') + 1;
        String number = value.substring(start).strip().replaceAll("^[\\p{L}\\p{Sc}]+|[\\p{L}\\p{Sc}]+$", "");
        for (int decimals = 0; decimals <= Unit.DECIMALS_MAX; decimals++) {
            try {
                return value.substring(0, start)
                        + BigDecimal.valueOf(new Unit("", decimals).parse(number), decimals)
                                .stripTrailingZeros()
                                .toPlainString();
            } catch (IllegalArgumentException tooExact) {
                // What no unit reads, the command refuses.
            }
        }
        return value;
    }

    /** The hash of a file, or a text as it is; empty for what only the command can read. */
    private static Optional<String> content(String value, boolean isAnySize) {
        try {
            Path file = Path.of(value);
            if (value.equals("-") || Files.exists(file) && !Files.isRegularFile(file)) {
                return Optional.empty();
            }
            if (!isAnySize && Files.size(file) > INPUT_BYTES_MAX) {
                return Optional.of(value);
            }
            return Optional.of(FileHash.sha256(file).hex());
        } catch (IOException | InvalidPathException noFile) {
            return Optional.of(value);
        }
    }

    private static List<String> values(ArgSpec argument, CommandSpec command) {
        return argument.originalStringValues().isEmpty() && argument instanceof OptionSpec option
                ? Settings.of(command).find(option).map(Settings.Setting::value).stream()
                        .toList()
                : argument.originalStringValues();
    }

    /** A wallet counts by its key, and another file by its content. A pipe is left for the command to read. */
    private static String identity(Path path, List<Path> wallets) {
        String place = path.toAbsolutePath().normalize().toString();
        try {
            Path file = NodeKey.file(path);
            if (!Files.isRegularFile(file) || Files.size(file) > CONTENT_BYTES_MAX) {
                return place;
            }
            try {
                String key = LedgerArguments.publicKey(path).hex();
                wallets.add(file.toRealPath());
                return key;
            } catch (WalletException | CommandFailed noKey) {
                return FileHash.sha256(file).hex();
            }
        } catch (IOException | WalletException reportedByCommand) {
            return place;
        }
    }
}
