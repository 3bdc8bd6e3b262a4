package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonObject;
import org.kindling.peer.boundary.Delay;

/** Adds to the JSON of a pending transaction what keeps it out of the next block. */
final class DelayShape {
    private DelayShape() {}

    static JsonObject on(JsonObject shape, Delay delay) {
        delay.missingNonce().ifPresent(nonce -> shape.put("missingNonce", nonce));
        delay.obstacle().ifPresent(fault -> shape.put("obstacle", fault.slug()).put("isVoid", delay.isVoid()));
        delay.revertedFrom().ifPresent(height -> shape.put("revertedFrom", height.value()));
        return delay.equals(Delay.NONE) ? shape : shape.put("delay", delay.text());
    }
}
