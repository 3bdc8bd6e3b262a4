package org.kindling.cli.option.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.wallet.NotarisationsAnswer;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileHash;
import org.kindling.protocol.crypto.Hash;

/** Names a transaction by its id, or that which has notarised or added a file, by the file, its hash or its id. */
public final class TransactionArgument {
    public static final String LABEL = "ID|FILE|HASH";
    public static final String DESCRIPTION =
            "Transaction id; or a file, its SHA-256 or its id: then the first transaction that notarises or adds it.";

    /** A pipe or a device may never end. */
    private static final long STREAM_BYTES_MAX = 256 << 20;

    private TransactionArgument() {}

    /** The id of the transaction. */
    public static Hash resolve(String text, PeerOption peer) {
        boolean isHex = text.matches("[0-9a-fA-F]{64}");
        if (!isHex && !Files.isRegularFile(Path.of(text))) {
            return Optional.of(text)
                    .filter(digits -> digits.matches("[0-9a-fA-F]{8,63}"))
                    .flatMap(new FileLookup(peer)::withId)
                    .map(FileAnswer::transaction)
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.USAGE,
                            "'" + text + "' is not a transaction id (64 hex digits), nor a file or its id"));
        }
        Hash hash = isHex ? LedgerArguments.transactionId(text) : hashOf(Path.of(text));
        if (isHex && peer.query(client -> client.transaction(hash)).isPresent()) {
            return hash;
        }
        // An id is looked up by every release, so its own refusal is the true one.
        Target<Void, NotarisationsAnswer> search = PeerRoutes.NOTARISATIONS.at(hash.hex());
        return peer.query(client -> isHex ? client.find(search) : Optional.of(client.call(search)))
                .flatMap(found -> found.transactions().stream().findFirst())
                .map(TransactionAnswer::id)
                .or(() -> Optional.of(text)
                        .filter(any -> isHex)
                        .flatMap(new FileLookup(peer)::withId)
                        .or(() -> new FileLookup(peer).withSha256(hash))
                        .map(FileAnswer::transaction))
                .or(() -> Optional.of(hash).filter(any -> isHex))
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "no block notarises '" + text + "' as it is now (SHA-256 " + hash.hex()
                                        + "), or lists it as a file; to notarise it: kindling wallet send WALLET --notarize "
                                        + ShellWord.of(Path.of(text)))
                        .because("not-notarised"));
    }

    /** The SHA-256 of a file that the user has named. */
    public static Hash hashOf(Path file) {
        try {
            return FileHash.sha256(file, Files.isRegularFile(file) ? Long.MAX_VALUE : STREAM_BYTES_MAX);
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        }
    }
}
