package org.kindling.peer.shell.disk.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;

/**
 * Encodes the dropped transactions in ASCII, one in each line: id in hex, fault, nonce and expiry, with spaces between.
 * A contested one also has its sender, in hex.
 *
 * <p>Rationale for a file of its own: earlier releases refuse an own log with a new kind of entry.
 */
final class DroppedFile {
    private static final Map<String, Fault> FAULTS =
            Arrays.stream(Fault.values()).collect(Collectors.toUnmodifiableMap(Fault::slug, Function.identity()));

    private DroppedFile() {}

    static byte[] encode(List<DroppedTransaction> dropped) {
        StringBuilder text = new StringBuilder();
        for (DroppedTransaction transaction : dropped) {
            DropReason reason = transaction.reason();
            text.append(transaction.id().hex() + " " + reason.fault().slug() + " " + reason.nonce() + " "
                    + reason.expiry().value()
                    + reason.contested()
                            .map(sender -> " " + sender.bytes().hex())
                            .orElse("") + "\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    static List<DroppedTransaction> decode(byte[] content) throws MalformedException {
        List<DroppedTransaction> dropped = new ArrayList<>();
        for (String line :
                new String(content, StandardCharsets.US_ASCII).lines().toList()) {
            String[] words = line.split(" ", -1);
            Fault fault = words.length == 4 || words.length == 5 ? FAULTS.get(words[1]) : null;
            if (fault == null) {
                throw new MalformedException(
                        Fault.UNREADABLE, "line " + (dropped.size() + 1) + " names no known fault");
            }
            try {
                dropped.add(new DroppedTransaction(
                        Hash.fromHex(words[0]),
                        new DropReason(
                                fault,
                                Long.parseLong(words[2]),
                                Height.of(Long.parseLong(words[3])),
                                Arrays.stream(words)
                                        .skip(4)
                                        .findFirst()
                                        .map(Bytes::fromHex)
                                        .map(Address::new))));
            } catch (IllegalArgumentException e) {
                throw new MalformedException(
                        Fault.OUT_OF_RANGE, "line " + (dropped.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        return dropped;
    }
}
