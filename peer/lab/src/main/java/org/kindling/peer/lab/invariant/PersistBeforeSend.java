package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;

/**
 * INV-001: a peer sends nothing in its own name before it is on disk.
 *
 * <p>This covers a transaction submitted to the peer, a block whose reward goes to it, the sequence number of its
 * record, and its votes.
 */
final class PersistBeforeSend implements Invariant {
    private final Map<LabPeer, OwnStatements> statements = new HashMap<>();

    @Override
    public String name() {
        return "INV-001 persist before send";
    }

    @Override
    public void started(LabPeer peer) {
        statements.put(
                peer, new OwnStatements(peer.node(), peer.plan(), peer.disk().storedState(), peer.disk()));
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        OwnStatements own = statements.get(observedStep.peer());
        if (own == null) {
            return Optional.of("makes a step before its start");
        }
        observe(own, observedStep.event());
        for (Action action : observedStep.step().actions()) {
            Optional<String> violation = check(own, action);
            if (violation.isPresent()) {
                return violation.map(what -> what + ", in " + nameOf(action) + " at "
                        + observedStep.event().getClass().getSimpleName());
            }
        }
        return Optional.empty();
    }

    private static String nameOf(Action action) {
        Object subject = action instanceof Action.Send send ? send.message() : action;
        return subject.getClass().getSimpleName();
    }

    private static void observe(OwnStatements own, Event event) {
        if (event instanceof Event.Submitted submitted) {
            own.submitted(submitted.transaction());
        } else if (event instanceof Event.Persisted persisted) {
            own.written(persisted.token());
        } else if (event instanceof Event.MessageReceived received) {
            own.received(transactionsIn(received.message()));
            headersIn(received.message()).forEach(own::received);
            votesIn(received.message()).forEach(own::received);
        }
    }

    private static Optional<String> check(OwnStatements own, Action action) {
        if (action instanceof Action.Persist persist) {
            own.writing(persist.token(), persist.entries());
            return Optional.empty();
        }
        if (action instanceof Action.Send send) {
            return check(own, send.message());
        }
        if (action instanceof Action.AskTracker ask) {
            return own.tooEarly(ask.announce().record());
        }
        if (action instanceof Action.Report report && report.fact() instanceof Fact.SubmissionSettled settled) {
            return settled.verdict().isAccepted() ? own.tooEarly(settled.transaction()) : Optional.empty();
        }
        return Optional.empty();
    }

    private static Optional<String> check(OwnStatements own, Message message) {
        return switch (MessageKind.of(message)) {
            case HELLO -> {
                Message.Hello hello = (Message.Hello) message;
                yield own.tooEarly(hello.self())
                        .or(() -> own.tooEarly(hello.tip().block()));
            }
            case PEERS -> first(((Message.Peers) message).records(), own::tooEarly);
            case I_HAVE -> first(((Message.IHave) message).ids(), own::tooEarly);
            case GET_HEADERS -> first(((Message.GetHeaders) message).locator(), own::tooEarly);
            case COMPACT_BLOCK -> own.tooEarly(((Message.CompactBlock) message).header());
            case VOTES -> first(((Message.Votes) message).votes(), own::tooEarly);
            case FINAL -> first(((Message.Final) message).certificate().votes(), own::tooEarlyInCertificate);
            case HEADERS -> first(((Message.Headers) message).headers(), own::tooEarly);
            case FULL_BLOCK ->
                own.tooEarly(((Message.FullBlock) message).block().header());
            case TRANSACTIONS, BLOCK_TRANSACTIONS ->
                first(transactionsIn(message), transaction -> own.tooEarly(transaction.id()));
            case KNOCK,
                    CARRIES,
                    WALLET_URL,
                    DISTANCES,
                    FILES,
                    NEIGHBOURS,
                    INTRODUCE,
                    PROPOSAL,
                    SNAPSHOT,
                    GOODBYE,
                    PING,
                    PONG,
                    GET_SPEC,
                    SPEC,
                    GET_PEERS,
                    RECEIPT -> Optional.empty();
            case GRAFT, PRUNE, SHORT_GOSSIP, UNKNOWN -> Optional.empty();
            case I_WANT, I_DONT_WANT, GET_BLOCKS, GET_BLOCK_TRANSACTIONS, NOT_FOUND -> Optional.empty();
        };
    }

    private static List<Transaction> transactionsIn(@Nullable Message message) {
        if (message instanceof Message.Transactions transactions) {
            return transactions.transactions();
        }
        if (message instanceof Message.BlockTransactions transactions) {
            return transactions.transactions();
        }
        return message instanceof Message.FullBlock full ? full.block().transactions() : List.of();
    }

    static List<BlockHeader> headersIn(@Nullable Message message) {
        if (message instanceof Message.Headers headers) {
            return headers.headers();
        }
        if (message instanceof Message.CompactBlock compact) {
            return List.of(compact.header());
        }
        return message instanceof Message.FullBlock full ? List.of(full.block().header()) : List.of();
    }

    private static List<Vote> votesIn(@Nullable Message message) {
        if (message instanceof Message.Votes votes) {
            return votes.votes();
        }
        if (message instanceof Message.Final certified) {
            return certified.certificate().votes();
        }
        if (message instanceof Message.CompactBlock compact) {
            return compact.votes().cast();
        }
        return message instanceof Message.FullBlock full ? full.block().votes().cast() : List.of();
    }

    private static <T> Optional<String> first(List<T> items, Function<T, Optional<String>> check) {
        for (T item : items) {
            Optional<String> violation = check.apply(item);
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }
}
