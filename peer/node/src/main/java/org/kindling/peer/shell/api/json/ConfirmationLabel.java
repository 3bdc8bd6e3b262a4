package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Assurance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/**
 * How far a block of the best chain, with all its transactions, is confirmed now.
 *
 * @param depth blocks from this one to the head, both included
 * @param backing share of the voting weight, 0 to 1, whose latest vote is for this block or a descendant; null in a
 *     network without validators, and for final blocks. Rationale: old votes are discarded, and a final block no longer
 *     needs them
 */
public record ConfirmationLabel(
        Assurance assurance, long depth, @Nullable Double backing) {
    public static ConfirmationLabel of(PeerView view, Height height, Hash block) {
        PeerView.Finality finality = view.finality();
        Assurance assurance = finality.assuranceAt(height);
        long depth = view.head().height().value() - height.value() + 1;
        boolean isBacked = finality.isOn() && assurance != Assurance.FINAL;
        return new ConfirmationLabel(assurance, depth, isBacked ? view.backing(block) : null);
    }

    /** Adds the label to the JSON of a block or transaction. */
    public JsonObject on(JsonObject shape) {
        shape.put("status", Slug.of(assurance)).put("depth", depth);
        return backing == null ? shape : shape.put("backing", backing);
    }
}
