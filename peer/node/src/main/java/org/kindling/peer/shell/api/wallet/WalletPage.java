package org.kindling.peer.shell.api.wallet;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.kindling.protocol.crypto.Hash;
import org.kindling.web.WalletFiles;

/** Serves the files of the wallet, compressed once. They are the same at every peer and tell nothing of its network. */
final class WalletPage {
    private volatile boolean isPrepared;

    /** Prepared at the first request, because that would be a tenth of a peer's start. */
    private static final class Prepared {
        static final Map<String, Served> FILES = prepare();
    }

    private record Served(String type, Buffer plain, Buffer compressed, String tag) {}

    private static Map<String, Served> prepare() {
        Map<String, Served> files = new HashMap<>();
        for (WalletFiles.Entry file : WalletFiles.all()) {
            byte[] content = file.content().toArray();
            Served served = new Served(
                    file.mediaType(),
                    Buffer.buffer(content),
                    compressed(content),
                    "W/\"" + Hash.sha256(content).hex() + "\"");
            files.put("/" + file.path(), served);
            if (file.path().equals(WalletFiles.PAGE)) {
                files.put("/", served);
            }
        }
        return Map.copyOf(files);
    }

    /** Passes on a request for any other path. */
    void answer(RoutingContext context) {
        if (context.request().path().startsWith("/v1/")) {
            context.next();
        } else if (isPrepared) {
            serve(context);
        } else {
            context.vertx()
                    .executeBlocking(() -> Prepared.FILES, /* ordered= */ false)
                    .onSuccess(any -> {
                        isPrepared = true;
                        serve(context);
                    })
                    .onFailure(context::fail);
        }
    }

    private static void serve(RoutingContext context) {
        Served file = Prepared.FILES.get(context.request().path());
        if (file == null) {
            context.next();
            return;
        }
        // The page has the rest of its policy, because it must hold on every host.
        HttpServerResponse response = context.response()
                .putHeader("Content-Security-Policy", "frame-ancestors 'none'")
                .putHeader("Cache-Control", "no-cache")
                .putHeader("Vary", "Accept-Encoding")
                .putHeader("ETag", file.tag());
        if (file.tag().equals(context.request().getHeader("If-None-Match"))) {
            response.setStatusCode(304).end();
        } else if (String.valueOf(context.request().getHeader("Accept-Encoding"))
                .contains("gzip")) {
            response.putHeader("Content-Type", file.type())
                    .putHeader("Content-Encoding", "gzip")
                    .end(file.compressed());
        } else {
            response.putHeader("Content-Type", file.type()).end(file.plain());
        }
    }

    private static Buffer compressed(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Buffer.buffer(bytes.toByteArray());
    }
}
