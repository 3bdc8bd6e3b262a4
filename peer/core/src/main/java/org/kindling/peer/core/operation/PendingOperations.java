package org.kindling.peer.core.operation;

import java.util.Optional;
import java.util.TreeMap;
import org.kindling.peer.boundary.Token;

/** Pending operations by the token of the result they wait for. */
public final class PendingOperations {
    private final TreeMap<Token, PendingOperation.Check> checks = new TreeMap<>();
    private final TreeMap<Token, PendingOperation.Write> writes = new TreeMap<>();

    public void expect(Token token, PendingOperation.Check check) {
        checks.put(token, check);
    }

    public void expect(Token token, PendingOperation.Write write) {
        writes.put(token, write);
    }

    public boolean logsSubmissions(Token token) {
        return writes.get(token) instanceof PendingOperation.LogSubmissions;
    }

    public Optional<PendingOperation.Check> takeCheck(Token token) {
        return Optional.ofNullable(checks.remove(token));
    }

    public Optional<PendingOperation.Write> takeWrite(Token token) {
        return Optional.ofNullable(writes.remove(token));
    }
}
