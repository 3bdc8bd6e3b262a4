package org.kindling.localnet.show;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.Design;
import org.kindling.protocol.crypto.Hash;

/** A server that alone has the ledger, and members who use its API. The server is the only peer of its network. */
final class ServerNetwork extends LiveNetwork {
    private volatile Optional<ChainWatch.Tip> tip = Optional.empty();
    private volatile Optional<ServerUplink> uplink = Optional.empty();

    ServerNetwork(LocalNetwork network, DoubleSupplier clock) {
        super(Design.CLIENT_SERVER, network, true, clock);
        network.watch(server -> observe(CENTRE, server));
    }

    private Optional<LocalPeer> server() {
        return network().running().stream().findFirst();
    }

    @Override
    void start(int founders, Consumer<String> progress, Stopper stopper) {
        network().start(progress, stopper);
        IntStream.range(0, founders).forEach(this::member);
        progress.accept("server started");
    }

    /** An invitation cannot replace the server. */
    @Override
    void add(List<Integer> numbers, boolean areInvited) {
        numbers.forEach(this::member);
    }

    @Override
    void killServer() {
        server().ifPresent(LocalPeer::kill);
    }

    @Override
    void killPeersOf(List<Integer> numbers) {}

    @Override
    void beginDownloads(Delivery begun, Hash id) {
        ServerUplink next = new ServerUplink(begun, id);
        uplink = Optional.of(next);
        next.start(members(), this::peerOf);
    }

    @Override
    void endDownloads() {
        uplink.ifPresent(ServerUplink::close);
    }

    @Override
    boolean isServerBeforeHalfway() {
        return fileState()
                .filter(file -> file.failure().isEmpty()
                        && 2 * file.sentBytes() < (long) file.receivers().size() * file.bytes()
                        && file.receivers().stream()
                                .anyMatch(receiver -> !receiver.isWhole()
                                        && peerOf(receiver.number()).isPresent()))
                .isPresent();
    }

    @Override
    boolean hasOrigin(SampleFile file) {
        return server().isPresent();
    }

    @Override
    void killOrigin(SampleFile file) {
        super.killOrigin(file);
        killServer();
    }

    @Override
    void read() {
        server().flatMap(LocalPeer::inJvm)
                .ifPresentOrElse(
                        running -> ask(running, chain()::read).onSuccess(read -> {
                            tip = Optional.of(read);
                            members().forEach(member -> member.setConnected(!cutOff().contains(member.number())));
                        }),
                        () -> members().forEach(member -> member.setConnected(false)));
    }

    @Override
    Optional<LocalPeer> peerOf(int member) {
        return cutOff().contains(member) ? Optional.empty() : server();
    }

    @Override
    Optional<ChainWatch.Tip> tip(Member member) {
        return member.state() == Member.State.CONNECTED ? tip : Optional.empty();
    }

    @Override
    List<PageFrame.Link> links() {
        return members().stream()
                .filter(member -> member.state() == Member.State.CONNECTED)
                .map(member -> new PageFrame.Link(member.number(), CENTRE, LinkOrigin.DIALLED))
                .toList();
    }

    @Override
    Optional<Boolean> hasServer() {
        return Optional.of(server().isPresent());
    }

    @Override
    Optional<PageFrame.Peers> peers() {
        return Optional.empty();
    }
}
