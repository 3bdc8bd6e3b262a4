package org.kindling.cli.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.files.TextFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;

/**
 * A statement of arbiters that some validators are lost for good, passed from one arbiter to the next as a JSON file.
 *
 * <p>Rationale: an arbiter can read it before signing.
 *
 * @param approvals signatures so far, in ascending order of the arbiters' keys
 */
public record RecoveryStatement(Recovery.Content content, List<Recovery.Approval> approvals) {
    private static final String RESEND = "; ask its sender for a new copy";

    public RecoveryStatement {
        approvals = List.copyOf(approvals);
    }

    public static RecoveryStatement read(Path file) {
        try {
            RecoveryStatement recoveryStatement =
                    Json.read(TextFile.read(file), Document.class).statement();
            if (!recoveryStatement.hasValidSignatures()) {
                throw new CommandFailed(
                        ExitCode.VERIFICATION_FAILED, "'" + file + "' was changed after it was signed" + RESEND);
            }
            return recoveryStatement;
        } catch (MalformedJsonException | IllegalArgumentException e) {
            String where = e instanceof MalformedJsonException ? " (" + e.getMessage() + ")" : "";
            throw new CommandFailed(
                    ExitCode.VERIFICATION_FAILED,
                    "'" + file + "' is not a statement of 'kindling network recover', or is damaged" + where + RESEND,
                    e);
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        }
    }

    private boolean hasValidSignatures() {
        return approvals.isEmpty() || recovery().isTrulySigned(SignatureRule.best());
    }

    public boolean isSignedBy(PublicKey operator) {
        return approvals.stream().anyMatch(approval -> approval.operator().equals(operator));
    }

    public RecoveryStatement signedBy(KeyPair operator) {
        List<Recovery.Approval> all = new ArrayList<>(approvals);
        all.add(content.sign(operator));
        all.sort(Comparator.comparing(Recovery.Approval::operator));
        return new RecoveryStatement(content, all);
    }

    /** The statement as a transaction payload. */
    public Recovery recovery() {
        return new Recovery(content, approvals);
    }

    Document document() {
        return new Document(
                content.network(),
                content.rulesId(),
                new Document.LastFinal(
                        content.lastFinal().slot().value(), content.lastFinal().block()),
                content.absent(),
                approvals.stream()
                        .map(approval -> new Document.Approval(
                                approval.operator(), approval.signature().hex()))
                        .toList());
    }

    /** Writes the statement to a new file, readable by every user. */
    public void write(Path file) {
        NewFile.write(file, (Json.writePretty(document()) + "\n").getBytes(StandardCharsets.UTF_8), NewFile.PUBLIC);
    }

    /** The statement as JSON. */
    record Document(
            NetworkId network, int branch, LastFinal lastFinal, List<PublicKey> absent, List<Approval> approvals) {
        record LastFinal(long slot, Hash block) {}

        record Approval(PublicKey operator, String signature) {}

        RecoveryStatement statement() {
            Checkpoint checkpoint = new Checkpoint(Slot.of(lastFinal.slot()), lastFinal.block());
            return new RecoveryStatement(
                    new Recovery.Content(network, branch, checkpoint, absent),
                    approvals.stream()
                            .map(one -> new Recovery.Approval(one.operator(), Signature.fromHex(one.signature())))
                            .toList());
        }
    }
}
