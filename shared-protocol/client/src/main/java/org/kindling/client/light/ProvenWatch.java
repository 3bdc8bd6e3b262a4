package org.kindling.client.light;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.client.PeerClient;
import org.kindling.client.light.VerifiedClient.Final;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/** Proves the events of one call of {@link VerifiedClient#watch}, and passes each on once. */
final class ProvenWatch {
    private final VerifiedClient client;
    private final FinalWatch watch;
    private final Predicate<Final> handler;
    private final Unproven unproven;

    /** An unproven cursor could skip what is proven, so the next stream repeats these transactions. */
    private final Set<Hash> reported = new HashSet<>();

    /** Gets a partial event, and says whether to go on. */
    interface Unproven {
        boolean take(FinalEvent part) throws IOException;
    }

    ProvenWatch(VerifiedClient client, FinalWatch watch, Predicate<Final> handler, Unproven unproven) {
        this.client = client;
        this.watch = watch;
        this.handler = handler;
        this.unproven = unproven;
    }

    static boolean refusePayment(FinalEvent part) throws UnprovablePaymentException {
        if (part.kind().equals(Optional.of(FinalEvent.Kind.PAYMENT))) {
            throw new UnprovablePaymentException(part.cursor());
        }
        return true;
    }

    void follow(PublicPeers peers) throws IOException {
        peers.any(ChronoUnit.FOREVER.getDuration(), peer -> {
            watch.readInPlace(peer, events -> take(peer, events));
            return watch;
        });
    }

    private boolean take(PeerClient peer, List<FinalEvent> events) throws IOException {
        Iterator<Final> proven = proven(
                        peer,
                        events.stream().filter(event -> !event.isPartial()).toList())
                .iterator();
        for (FinalEvent event : events) {
            if (!(event.isPartial() ? report(event) : pass(proven.next()))) {
                return false;
            }
        }
        return true;
    }

    private boolean report(FinalEvent part) throws IOException {
        boolean goesOn = reported.contains(id(part)) || unproven.take(part);
        reported.add(id(part));
        return goesOn;
    }

    private boolean pass(Final proven) {
        Payload payload = proven.body().payload();
        if (FinalEvent.Kind.of(payload) == FinalEvent.Kind.PAYMENT && PayloadKind.of(payload) != PayloadKind.TRANSFER) {
            watch.warnOfOtherPayment(proven.cursor().toString());
        }
        boolean goesOn = reported.contains(proven.body().id()) || handler.test(proven);
        watch.moveTo(proven.cursor());
        return goesOn;
    }

    private static Hash id(FinalEvent event) {
        return event.transaction().orElseThrow().id();
    }

    private List<Final> proven(PeerClient peer, List<FinalEvent> events) throws IOException {
        try {
            Trust.Proven proven = client.prove(
                    peer, List.of(), events.stream().map(ProvenWatch::id).toList());
            List<Final> all = new ArrayList<>();
            for (FinalEvent event : events) {
                all.add(VerifiedClient.find(proven, id(event))
                        .filter(found -> found.cursor().toString().equals(event.cursor()))
                        .orElseThrow(() -> new ProofRefused(ProofRefused.Reason.INCOMPLETE)));
            }
            return all;
        } catch (ProofRefused | MalformedException e) {
            throw new IOException(peer.url() + ": " + e.getMessage(), e);
        }
    }
}
