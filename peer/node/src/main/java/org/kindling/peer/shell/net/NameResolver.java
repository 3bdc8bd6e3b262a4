package org.kindling.peer.shell.net;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.kindling.http.SystemResolver;

/**
 * Finds the addresses of a host name with the {@link SystemResolver}, without blocking.
 *
 * <p>Rationale: the resolver of Vert.x reads the list of DNS servers once, at its start, and uses public ones if it is
 * empty.
 */
public final class NameResolver {
    /** Lookups at the same time; more wait. One blocks its thread for as long as a DNS server is silent. */
    private static final int LOOKUPS_MAX = 64;

    /** Addresses of one name that are tried. */
    private static final int ADDRESSES_MAX = 32;

    private static final long IDLE_SECONDS = 10;

    private static final NameResolver SYSTEM = new NameResolver(SystemResolver::lookUp);

    private final Lookup lookup;
    private final Executor threads = threads();
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    /** The blocking call that finds all addresses of a name. */
    @FunctionalInterface
    public interface Lookup {
        /** Fails with {@link UnknownHostException} if there is none. */
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** @param lookup the resolver to use instead of the operating system's; may be called by several threads */
    public NameResolver(Lookup lookup) {
        this.lookup = lookup;
    }

    /** The resolver of the operating system, shared by the whole process as its cache is. */
    static NameResolver system() {
        return SYSTEM;
    }

    private static Executor threads() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                LOOKUPS_MAX, LOOKUPS_MAX, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "kindling-name-lookup");
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Looks up a name, without waiting for other names. An IP address is its own answer.
     *
     * @return on the current context: at least one address, in the order in which to try them (RFC 8305 §4); fails with
     *     {@link UnknownHostException}
     */
    public Future<List<InetAddress>> resolve(Vertx vertx, String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            return Future.succeededFuture(List.of(literal));
        }
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> first = running.putIfAbsent(host, found);
        if (first == null) {
            threads.execute(() -> complete(host, found));
        }
        return Future.fromCompletionStage(first == null ? found : first, vertx.getOrCreateContext());
    }

    private void complete(String host, CompletableFuture<List<InetAddress>> found) {
        try {
            found.complete(alternating(lookup.addresses(host)));
        } catch (UnknownHostException | RuntimeException failure) {
            found.completeExceptionally(failure);
        } finally {
            running.remove(host, found);
        }
    }

    /** Alternates between IPv4 and IPv6. Rationale: a machine may have only one of them, whatever DNS answers. */
    private static List<InetAddress> alternating(InetAddress... addresses) {
        ArrayDeque<InetAddress> ofFirst = new ArrayDeque<>();
        ArrayDeque<InetAddress> ofOther = new ArrayDeque<>();
        for (InetAddress address : addresses) {
            boolean isOfFirst = address instanceof Inet4Address == addresses[0] instanceof Inet4Address;
            (isOfFirst ? ofFirst : ofOther).add(address);
        }
        List<InetAddress> ordered = new ArrayList<>();
        while (!ofFirst.isEmpty() || !ofOther.isEmpty()) {
            Stream.of(ofFirst, ofOther)
                    .filter(family -> !family.isEmpty())
                    .forEach(family -> ordered.add(family.remove()));
        }
        return ordered.stream().limit(ADDRESSES_MAX).toList();
    }
}
