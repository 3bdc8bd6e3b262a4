package org.kindling.peer.club.books.statement;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.ProofRefused.Reason;
import org.kindling.protocol.proof.Trust;

/** Checks a file of {@link AuditWriter} while it reads it. Nothing in the file is trusted. */
public final class AuditReader {
    /** An account has two paths. */
    private static final int PATHS_MAX = 2 * AuditWriter.ACCOUNTS_MAX + LedgerProof.ACCOUNTS_MAX;

    private final DataInputStream frames;
    private final Map<Address, Account> proven = new HashMap<>();
    private final Set<Long> namings = new HashSet<>();
    private long bytes;
    private int type;

    /**
     * What a file has proven.
     *
     * @param startMillis it has all blocks after this time
     * @param accounts those whose balance it has
     * @param isComplete whether no other account has a balance or a debt; the state tells that only in a network with
     *     members and version 3 of the rules
     */
    public record Audit(Charter charter, Daybook daybook, long startMillis, Set<Address> accounts, boolean isComplete) {
        /** Empty unless the file has all that this statement needs. */
        public Optional<StatementAnswer> statement(StatementQuery query, long asOfMillis) {
            return statement(query, asOfMillis, asOfMillis);
        }

        /** @param bankMillis later bookings do not count on the bank's date */
        public Optional<StatementAnswer> statement(StatementQuery query, long asOfMillis, long bankMillis) {
            String prefix = charter.rules().addressPrefix();
            boolean isKnown = query.account().stream()
                    .allMatch(asked -> accounts.stream()
                            .anyMatch(account -> account.text(prefix).equals(asked)));
            return isKnown && query.beginMillis() > startMillis && asOfMillis <= daybook.timeMillis()
                    ? Optional.of(daybook.statement(query, asOfMillis, Daybook.Page.ALL, bankMillis))
                    : Optional.empty();
        }
    }

    private AuditReader(InputStream content) {
        this.frames = new DataInputStream(new BufferedInputStream(content));
    }

    /** Reads the first bytes, and tells whether they are those of such a file. */
    public static boolean begins(InputStream file) throws IOException {
        byte[] magic = AuditWriter.MAGIC.getBytes(StandardCharsets.US_ASCII);
        return Arrays.equals(file.readNBytes(magic.length), magic);
    }

    /**
     * @param cutMillis the time at which a provisional statement ends
     * @throws IOException also if the compression is damaged, or the file ends early
     */
    public static Audit read(InputStream file, Hash fingerprint, long cutMillis)
            throws IOException, MalformedException, ProofRefused {
        if (!begins(file)) {
            throw new MalformedException(Fault.UNREADABLE, "it is no proof of statements");
        }
        try (InputStream content = new GZIPInputStream(file)) {
            return frames(content, fingerprint, cutMillis);
        }
    }

