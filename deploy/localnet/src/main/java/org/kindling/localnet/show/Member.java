package org.kindling.localnet.show;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.protocol.crypto.KeyPair;

/** A participant of a network, which pays from an account of its own. Thread-safe. */
final class Member {
    /** Whether it can take part. */
    enum State {
        /** It runs, but has not reached the network yet. */
        JOINING(0),
        CONNECTED(1),
        /** It runs and has taken part before, but reaches no other member now. */
        ISOLATED(2),
        KILLED(3);

        private final int code;

        State(int code) {
            this.code = code;
        }

        /** Its number on the page. */
        int code() {
            return code;
        }
    }

    private final int number;
    private final KeyPair account;
    private final AtomicBoolean isPaying = new AtomicBoolean();
    private volatile @Nullable RunningPeer peer;
    private volatile boolean isAlive = true;
    private volatile boolean isConnected;
    private volatile boolean hasJoined;
    /** The nonce of its next payment; negative if unknown. */
    private volatile long nonce = -1;

    Member(int number, KeyPair account) {
        this.number = number;
        this.account = account;
    }

    int number() {
        return number;
    }

    KeyPair account() {
        return account;
    }

    /** Its own peer; empty for a client of a server, and while it is killed. */
    Optional<RunningPeer> peer() {
        return Optional.ofNullable(peer);
    }

    void started(RunningPeer running) {
        peer = running;
        isAlive = true;
    }

    /** A client of a server runs no peer. */
    void started() {
        isAlive = true;
    }

    /** @return the peer that must be stopped */
    Optional<RunningPeer> killed() {
        Optional<RunningPeer> stopped = peer();
        isAlive = false;
        isConnected = false;
        peer = null;
        return stopped;
    }

    void setConnected(boolean isNowConnected) {
        isConnected = isAlive && isNowConnected;
        hasJoined |= isConnected;
    }

    boolean isAlive() {
        return isAlive;
    }

    /** Whether it has ever reached the network. */
    boolean hasJoined() {
        return hasJoined;
    }

    State state() {
        if (!isAlive) {
            return State.KILLED;
        }
        if (isConnected) {
            return State.CONNECTED;
        }
        return hasJoined ? State.ISOLATED : State.JOINING;
    }

    /** Claims the right to make the next payment; false while the last one is not answered. */
    boolean beginPayment() {
        return isPaying.compareAndSet(false, true);
    }

    void endPayment() {
        isPaying.set(false);
    }

    long nonce() {
        return nonce;
    }

    void setNonce(long next) {
        nonce = next;
    }
}
