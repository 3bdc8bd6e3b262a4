package org.kindling.peer.core.discovery.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.peer.core.discovery.task.RandomChoices;

/**
 * Seeds: the local network, the distributed hash table and DNS, and when to query them.
 *
 * <p>The first two are queried at once, because they load no server. A DNS seed is queried at once if the
 * address book is empty, otherwise only after the trackers of both tiers had time to answer and while fewer than two
 * links stand. Queries repeat every 1 to 60 seconds while the peer is isolated (fewer than two links), and stop while
 * it is connected. Each query is independent: a useless answer may be better a minute later.
 *
 * <p>Addresses from a seed are hints: they are dialled and identified before they are remembered ({@link
 * AddressBook#hint}).
 */
public final class SeedSchedule implements PeerSource {
    private static final int LINKS_ENOUGH = 2;
    private static final long TRACKER_LEAD_MILLIS = 10_000;
    private static final long ANSWER_TIMEOUT_MILLIS = 60_000;

    private final Limits.Discovery limits;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final List<QueriedSeed> seeds = new ArrayList<>();
    private boolean isPlanned;
    private boolean isIsolated = true;

    private static final class QueriedSeed {
        private final Seed seed;
        private long nextTryMillis;
        private long queriedAtMillis;
        private int tries;
        private boolean isPending;
        private boolean isSilent;
        private boolean hasAnswered;
        private int refused;
        private String state = "not asked yet";
        private Optional<SourceReason> cause = Optional.empty();

        QueriedSeed(Seed seed) {
            this.seed = seed;
        }

        void remark(String remark) {
            state += remark.isEmpty() ? "" : "; " + remark;
        }

        PeerView.Standing status() {
            if (isSilent) {
                return PeerView.Standing.FAILS;
            }
            return hasAnswered ? PeerView.Standing.WORKS : PeerView.Standing.WAITING;
        }

        String description() {
            return refused == 0 ? state : state + "; " + refused + " of them not signed by whom they name";
        }
    }

    public SeedSchedule(PeerSetup setup, AddressBook book, ConnectedPeers connectedPeers, RandomChoices choices) {
        this.limits = setup.limits().discovery();
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.choices = choices;
        setup.seeds().stream().distinct().forEach(seed -> seeds.add(new QueriedSeed(seed)));
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        boolean isIsolatedNow = connectedPeers.size() < LINKS_ENOUGH;
        if (!isPlanned) {
            isPlanned = true;
            plan(book.isEmpty() ? nowMillis : nowMillis + delayMillis(), nowMillis);
        } else if (isIsolatedNow && !isIsolated) {
            plan(nowMillis + delayMillis(), nowMillis);
        }
        isIsolated = isIsolatedNow;
        for (QueriedSeed queried : seeds) {
            if (queried.isPending && nowMillis - queried.queriedAtMillis >= ANSWER_TIMEOUT_MILLIS) {
                silent(queried, SourceReason.NO_ANSWER, "no answer", out);
            }
            if (isIsolated && !queried.isPending && queried.nextTryMillis <= nowMillis) {
                ask(queried, nowMillis, out);
            }
        }
    }

    /** This machine is in another network, where other peers may be found. */
    public void moved(long nowMillis) {
        plan(nowMillis + delayMillis(), nowMillis);
    }

    private long delayMillis() {
        return limits.trackerPatienceMillis() + TRACKER_LEAD_MILLIS;
    }

    private void plan(long dnsMillis, long nowMillis) {
        for (QueriedSeed queried : seeds) {
            queried.tries = 0;
            queried.nextTryMillis = switch (queried.seed.kind()) {
                case LAN, DHT -> nowMillis;
                case DNS -> dnsMillis + choices.upTo(limits.retryMillisMin());
            };
        }
    }

    private void ask(QueriedSeed queried, long nowMillis, Outbox out) {
        queried.isPending = true;
        queried.queriedAtMillis = nowMillis;
        queried.nextTryMillis =
                nowMillis + choices.retryMillis(queried.tries, limits.retryMillisMin(), limits.retryMillisMax());
        queried.tries++;
        queried.state = "asked";
        out.askSeed(queried.seed);
    }

    /**
     * @param foreign how many of the records belong to another network
     * @param expired how many of them have expired and only yield an address
     */
    public void answered(Event.SeedAnswered event, int foreign, int expired, Outbox out) {
        for (QueriedSeed queried : seeds) {
            if (queried.seed.equals(event.seed()) && queried.isPending) {
                int found = event.hints().size() + event.records().size() - foreign;
                queried.isPending = false;
                queried.isSilent = false;
                queried.hasAnswered = true;
                queried.cause = Optional.empty();
                queried.refused = 0;
                queried.state = found == 0 ? "answered: no addresses" : "answered: " + found + addresses(found);
                queried.remark(event.remark());
                queried.remark(foreign == 0 ? "" : foreign + records(foreign) + " of another network");
                queried.remark(expired == 0 ? "" : expired + records(expired) + " expired and only a hint");
                out.report(new Fact.SeedFound(event.seed(), found));
            }
        }
    }

    /** Counts records of this source with a forged signature. */
    public void refused(String source, int records) {
        for (QueriedSeed queried : seeds) {
            if (queried.seed.toString().equals(source)) {
                queried.refused += records;
            }
        }
    }

    private static String addresses(int count) {
        return count == 1 ? " address" : " addresses";
    }

    private static String records(int count) {
        return count == 1 ? " record is" : " records are";
    }

    public void silent(Event.SeedSilent event, Outbox out) {
        for (QueriedSeed queried : seeds) {
            if (queried.seed.equals(event.seed()) && queried.isPending) {
                silent(queried, event.cause(), event.reason(), out);
            }
        }
    }

    private static void silent(QueriedSeed queried, SourceReason cause, String reason, Outbox out) {
        queried.isPending = false;
        queried.refused = 0;
        queried.state = "silent: " + reason;
        queried.cause = Optional.of(cause);
        if (!queried.isSilent) {
            queried.isSilent = true;
            out.report(new Fact.SeedLost(queried.seed, cause, reason));
        }
    }

    @Override
    public long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (QueriedSeed queried : seeds) {
            if (queried.isPending) {
                next = Math.min(next, queried.queriedAtMillis + ANSWER_TIMEOUT_MILLIS);
            } else if (isIsolated) {
                next = Math.min(next, queried.nextTryMillis);
            }
        }
        return next;
    }

    @Override
    public List<PeerView.Source> status() {
        return seeds.stream()
                .map(queried -> new PeerView.Source(
                        queried.seed.kind().source(),
                        queried.seed.toString(),
                        queried.status(),
                        queried.description(),
                        isIsolated && !queried.isPending ? queried.nextTryMillis : 0,
                        Optional.empty(),
                        queried.cause))
                .toList();
    }
}
