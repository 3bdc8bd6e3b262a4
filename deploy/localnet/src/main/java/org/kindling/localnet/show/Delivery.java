package org.kindling.localnet.show;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** How far a {@link SampleFile} has come in one network. Thread-safe. */
final class Delivery {
    private final SampleFile file;
    private final double beginSecond;
    private final Map<Integer, Long> received = new HashMap<>();
    private long sentBytes;
    private Optional<Double> wholeAfter = Optional.empty();
    private Optional<String> failure = Optional.empty();

    /**
     * What the page shows; {@code delivery.js} describes the same type.
     *
     * @param seconds since the origin has the file
     * @param sentBytes by the origin, which is the server or the author's peer
     * @param hasOrigin whether the origin runs
     * @param receivers the running members that have joined, without the author
     * @param wholeAfter seconds until all of them had it
     * @param failure why the file could not be added
     */
    record State(
            int bytes,
            long uplinkBytesPerSecond,
            int author,
            double seconds,
            double halfwaySeconds,
            long sentBytes,
            boolean hasOrigin,
            List<Receiver> receivers,
            Optional<Double> wholeAfter,
            Optional<String> failure) {

        /** For a terminal; the same text until something has changed. */
        String text() {
            long whole = receivers.stream().filter(Receiver::isWhole).count();
            return failure.map(reason -> "the file could not be added: " + reason)
                    .orElseGet(() -> String.format(
                            Locale.ROOT,
                            "%d of %d have the file%s; the origin %s sent %.1f MiB, %.1f copies; %% at each: %s",
                            whole,
                            receivers.size(),
                            wholeAfter
                                    .filter(after -> whole == receivers.size())
                                    .map(after -> " after " + Math.round(after) + " s")
                                    .orElse(""),
                            hasOrigin ? "has" : "is killed, and had",
                            sentBytes / (double) (1 << 20),
                            sentBytes / (double) bytes,
                            receivers.stream()
                                    .map(receiver -> Integer.toString(receiver.percent()))
                                    .collect(joining(" "))));
        }
    }

    /** @param percent rounded down */
    record Receiver(int number, int percent) {
        boolean isWhole() {
            return percent == 100;
        }
    }

    Delivery(SampleFile file, double beginSecond) {
        this.file = file;
        this.beginSecond = beginSecond;
    }

    SampleFile file() {
        return file;
    }

    /** Whether this member wants the file now. */
    boolean isFor(Member member) {
        return member.isAlive() && member.hasJoined() && member.number() != file.author();
    }

    synchronized long received(int member) {
        return received.getOrDefault(member, 0L);
    }

    /** @param bytes all that the member has */
    synchronized void setReceived(int member, long bytes) {
        received.put(member, bytes);
    }

    synchronized void addSent(long bytes) {
        sentBytes += bytes;
    }

    synchronized void fail(String reason) {
        failure = Optional.of(reason);
    }

    synchronized State state(Collection<Member> members, boolean hasOrigin, double now) {
        List<Receiver> receivers = members.stream()
                .filter(this::isFor)
                .map(member ->
                        new Receiver(member.number(), (int) (100 * received(member.number()) / SampleFile.BYTES)))
                .toList();
        if (wholeAfter.isEmpty() && !receivers.isEmpty() && receivers.stream().allMatch(Receiver::isWhole)) {
            wholeAfter = Optional.of(now - beginSecond);
        }
        return new State(
                SampleFile.BYTES,
                SampleFile.UPLINK_BYTES_PER_SECOND,
                file.author(),
                now - beginSecond,
                file.halfwaySeconds(),
                sentBytes,
                hasOrigin,
                receivers,
                wholeAfter,
                failure);
    }
}
