package org.kindling.peer.lab.compare;

import java.util.Collections;
import java.util.List;

/** Peers that each hold one item, and one way to find the holders. Peers and items are counted from 0. */
interface SearchNetwork {
    /** The item of every fourth peer; each other peer alone holds the item with its own number. */
    int COMMON = 0;

    record Query(int peer, int item) {}

    /** @param isHit whether the peer has learnt of a running holder */
    record Outcome(int messages, boolean isHit) {}

    static int itemOf(int peer) {
        return peer % 4 == 0 ? COMMON : peer;
    }

    /** Lets time pass, and returns the messages that were sent meanwhile. */
    long idle(int minutes);

    /** Runs all queries at the same time; the outcomes are in any order. */
    List<Outcome> search(List<Query> queries);

    void killServer();

    void kill(int peer);

    /** A model of a server that knows all holders, because each renews its entry once a minute. */
    final class CentralIndex implements SearchNetwork {
        private int peers;
        private boolean hasServer = true;

        CentralIndex(int peers) {
            this.peers = peers;
        }

        private int messagesOfRequest() {
            return hasServer ? 2 : 1;
        }

        @Override
        public long idle(int minutes) {
            return (long) minutes * peers * messagesOfRequest();
        }

        @Override
        public List<Outcome> search(List<Query> queries) {
            return Collections.nCopies(queries.size(), new Outcome(messagesOfRequest(), hasServer));
        }

        @Override
        public void killServer() {
            hasServer = false;
        }

        @Override
        public void kill(int peer) {
            peers--;
        }
    }
}
