package org.kindling.peer.shell.seed;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.resolver.dns.DnsErrorCauseException;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverTimeoutException;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;

/**
 * All queries to one DNS seed and their combined result. Runs on one event loop.
 *
 * <p>Signed records in TXT, addresses in A and AAAA if the seed has a port, hosts and ports in SRV (RFC 2782).
 * Malformed records are counted and skipped; records beyond {@link Event.SeedAnswered#ANSWERS_MAX} are ignored.
 */
final class DnsQueries {
    private static final String SERVICE = "_kindling._tcp.";
    private static final int SERVICES_MAX = 8;
    /** Offset of the port, after priority and weight. */
    private static final int PORT_AT = 4;

    private static final int CAUSES_MAX = 8;

    /** The target of an SRV record. */
    private record Service(String host, int port) {}

    private final ContextInternal context;
    private final DnsNameResolver resolver;
    private final Seed seed;
    private final String name;
    private final int port;
    private final Set<Endpoint> hints = new LinkedHashSet<>();
    private final List<PeerRecord> records = new ArrayList<>();
    private int malformed;
    private String note = "";
    private boolean hasRecords;
    private @Nullable SeedFailure failure;

    /** @param port of the addresses of the name itself; not positive to ask for none */
    DnsQueries(ContextInternal context, DnsNameResolver resolver, Seed seed, String name, int port) {
        this.context = context;
        this.resolver = resolver;
        this.seed = seed;
        this.name = name;
        this.port = port;
    }

    Future<Event.SeedAnswered> ask() {
        List<Service> services = new ArrayList<>();
        List<Future<?>> queries = new ArrayList<>();
        queries.add(query(name, DnsRecordType.TXT, content -> takeText(text(content))));
        if (port > 0) {
            queries.add(addresses(new Service(name, port)));
        }
        queries.add(query(SERVICE + name, DnsRecordType.SRV, content -> services.add(service(content)))
                .compose(done -> Future.join(services.stream()
                        .limit(SERVICES_MAX)
                        .map(this::addresses)
                        .toList())));
        return Future.join(queries).transform(done -> answer());
    }

    private Future<Event.SeedAnswered> answer() {
        if (!hasRecords) {
            return Future.failedFuture(failure == null ? noRecords() : failure);
        }
        if (malformed > 0) {
            note = malformed + (malformed == 1 ? " record is" : " records are") + " unusable: " + note;
        }
        return Future.succeededFuture(new Event.SeedAnswered(seed, List.copyOf(hints), records, note));
    }

    /** The strings of a TXT record, joined. */
    private static String text(ByteBuf content) {
        StringBuilder text = new StringBuilder();
        while (content.isReadable()) {
            int length = Math.min(content.readUnsignedByte(), content.readableBytes());
            text.append(content.readCharSequence(length, StandardCharsets.ISO_8859_1));
        }
        return text.toString();
    }

    private void takeText(String text) {
        if (!SeedText.isOurs(text) || records.size() >= Event.SeedAnswered.ANSWERS_MAX) {
            return;
        }
        try {
            records.add(SeedText.read(text));
        } catch (MalformedException e) {
            malformed++;
            note = "a TXT record is not a valid peer record, " + e.getMessage();
        }
    }

    private static Service service(ByteBuf content) {
        content.skipBytes(PORT_AT);
        int servicePort = content.readUnsignedShort();
        return new Service(DefaultDnsRecordDecoder.decodeName(content), servicePort);
    }

    private Future<?> addresses(Service service) {
        return Future.join(
                query(service.host(), DnsRecordType.A, content -> takeAddress(content, service.port())),
                query(service.host(), DnsRecordType.AAAA, content -> takeAddress(content, service.port())));
    }

    private void takeAddress(ByteBuf content, int hostPort) {
        if (hints.size() < Event.SeedAnswered.ANSWERS_MAX) {
            byte[] address = new byte[content.readableBytes()];
            content.readBytes(address);
            hints.add(new Endpoint(NetUtil.bytesToIpAddress(address), hostPort));
        }
    }

    /** Completes with or without an answer; a failure is recorded for the error message. */
    private Future<?> query(String about, DnsRecordType type, Consumer<ByteBuf> each) {
        Promise<Boolean> answer = context.promise();
        resolver.resolveAll(new DefaultDnsQuestion(about, type))
                .addListener((io.netty.util.concurrent.Future<List<DnsRecord>> result) -> {
                    if (result.isSuccess()) {
                        result.getNow().forEach(record -> read(record, each));
                    } else {
                        miss(failureOf(result.cause()));
                    }
                    answer.complete(result.isSuccess());
                });
        return answer.future();
    }

    /** Skips a malformed record: the rest of the answer may still be usable. */
    private void read(DnsRecord record, Consumer<ByteBuf> each) {
        hasRecords = true;
        try {
            if (record instanceof DnsRawRecord raw) {
                each.accept(raw.content());
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DecoderException e) {
            malformed++;
            note = "a record is malformed";
        } finally {
            ReferenceCountUtil.release(record);
        }
    }

    private void miss(SeedFailure cause) {
        if (failure == null || cause.reason() == SourceReason.NO_ANSWER) {
            failure = cause;
        }
    }

    private static SeedFailure failureOf(Throwable cause) {
        @Nullable Throwable current = cause;
        for (int i = 0; i < CAUSES_MAX && current != null; i++) {
            if (current instanceof DnsNameResolverTimeoutException) {
                return new SeedFailure(SourceReason.NO_ANSWER, "no answer from the DNS server in time");
            }
            if (current instanceof DnsErrorCauseException error) {
                return error.getCode().equals(DnsResponseCode.NXDOMAIN)
                        ? new SeedFailure(SourceReason.UNKNOWN_NAME, "unknown domain name")
                        : new SeedFailure(SourceReason.DNS_ERROR, "the DNS server answered " + error.getCode());
            }
            current = current.getCause();
        }
        return noRecords();
    }

    private static SeedFailure noRecords() {
        return new SeedFailure(SourceReason.NO_RECORDS, "this name has no records");
    }
}
