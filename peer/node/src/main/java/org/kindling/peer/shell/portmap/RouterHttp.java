package org.kindling.peer.shell.portmap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;

/**
 * HTTP requests to the router and to no other host: no names, proxies or redirects; size and time are bounded.
 *
 * <p>Rationale: routers map only to the sender, so the local address is chosen, and a peer does not load the HTTP
 * client of the JDK (decision 19).
 */
record RouterHttp(Gateway gateway, Duration limit) {
    static final int BODY_BYTES_MAX = 128 * 1_024;

    private static final int ANSWER_BYTES_MAX = 2 * BODY_BYTES_MAX;
    private static final int URL_CHARACTERS_MAX = 512;
    private static final int READ_BYTES = 4_096;
    private static final int HTTP_PORT = 80;
    private static final int PORT_MAX = 65_535;

    record Answer(int status, String body) {}

    /** The URL, resolved against a base, if it is plain HTTP to the address of the router. */
    static Optional<URI> onRouter(InetAddress router, URI base, String reference) {
        if (reference.length() > URL_CHARACTERS_MAX) {
            return Optional.empty();
        }
        try {
            URI url = new URI(base.resolve(new URI(reference)).toASCIIString());
            boolean isOnRouter = "http".equalsIgnoreCase(url.getScheme())
                    && Gateway.ip(router).text().equals(url.getHost())
                    && url.getRawUserInfo() == null
                    && url.getPort() != 0
                    && url.getPort() <= PORT_MAX;
            return isOnRouter ? Optional.of(url.getRawPath().isEmpty() ? url.resolve("/") : url) : Optional.empty();
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    Answer get(URI url) throws IOException {
        return send("GET", url, "", "");
    }

    /** @param body ASCII */
    Answer post(URI url, String soapAction, String body) throws IOException {
        String headers = "Content-Type: text/xml; charset=\"utf-8\"\r\nSOAPAction: \"" + soapAction
                + "\"\r\nContent-Length: " + body.length() + "\r\n";
        return send("POST", url, headers, body);
    }

    private Answer send(String method, URI url, String headers, String body) throws IOException {
        Deadline deadline = Deadline.after(limit);
        int port = url.getPort() < 0 ? HTTP_PORT : url.getPort();
        String target = url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        String request = method + " " + target + " HTTP/1.1\r\nHost: " + url.getHost() + ":" + port
                + "\r\nConnection: close\r\n" + headers + "\r\n" + body;
        try (SocketChannel channel = SocketChannel.open()) {
            Socket socket =
                    channel.bind(new InetSocketAddress(gateway.local(), 0)).socket();
            socket.connect(new InetSocketAddress(gateway.address(), port), deadline.leftMillis());
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return read(buffer -> {
                socket.setSoTimeout(deadline.leftMillis());
                return socket.getInputStream().read(buffer);
            });
        }
    }

    /** As {@link InputStream#read(byte[])}. */
    @FunctionalInterface
    interface Source {
        int read(byte[] buffer) throws IOException;
    }

    /** Reads one response, which ends with its length, its last chunk or the connection. */
    static Answer read(Source source) throws IOException {
        // Some routers end lines without CR (RFC 9112 §2.2). No answer is passed on, so nothing can be smuggled.
        HttpDecoderConfig tolerant =
                new HttpDecoderConfig().setStrictLineParsing(false).setValidateHeaders(false);
        EmbeddedChannel decoder =
                new EmbeddedChannel(new HttpResponseDecoder(tolerant), new HttpObjectAggregator(BODY_BYTES_MAX));
        try {
            int total = 0;
            while (decoder.inboundMessages().isEmpty() && decoder.isOpen() && total <= ANSWER_BYTES_MAX) {
                byte[] buffer = new byte[READ_BYTES];
                int count = source.read(buffer);
                if (count < 0) {
                    decoder.finish();
                } else {
                    total += count;
                    decoder.writeInbound(Unpooled.wrappedBuffer(buffer, 0, count));
                }
            }
            if (decoder.inboundMessages().peek() instanceof FullHttpResponse response
                    && response.decoderResult().isSuccess()) {
                return new Answer(response.status().code(), response.content().toString(UTF_8));
            }
            throw new IOException("the answer is not HTTP, or too long");
        } catch (CodecException | ChannelException e) {
            throw new IOException("the answer is incomplete or too long", e);
        } finally {
            ChannelFuture _ = decoder.pipeline().close();
            decoder.releaseInbound();
        }
    }
}
