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

/** Tells linked peers where this one serves wallets, and keeps what they tell: one URL for each link. */
public final class WalletUrls {
    private final Outbox out;
    private final Map<LinkId, Optional<WalletUrl>> links = new LinkedHashMap<>();
    private Optional<WalletUrl> own = Optional.empty();

    public WalletUrls(Outbox out) {
        this.out = out;
    }

    public void serve(WalletUrl url) {
        own = Optional.of(url);
        links.keySet().forEach(this::tell);
    }

    void settled(LinkId link) {
        links.putIfAbsent(link, Optional.empty());
        tell(link);
    }

    void lost(LinkId link) {
        links.remove(link);
    }

    public void received(LinkId link, WalletUrl url) {
        links.replace(link, Optional.of(url));
    }

    /** The own one first, then those of the oldest links. A loopback URL of another peer helps only beside one. */
    public List<WalletUrl> known() {
        boolean isLocal = own.map(WalletUrl::isLoopback).orElse(true);
        Stream<WalletUrl> others =
                links.values().stream().flatMap(Optional::stream).filter(url -> isLocal || !url.isLoopback());
        return Stream.concat(own.stream(), others).distinct().toList();
    }

    private void tell(LinkId link) {
        own.ifPresent(url -> out.send(link, new Message.ServesWallets(url)));
    }
}
