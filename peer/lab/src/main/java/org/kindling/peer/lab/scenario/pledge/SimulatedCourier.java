package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.Club;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Letter;

/** Carries the letters of one partnership, and makes claims of them, as the shells of both ledgers do. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class SimulatedCourier {
    private static final Duration LATENCY = Duration.ofMillis(50);

    private final Lockstep lockstep;
    private final Pledge pledge;
    private final Address collector;
    private final Post post;
    private final SplittableRandom random;
    private final List<End> ends;
    private final List<Mail> underWay = new ArrayList<>();
    private boolean isCut;

    /**
     * @param poll the time after which a ledger writes without news
     * @param burst so many requests and claims of a ledger need not wait
     * @param pace the time between further ones
     * @param delayMax with more than zero, any peer carries, and letters are lost, repeated and delayed up to this
     */
    public record Post(Duration poll, int burst, Duration pace, Duration delayMax) {

        /** The first peer of each ledger carries everything; the more partners it has, the slower the pace. */
        static Post reliable(int partners) {
            return new Post(Duration.ofSeconds(20L * partners), 3, Duration.ofSeconds(4L * partners), Duration.ZERO);
        }

        /** One letter in eight is lost, one is delayed, and one is repeated later. */
        public static Post unreliable(Duration delayMax) {
            return new Post(Duration.ofSeconds(2), 1, Duration.ZERO, delayMax);
        }
    }

    /** @param addressee empty for a request, which any peer answers */
    private record Mail(Duration due, End to, Optional<LabPeer> addressee, LabPeer writer, Letter letter) {}

    /** What makes a letter worth sending. */
    private record News(Optional<Partnership.Status> status, long sent, Optional<Hash> decided) {}

    public SimulatedCourier(Lockstep lockstep, Pledge pledge, SimulatedLedger one, SimulatedLedger other, Post post) {
        this.lockstep = lockstep;
        this.pledge = pledge;
        this.collector = Address.of(pledge.collector().publicKey());
        this.post = post;
        this.random = one.simulation().random().stream("courier " + pledge.id().hex());
        this.ends = List.of(new End(one), new End(other));
        lockstep.everyTick(this::tick);
    }

    /** While the post is cut, all letters are lost. */
    public void setCut(boolean cut) {
        isCut = cut;
    }

    /** A member of this ledger posts one of the letters that it was ever sent, at a position from 0 to below 1. */
    public void offerOld(SimulatedLedger to, double position) {
        List<Letter> archive = endOf(to).archive;
        if (!archive.isEmpty()) {
            offer(to, archive.get((int) (position * archive.size())));
        }
    }

    /** A member posts a letter by hand. */
    void offer(SimulatedLedger to, Letter old) {
        End end = endOf(to);
        end.anyPeer().ifPresent(peer -> end.kept.put(peer, old));
        to.simulation().faultCounts().count("old-letter-offered");
    }

    /** The bytes of all letters that this ledger was sent. */
    long bytesTo(SimulatedLedger ledger) {
        return endOf(ledger).bytes;
    }

    private End endOf(SimulatedLedger ledger) {
        return ends.get(ends.get(0).ledger.equals(ledger) ? 0 : 1);
    }

    private void tick() {
        Duration now = lockstep.elapsed();
        List<Mail> due =
                underWay.stream().filter(mail -> mail.due().compareTo(now) <= 0).toList();
        underWay.removeIf(mail -> mail.due().compareTo(now) <= 0);
        due.stream().filter(any -> !isCut).forEach(mail -> mail.to().receive(mail));
        for (End end : ends) {
            end.ask(now);
            end.work(now);
        }
    }

    /** Allows a burst, and then one in each period. */
    private final class Pace {
        private Duration used = Duration.ZERO;

        boolean allows(Duration now) {
            return used.minus(post.pace().multipliedBy(post.burst() - 1)).compareTo(now) <= 0;
        }

        void use(Duration now) {
            used = (used.compareTo(now) > 0 ? used : now).plus(post.pace());
        }
    }

    private final class End {
        private final SimulatedLedger ledger;
        private final Map<LabPeer, Letter> kept = new LinkedHashMap<>();
        private final Map<LabPeer, Letter.Wish> wishes = new HashMap<>();
        private final List<Letter> archive = new ArrayList<>();
        private final Pace requests = new Pace();
        private final Pace claims = new Pace();
        private Optional<LabPeer> carrier = Optional.empty();
        private Optional<Hash> head = Optional.empty();
        private Optional<News> told = Optional.empty();
        private Duration nextPoll = Duration.ZERO;
        private long bytes;

        End(SimulatedLedger ledger) {
            this.ledger = ledger;
        }

        Optional<LabPeer> anyPeer() {
            List<LabPeer> running = ledger.running();
            return running.stream()
                    .skip(post.delayMax().isZero() || running.isEmpty() ? 0 : random.nextInt(running.size()))
                    .findFirst();
        }

        void ask(Duration now) {
            boolean isPoll = now.compareTo(nextPoll) >= 0;
            if (isCut || !requests.allows(now)) {
                return;
            }
            carrier = isPoll ? anyPeer() : carrier.filter(ledger.running()::contains);
            Optional<Hash> present =
                    carrier.map(peer -> Club.view(peer).finality().last().block());
            if (isPoll || !present.equals(head)) {
                head = present;
                nextPoll = isPoll ? now.plus(post.poll()) : nextPoll;
                carrier.ifPresent(peer -> write(peer)
                        .filter(letter -> isPoll || !told.equals(Optional.of(newsOf(letter))))
                        .ifPresent(letter -> {
                            if (!isPoll) {
                                requests.use(now);
                            }
                            send(peer, Optional.empty(), letter);
                        }));
            }
        }

        private Optional<Letter> write(LabPeer peer) {
            return ledger.letter(peer, pledge, Optional.ofNullable(wishes.get(peer)));
        }

        private News newsOf(Letter letter) {
            return new News(
                    letter.status(),
                    letter.batches().stream()
                            .mapToLong(Remittance.Batch::after)
                            .max()
                            .orElse(0),
                    letter.wish().decided());
        }

        private void send(LabPeer writer, Optional<LabPeer> addressee, Letter letter) {
            End to = ends.get(1 - ends.indexOf(this));
            Optional<News> news = Optional.of(newsOf(letter));
            if (!news.equals(told)) {
                to.archive.add(letter);
            }
            told = news;
            Duration now = lockstep.elapsed();
            int fate = post.delayMax().isZero() ? Integer.MAX_VALUE : random.nextInt(8);
            if (fate < 3) {
                ledger.simulation()
                        .faultCounts()
                        .count(List.of("letter-lost", "letter-delayed", "letter-repeated")
                                .get(fate));
            }
            if (fate == 1 || fate == 2) {
                Duration delay =
                        Duration.ofMillis(random.nextLong(post.delayMax().toMillis()));
                underWay.add(new Mail(now.plus(delay), to, addressee, writer, letter));
            }
            if (fate > 1) {
                underWay.add(new Mail(now.plus(LATENCY), to, addressee, writer, letter));
            }
        }

        void receive(Mail mail) {
            mail.addressee()
                    .or(this::anyPeer)
                    .filter(ledger.running()::contains)
                    .ifPresent(peer -> {
                        bytes += mail.letter().encoded().length;
                        kept.put(peer, mail.letter());
                        wishes.put(peer, mail.letter().wish());
                        if (mail.addressee().isEmpty()) {
                            write(peer).ifPresent(answer -> send(peer, Optional.of(mail.writer()), answer));
                        }
                    });
        }

        private boolean isClaimWaiting(LabPeer peer) {
            return Club.view(peer).nextNonce(collector)
                    > Club.view(peer).account(collector).nonce();
        }

        void work(Duration now) {
            for (LabPeer peer : kept.isEmpty() ? List.<LabPeer>of() : ledger.running()) {
                Letter letter = kept.get(peer);
                if (letter == null || !claims.allows(now) || isClaimWaiting(peer)) {
                    continue;
                }
                Optional<PledgeAct> next = ledger.register(peer)
                        .partner(pledge)
                        .flatMap(partner ->
                                Courier.next(SimulatedLedger.state(peer), partner, letter, SignatureRule.best()));
                if (next.isEmpty()) {
                    kept.remove(peer);
                } else if (SimulatedLedger.claim(peer, next.get()) && !(next.get() instanceof PledgeAct.Exit)) {
                    claims.use(now);
                }
            }
        }
    }
}
