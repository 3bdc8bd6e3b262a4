package org.kindling.cli.file;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.file.FileQuery;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Narrows a list of files to the documents, or to the receipts of one payment or request. */
final class KindOption {
    @Mixin
    private AttachmentOption attachment;

    @Option(names = "--documents", description = "Only files that are attached to no payment and no request.")
    private boolean areOnlyDocuments;

    boolean namesReceipts() {
        return attachment.isGiven();
    }

    /** Asks the peer once, for all queries. */
    UnaryOperator<FileQuery> narrowing(PeerOption peer) {
        if (areOnlyDocuments && attachment.isGiven()) {
            throw new CommandFailed(ExitCode.USAGE, "--documents leaves out all receipts; name only one of the two");
        }
        Optional<Hash> id = attachment.resolve(peer);
        return query -> areOnlyDocuments
                ? query.documents()
                : id.map(known -> query.attachedTo(List.of(known))).orElse(query);
    }
}
