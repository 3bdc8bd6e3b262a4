package org.kindling.api.pledge;

import java.util.List;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Where the balance of an account of a child ledger is to go in its parent.
 *
 * @param account its first key
 * @param payee with the prefix of the parent
 * @param approvals of as many of its signers as are needed, ascending by key
 */
public record ExitChoice(PublicKey account, String payee, List<Approval> approvals) {
    public record Approval(PublicKey key, String signatureHex) {}
}
