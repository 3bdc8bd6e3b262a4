package org.kindling.peer.shell.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import org.kindling.http.Page;
import org.kindling.protocol.internal.Resources;

/** A document served by the API, identical for every peer. */
final class StaticDocument {
    private final Buffer content;
    private final String type;
    private final String policy;

    private StaticDocument(Buffer content, String type, String policy) {
        this.content = content;
        this.type = type;
        this.policy = policy;
    }

    static StaticDocument status() {
        Page page = Page.of(StaticDocument.class, "status.html");
        return new StaticDocument(Buffer.buffer(page.html()), Page.MEDIA_TYPE, page.policy());
    }

    static StaticDocument description() {
        return new StaticDocument(
                Buffer.buffer(Resources.bytes(StaticDocument.class, "openapi.yaml")),
                "application/yaml",
                "default-src 'none'");
    }

    void answer(RoutingContext context) {
        context.response()
                .putHeader("Content-Type", type)
                .putHeader("Content-Security-Policy", policy)
                .end(content);
    }
}
