package org.kindling.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.api.ApiRoute;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.status.InstructionRequest;
import org.kindling.api.status.StatusAnswer;
import org.kindling.client.http.EventReader;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.ServerKind;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/**
 * The API of one peer: a method for each common route, and {@link #call(Target)} for all of {@link PeerRoutes}. It
 * signs nothing and repeats no change. Creating one sends no request.
 */
public final class PeerClient extends RouteClient {
    private PeerClient(String url, String token, ServerKind kind) {
        super(url, token, kind);
    }

    private PeerClient(Locator locator, boolean waitsForLedger) {
        super(locator, ServerKind.PEER, waitsForLedger);
    }

    /** A client that only reads. */
    public static PeerClient of(String url) {
        return of(url, "");
    }

    /**
     * @param url such as {@code http://127.0.0.1:8080}
     * @param token the content of {@code api.token} in the peer's data directory
     */
    public static PeerClient of(String url, String token) {
        return new PeerClient(url, token, ServerKind.PEER);
    }

    /**
     * The public listener of a peer. Unlike the token of an API, a session also passes a proxy over plain HTTP.
     *
     * @param session the token from the sign-in; empty before it
     */
    public static PeerClient ofWalletListener(String url, String session) {
        return new PeerClient(url, session, ServerKind.WALLET_LISTENER);
    }

    /** The peer with this data directory, also after it has restarted on another port. */
    public static PeerClient of(Path dataDirectory) {
        return of(new PeerDirectory(dataDirectory).locator());
    }

    /** A peer that the application finds itself. */
    public static PeerClient of(Locator locator) {
        return new PeerClient(locator, /* waitsForLedger= */ true);
    }

    /** As {@link #of(Locator)}, but does not wait for a peer that lacks its ledger, as suits a diagnosis. */
    public static PeerClient forDiagnosis(Locator locator) {
        return new PeerClient(locator, /* waitsForLedger= */ false);
    }

    public StatusAnswer status() throws IOException {
        return call(PeerRoutes.STATUS.at());
    }

    /** Calls {@link PeerRoutes#PROOF}; asks for evidence and tells the time, unless the peer is too old for that. */
    public byte[] proof(ApiRoute.Target<Void, byte[]> target) throws IOException {
        try {
            return call(target.with("with", "evidence,books").with("time", System.currentTimeMillis()));
        } catch (ProblemException refused) {
            if (refused.status() != 400) {
                throw refused;
            }
            return call(target);
        }
    }

    public NetworkAnswer network() throws IOException {
        return call(PeerRoutes.NETWORK.at());
    }

    public HeadAnswer head() throws IOException {
        return call(PeerRoutes.HEAD.at());
    }

    public FinalitySummary finality() throws IOException {
        return call(PeerRoutes.FINALITY.at().with("count", 1)).summary();
    }

    /** The links of the peer. */
    public PeersAnswer peers() throws IOException {
        return call(PeerRoutes.PEERS.at());
    }

    /** The block at this height of the best chain. */
    public Optional<BlockAnswer> block(long height) throws IOException {
        return find(PeerRoutes.BLOCK.at(Long.toString(height)));
    }

    public Optional<BlockAnswer> block(Hash id) throws IOException {
        return find(PeerRoutes.BLOCK.at(id.hex()));
    }

    /** Empty if the peer does not know it. */
    public Optional<TransactionAnswer> transaction(Hash id) throws IOException {
        return about(id, find(PeerRoutes.TRANSACTION.at(id.hex())));
    }

    private static Optional<TransactionAnswer> about(Hash id, Optional<TransactionAnswer> answer)
            throws UnreachableException {
        if (answer.isPresent() && !answer.get().id().equals(id)) {
            throw new UnreachableException("the peer answers for another transaction", /* isUnsent= */ false, null);
        }
        return answer;
    }

    /**
     * As {@link #transaction(Hash)}, but if the target is finality, the peer answers at the moment of it, or after two
     * seconds. Peers of earlier releases answer at once.
     */
    public Optional<TransactionAnswer> transaction(Hash id, WaitTarget target) throws IOException {
        if (target instanceof WaitTarget.Final) {
            try {
                return about(id, find(PeerRoutes.TRANSACTION.at(id.hex()).with("wait", "final")));
            } catch (ProblemException refused) {
                if (refused.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw refused;
                }
            }
        }
        return transaction(id);
    }

    /** @param address in bech32m, such as {@code kd1…} */
    public AccountAnswer account(String address) throws IOException {
        return call(PeerRoutes.ACCOUNT.at(address));
    }

    /** As {@link #account(String)}; asks for the address prefix of the network first. */
    public AccountAnswer account(Address address) throws IOException {
        return account(address.text(network().addressPrefix()));
    }

    /** Submits a transaction once; when this returns, it is on the peer's disk and being sent. */
    public SubmitAnswer submit(Transaction transaction) throws IOException {
        return call(PeerRoutes.SUBMIT.at(), SubmitRequest.of(transaction));
    }

    /** As {@link #submit}, for at most {@link SubmitAllRequest#TRANSACTIONS_MAX}; the results have their order. */
    public List<SubmitResult> submitAll(List<Transaction> transactions) throws IOException {
        SubmitAllRequest request = new SubmitAllRequest(
                transactions.stream().map(SubmitRequest::of).toList());
        return call(PeerRoutes.SUBMIT_ALL.at(), request).results();
    }

    /** Starts or stops the production of blocks. */
    public void produceBlocks(boolean isOn) throws IOException {
        instruct(isOn ? "mine" : "stop-mining", Optional.empty());
    }

    /** Dials {@code host:port} now, and again whenever the link ends. */
    public void addPeer(String endpoint) throws IOException {
        instruct("befriend", Optional.of(endpoint));
    }

    /** Undoes {@link #addPeer}. */
    public void removePeer(String endpoint) throws IOException {
        instruct("unfriend", Optional.of(endpoint));
    }

    /** Rationale: peers of all releases have this route. */
    private void instruct(String name, Optional<String> endpoint) throws IOException {
        call(PeerRoutes.INSTRUCT.at(name), new InstructionRequest(endpoint));
    }

    /**
     * Reads events in this thread until the listener returns true, and fails if the connection ends before.
     *
     * @param names such as {@code accepted-block}; none means all
     */
    public void listen(List<String> names, Predicate<PeerEvent> hasEnough) throws IOException {
        try (EventReader<PeerEvent> events = events(names)) {
            while (poll(events, names).filter(hasEnough).isEmpty()) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while waiting for events");
                }
            }
        }
    }

    EventReader<PeerEvent> events(List<String> names) throws IOException {
        Target<Void, PeerEvent> all = PeerRoutes.EVENTS.at();
        return stream(names.isEmpty() ? all : all.with("event", String.join(",", names)));
    }

    /** Filters again, because peers of the first release send all events. */
    static Optional<PeerEvent> poll(EventReader<PeerEvent> events, List<String> names) throws IOException {
        return events.poll().filter(event -> names.isEmpty() || names.contains(event.verb()));
    }
}
