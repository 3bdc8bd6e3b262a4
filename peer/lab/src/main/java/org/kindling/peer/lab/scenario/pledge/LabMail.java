package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.peer.club.partners.step.Pending;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.club.partners.step.PostAction;
import org.kindling.peer.club.partners.step.Refusal;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.EventQueue;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.WalletUrl;

/** HTTP between the peers of several ledgers. It works at the ticks of their {@link Lockstep}. */
public final class LabMail {
    private static final int FATES = 8;
    private static final List<String> FAULTS = List.of("letter-lost", "letter-delayed", "letter-repeated");

    /** With faults, one event of a peer in so many is a tick late, as after a slow worker or disk. */
    private static final int LATE_ONE_IN = 32;

    private final int speed;
    private final Duration delayMax;
    private final SplittableRandom random;
    private final EventQueue queue = new EventQueue(Simulation.ORIGIN);
    private final Map<WalletUrl, Supplier<Optional<LabPost>>> listeners = new HashMap<>();
    private final Map<LabPeer, Long> bytes = new HashMap<>();
    private final Map<Simulation, Set<Bytes>> archives = new HashMap<>();
    private long tickNanos;
    private boolean isCut;

    /**
     * @param speed that of each {@link Post}; it also divides their timeouts
     * @param delayMax with more than zero, one letter in eight is lost, one is delayed, and one is repeated later
     */
    public LabMail(int speed, Duration delayMax, SplittableRandom random) {
        this.speed = speed;
        this.delayMax = delayMax;
        this.random = random;
    }

    /** Without faults, and with the timers of real peers. A letter takes one tick. */
    static LabMail reliable() {
        return new LabMail(1, Duration.ZERO, new SplittableRandom(0));
    }

    int speed() {
        return speed;
    }

    /** While the mail is cut, all calls fail. */
    public void setCut(boolean cut) {
        isCut = cut;
    }

    WalletUrl listen(Supplier<Optional<LabPost>> listener) {
        WalletUrl url = new WalletUrl("http://peer-" + listeners.size() + ".invalid");
        listeners.put(url, listener);
        return url;
    }

    /** The size of all letters that this peer has received. */
    long bytesTo(LabPeer peer) {
        return bytes.getOrDefault(peer, 0L);
    }

    /** The different letters that the peers of this network have sent, oldest first. */
    public List<Bytes> sentIn(Simulation network) {
        return List.copyOf(archives.getOrDefault(network, Set.of()));
    }

    void runTo(Duration time) {
        tickNanos = Math.max(tickNanos, time.toNanos());
        queue.runTo(tickNanos);
    }

    private void after(Duration delay, Runnable task) {
        queue.at(tickNanos + delay.toNanos(), task);
    }

    void soon(Runnable task) {
        after(Duration.ofNanos(!delayMax.isZero() && random.nextInt(LATE_ONE_IN) == 0 ? 1 : 0), task);
    }

    /** Only the first outcome counts for the caller. */
    void call(LabPeer caller, PostAction.Envelope envelope, Consumer<byte[]> answered, Consumer<Throwable> failed) {
        Runnable fail = () -> failed.accept(new Refusal(504, ""));
        after(Duration.ofMillis(envelope.timeoutMillis() / speed), fail);
        Optional<LabPost> listener =
                listeners.getOrDefault(envelope.url(), Optional::empty).get();
        if (isCut || listener.isEmpty()) {
            fail.run();
            return;
        }
        LabPost other = listener.get();
        Consumer<Pending<byte[]>> reply = result -> {
            result.failure().ifPresent(failed);
            result.value()
                    .ifPresent(body -> carry(other.peer(), caller, Bytes.wrap(body), () -> answered.accept(body)));
        };
        Function<Post, Pending<byte[]>> request =
                post -> post.exchange(envelope.letter().toArray(), envelope.after(), /* isOperator= */ false);
        carry(caller, other.peer(), envelope.letter(), () -> other.ask(request, reply));
    }

    private void carry(LabPeer from, LabPeer to, Bytes letter, Runnable onArrival) {
        Runnable arrive = () -> {
            if (!isCut) {
                bytes.merge(to, (long) letter.size(), Long::sum);
                onArrival.run();
            }
        };
        if (delayMax.isZero() || letter.isEmpty()) {
            after(Duration.ofNanos(1), arrive);
            return;
        }
        archives.computeIfAbsent(from.simulation(), first -> new LinkedHashSet<>())
                .add(letter);
        int fate = random.nextInt(FATES);
        if (fate < FAULTS.size()) {
            from.simulation().faultCounts().count(FAULTS.get(fate));
        }
        if (fate == 1 || fate == 2) {
            after(Duration.ofMillis(random.nextLong(delayMax.toMillis())), arrive);
        }
        if (fate > 1) {
            soon(arrive);
        }
    }
}
