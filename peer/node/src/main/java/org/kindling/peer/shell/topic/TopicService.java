package org.kindling.peer.shell.topic;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.kindling.api.PeerRoutes;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.api.topic.TopicAnswer;
import org.kindling.api.topic.TopicsAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.route.FinalWait;
import org.kindling.peer.shell.disk.index.DiskIndex;
import org.kindling.peer.shell.disk.index.FinalTopics;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.NetworkSpec;

/** Serves final posts from the index, to all readers alike. It keeps nothing for a reader, so none can be too slow. */
public final class TopicService implements PeerService {
    @Override
    public Running start(ServiceHost host, PeerService.Core core) {
        return new TopicRoutes(host.peer());
    }

    @Override
    public Optional<ForkLoss> fork(NetworkSpec spec) {
        Set<String> topics = new HashSet<>();
        return Optional.of(new ForkLoss(
                block -> block.transactions()
                        .forEach(each ->
                                PostBatch.in(each.body().payload()).ifPresent(batch -> topics.add(batch.topic()))),
                topics::size));
    }

    private record TopicRoutes(PeerAccess peer) implements Running {
        @Override
        public void routes(RouteTable table) {
            Readers readers = Readers.wallets(Readers.FROM_DISK);
            table.serve(PeerRoutes.TOPICS, readers, (context, who) -> list(ofMember(context, who)));
            table.serve(PeerRoutes.TOPIC, readers, (context, who) -> topic(ofMember(context, who)));
            table.serve(PeerRoutes.POSTS, readers, (context, who) -> posts(ofMember(context, who)));
        }

        private Future<TopicsAnswer> list(RoutingContext context) {
            String given = context.request().getParam("after", "");
            String after = given.isEmpty() ? given : name("after", given);
            return ask(topics -> topics.list(after));
        }

        private Future<TopicAnswer> topic(RoutingContext context) {
            String name = name("name", context.pathParam("name"));
            long after = Parameters.number(context, "after", "a number").orElse(-1L);
            return FinalWait.until(
                    peer,
                    context.vertx().getOrCreateContext(),
                    () -> ask(topics -> topics.topic(name)),
                    topic -> topic.count() > after);
        }

        private Future<PostsAnswer> posts(RoutingContext context) {
            String name = name("name", context.pathParam("name"));
            long after = Parameters.number(context, "after", "a number").orElse(0L);
            long count = Parameters.number(context, "count", "a number").orElse((long) PostsAnswer.POSTS_MAX);
            Optional<Long> size = Parameters.number(context, "size", "a number");
            if (count > PostsAnswer.POSTS_MAX) {
                throw Parameters.bad("count", "count is from 0 to " + PostsAnswer.POSTS_MAX);
            }
            return ask(topics -> topics.page(name, after, (int) count, size))
                    .map(page -> page.orElseThrow(
                            () -> ApiError.LEDGER_BEHIND.rejection("this peer has fewer final posts")));
        }

        private static String name(String parameter, String text) {
            try {
                return text.equals(PostBatch.DIRECTORY) ? text : PostBatch.requireName(text);
            } catch (IllegalArgumentException e) {
                throw Parameters.bad(parameter, String.valueOf(e.getMessage()));
            }
        }

        /** Fails unless the index has every final block, so that no answer has a gap. */
        private <T> Future<T> ask(Function<FinalTopics, T> query) {
            if (!peer.spec().voting().isOn()) {
                return Future.failedFuture(ApiError.NO_FINALITY.rejection());
            }
            return peer.ask(PeerView::finality)
                    .compose(known -> IndexAnswer.of(
                            peer,
                            index -> ((DiskIndex) index)
                                    .topics(known.lastHeight(), known.last().block(), query)))
                    .compose(answer -> peer.ask(
                            view -> answer.value().orElseThrow(() -> IndexAnswer.incomplete(view, answer.height()))));
        }
    }

    private static RoutingContext ofMember(RoutingContext context, Requester who) {
        if (who.visibility().isFormer()) {
            throw RequestRejected.forbidden(Fault.NOT_A_MEMBER);
        }
        return context;
    }
}
