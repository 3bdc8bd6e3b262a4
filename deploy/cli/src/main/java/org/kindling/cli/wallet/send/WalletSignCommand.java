package org.kindling.cli.wallet.send;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonInline;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.client.RefusedException;
import org.kindling.client.SignedPayload;
import org.kindling.client.TransactionSigner;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling wallet sign}: signs a transaction without a peer, for keys on a machine without a network. */
@Command(
        name = "sign",
        description = {
            "Sign a transaction on a machine without a network connection; 'wallet submit' sends it from another one.",
            "With --reference, the output is two transactions, one per line, with this nonce and the next one.",
            "The nonce is 'nextNonce' of: kindling wallet balance ADDRESS --data DIR --json"
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet sign alice.wallet --to kd1…=25 --network village --nonce 0 --save payment.tx")
public final class WalletSignCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private WalletParameter wallet;

    @ArgGroup(multiplicity = "1")
    private PayloadOption content;

    @Mixin
    private ReferenceOption reference;

    @Option(
            names = "--network",
            required = true,
            paramLabel = "DIR|FILE",
            description = "Directory of the network, or its file 'network.spec'.")
    private Path network;

    @Option(
            names = "--nonce",
            required = true,
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "Nonce of the transaction.")
    private long nonce;

    @Option(
            names = "--height",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description =
                    "Height of the chain now, from which --valid-for counts (default: the expiry is a time;"
                            + " in a network founded with version 1 of the rules the height is estimated, and --save also writes FILE.alternatives for lower ones).")
    private @Nullable Long height;

    @Option(
            names = "--fee",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Fee for the producer of the block (default: the lowest of the network).")
    private @Nullable Long fee;

    @Mixin
    private FeeOption price;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "New file for the signed transaction (default: standard output).")
    private @Nullable Path out;

    private record Result(@JsonInline Signed signed, List<Signed> alternatives) {}

    private record Signed(@JsonInline Encoded transaction, Optional<Encoded> reference) {
        static Signed of(SignedPayload signed) {
            return new Signed(
                    Encoded.of(signed.transaction()), signed.reference().map(Encoded::of));
        }
    }

    /** @param transaction in Base64 */
    private record Encoded(Hash id, String transaction, Height expiry) {
        static Encoded of(Transaction signed) {
            return new Encoded(
                    signed.id(), SignedFile.base64(signed), signed.body().expiry());
        }
    }

    @Override
    public void run() {
        content.readFile(reference.text());
        NetworkSpec rules = NetworkFiles.read(network);
        KeyPair key = wallet.key();
        Payload payload = content.payload(LedgerWords.offline(rules), reference.text());
        long now = height == null ? estimatedHeight(rules) : height;
        boolean isByTime = height == null && Feature.EXPIRY_BY_TIME.isIn(rules.firstRules());
        Duration validFor = price.terms().validFor();
        TransactionSigner next = isByTime
                ? TransactionSigner.offline(rules, key, nonce, validFor)
                : TransactionSigner.offline(rules, key, nonce, now, validFor);
        SignedPayload signed = sign(payload, next);
        List<SignedPayload> all = new ArrayList<>(List.of(signed));
        if (height == null && !isByTime) {
            all.addAll(alternatives(signed, next));
        }
        if (out != null) {
            save(new SignedFile(all), out);
        } else if (all.size() > 1 && !printer.isJson()) {
            printer.message("the height of the chain is estimated as " + now + "; if the network was off for days, add"
                    + " --save FILE, which covers lower heights too, or --height N");
        }
        if (printer.isJson()) {
            printer.json(new Result(
                    Signed.of(signed), all.stream().skip(1).map(Signed::of).toList()));
        } else if (out == null) {
            printer.line(new SignedFile(List.of(signed)).text());
        }
    }

    private SignedPayload sign(Payload payload, TransactionSigner next) {
        try {
            return price.terms(fee).sign(next, payload, reference.text());
        } catch (RefusedException e) {
            throw CommandFailed.ofRequest(e);
        }
    }

    /** For a chain that is shorter than its age suggests, because the network was off; down to an empty chain. */
    private List<SignedPayload> alternatives(SignedPayload signed, TransactionSigner next) {
        Transaction first = signed.transaction();
        int countMax = Math.min(SignedFile.ALTERNATIVES_MAX, SignedFile.ENCODED_BYTES_MAX / first.sizeBytes()) - 1;
        return LongStream.iterate(
                        first.body().expiry().value(),
                        expiry -> expiry > TransactionSigner.LIFETIME_BLOCKS_MAX,
                        expiry -> expiry - SignedFile.EXPIRY_STEP_BLOCKS)
                .limit(countMax)
                .mapToObj(
                        expiry -> sign(first.body().payload(), next.withExpiry(expiry - SignedFile.EXPIRY_STEP_BLOCKS)))
                .toList();
    }

    private void save(SignedFile signed, Path file) {
        write(new SignedFile(signed.alternatives().subList(0, 1)), file);
        Transaction first = signed.alternatives().get(0).transaction();
        printer.message("signed: " + first.id().hex() + "; it can be submitted until "
                + (first.body().expiresByTime()
                        ? Instant.ofEpochMilli(first.body().expiry().value()).truncatedTo(ChronoUnit.SECONDS)
                        : "the chain has " + first.body().expiry().value() + " blocks")
                + ": kindling wallet submit " + ShellWord.of(file)
                + " --data DIR");
        if (signed.alternatives().size() > 1) {
            saveAlternatives(signed, SignedFile.alternativesOf(file));
        }
    }

    /** The transaction itself is saved already, so a failure here is none of the command. */
    private void saveAlternatives(SignedFile signed, Path file) {
        try {
            write(signed, file);
            printer.message(
                    "in case the network was off for days, take " + ShellWord.of(file) + " along too: it has the"
                            + " transaction with earlier expiries and other ids, of which at most one is executed");
        } catch (CommandFailed e) {
            printer.message("warning: if the network was off for days, sign again with --height N, because the"
                    + " alternatives for lower heights were not saved: " + e.getMessage());
        }
    }

    private static void write(SignedFile signed, Path file) {
        NewFile.write(file, (signed.text() + "\n").getBytes(StandardCharsets.UTF_8), NewFile.PRIVATE);
    }

    private static long estimatedHeight(NetworkSpec rules) {
        long ageMillis = Instant.now().toEpochMilli() - rules.genesisTimeMillis();
        return Math.max(0, ageMillis / rules.blockIntervalMillis());
    }
}
