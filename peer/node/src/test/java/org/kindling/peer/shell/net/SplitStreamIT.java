package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.net.TransportFixture.MAGIC;
import static org.kindling.peer.shell.net.TransportFixture.settle;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.Frame;

/**
 * Both ends of a link read their socket in parts of chosen sizes, from the first byte of the handshake on. Netty's leak
 * detection is on, but reports only after a collection, so the tests also count all buffers.
 */
final class SplitStreamIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final ResourceLeakDetector.Level USUAL_DETECTION = ResourceLeakDetector.getLevel();
    private static final NetLimits LIMITS = NetLimits.standard().with(to -> to.farewellMillis = 20_000);

    private final Context context = VERTX.getOrCreateContext();
    private final NetClient dialler = VERTX.createNetClient();
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(/* preferDirect= */ true);
    private final Random random = new Random(1);

    static {
        NativeTls.install();
    }

    @BeforeAll
    static void detectLeaks() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
    }

    @AfterAll
    static void stop() throws Exception {
        ResourceLeakDetector.setLevel(USUAL_DETECTION);
        settle(VERTX.close());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void allMessagesArriveWhereverTheStreamIsSplit(boolean isClientNative, boolean isServerNative) throws Exception {
        TlsUpgrade client = tls(isClientNative);
        TlsUpgrade server = tls(isServerNative);
        List<Message> few = List.of(new Message.Ping(1), delivery(3));
        List<Message> many = Stream.generate(() -> List.of(
                        delivery(Content.PIECE_BYTES >> random.nextInt(6)),
                        delivery(Content.PIECE_BYTES),
                        new Message.Ping(random.nextInt(99)),
                        new Message.Unknown(99, Bytes.random(random, 1 + random.nextInt(40_000)))))
                .limit(3)
                .flatMap(List::stream)
                .toList();

        exchange(client, server, few, 0, () -> 1);
        for (int early : new int[] {0, 1, 20_000, 70_000}) {
            exchange(client, server, many, early, () -> 1 + random.nextInt(1 << random.nextInt(18)));
        }
    }

    @Test
    void noByteIsLostThatArrivesBeforeTheLinkIsOpened() throws Exception {
        TlsUpgrade client = tls(true);
        TlsUpgrade server = tls(false);
        List<Message> messages = List.of(new Message.Ping(1), delivery(3));

        for (int early = 0; early <= stream(messages).readableBytes(); early++) {
            exchange(client, server, messages, early, () -> 1 << 16);
        }
    }

    /** @param early so many bytes of the frames arrive at each end before it opens its link */
    private void exchange(TlsUpgrade client, TlsUpgrade server, List<Message> messages, int early, IntSupplier sizes)
            throws Exception {
        Promise<End> accepted = Promise.promise();
        PeerPort port = new PeerPort(context, socket -> {
            End end = new End(socket, messages, early, sizes);
            ProtocolDetector.of(socket, 20_000)
                    .compose(tls -> end.run(server, Direction.INBOUND))
                    .onComplete(accepted);
        });
        End caller = onLoop(() -> port.listen(new InetSocketAddress("127.0.0.1", 0))
                .compose(number -> dialler.connect(number, "127.0.0.1"))
                .compose(socket ->
                        new End((NetSocketInternal) socket, messages, early, sizes).run(client, Direction.OUTBOUND)));
        End callee = settle(accepted.future());
        onLoop(() -> {
            caller.link.closeGracefully();
            return Future.all(caller.link.down(), callee.link.down()).compose(down -> port.close());
        });

        assertThat(List.of(caller.received, callee.received))
                .as("with %s early bytes", early)
                .containsOnly(messages);
        assertThat(buffers.metric().usedDirectMemory() + buffers.metric().usedHeapMemory())
                .as("bytes of buffers that were not released")
                .isZero();
    }

    private <T> T onLoop(Supplier<Future<T>> work) throws Exception {
        return settle(
                Future.<T>future(done -> context.runOnContext(here -> work.get().onComplete(done))));
    }

    private static TlsUpgrade tls(boolean isNative) {
        return new TlsUpgrade(KeyPair.generate(new SecureRandom()), ForkJoinPool.commonPool(), 20_000, isNative);
    }

    private Message delivery(int bytes) {
        return new Message.Files(new FileStep.Delivery(
                new Content.Id(1, 2), new Slice(Content.PIECE_LEVEL, 0), Bytes.EMPTY, Bytes.random(random, bytes)));
    }

    private static ByteBuf stream(List<Message> messages) {
        return Unpooled.copiedBuffer(
                messages.stream().map(each -> Frame.of(MAGIC, each)).toArray(byte[][]::new));
    }

    /** Sends the messages, and awaits the same from the other end. */
    private final class End extends ChannelInboundHandlerAdapter implements LinkSocket.Listener {
        final List<Message> received = new ArrayList<>();
        final LinkSocket link;
        private final NetSocketInternal socket;
        private final List<Message> messages;
        private final int early;
        private final Promise<Void> begun = Promise.promise();
        private final Promise<End> done = Promise.promise();
        private int arrived;

        End(NetSocketInternal socket, List<Message> messages, int early, IntSupplier sizes) {
            this.socket = socket;
            this.messages = messages;
            this.early = early;
            this.link = new LinkSocket(new LinkId(Direction.OUTBOUND, 1), socket, MAGIC, LIMITS, this);
            socket.channelHandlerContext()
                    .channel()
                    .config()
                    .setAllocator(buffers)
                    .setRecvByteBufAllocator(new Reads(sizes));
        }

        Future<End> run(TlsUpgrade tls, Direction direction) {
            Future<?> secured = tls.secure(socket, direction);
            socket.channelHandlerContext().pipeline().addAfter("ssl", "counter", this);
            return secured.compose(key -> {
                ByteBuf stream = stream(messages);
                socket.writeMessage(stream.readRetainedSlice(early));
                if (early == 0) {
                    begun.tryComplete();
                }
                begun.future()
                        .onComplete(all -> context.runOnContext(later -> {
                            link.open();
                            socket.writeMessage(stream);
                        }));
                return done.future();
            });
        }

        @Override
        public void channelRead(ChannelHandlerContext pipeline, Object bytes) {
            arrived += ((ByteBuf) bytes).readableBytes();
            pipeline.fireChannelRead(bytes);
            if (arrived >= early) {
                begun.tryComplete();
            }
        }

        @Override
        public void happened(Event event) {
            if (event instanceof Event.MessageReceived news) {
                received.add(news.message());
            } else {
                done.tryFail(event.toString());
            }
            if (received.size() == messages.size()) {
                done.tryComplete(this);
            }
        }

        @Override
        public void lost(LinkId id, String reason) {
            done.tryFail(reason);
        }

        @Override
        public void stuck(LinkId id) {
            done.tryFail("stuck");
        }
    }

    /** Gives each read of a socket room for the next of these sizes. */
    private static final class Reads extends DefaultMaxMessagesRecvByteBufAllocator {
        private final IntSupplier sizes;

        Reads(IntSupplier sizes) {
            super(/* maxMessagesPerRead= */ 16);
            this.sizes = sizes;
        }

        @Override
        public ExtendedHandle newHandle() {
            return new MaxMessageHandle() {
                @Override
                public int guess() {
                    return sizes.getAsInt();
                }
            };
        }
    }
}
