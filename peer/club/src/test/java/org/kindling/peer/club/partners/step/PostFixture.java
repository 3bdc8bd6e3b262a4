package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.EVE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.club.ChainPeer;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;

/** The post of a {@link ChainPeer}. All actions end at once, except calls, which the test carries. */
final class PostFixture implements PostAction.Cases, ExitChoices.Store {
    final LinkedClub side;
    final ChainPeer peer;
    final Queue<Call> calls = new ArrayDeque<>();
    final List<String> notes = new ArrayList<>();
    List<ExitChoice> choices = List.of();
    Verdict verdict = Verdict.ACCEPTED;
    long aheadMillis;
    boolean isIndexBehind;
    boolean isDiskSlow;
    int blocksMax = Integer.MAX_VALUE;

    private final Queue<PostEvent> events = new ArrayDeque<>();
    private Post post;

    record Call(PostAction.Envelope envelope, Pending<byte[]> outcome) {}

    PostFixture(LinkedClub side) {
        this.side = side;
        this.peer = new ChainPeer(side.club);
        this.post = new Post(side.club.spec(), this, 1);
    }

    void restart(int speed) {
        post.stop().forEach(action -> action.visit(this));
        post = new Post(side.club.spec(), this, speed);
        calls.clear();
    }

    /** Its post has another charter than the terms name. */
    void restartAsFork() {
        post = new Post(LinkedClub.funded("fork").spec(), this, 1);
    }

    /** Its ledger learns a URL of the other. */
    void locate() {
        PledgeAct.Contact contact = new PledgeAct.Contact(List.of(new WalletUrl("http://other.invalid")));
        assertThat(side.act(EVE, new PledgeAct.Locate(side.pledge(), contact))).isEmpty();
    }

    long now() {
        return peer.now() + aheadMillis;
    }

    void step(PostEvent event) {
        events.add(event);
        while (!events.isEmpty()) {
            post.step(now(), peer.view(), events.remove()).forEach(action -> action.visit(this));
        }
    }

    void pass(long millis) {
        aheadMillis += millis;
        step(new PostEvent.Tick());
    }

    void grow(int blocks) {
        for (int i = 0; i < blocks; i++) {
            peer.include();
            pass(0);
        }
    }

    <T> Pending<T> ask(Function<Post, Pending<T>> request) {
        Pending<T> answer = new Pending<>();
        step(new PostEvent.Asked<>(request, answer::adopt));
        return answer;
    }

    /** Makes everything final first. */
    byte[] letter() {
        grow(3);
        return ask(own -> own.letter(side.partner())).value().orElseThrow();
    }

    Pending<byte[]> take(byte[] letter, boolean isOperator) {
        return ask(own -> own.exchange(letter, Optional.empty(), isOperator));
    }

    Post.Contact contact() {
        return ask(own -> own.contacts(Throwable::getMessage))
                .value()
                .orElseThrow()
                .getOrDefault(side.pledge(), Post.Contact.NONE);
    }

    /** Gives its calls to the other peer. */
    void reach(PostFixture other) {
        while (!calls.isEmpty()) {
            Call call = calls.remove();
            other.ask(theirs -> theirs.exchange(
                            call.envelope().letter().toArray(), call.envelope().after(), false))
                    .whenDone(answer -> step(
                            new PostEvent.Done<>(call.outcome(), answer.value().orElseThrow())));
        }
    }

    /** Both ledgers make blocks, and all calls arrive. */
    void runWith(PostFixture other, int blocks) {
        for (int i = 0; i < blocks; i++) {
            grow(1);
            other.grow(1);
            reach(other);
            other.reach(this);
        }
    }

    @Override
    public <T> void work(PostAction.Task<T> task, Pending<T> outcome) {
        try {
            events.add(new PostEvent.Done<>(outcome, task.run()));
        } catch (Exception e) {
            events.add(new PostEvent.Failed(outcome, e));
        }
    }

    @Override
    public <T> void readPledges(Function<PledgeRegister, T> query, Pending<T> outcome) {
        events.add(
                isIndexBehind
                        ? new PostEvent.Failed(outcome, new PostFailure(PostFailure.Reason.BUSY, ""))
                        : new PostEvent.Done<>(outcome, query.apply(side.club.pledges())));
    }

    @Override
    public void readSteps(Slot since, Pending<List<ValidatorStep>> outcome) {
        work(side::steps, outcome);
    }

    @Override
    public void readBlocks(long from, int most, Pending<List<Block>> outcome) {
        if (!isDiskSlow) {
            // One at a time, so that a short chain needs several turns.
            work(
                    () -> side.club.chain().blocks().stream()
                            .limit(blocksMax)
                            .skip(from - 1)
                            .limit(1)
                            .toList(),
                    outcome);
        }
    }

    @Override
    public void submit(Transaction claim, Pending<Verdict> outcome) {
        if (verdict.isAccepted()) {
            peer.waiting.add(claim);
        }
        work(() -> verdict, outcome);
    }

    @Override
    public void call(PostAction.Envelope envelope, Pending<byte[]> outcome) {
        calls.add(new Call(envelope, outcome));
    }

    @Override
    public void keep(Letter letter) {
        notes.add("a letter contradicts this ledger");
    }

    @Override
    public void readKept(Pledge pledge, Pending<Optional<Letter>> outcome) {
        work(Optional::empty, outcome);
    }

    @Override
    public void dropKept(Pledge pledge) {
        notes.add("no letter contradicts this ledger");
    }

    @Override
    public void note(String what, Throwable why) {
        notes.add(what + ": " + why.getMessage());
    }

    @Override
    public List<ExitChoice> read() {
        return choices;
    }

    @Override
    public void write(List<ExitChoice> all) {
        choices = all;
    }

    static void assertFails(Pending<?> result, PostFailure.Reason reason, String words) {
        assertThat(result.failure().orElseThrow())
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        PostFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
}
