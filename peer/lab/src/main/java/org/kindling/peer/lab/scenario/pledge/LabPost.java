package org.kindling.peer.lab.scenario.pledge;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.club.partners.step.ExitChoices;
import org.kindling.peer.club.partners.step.Pending;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.club.partners.step.PostAction;
import org.kindling.peer.club.partners.step.PostEvent;
import org.kindling.peer.club.partners.step.PostFailure;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabRegister;
import org.kindling.peer.lab.scenario.StepRegister;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;

/** Runs the {@link Post} of one simulated peer, from a start until its crash. */
final class LabPost implements PostAction.Cases {
    private final LabPeer peer;
    private final int incarnation;
    private final LabRegister<PledgeRegister> register;
    private final LabRegister<StepRegister> steps;
    private final LabMail mail;
    private final Disk disk;
    private final Post post;
    private final Queue<PostEvent> events = new ArrayDeque<>();
    private boolean isStopped;
    private Object ticked = "";

    private static final class Disk implements ExitChoices.Store {
        private List<ExitChoice> choices = List.of();
        private final Map<Pledge, Letter> contradictions = new LinkedHashMap<>();

        @Override
        public List<ExitChoice> read() {
            return choices;
        }

        @Override
        public void write(List<ExitChoice> all) {
            choices = all;
        }
    }

    /** @param earlier that of the last run of this peer */
    LabPost(LabPeer peer, LabRegister<PledgeRegister> register, LabMail mail, @Nullable LabPost earlier) {
        this.peer = peer;
        this.incarnation = peer.incarnation();
        this.register = register;
        this.steps = new LabRegister<>(() -> new StepRegister(LabClub.view(peer)), StepRegister::add);
        this.mail = mail;
        this.disk = earlier == null ? new Disk() : earlier.disk;
        this.post = new Post(peer.plan().spec(), disk, mail.speed());
    }

    LabPeer peer() {
        return peer;
    }

    void stop() {
        isStopped = true;
    }

    boolean isAlive() {
        return !isStopped && peer.isAlive() && peer.incarnation() == incarnation;
    }

    /** Takes a step if its time has come, or if the chain has news. */
    void tick() {
        PeerView view = LabClub.view(peer);
        Object moment = List.of(
                peer.clockMillis() / Post.TICK_MILLIS,
                view.head().block(),
                view.finality().last());
        if (!peer.isSuspended() && !moment.equals(ticked)) {
            ticked = moment;
            deliver(new PostEvent.Tick());
        }
    }

    <T> void ask(Function<Post, Pending<T>> request, Consumer<Pending<T>> client) {
        deliver(new PostEvent.Asked<>(request, client));
    }

    /** Events wait while the peer is suspended. */
    private void deliver(PostEvent event) {
        mail.soon(() -> {
            events.add(event);
            while (isAlive() && !peer.isSuspended() && !events.isEmpty()) {
                post.step(peer.clockMillis(), LabClub.view(peer), events.remove())
                        .forEach(action -> action.visit(this));
            }
        });
    }

    @Override
    public <T> void work(PostAction.Task<T> task, Pending<T> outcome) {
        try {
            deliver(new PostEvent.Done<>(outcome, task.run()));
        } catch (Exception e) {
            deliver(new PostEvent.Failed(outcome, expected(e)));
        }
    }

    /** The letters of the lab are well formed, so any other failure is a bug. */
    private Throwable expected(Throwable failure) {
        if (failure instanceof PostFailure) {
            return failure;
        }
        throw new InvariantViolation(
                "a peer never crashes", failure + " in its post", peer, peer.simulation(), failure);
    }

    @Override
    public <T> void readPledges(Function<PledgeRegister, T> query, Pending<T> outcome) {
        work(() -> query.apply(read(register)), outcome);
    }

    @Override
    public void readSteps(Slot since, Pending<List<ValidatorStep>> outcome) {
        work(() -> read(steps).steps(), outcome);
    }

    private <R> R read(LabRegister<R> index) {
        return index.of(peer).orElseThrow(() -> new PostFailure(PostFailure.Reason.BUSY, "a block is missing"));
    }

    @Override
    public void readBlocks(long from, int most, Pending<List<Block>> outcome) {
        work(() -> LabRegister.blocks(LabClub.view(peer), from, most), outcome);
    }

    @Override
    public void submit(Transaction claim, Pending<Verdict> outcome) {
        peer.simulation().submit(peer, claim, verdict -> deliver(new PostEvent.Done<>(outcome, verdict)));
    }

    @Override
    public void call(PostAction.Envelope envelope, Pending<byte[]> outcome) {
        mail.call(
                peer,
                envelope,
                answer -> deliver(new PostEvent.Done<>(outcome, answer)),
                cause -> deliver(new PostEvent.Failed(outcome, cause)));
    }

    @Override
    public void keep(Letter letter) {
        disk.contradictions.put(letter.pledge(), letter);
    }

    @Override
    public void readKept(Pledge pledge, Pending<Optional<Letter>> outcome) {
        work(() -> Optional.ofNullable(disk.contradictions.get(pledge)), outcome);
    }

    @Override
    public void dropKept(Pledge pledge) {
        disk.contradictions.remove(pledge);
    }

    @Override
    public void note(String what, Throwable why) {
        expected(why);
        peer.simulation().faultCounts().count("post-retried");
    }

    @Override
    public <T> void answer(Consumer<Pending<T>> client, Pending<T> result) {
        result.failure().ifPresent(this::expected);
        client.accept(result);
    }
}
