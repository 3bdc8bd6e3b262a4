package org.kindling.cli.transaction;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.files.TextFile;
import org.kindling.peer.shell.PeerNode;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file beside the spec of a fork with the transactions that bring what it inherits: one a line, in Base64. A peer
 * that is started with that directory submits them, a few at a time, until all are in blocks.
 */
public final class InheritanceFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InheritanceFile.class);
    private static final String NAME = "inheritance.txs";

    /** About two blocks. */
    private static final int WAITING_MAX = 24;

    /** A small heap lowers it. */
    private static final int BYTES_MAX = 1 << 30;

    private static final long LOOK_MILLIS = 200;

    private final List<Transaction> parts;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long reported = -1;

    private InheritanceFile(List<Transaction> parts) {
        this.parts = parts;
    }

    public static void write(Path directory, List<Transaction> parts) {
        String text = parts.stream()
                .map(part -> SubmitRequest.of(part).transaction() + "\n")
                .collect(Collectors.joining());
        NewFile.write(directory.resolve(NAME), text.getBytes(StandardCharsets.US_ASCII), NewFile.PRIVATE);
    }

    /** @param network the value of {@code --network}; there is nothing to submit unless the file is beside its spec */
    public static InheritanceFile read(@Nullable Path network) {
        Path file = network == null
                ? null
                : Files.isDirectory(network) ? network.resolve(NAME) : network.resolveSibling(NAME);
        List<Transaction> parts = new ArrayList<>();
        if (file != null && Files.isRegularFile(file)) {
            try {
                for (String line : TextFile.read(file, BYTES_MAX).strip().split("\\s+", -1)) {
                    parts.add(LedgerReader.transaction(Base64.getDecoder().decode(line)));
                }
            } catch (TextFile.NotText e) {
                throw new CommandFailed(ExitCode.FAILED, "'" + file + "' cannot be read: " + e.getMessage(), e);
            } catch (IOException | MalformedException | IllegalArgumentException e) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "line " + (parts.size() + 1) + " of '" + file + "' cannot be read; copy the file again from the"
                                + " machine that ran 'kindling network fork'",
                        e);
            }
        }
        return new InheritanceFile(parts);
    }

    /** Goes on until it is closed, because a reorganisation or a lost disk may undo a part. */
    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    public void submitTo(PeerNode peer) {
        if (!parts.isEmpty()) {
            timer.scheduleWithFixedDelay(() -> submitNext(peer), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void submitNext(PeerNode peer) {
        Address executor = parts.get(0).sender();
        peer.ask(view -> {
                    long included = view.account(executor).nonce();
                    report(included);
                    int end = (int) Math.min(parts.size(), included + WAITING_MAX);
                    return parts.subList((int) Math.min(end, view.nextNonce(executor)), end);
                })
                .onSuccess(next -> next.forEach(peer::submit));
    }

    private void report(long included) {
        if (included != reported && (reported >= 0 || included < parts.size())) {
            LOG.info("the fork has {} of the {} parts of its inheritance", included, parts.size());
        }
        reported = included;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
