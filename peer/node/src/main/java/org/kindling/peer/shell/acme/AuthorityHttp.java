package org.kindling.peer.shell.acme;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/**
 * The requests of one attempt, and what the head of the latest answer said.
 *
 * <p>Rationale: acme4j reports Retry-After for only one kind of error, compares it with the local clock, and waits for
 * a body without a limit.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class AuthorityHttp extends GenericAcmeProvider {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(60);

    private final Optional<SSLContext> trust;
    private volatile Head latest = Head.NONE;

    /** @param date by the clock of the authority */
    record Head(int status, Optional<Instant> date, Duration retryAfter) {
        static final Head NONE = new Head(0, Optional.empty(), Duration.ZERO);

        /** Whether the same request would be refused again. */
        boolean isRefusal() {
            return status / 100 == 4 && status != 408 && status != 429 && retryAfter.isZero();
        }
    }

    /** @param trust empty for the roots of the system */
    AuthorityHttp(Optional<SSLContext> trust) {
        this.trust = trust;
    }

    Head latest() {
        return latest;
    }

    /** Unlike that of the library, it uses the proxy of the JVM. */
    @Override
    public HttpClient createHttpClient(NetworkSettings settings) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(settings.getTimeout());
        trust.ifPresent(client::sslContext);
        return client.build();
    }

    @Override
    public Connection connect(URI server, NetworkSettings settings, HttpClient client) {
        return new Exchange(createHttpConnector(settings, client));
    }

    private HttpResponse.BodySubscriber<InputStream> read(HttpResponse.ResponseInfo answer) {
        Optional<Instant> date = answer.headers().firstValue("Date").flatMap(RetryAfter::date);
        String wait = answer.headers().firstValue("Retry-After").orElse("0");
        latest = new Head(answer.statusCode(), date, RetryAfter.of(wait, date.orElseGet(Instant::now)));
        return HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofByteArray(), ByteArrayInputStream::new);
    }

    private final class Exchange extends DefaultConnection {
        Exchange(HttpConnector connector) {
            super(connector);
        }

        @Override
        protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body) throws IOException {
            // The library repeats a request at once if its nonce was refused.
            if (latest.status() >= 400 && !latest.retryAfter().isZero()) {
                throw new AcmeProtocolException("HTTP " + latest.status());
            }
            latest = Head.NONE;
            HttpRequest.Builder request = httpConnector.createRequestBuilder(url);
            body.accept(request);
            Future<HttpResponse<InputStream>> answer = httpClient.sendAsync(request.build(), AuthorityHttp.this::read);
            try {
                lastResponse = answer.get(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            } finally {
                answer.cancel(true);
            }
        }

        /** The library would fail on a value that it cannot read. */
        @Override
        public Optional<Instant> getRetryAfter() {
            return Optional.empty();
        }
    }
}
