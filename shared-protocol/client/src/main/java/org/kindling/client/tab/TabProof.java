package org.kindling.client.tab;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Shows a till without a connection that a tab is open. */
public record TabProof(Tab tab, LedgerProof proof) {
    /** Its text begins with this; URL-safe Base64 of the tab's length in two bytes, the tab and the proof follows. */
    public static final String PREFIX = "kindling-tab:";

    /** The entry of the state with the status of a tab. */
    static Address entry(Tab tab) {
        return EntryKind.TAB.at(tab.pledge().address(), 0);
    }

    public String text() {
        byte[] terms = tab.encoded();
        byte[] evidence = ProofCodec.encode(proof);
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(ByteBuffer.allocate(Short.BYTES + terms.length + evidence.length)
                                .putShort((short) terms.length)
                                .put(terms)
                                .put(evidence)
                                .array());
    }

    /**
     * Reads a {@link #text} without verifying it; white space counts nowhere.
     *
     * @throws MalformedException if it is no tab proof, or was cut
     */
    public static TabProof parse(String text) throws MalformedException {
        String bare = text.replaceAll("\\s", "");
        try {
            Check.argument(bare.startsWith(PREFIX), "one begins with %s", PREFIX);
            byte[] all = Base64.getUrlDecoder().decode(bare.substring(PREFIX.length()));
            Check.argument(all.length >= Short.BYTES, "it is empty");
            int end = Short.BYTES + Short.toUnsignedInt(ByteBuffer.wrap(all).getShort());
            Check.argument(end <= all.length, "it ends within the tab");
            return new TabProof(
                    Tab.decode(Arrays.copyOfRange(all, Short.BYTES, end)),
                    ProofCodec.decode(Arrays.copyOfRange(all, end, all.length)));
        } catch (IllegalArgumentException | MalformedException e) {
            throw new MalformedException(Fault.UNREADABLE, "this is no tab proof, or it was cut", e);
        }
    }

    /** Ignores exclusions of validators. Rationale: a till does not know which administrators were removed. */
    Tab.Status verify(Trust trust) throws ProofRefused {
        List<ValidatorStep> certified = proof.steps().stream()
                .filter(ValidatorStep.Certified.class::isInstance)
                .toList();
        Trust.Proven proven = trust.verify(proof.with(proof.charter(), certified, List.of()), SignatureRule.best());
        return Tab.Status.of(
                proven.accounts().getOrDefault(entry(tab), Account.EMPTY).nonce());
    }
}
