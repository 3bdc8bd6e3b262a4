package org.kindling.peer.core.link;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.message.Message;

/**
 * Tells linked peers where this one serves wallets, and keeps what they tell: for each link one URL, and one with a
 * {@linkplain WalletUrl#isLanName name in the local network}.
 */
public final class WalletUrls {
    private final Outbox out;
    private final Map<LinkId, Served> links = new LinkedHashMap<>();
    private Served own = Served.NOWHERE;

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Served(Optional<WalletUrl> url, Optional<WalletUrl> name) {
        static final Served NOWHERE = new Served(Optional.empty(), Optional.empty());

        Served with(WalletUrl told) {
            return told.isLanName() ? new Served(url, Optional.of(told)) : new Served(Optional.of(told), name);
        }

        Stream<WalletUrl> both() {
            return Stream.concat(url.stream(), name.stream());
        }
    }

    public WalletUrls(Outbox out) {
        this.out = out;
    }

    public void serve(WalletUrl url) {
        own = own.with(url);
        links.keySet().forEach(this::tell);
    }

    void established(LinkId link) {
        links.putIfAbsent(link, Served.NOWHERE);
        tell(link);
    }

    void lost(LinkId link) {
        links.remove(link);
    }

    public void received(LinkId link, WalletUrl url) {
        links.computeIfPresent(link, (same, served) -> served.with(url));
    }

    /**
     * The own one first, then those of the oldest links. The name of the first follows it, the other names come last. A
     * loopback URL of another peer helps only beside one.
     */
    public List<WalletUrl> known() {
        boolean isLocal = own.both().allMatch(WalletUrl::isLoopback);
        List<Served> all = Stream.concat(
                        Stream.of(own),
                        links.values().stream()
                                .filter(other -> isLocal || other.both().noneMatch(WalletUrl::isLoopback)))
                .filter(served -> !served.equals(Served.NOWHERE))
                .toList();
        return Stream.of(
                        all.stream().limit(1).flatMap(Served::both),
                        all.stream().flatMap(served -> served.url().stream()),
                        all.stream().flatMap(served -> served.name().stream()))
                .flatMap(urls -> urls)
                .distinct()
                .toList();
    }

    /** The name first. Rationale: earlier releases keep only the last URL, and not every phone resolves the name. */
    private void tell(LinkId link) {
        Stream.concat(own.name().stream(), own.url().stream())
                .forEach(url -> out.send(link, new Message.ServesWallets(url)));
    }
}
