package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.diagnosis.EventName;
import org.kindling.peer.shell.workers.EventWaits;
import org.kindling.peer.shell.workers.MonotonicClock;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;

final class CoreLoopTest {
    private static final Instant BIRTH = Instant.ofEpochMilli(1_700_000_000_000L);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = ((VertxInternal) vertx).createEventLoopContext();
    private final List<String> breakdowns = new ArrayList<>();
    private final AtomicLong wallMillis = new AtomicLong(BIRTH.toEpochMilli());
    private final CoreLoop loop = new CoreLoop(
            context,
            ShellLimits.standard(),
            new MonotonicClock(wallMillis::get, () -> 0),
            new BrokenWorld(),
            this::brokeDown,
            new EventWaits(1_000),
            () -> {});

    @AfterEach
    void stop() {
        vertx.close();
    }

    @Test
    void aStepThatThrowsIsReportedAndIsTheLast() {
        loop.start(peer());

        assertThat(breakdowns).containsExactly("TimerFired: the disk is a figment");
        assertThat(loop.steps()).isEqualTo(1);
        assertThatThrownBy(loop::view).isInstanceOf(PeerStopped.class);
        Promise<Void> taken = Promise.promise();
        loop.put(new Event.TimerFired(), taken);
        assertThat(taken.future().cause()).isInstanceOf(PeerStopped.class);
    }

    @Test
    void theCoreLearnsOfAJumpBeforeItSeesTheNewTime() {
        wallMillis.addAndGet(120_000);

        loop.start(peer());

        assertThat(breakdowns).containsExactly("ClockJumped: the disk is a figment");
    }

    private void brokeDown(Event event, Throwable bug) {
        breakdowns.add(EventName.of(event) + ": " + bug.getMessage());
        loop.stop();
    }

    private static Peer peer() {
        NetworkSpec.Rules rules = new NetworkSpec.Rules.ProofOfWork(1_000, Target.EASIEST.bits(), 60_000);
        NetworkSpec spec =
                new NetworkSpec("loop", BIRTH.toEpochMilli(), "kl", 1, rules, Amount.of(1), Amount.of(1), List.of());
        PeerSetup setup = PeerSetup.of(spec, PeerNetworkFixture.key(1), new Random(1));
        return new Peer(setup, StoredState.nothing(), BIRTH);
    }

    /** An executor that does nothing, and whose disk throws. */
    private static final class BrokenWorld implements Action.Cases {
        @Override
        public void useFiles(Action.UseFiles action) {}

        @Override
        public void answerFiles(Action.AnswerFiles action) {}

        @Override
        public void persist(Action.Persist action) {
            throw new IllegalStateException("the disk is a figment");
        }

        @Override
        public void send(Action.Send action) {}

        @Override
        public void dial(Action.Dial action) {}

        @Override
        public void openHole(Action.OpenHole action) {}

        @Override
        public void openSignalling(Action.OpenSignalling action) {}

        @Override
        public void sendSignal(Action.SendSignal action) {}

        @Override
        public void closeSignalling(Action.CloseSignalling action) {}

        @Override
        public void close(Action.Close action) {}

        @Override
        public void askTracker(Action.AskTracker action) {}

        @Override
        public void askSwarm(Action.AskSwarm action) {}

        @Override
        public void askSeed(Action.AskSeed action) {}

        @Override
        public void serveTracker(Action.ServeTracker action) {}

        @Override
        public void stopTracker(Action.StopTracker action) {}

        @Override
        public void compute(Action.Compute action) {}

        @Override
        public void report(Action.Report action) {}
    }
}
