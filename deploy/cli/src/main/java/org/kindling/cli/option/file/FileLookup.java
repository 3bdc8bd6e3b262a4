package org.kindling.cli.option.file;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;

/** What commands about transactions add about files. A peer that cannot tell about files counts as having none. */
public record FileLookup(PeerOption peer) {

    /** Whether the ledger has ever listed a file. */
    public boolean hasFiles() {
        return !ask(PeerRoutes.FILES.at().with("state", "all").with("count", 1)).isEmpty();
    }

    /** The receipts of these payments and requests that are not removed. */
    public List<FileAnswer> attachedTo(List<Hash> ids) {
        List<String> distinct = ids.stream().distinct().map(Hash::hex).toList();
        List<FileAnswer> found = new ArrayList<>();
        for (int from = 0; from < distinct.size(); from += FilesAnswer.IDS_MAX) {
            List<String> part = distinct.subList(from, Math.min(distinct.size(), from + FilesAnswer.IDS_MAX));
            found.addAll(ask(PeerRoutes.FILES
                    .at()
                    .with("attachedTo", String.join(",", part))
                    .with("count", FilesAnswer.COUNT_MAX)));
        }
        return found;
    }

    /** The oldest file with this SHA-256, in any state. */
    public Optional<FileAnswer> withSha256(Hash sha256) {
        return first("sha256", sha256);
    }

    /** The file whose id begins with these hex digits, if it is the only one; in any state. */
    public Optional<FileAnswer> withId(String digits) {
        if (LedgerArguments.isHash(digits)) {
            return first("ids", LedgerArguments.transactionId(digits));
        }
        List<FileAnswer> found = new ArrayList<>();
        ApiRoute.Target<Void, FilesAnswer> all =
                PeerRoutes.FILES.at().with("state", "all").with("count", FilesAnswer.COUNT_MAX);
        for (List<FileAnswer> page = ask(all); !page.isEmpty(); ) {
            page.stream()
                    .filter(file -> file.id().hex().startsWith(digits.toLowerCase(Locale.ROOT)))
                    .forEach(found::add);
            page = page.size() < FilesAnswer.COUNT_MAX
                    ? List.of()
                    : ask(all.with("after", page.getLast().id().hex()));
        }
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private Optional<FileAnswer> first(String parameter, Hash value) {
        return ask(PeerRoutes.FILES.at().with("state", "all").with(parameter, value.hex())).stream()
                .findFirst();
    }

    private List<FileAnswer> ask(ApiRoute.Target<Void, FilesAnswer> target) {
        return peer.query(client -> {
            try {
                return client.call(target).files();
            } catch (ProblemException tooOldOrIndexing) {
                return List.of();
            }
        });
    }

    /** Empty unless the transaction is a record of files. */
    public static Optional<FileRecord> record(TransactionSummary transaction) {
        return transaction.payload() instanceof PayloadSummary.Inscription stored
                ? FileRecord.decode(Bytes.wrap(HexFormat.of().parseHex(stored.recordHex())))
                : Optional.empty();
    }
}
