package org.kindling.peer.club.partners;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.club.partners.step.Pending;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.club.partners.step.PostAction;
import org.kindling.peer.club.partners.step.PostEvent;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.PeerStopped;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Post} of a peer, with its workers, its index and HTTP.
 *
 * <p>The requests of the post may be made from any thread; the other methods belong on the peer's event loop.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class PostDriver implements PeerService.Running {
    /** Where a peer of a child keeps the choices that accounts have given it. */
    public static final String CHOICES_FILE = "exit.choices";

    private static final Logger LOG = LoggerFactory.getLogger(PostDriver.class);

    private final ServiceHost host;
    private final Post post;
    private final PartnerHttp http;
    private final ForeignMembers members;
    private final Actions actions = new Actions();
    private final Set<Promise<?>> unanswered = new HashSet<>();
    private boolean isWoken;
    private boolean isStopped;

    public PostDriver(ServiceHost host) {
        this.host = host;
        this.post = new Post(
                host.peer().spec(),
                new ChoicesFile(host.files().apply(CHOICES_FILE)),
                host.timers().speed());
        this.http = new PartnerHttp(host.context().owner(), host.wayOut());
        this.members = new ForeignMembers(host, http);
    }

    public void start() {
        tick();
    }

    private void tick() {
        if (!isStopped) {
            host.timers()
                    .after(Post.TICK_MILLIS, () -> step(new PostEvent.Tick()).onComplete(done -> tick()));
        }
    }

    @Override
    public void hear(Fact fact) {
        if (fact instanceof Fact.TipChanged || fact instanceof VotingFact.Finalised) {
            wake();
        }
    }

    /** Tells it that the head or the final block has changed. */
    public void wake() {
        if (post.hasPartners() && !isWoken) {
            isWoken = true;
            step(new PostEvent.Tick()).onComplete(done -> isWoken = false);
        }
    }

    @Override
    public void routes(RouteTable table) {
        PartnerRoutes partners = new PartnerRoutes(host, this);
        partners.addTo(table);
        new LetterRoutes(host.peer(), this, partners).addTo(table);
    }

    @Override
    public Future<?> stop() {
        isStopped = true;
        perform(post.stop());
        List.copyOf(unanswered).forEach(request -> request.tryFail(leaving()));
        http.close();
        return Future.succeededFuture();
    }

    public Future<Map<Pledge, Post.Contact>> contacts() {
        return ask(own -> own.contacts(host.wayOut()::inWords));
    }

    public Future<Pledge> admit(Hash password) {
        return ask(own -> own.admit(password));
    }

    public Future<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator) {
        return ask(own -> own.exchange(encoded, after, isOperator));
    }

    public Future<byte[]> letter(PledgeRegister.Partner partner) {
        return ask(own -> own.letter(partner));
    }

    public Future<ExitChoice> choose(ExitChoice choice) {
        return ask(own -> own.choose(choice));
    }

    /** The member of another ledger with this name, verified. */
    public Future<ForeignMemberAnswer> askMember(PledgeRegister.Partner partner, String called) {
        return host.onLoop(() -> members.ask(partner.unsealed(host.peer().spec()), called));
    }

    /** A member of this ledger, with the proof for another one. */
    public Future<ForeignMemberAnswer> proveMember(PublicKey key, String name) {
        return ask(own -> own.prove(ForeignMembers.reader(key))).map(proof -> members.answer(key, name, proof));
    }

    private <T> Future<T> ask(Function<Post, Pending<T>> request) {
        return host.onLoop(() -> {
            Promise<T> answer = Promise.promise();
            unanswered.add(answer);
            Consumer<Pending<T>> client = result -> {
                result.value().ifPresent(answer::tryComplete);
                result.failure().ifPresent(answer::tryFail);
            };
            step(new PostEvent.Asked<>(request, client)).onFailure(answer::tryFail);
            return answer.future().onComplete(done -> unanswered.remove(answer));
        });
    }

    private Future<?> step(PostEvent event) {
        return host.peer()
                .ask(view -> {
                    if (isStopped) {
                        throw leaving();
                    }
                    return post.step(host.nowMillis(), view, event);
                })
                .onSuccess(this::perform)
                .onFailure(error -> actions.note("the post takes no step", error));
    }

    private void perform(List<PostAction> all) {
        all.forEach(action -> action.visit(actions));
    }

    private static PeerStopped leaving() {
        return new PeerStopped("the peer is leaving");
    }

    private final class Actions implements PostAction.Cases {
        /** An action that throws has an outcome, too. */
        private <T> void report(Pending<T> outcome, Supplier<Future<T>> action) {
            Future.succeededFuture()
                    .compose(begun -> action.get())
                    .onSuccess(value -> step(new PostEvent.Done<>(outcome, value)))
                    .onFailure(cause -> step(new PostEvent.Failed(outcome, cause)));
        }

        @Override
        public <T> void work(PostAction.Task<T> task, Pending<T> outcome) {
            report(outcome, () -> host.work(task::run));
        }

        @Override
        public <T> void readPledges(Function<PledgeRegister, T> query, Pending<T> outcome) {
            report(outcome, () -> host.read(host.registers().pledges(), query));
        }

        @Override
        public void readSteps(Slot since, Pending<List<ValidatorStep>> outcome) {
            report(outcome, () -> host.peer().askIndex(index -> index.steps(since)));
        }

        @Override
        public void readBlocks(long from, int most, Pending<List<Block>> outcome) {
            Function<Index, List<Block>> query =
                    index -> LongStream.rangeClosed(from, index.height().value())
                            .limit(most)
                            .mapToObj(height -> index.block(Height.of(height)))
                            .takeWhile(Optional::isPresent)
                            .flatMap(Optional::stream)
                            .toList();
            report(outcome, () -> host.peer().askIndex(query));
        }

        @Override
        public void submit(Transaction claim, Pending<Verdict> outcome) {
            report(outcome, () -> host.peer().submit(claim));
        }

        @Override
        public void call(PostAction.Envelope envelope, Pending<byte[]> outcome) {
            report(outcome, () -> http.post(envelope));
        }

        @Override
        public void keep(Letter letter) {
            Letter withoutPassword = new Letter(
                    letter.pledge(), Hash.ZERO, letter.wish(), letter.evidence(), letter.batches(), List.of());
            SmallFile file = kept(letter.pledge());
            host.work(() -> {
                        file.write(withoutPassword.encoded());
                        return file;
                    })
                    .onFailure(why -> LOG.warn("{} is not written: {}", file.path(), why.getMessage()));
        }

        @Override
        public void readKept(Pledge pledge, Pending<Optional<Letter>> outcome) {
            report(outcome, () -> host.work(() -> kept(pledge).read(Letter::decode)));
        }

        @Override
        public void dropKept(Pledge pledge) {
            SmallFile file = kept(pledge);
            host.work(() -> {
                        file.delete();
                        return file;
                    })
                    .onFailure(why -> LOG.warn("{} is not deleted: {}", file.path(), why.getMessage()));
        }

        private SmallFile kept(Pledge pledge) {
            return host.files().apply(pledge.id().hex() + ".letter");
        }

        @Override
        public void note(String what, Throwable why) {
            LOG.debug("{}: {}", what, why.toString());
        }
    }
}