    /** The same without the compression. */
    static Audit frames(InputStream content, Hash fingerprint, long cutMillis)
            throws IOException, MalformedException, ProofRefused {
        try {
            return new AuditReader(content).audit(fingerprint, cutMillis);
        } catch (IllegalArgumentException | ArithmeticException | TooLarge e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, String.valueOf(e.getMessage()), e);
        }
    }

    private Audit audit(Hash fingerprint, long cutMillis) throws IOException, MalformedException, ProofRefused {
        type = frames.read();
        LedgerProof first = ProofCodec.decode(next(AuditWriter.PROOF));
        Trust.Proven trusted = Trust.inFounders(fingerprint, first).verify(first, SignatureRule.best());
        require(trusted.isFinal(), Reason.INCOMPLETE);
        Charter charter = trusted.next().charter();
        BlockHeader last = trusted.header();
        Bookkeeper keeper = new Bookkeeper(charter.rules(), cutMillis);
        List<Inclusion> given = paths(last);
        Optional<BlockHeader> start =
                type == AuditWriter.START ? Optional.of(LedgerReader.header(next(type))) : Optional.empty();
        for (Inclusion naming : given) {
            keeper.remember(naming.body(), naming.header(), naming.index());
            namings.add(EntryKind.mark(naming.body().id()));
        }
        chain(charter.rules(), keeper, start, last);

        StateView state = address -> proven.getOrDefault(address, Account.EMPTY);
        require(
                proven.keySet().containsAll(AuditWriter.totals())
                        && proven.keySet().containsAll(keeper.balances().keySet()),
                Reason.INCOMPLETE);
        for (PublicKey member : keeper.names().keys()) {
            Account renamed = proven.get(EntryKind.RENAMED.at(member));
            require(renamed != null && (renamed.nonce() == 0 || namings.contains(renamed.nonce())), Reason.INCOMPLETE);
        }
        return new Audit(
                charter,
                keeper.daybook(
                        Bookkeeper.balancesIn(charter.rules(), state, proven.keySet())
                                .orElseThrow(() -> new ProofRefused(Reason.INCOMPLETE)),
                        state.treasury().map(Address::of),
                        last.timeMillis()),
                start.map(BlockHeader::timeMillis).orElse(Long.MIN_VALUE),
                Set.copyOf(proven.keySet()),
                state.supply() > 0);
    }

    /** Reads the paths of accounts, and returns the earlier transactions about names and receipts, oldest first. */
    private List<Inclusion> paths(BlockHeader last) throws IOException, MalformedException, ProofRefused {
        Map<Hash, Inclusion> given = new HashMap<>();
        while (type == AuditWriter.PROOF) {
            LedgerProof more = ProofCodec.decode(next(type));
            for (AccountPath path : more.accounts()) {
                proven.put(
                        path.address(),
                        path.verify(last.stateRoot()).orElseThrow(() -> new ProofRefused(Reason.FORGED)));
            }
            for (Inclusion naming : more.transactions()) {
                require(
                        naming.isBelow(last)
                                && (Bookkeeper.givesNames(naming.body())
                                        || !PledgeNames.opened(naming.body()).isEmpty()
                                        || PledgeNames.adjustsDebt(naming.body())
                                        || ReceiptLog.concerns(naming.body())),
                        Reason.FORGED);
                given.put(naming.body().id(), naming);
            }
            Check.argument(proven.size() <= PATHS_MAX, "it has more than %s accounts", AuditWriter.ACCOUNTS_MAX);
        }
        return given.values().stream()
                .sorted(Comparator.comparing(
                                (Inclusion naming) -> naming.header().height())
                        .thenComparingInt(Inclusion::index))
                .toList();
    }

    /** The blocks count only once their hashes have led to the final one. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private void chain(NetworkSpec spec, Bookkeeper keeper, Optional<BlockHeader> start, BlockHeader last)
            throws IOException, MalformedException, ProofRefused {
        boolean needsVotes = !spec.voting().staking().voteReward().isZero();
        Optional<BlockHeader> previous = start;
        for (int blocks = 1; type >= 0; blocks++) {
            Check.argument(blocks <= AuditWriter.BLOCKS_MAX, "it has more than %s blocks", AuditWriter.BLOCKS_MAX);
            Block sent = LedgerReader.block(next(AuditWriter.BLOCK));
            Hash parent = previous.map(BlockHeader::id).orElse(sent.header().parent());
            BlockHeader header = new BlockHeader(sent.header().fields().with(to -> to.parent = parent));
            require(
                    (previous.isPresent() || header.height().value() == 1)
                            && sent.transactions().size() == header.transactionCount()
                            && sent.hasTransactionRoot()
                            && (!needsVotes
                                    || sent.votes()
                                            .root()
                                            .equals(header.ballot().votes())),
                    Reason.FORGED);
            keeper.add(new Block(header, sent.transactions(), sent.votes()));
            sent.transactions().stream()
                    .filter(transaction -> Bookkeeper.givesNames(transaction.body()))
                    .forEach(naming -> namings.add(EntryKind.mark(naming.id())));
            previous = Optional.of(header);
        }
        require(previous.map(last::equals).orElse(last.height().isGenesis()), Reason.FORGED);
    }

    /** The content of the present frame; {@link #type} is then that of the following one, or -1. */
    private byte[] next(int expected) throws IOException {
        Check.argument(type == expected, "it has no frame of the type %s where one must be", (char) expected);
        int length = frames.readInt();
        Check.argument(length >= 0 && length <= ProofCodec.BYTES_MAX, "it has a frame of %s bytes", length);
        bytes += length;
        Check.argument(bytes <= AuditWriter.BYTES_MAX, "it has more than %s bytes", AuditWriter.BYTES_MAX);
        byte[] content = frames.readNBytes(length);
        if (content.length < length) {
            throw new EOFException("it ends early");
        }
        type = frames.read();
        return content;
    }

    private static void require(boolean holds, Reason reason) throws ProofRefused {
        if (!holds) {
            throw new ProofRefused(reason);
        }
    }
}
