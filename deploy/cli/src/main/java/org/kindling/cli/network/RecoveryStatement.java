package org.kindling.cli.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.files.FileFailure;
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
 * A statement of operators that some validators are lost for good, passed from one operator to the next as a JSON file.
 *
 * <p>Rationale: an operator can read it before signing.
 *
 * @param approvals signatures so far, in ascending order of the operators' keys
 */
public record RecoveryStatement(Recovery.Content content, List<Recovery.Approval> approvals) {
    private static final String RESEND = "; ask its sender for a new copy";

    public RecoveryStatement {
        approvals = List.copyOf(approvals);
    }

    public static RecoveryStatement read(Path file) {
        try {
            RecoveryStatement recoveryStatement = parse(new ObjectMapper().readTree(TextFile.read(file)));
            if (!recoveryStatement.hasValidSignatures()) {
                throw new CommandFailed(
                        ExitCode.VERIFICATION_FAILED, "'" + file + "' was changed after it was signed" + RESEND);
            }
            return recoveryStatement;
        } catch (JsonProcessingException | IllegalArgumentException e) {
            String where = e instanceof JsonProcessingException syntax && syntax.getLocation() != null
                    ? " (line " + syntax.getLocation().getLineNr() + " is not JSON)"
                    : "";
            throw new CommandFailed(
                    ExitCode.VERIFICATION_FAILED,
                    "'" + file + "' is not a statement of 'kindling network recover', or is damaged" + where + RESEND,
                    e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.USAGE, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    private static RecoveryStatement parse(JsonNode json) {
        List<PublicKey> absent = new ArrayList<>();
        json.path("absent").forEach(key -> absent.add(PublicKey.fromHex(key.asText())));
        List<Recovery.Approval> approvals = new ArrayList<>();
        json.path("approvals")
                .forEach(approval -> approvals.add(new Recovery.Approval(
                        PublicKey.fromHex(approval.path("operator").asText()),
                        Signature.fromHex(approval.path("signature").asText()))));
        Recovery.Content content = new Recovery.Content(
                new NetworkId(Hash.fromHex(json.path("network").asText())),
                json.path("branch").asInt(),
                new Checkpoint(
                        Slot.of(json.path("lastFinal").path("slot").asLong()),
                        Hash.fromHex(json.path("lastFinal").path("block").asText())),
                absent);
        return new RecoveryStatement(content, approvals);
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

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("network", content.network().hex())
                .put("branch", content.branch());
        json.putObject("lastFinal")
                .put("slot", content.lastFinal().slot().value())
                .put("block", content.lastFinal().block().hex());
        ArrayNode absent = json.putArray("absent");
        content.absent().forEach(key -> absent.add(key.hex()));
        ArrayNode signed = json.putArray("approvals");
        approvals.forEach(approval -> signed.addObject()
                .put("operator", approval.operator().hex())
                .put("signature", approval.signature().hex()));
        return json;
    }

    /** Writes the statement to a new file, readable by every user. */
    public void write(Path file) {
        NewFile.write(file, (json().toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8), NewFile.PUBLIC);
    }
}
