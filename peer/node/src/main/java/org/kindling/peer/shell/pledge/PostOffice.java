package org.kindling.peer.shell.pledge;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Pledge;

/**
 * Carries the letters of a peer's partnerships. Methods that return a future may be called from any thread; the others
 * belong on the peer's event loop.
 *
 * @deprecated use the routes of partners and letters
 */
@Deprecated
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class PostOffice {
    /** Where a peer of a child keeps the choices that accounts have given it. */
    public static final String CHOICES_FILE = "exit.choices";

    private final PostCarrier carrier;

    /**
     * @param last when this peer last had a letter of the other ledger
     * @param runsUntil of a child that is not frozen: until when its validators count as alive
     * @param problem why its latest exchange has failed, with a remedy
     */
    public record Contact(Optional<Instant> last, Optional<Instant> runsUntil, Optional<String> problem) {
        public static final Contact NONE = new Contact(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** @param files opens a file of the data directory by its name */
    public PostOffice(
            Context context,
            OwnLedger ledger,
            WayOut wayOut,
            Function<String, SmallFile> files,
            LongSupplier clockMillis) {
        this(PostCarrier.provider()
                .orElseThrow(() -> new IllegalStateException("letters need the library kindling-peer"))
                .open(context, ledger, wayOut, files, clockMillis));
    }

    PostOffice(PostCarrier carrier) {
        this.carrier = carrier;
    }

    public void start() {
        carrier.start();
    }

    public void stop() {
        carrier.stop();
    }

    /** Tells it that the head or the final block has changed. */
    public void wake() {
        carrier.wake();
    }

    /** Of each partnership that this peer has noticed. */
    public Future<Map<Pledge, Contact>> contacts() {
        return carrier.contacts();
    }

    /** The partnership with this password. */
    public Future<Pledge> admit(Hash password) {
        return carrier.admit(password);
    }

    /** Takes an encoded letter, and answers with the one of this ledger, as {@code POST /v1/letters} does. */
    public Future<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator) {
        return carrier.exchange(encoded, after, isOperator);
    }

    /** An encoded letter that needs no earlier one. */
    public Future<byte[]> letter(PledgeRegister.Partner partner) {
        return carrier.letter(partner);
    }

    /** In a child: verifies a choice, and keeps it on disk for the exit. */
    public Future<ExitChoice> choose(ExitChoice choice) {
        return carrier.choose(choice);
    }

    /** The member of another ledger with this name, verified. */
    public Future<ForeignMemberAnswer> askMember(PledgeRegister.Partner partner, String called) {
        return carrier.askMember(partner, called);
    }

    /** A member of this ledger, with the proof for another one. */
    public Future<ForeignMemberAnswer> proveMember(PublicKey key, String name) {
        return carrier.proveMember(key, name);
    }
}
