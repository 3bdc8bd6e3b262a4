package org.kindling.peer.boundary;

import java.util.OptionalLong;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.RuleChange;

/** A command from the operator to a running peer. */
public sealed interface Instruction {
    record StartMining() implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.startMining(this);
        }
    }

    record StopMining() implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.stopMining(this);
        }
    }

    /** Dials this endpoint now and keeps retrying; the link is never refused for lack of room. */
    record Befriend(Endpoint endpoint) implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.befriend(this);
        }
    }

    /** Removes the special treatment of this endpoint, and forgets it if no peer has ever answered there. */
    record Unfriend(Endpoint endpoint) implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.unfriend(this);
        }
    }

    /**
     * Refuses links with this node or host in both directions for a limited time; a matching manual peer loses that
     * status.
     *
     * @param whom see {@link org.kindling.peer.boundary.Ban#subject}
     */
    record Ban(String whom, String reason, long lastsMillis) implements Instruction {
        public Ban {
            whom = org.kindling.peer.boundary.Ban.subject(whom);
            Check.argument(
                    reason.matches(org.kindling.peer.boundary.Ban.REASON),
                    "the reason is not at most 200 printable characters");
            Check.argument(
                    lastsMillis > 0 && lastsMillis <= org.kindling.peer.boundary.Ban.LASTS_MILLIS_MAX,
                    "a ban of %s ms",
                    lastsMillis);
        }

        /** The resulting ban, starting at this time. */
        public org.kindling.peer.boundary.Ban from(long nowMillis) {
            return new org.kindling.peer.boundary.Ban(whom, reason, nowMillis + lastsMillis);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.ban(this);
        }
    }

    /** Removes the ban of this node or host, in any form that the list may contain. */
    record Unban(String whom) implements Instruction {
        public Unban {
            whom = org.kindling.peer.boundary.Ban.spelling(whom);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.unban(this);
        }
    }

    /** Adds the approvals of a change of the rules to those that this peer knows, and passes them on. */
    record Propose(RuleChange change) implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.propose(this);
        }
    }

    /** Tell linked peers where this one serves wallets. */
    record ServeWallets(WalletUrl url) implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.serveWallets(this);
        }
    }

    /**
     * States the present time, so that a validator whose clock agrees may sign far beyond its newest block.
     *
     * @param timeMillis Unix time according to the operator or a wallet; empty for a wallet that needs a new block and
     *     does not tell its time
     */
    record ConfirmTime(OptionalLong timeMillis) implements Instruction {
        /** Two times that differ by more do not agree. It covers a date without a time of day. */
        public static final long TOLERANCE_MILLIS = 86_400_000;

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.confirmTime(this);
        }
    }

    /** States that the key has never signed; has an effect only during {@link PeerView.HistoryWait#FIRST_START}. */
    record ConfirmFirstStart() implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.confirmFirstStart(this);
        }
    }

    /** Sends Goodbye on all links and persists the address book. */
    record Leave() implements Instruction {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.leave(this);
        }
    }

    /** Dispatches by kind; a new kind does not compile until every handler covers it. */
    <R> R fold(Cases<R> cases);

    /**
     * One method per kind.
     *
     * @param <R> result type
     */
    interface Cases<R> {
        R startMining(StartMining instruction);

        R stopMining(StopMining instruction);

        R befriend(Befriend instruction);

        R unfriend(Unfriend instruction);

        R ban(Ban instruction);

        R unban(Unban instruction);

        R leave(Leave instruction);

        /** Programs written for earlier versions never give this instruction. */
        default R confirmFirstStart(ConfirmFirstStart instruction) {
            throw new UnsupportedOperationException("confirming a first start");
        }

        /** Programs written for earlier versions never give this instruction. */
        default R confirmTime(ConfirmTime instruction) {
            throw new UnsupportedOperationException("confirming the time");
        }

        /** Programs written for earlier versions never create this kind. */
        default R propose(Propose instruction) {
            throw new UnsupportedOperationException("a change of the rules");
        }

        /** Programs written for earlier versions never give this instruction. */
        default R serveWallets(ServeWallets instruction) {
            throw new UnsupportedOperationException("serving wallets");
        }
    }
}
