package org.kindling.cli.proof;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.file.FileLookup;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.option.file.TransactionArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling prove}. */
@Command(
        name = "prove",
        description = {
            "Write a small file that proves a final transaction, or that a file was notarised or added.",
            "'kindling verify' and the wallet check it without a peer. It shows this transaction and the keys of the founders and validators, but not the secret of the network."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling prove minutes.pdf --data me",
            "  kindling prove 9f86…0a08 --with-name --proof rent.proof --data me"
        })
public final class ProveCommand implements Runnable {
    @Parameters(paramLabel = TransactionArgument.LABEL, description = TransactionArgument.DESCRIPTION)
    private String subject;

    @Option(
            names = "--proof",
            paramLabel = "FILE",
            description =
                    "New file for the proof (default: the name of the file, or the start of the id, with .proof).")
    private @Nullable Path out;

    @Option(names = "--with-name", description = "Also prove the name that the administrators gave the sender.")
    private boolean hasName;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private record Result(Path proof, int sizeBytes, Hash id, Hash fingerprint) {}

    @Override
    public void run() {
        Hash id = TransactionArgument.resolve(subject, peer);
        boolean isFile = Files.isRegularFile(Path.of(subject));
        Path file = out != null ? out : Path.of((isFile ? Path.of(subject).getFileName() : id.shortHex()) + ".proof");
        NewFile.requireAbsent(file);
        TransactionAnswer known =
                peer.answer(PeerRoutes.TRANSACTION.at(id.hex())).value();
        if (known.drop().filter(drop -> drop.contested().isEmpty()).isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this transaction was not made, so it has no proof: "
                            + known.drop().get().reason());
        }
        if (known.transaction()
                .filter(found -> found.payload() instanceof PayloadSummary.RenewSecret)
                .isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this transaction contains the secret of the network, which a proof would show");
        }
        List<Hash> ids = Stream.concat(Stream.of(id), known.transaction().flatMap(this::naming).stream())
                .distinct()
                .toList();
        byte[] encoded = peer.query(client -> client.proof(PeerRoutes.PROOF
                .at()
                .with("transactions", ids.stream().map(Hash::hex).collect(Collectors.joining(",")))));
        Hash fingerprint = checked(encoded, ids);
        NewFile.write(file, encoded, NewFile.PUBLIC);
        printer.result(new Result(file, encoded.length, id, fingerprint), file.toString());
        known.transaction()
                .flatMap(FileLookup::record)
                .filter(record ->
                        record instanceof FileRecord.Add add && add.files().size() > 1)
                .ifPresent(record -> printer.message("note: the proof shows the names and hashes of all files of its"
                        + " transaction, which " + FileWords.summary(record)));
        printer.message("to check it: kindling verify " + ShellWord.of(file)
                + (isFile ? " " + ShellWord.of(Path.of(subject)) : "") + " --fingerprint " + fingerprint.hex());
        printer.message(
                "the reader needs the fingerprint from a source that it trusts, such as the web site of the club");
    }

    private Optional<Hash> naming(TransactionSummary transaction) {
        if (!hasName) {
            return Optional.empty();
        }
        return Optional.of(
                peer.read(PeerRoutes.MEMBERS).members().stream()
                        .filter(member -> member.address().equals(Optional.of(transaction.sender())))
                        .map(MemberAnswer::provenance)
                        .filter(named ->
                                named.name().filter(name -> !name.isEmpty()).isPresent())
                        .flatMap(named -> named.namedIn().stream())
                        .filter(naming -> !isInherited(naming))
                        .findFirst()
                        .orElseThrow(
                                () -> new CommandFailed(
                                        ExitCode.REFUSED,
                                        "the sender has no name of its own to prove; leave out --with-name, or give it one with 'kindling member rename'")));
    }

    /** The transaction of a fork has the names and balances of many members. */
    private boolean isInherited(Hash id) {
        return peer.answer(PeerRoutes.TRANSACTION.at(id.hex()))
                .value()
                .transaction()
                .filter(found -> found.payload() instanceof PayloadSummary.Inherit)
                .isPresent();
    }

    /** A peer with a wrong clock learns from blocks what is final, and has no certificate for it. */
    private CommandFailed unproven(Hash id, String what) {
        boolean isFinal =
                peer.answer(PeerRoutes.TRANSACTION.at(id.hex())).value().status() == Confirmation.FINAL;
        String message = isFinal
                ? what + " is final, but this peer lacks the votes that prove it; repeat this, or ask another"
                        + " peer; if the clock of this one is wrong, correct it and restart the peer"
                : what + " is not final yet; wait for it with: kindling tx " + id.hex() + " --wait final";
        return new CommandFailed(ExitCode.NOT_READY, message).because("not-final");
    }

    /** The fingerprint, if a reader will accept the proof. */
    private Hash checked(byte[] encoded, List<Hash> ids) {
        try {
            LedgerProof proof = ProofCodec.decode(encoded);
            for (Hash id : ids) {
                if (proof.transactions().stream()
                        .noneMatch(shown -> shown.body().id().equals(id))) {
                    throw unproven(
                            id,
                            id.equals(ids.getFirst()) ? "the transaction" : "the transaction that names the sender");
                }
            }
            Charter charter = proof.charter().orElseThrow(() -> new ProofRefused(ProofRefused.Reason.INCOMPLETE));
            if (charter.rules().membership().isPrivate()
                    && proof.transactions().stream()
                            .anyMatch(shown -> !SealedPasswords.plainIn(
                                            shown.body().payload())
                                    .isEmpty())) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "this transaction contains the password of a partnership, which a proof would show");
            }
            Trust.inFounders(charter).verify(proof, SignatureRule.best());
            return charter.fingerprint();
        } catch (MalformedException | ProofRefused e) {
            throw new CommandFailed(
                    ExitCode.VERIFICATION_FAILED,
                    "nothing was written, because a reader would find: " + e.getMessage()
                            + (e instanceof ProofRefused refused
                                            && refused.reason() == ProofRefused.Reason.UNPROVEN_ADMINISTRATOR
                                    ? ". If this peer is up to date, the join was not final before the exclusion, and only a phone with a new wallet link ('kindling wallet link') can verify transactions"
                                    : ""),
                    e);
        }
    }
}
