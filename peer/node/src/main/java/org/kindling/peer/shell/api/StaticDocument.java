package org.kindling.peer.shell.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.kindling.http.Page;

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
        return new StaticDocument(read("openapi.yaml"), "application/yaml", "default-src 'none'");
    }

    void answer(RoutingContext context) {
        context.response()
                .putHeader("Content-Type", type)
                .putHeader("Content-Security-Policy", policy)
                .end(content);
    }

    private static Buffer read(String name) {
        try (InputStream stream = StaticDocument.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("the resource " + name + " is missing from the build");
            }
            return Buffer.buffer(stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
