package org.kindling.cli.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.LightClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling network verify}: verifies finality from the network spec and the signatures of validators alone. */
@Command(
        name = "verify",
        description = "Verify offline that a block is final.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = {
            "  kindling network verify --network village final.json",
            "",
            "FILE is a response of GET /v1/finality/certificate. The first file is checked against the validators in the"
                    + " network spec, and each further file against those that the file before it proves. If most"
                    + " validators have changed since the network was created, put files from in between first."
        })
final class NetworkVerifyCommand implements Runnable {
    /** Holds the largest certificate in hex, also in UTF-16. */
    private static final int FILE_BYTES_MAX = 5 * CertificateCodec.BYTES_MAX;

    private static final String SAVE = "; save the response of GET /v1/finality/certificate";

    @Mixin
    private Printer printer;

    @Option(
            names = "--network",
            required = true,
            paramLabel = "DIR|FILE",
            description = "Network spec, as 'network create' wrote it.")
    private Path network;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Certificates, the oldest first.")
    private List<Path> files;

    private record Proof(BlockHeader header, Certificate certificate) {}

    /** The part of a {@link org.kindling.api.chain.CertificateAnswer} that is signed; the rest is not trusted. */
    private record ProofFile(String header, String certificate) {}

    private record Result(long slot, Hash block, int signers, int voters) {}

    @Override
    public void run() {
        LightClient client = LightClient.of(NetworkFiles.read(network));
        List<Proof> proofs = files.stream().map(NetworkVerifyCommand::read).toList();
        for (int i = 0; i < proofs.size(); i++) {
            Path file = files.get(i);
            client = client.shown(proofs.get(i).header(), proofs.get(i).certificate(), SignatureRule.best())
                    .fold((checkpoint, next) -> next, fault -> rejected(file, fault));
        }
        print(proofs.getLast().certificate());
    }

    private void print(Certificate certificate) {
        Checkpoint proven = certificate.content().source();
        int signers = certificate.votes().size();
        int voters = certificate.electorate().keys().size();
        if (printer.isJson()) {
            printer.json(new Result(proven.slot().value(), proven.block(), signers, voters));
            return;
        }
        printer.line("final     " + proven.block().hex());
        printer.line("slot      " + proven.slot());
        printer.line("signed    by " + signers + " of " + Count.of(voters, "validator"));
    }

    private static Proof read(Path file) {
        try {
            ProofFile proof = Json.read(TextFile.read(file, FILE_BYTES_MAX), ProofFile.class);
            return new Proof(
                    LedgerReader.header(Bytes.fromHex(proof.header()).toArray()),
                    CertificateCodec.certificate(
                            Bytes.fromHex(proof.certificate()).toArray()));
        } catch (MalformedJsonException e) {
            throw e.field().isEmpty() ? unreadable(file, e) : noCertificate(file, e);
        } catch (IOException e) {
            throw unreadable(file, e);
        } catch (MalformedException | IllegalArgumentException e) {
            throw noCertificate(file, e);
        }
    }

    private static CommandFailed unreadable(Path file, Exception cause) {
        return new CommandFailed(
                ExitCode.USAGE,
                "'" + file + "' is not readable JSON"
                        + (cause instanceof TextFile.NotText ? " (" + cause.getMessage() + ")" : "") + SAVE,
                cause);
    }

    private static CommandFailed noCertificate(Path file, Exception cause) {
        return new CommandFailed(ExitCode.VERIFICATION_FAILED, "'" + file + "' contains no certificate" + SAVE, cause);
    }

    private static LightClient rejected(Path file, Fault fault) {
        String remedy = fault.remedy().isEmpty() ? "" : "; " + fault.remedy();
        throw new CommandFailed(
                ExitCode.VERIFICATION_FAILED, "'" + file + "' is not a valid proof: " + fault.text() + remedy);
    }
}
