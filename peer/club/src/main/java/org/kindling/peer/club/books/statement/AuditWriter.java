package org.kindling.peer.club.books.statement;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;

/**
 * Writes the proof of statements, piece by piece; {@link AuditReader} checks it. Not thread-safe.
 *
 * <p>The file is {@link #MAGIC}, and then one gzip stream of frames: a type byte, a length in four bytes, and the
 * content. See docs/decisions/0046-statements-and-their-proof.md.
 */
public final class AuditWriter {
    /** The most blocks; each takes about 200 bytes of the file, besides its transactions. */
    public static final int BLOCKS_MAX = 1_000_000;

    /** The most accounts and named members together. Their paths are read in one turn of the core. */
    public static final int ACCOUNTS_MAX = 2_000;

    /** The most bytes of frames. */
    static final long BYTES_MAX = 1L << 30;

    static final String MAGIC = "kindling statement proof 1\n";

    /** A {@link LedgerProof}. The first has charter and finality; further ones have paths or namings. */
    static final int PROOF = 'P';

    /** The header of the last block before the period; absent if that is genesis. */
    static final int START = 'S';

    /** The next block, with zero as its parent unless it is the first frame of the chain. */
    static final int BLOCK = 'B';

    private final boolean needsVotes;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final DataOutputStream frames;
    private boolean isLinked;

    public AuditWriter(NetworkSpec spec) {
        this.needsVotes = !spec.voting().staking().voteReward().isZero();
        pending.writeBytes(MAGIC.getBytes(StandardCharsets.US_ASCII));
        try {
            this.frames = new DataOutputStream(new GZIPOutputStream(pending));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The entries of the state that every file proves. */
    static List<Address> totals() {
        return Stream.concat(
                        Stream.of(EntryKind.SUPPLY.at(), EntryKind.DEBTS.at()),
                        IntStream.rangeClosed(0, /* the length, then six words of a key */ 6)
                                .mapToObj(EntryKind.TREASURY::at))
                .toList();
    }

    /**
     * What must be proven of the state for these accounts and members.
     *
     * @throws TooLarge above {@link #ACCOUNTS_MAX}
     */
    public static List<Address> addresses(Set<Address> accounts, Set<PublicKey> named) {
        if (accounts.size() + named.size() > ACCOUNTS_MAX) {
            throw tooLarge(ACCOUNTS_MAX + " accounts and names");
        }
        return Stream.of(
                        totals().stream(),
                        accounts.stream()
                                .sorted()
                                .flatMap(account -> Stream.of(account, EntryKind.DEBT.at(account, 0))),
                        named.stream().sorted().map(EntryKind.RENAMED::at))
                .flatMap(Function.identity())
                .toList();
    }

    /** The refusal of a file with more than this. */
    public static TooLarge tooLarge(String limit) {
        return new TooLarge("the proof would have more than " + limit + "; let the auditor join with a peer of its own"
                + " and run 'kindling statement' there, which needs no proof");
    }

    /** The first part; it may have any number of accounts. */
    public void state(LedgerProof proof) {
        List<AccountPath> paths = proof.accounts();
        frame(
                PROOF,
                ProofCodec.encode(new LedgerProof(
                        proof.charter(), proof.steps(), proof.finality(), proof.header(), List.of(), List.of())));
        for (int from = 0; from < paths.size(); from += LedgerProof.ACCOUNTS_MAX) {
            more(
                    proof.header(),
                    paths.subList(from, Math.min(paths.size(), from + LedgerProof.ACCOUNTS_MAX)),
                    List.of());
        }
    }

    /** A transaction before the period that gave a name, or decides a receipt; oldest first. */
    public void naming(BlockHeader last, Inclusion naming) {
        more(last, List.of(), List.of(naming));
    }

    private void more(BlockHeader last, List<AccountPath> paths, List<Inclusion> namings) {
        frame(
                PROOF,
                ProofCodec.encode(
                        new LedgerProof(Optional.empty(), List.of(), Optional.empty(), last, paths, namings)));
    }

    public void start(BlockHeader before) {
        frame(START, LedgerCodec.encode(before));
        isLinked = true;
    }

    public void block(Block block) {
        BlockHeader header =
                isLinked ? new BlockHeader(block.header().fields().with(to -> to.parent = Hash.ZERO)) : block.header();
        frame(
                BLOCK,
                LedgerCodec.encode(new Block(
                        header,
                        block.transactions().stream()
                                .map(AuditWriter::withoutFailed)
                                .toList(),
                        needsVotes ? block.votes() : BlockVotes.NONE)));
        isLinked = true;
    }

    /** Readers need only the body of a failure, and earlier releases cannot decode more. */
    private static Transaction withoutFailed(Transaction transaction) {
        if (transaction.failed().isEmpty()) {
            return transaction;
        }
        return transaction.approvals().isEmpty()
                ? new Transaction(transaction.body(), transaction.signature())
                : new Transaction(transaction.body(), transaction.approvals());
    }

    private void frame(int type, byte[] content) {
        try {
            frames.writeByte(type);
            frames.writeInt(content.length);
            frames.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (frames.size() > BYTES_MAX) {
            throw tooLarge(BYTES_MAX + " bytes");
        }
    }

    /** Ends the file, and frees the memory of its compression. May be repeated. */
    public void finish() {
        try {
            frames.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The bytes of the file since the last call. */
    public byte[] take() {
        byte[] bytes = pending.toByteArray();
        pending.reset();
        return bytes;
    }
}
