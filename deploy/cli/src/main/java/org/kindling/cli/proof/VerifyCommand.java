package org.kindling.cli.proof;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.file.TransactionArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.TransactionWords;
import org.kindling.files.TextFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling verify}. */
@Command(
        name = "verify",
        description = {
            "Check a file of 'kindling prove', and say what happened, who signed it, and when.",
            "With a proof of 'kindling statement', check that statement, and name each changed, added or missing row.",
            "It needs no peer and no secret, only the fingerprint of the network from a source that you trust."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling verify minutes.pdf.proof minutes.pdf --fingerprint 3a7b…c9e1",
            "  kindling verify 2026.csv.proof 2026.csv --fingerprint 3a7b…c9e1"
        })
public final class VerifyCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "PROOF")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DOCUMENT",
            description = "File that must be the notarised or added one, or the statement.")
    private @Nullable Path document;

    @Option(
            names = "--fingerprint",
            required = true,
            paramLabel = "HEX",
            description = "Of the network, as 'kindling status' prints it.")
    private String fingerprint;

    @Option(
            names = "--block",
            paramLabel = "ID",
            description =
                    "In a network without validators: the id of the proof's last block, as a peer that you trust has it.")
    private @Nullable String block;

    @Mixin
    private Printer printer;

    /** @param trustExpired whether the founders were last known as validators more than the trusting period ago */
    private record Result(
            String network,
            Hash fingerprint,
            @JsonInline Deed deed,
            Optional<List<AddedFile>> files,
            Optional<String> senderName,
            Instant time,
            long height,
            boolean isFinal,
            boolean trustExpired) {}

    /** @param isDocument whether the given document has its content */
    private record AddedFile(
            Hash id, String name, long size, Hash sha256, Optional<Hash> attachedTo, boolean isDocument) {}

    private record Deed(
            Hash id,
            FinalEvent.Kind kind,
            String sender,
            List<PayloadSummary.Payment> payments,
            Optional<String> reference,
            Optional<Hash> notarised) {
        static Deed of(TransactionBody body, Charter charter) {
            String prefix = charter.rules().addressPrefix();
            Optional<Payload.Transfer> transfer = Payloads.transfer(body.payload());
            Stream<Payment> payments = PayloadKind.of(body.payload()) == PayloadKind.PLEDGING
                    ? Movement.of(body).stream().map(move -> new Payment(move.to(), move.amount()))
                    : transfer.stream().flatMap(paid -> paid.payments().stream());
            return new Deed(
                    body.id(),
                    FinalEvent.Kind.of(body.payload()),
                    Address.of(body.sender()).text(prefix),
                    payments.map(payment -> new PayloadSummary.Payment(
                                    payment.to().text(prefix), payment.amount().units()))
                            .toList(),
                    transfer.flatMap(Payload.Transfer::reference),
                    Payloads.document(body.payload()));
        }
    }

    @Override
    public void run() {
        if (StatementCheck.isProof(file)) {
            StatementCheck.run(file, document, trusted(), printer);
            return;
        }
        Trust.Proven proven = verified(trusted());
        Charter charter = proven.next().charter();
        Inclusion first = proven.transactions().get(0);
        Optional<Hash> hash = Optional.ofNullable(document).map(TransactionArgument::hashOf);
        List<AddedFile> files = addedFiles(first.body(), hash);
        if (files.stream().noneMatch(AddedFile::isDocument)) {
            hash.ifPresent(given -> requireDocument(first.body().payload(), given));
        }
        requireChain(proven);
        boolean isExpired = Trust.inFounders(charter).isExpired(System.currentTimeMillis());
        Optional<String> name = proven.transactions().stream()
                .flatMap(naming -> name(first.body().sender(), naming.body()).stream())
                .reduce((earlier, later) -> later);
        Instant time = Instant.ofEpochMilli(first.header().timeMillis()).truncatedTo(ChronoUnit.SECONDS);
        if (printer.isJson()) {
            printer.json(new Result(
                    charter.rules().name(),
                    charter.fingerprint(),
                    Deed.of(first.body(), charter),
                    Optional.of(files).filter(some -> !some.isEmpty()),
                    name,
                    time,
                    first.header().height().value(),
                    proven.isFinal(),
                    isExpired));
        } else {
            printer.line("verified " + (proven.isFinal() ? "final" : "below the given block") + " in the network "
                    + charter.rules().name());
            TransactionWords.of(first.body(), LedgerWords.offline(charter.rules()))
                    .forEach(printer::line);
            files.stream()
                    .filter(AddedFile::isDocument)
                    .forEach(added -> printer.line("document is the file '" + added.name() + "'"));
            name.ifPresent(given -> printer.line("name     " + given + ", as the administrators called this account"));
            printer.line("time     " + time + ", block " + first.header().height());
            printer.line("id       " + first.body().id().hex());
        }
        if (isExpired) {
            printer.message("note: the network is older than the trusting period of " + Trust.PERIOD.toDays()
                    + " days. Former validators that have kept their keys could forge a proof together; if that matters, ask a present member for transaction "
                    + first.body().id().hex());
        }
    }

    private Hash trusted() {
        if (!fingerprint.matches("[0-9a-fA-F]{64}")) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--fingerprint has 64 hex digits; 'kindling status' prints it at any member's peer");
        }
        return Hash.fromHex(fingerprint.toLowerCase(Locale.ROOT));
    }

    private Trust.Proven verified(Hash trusted) {
        try {
            LedgerProof proof = ProofCodec.decode(read());
            Trust.Proven proven = Trust.inFounders(trusted, proof).verify(proof, SignatureRule.best());
            if (proven.transactions().isEmpty()) {
                throw new ProofRefused(ProofRefused.Reason.INCOMPLETE);
            }
            return proven;
        } catch (MalformedException e) {
            throw new CommandFailed(
                            ExitCode.VERIFICATION_FAILED,
                            "'" + file + "' is no proof, is damaged, or comes from a later release (" + e.getMessage()
                                    + "); ask for a new copy",
                            e)
                    .because("unreadable");
        } catch (ProofRefused e) {
            throw new CommandFailed(ExitCode.VERIFICATION_FAILED, String.valueOf(e.getMessage()), e)
                    .because(Slug.of(e.reason()));
        }
    }

    /** The name that a transaction gives a key. */
    private static Optional<String> name(PublicKey key, TransactionBody naming) {
        Payload payload = naming.payload();
        Optional<String> stored = payload instanceof PayloadV2.Rename rename
                ? Optional.of(rename.name()).filter(any -> rename.member().equals(key))
                : Payloads.credential(payload)
                        .filter(any -> naming.sender().equals(key))
                        .map(credential -> credential.grant().content().name());
        return stored.filter(name -> !name.isEmpty()).map(MemberName::shown);
    }

    private byte[] read() {
        try {
            return TextFile.bytes(file, ProofCodec.BYTES_MAX);
        } catch (TextFile.NotText e) {
            throw new CommandFailed(ExitCode.VERIFICATION_FAILED, "'" + file + "' is no proof: " + e.getMessage(), e)
                    .because("unreadable");
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        }
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static List<AddedFile> addedFiles(TransactionBody body, Optional<Hash> given) {
        if (FileRecord.in(body).orElse(null) instanceof FileRecord.Add add) {
            return add.files().stream()
                    .map(entry -> new AddedFile(
                            add.id(body.sender(), entry),
                            entry.name(),
                            entry.content().size(),
                            entry.sha256(),
                            add.attachedTo(),
                            given.equals(Optional.of(entry.sha256()))))
                    .toList();
        }
        return List.of();
    }

    private void requireDocument(Payload payload, Hash given) {
        if (!payload.equals(new Payload.Notarisation(given))) {
            throw new CommandFailed(
                            ExitCode.VERIFICATION_FAILED,
                            "the proof is valid, but not for '" + document
                                    + "': that is another file, or it was changed")
                    .because("other-document");
        }
    }

    private void requireChain(Trust.Proven proven) {
        String last = proven.header().id().hex();
        if (block != null ? !block.equalsIgnoreCase(last) : !proven.isFinal()) {
            throw new CommandFailed(
                            block == null ? ExitCode.NOT_READY : ExitCode.VERIFICATION_FAILED,
                            "the transaction is proven to be in a chain that ends with block " + last
                                    + ", but not that this chain is the network's"
                                    + (proven.isFinal() ? "" : ", which has no validators")
                                    + "; get the id from a peer that you trust with 'kindling block "
                                    + proven.header().height() + "', and give it as --block ID")
                    .because("chain-unproven");
        }
    }
}
