package org.kindling.peer.club.partners.step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.register.PledgeRegister;

/** What all parts of a {@link Post} share: the time and the view of the present step, and its actions. */
final class Surroundings {
    private final int speed;
    private final List<PostAction> actions = new ArrayList<>();
    private final Map<Pending<Boolean>, Long> deadlines = new LinkedHashMap<>();
    private @Nullable PeerView view;
    private long nowMillis;
    private boolean isWoken;

    Surroundings(int speed) {
        this.speed = speed;
    }

    void begin(long millis, PeerView present) {
        nowMillis = millis;
        view = present;
        deadlines.entrySet().stream()
                .filter(wait -> wait.getValue() <= timerMillis())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(wait -> wait.complete(false));
    }

    List<PostAction> end() {
        List<PostAction> all = List.copyOf(actions);
        actions.clear();
        return all;
    }

    /** Unix time, for all that is compared with a ledger. */
    long now() {
        return nowMillis;
    }

    /** The time for pauses. */
    long timerMillis() {
        return nowMillis * speed;
    }

    /** How long such a pause lasts by the clock. */
    long scaled(long pauseMillis) {
        return pauseMillis / speed;
    }

    PeerView view() {
        return Objects.requireNonNull(view);
    }

    /** Has the post look at what is due, at the end of this step or after the look that is under way. */
    void wake() {
        isWoken = true;
    }

    boolean takeWake() {
        boolean wasWoken = isWoken;
        isWoken = false;
        return wasWoken;
    }

    /** It becomes false at this {@link #timerMillis}, unless it is completed before. */
    Pending<Boolean> until(long deadlineMillis) {
        Pending<Boolean> wait = new Pending<>();
        deadlines.put(wait, deadlineMillis);
        wait.whenDone(deadlines::remove);
        return wait;
    }

    void add(PostAction action) {
        actions.add(action);
    }

    /** Adds an action that has an outcome. */
    <T> Pending<T> ask(BiConsumer<PostAction.Cases, Pending<T>> action) {
        Pending<T> outcome = new Pending<>();
        add(driver -> action.accept(driver, outcome));
        return outcome;
    }

    <T> Pending<T> work(PostAction.Task<T> task) {
        return ask((driver, outcome) -> driver.work(task, outcome));
    }

    <T> Pending<T> readPledges(Function<PledgeRegister, T> query) {
        return ask((driver, outcome) -> driver.readPledges(query, outcome));
    }
}
