package org.kindling.peer.core.voting;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

/**
 * Shows a conflict to a peer of the other side that this side has removed, and that gets no other blocks.
 *
 * <p>It gets the blocks from the parting up to the first that is proven final. Rationale: it would otherwise go on
 * without a warning, and it cannot believe a mere statement.
 */
public final class ConflictEvidence {
    /** Blocks after the parting in which the first final one is sought. */
    private static final int BLOCKS_MAX = 8_192;

    /** The votes of one checkpoint may be spread over so many further blocks. */
    private static final int LATE_BLOCKS = 1;

    private final Chain chain;
    private final Finality finality;
    private final Sessions sessions;
    private final Outbox out;
    private final VotingRules rules;
    private long lastHeight;

    /** Of the first final block. Rationale: after a restart, a peer that has the evidence does not apply it again. */
    private Optional<Certificate> certificate = Optional.empty();

    public ConflictEvidence(NetworkSpec spec, Chain chain, Finality finality, Sessions sessions, Outbox out) {
        this.chain = chain;
        this.finality = finality;
        this.sessions = sessions;
        this.out = out;
        this.rules = VotingRules.of(spec);
    }

    /** Whether the tip of this link is on the other side of a proven conflict. */
    public boolean isOwedTo(LinkId link) {
        return finality.conflict()
                .flatMap(theirs -> sessions.find(link)
                        .filter(session ->
                                chain.isSameBranch(theirs.block(), session.tip().block())))
                .isPresent();
    }

    /** Whether this message contains nothing but evidence. */
    public boolean covers(Message message) {
        return message instanceof Message.Final
                || message instanceof Message.Headers headers
                        && headers.headers().stream().allMatch(this::isEvidence)
                || message instanceof Message.FullBlock full
                        && isEvidence(full.block().header());
    }

    /** Answers a request for headers or blocks, as far as they are evidence. */
    public void answer(LinkId link, Message request, long nowMillis) {
        if (request instanceof Message.GetHeaders get) {
            List<Hash> locator = Stream.concat(
                            get.locator().stream()
                                    .filter(id -> chain.header(id)
                                            .filter(this::isEvidence)
                                            .isPresent()),
                            chain.headerAt(parting()).map(BlockHeader::id).stream())
                    .toList();
            List<BlockHeader> headers = chain.headersAfter(locator, Message.HEADERS_MAX).stream()
                    .takeWhile(this::isEvidence)
                    .toList();
            out.send(link, new Message.Headers(headers));
            certificate.filter(any -> headers.isEmpty()).ifPresent(first -> out.send(link, new Message.Final(first)));
        } else if (request instanceof Message.GetBlocks get) {
            get.ids().stream()
                    .distinct()
                    .flatMap(id -> chain.blockToSend(id).stream())
                    .filter(block ->
                            isEvidence(block.header()) && sessions.allowsResponse(link, block.sizeBytes(), nowMillis))
                    .forEach(block -> out.send(link, new Message.FullBlock(block)));
        }
    }

    /**
     * Sends the first certificate after the parting to a member of the other side. Rationale: it cannot judge the
     * latest one if that is for a block in the future.
     */
    public void remind(LinkId link) {
        if (isOwedTo(link) && areVotesInBlocks()) {
            locate();
            certificate.ifPresent(first -> out.send(link, new Message.Final(first)));
        }
    }

    /** Rationale: the search for them runs only once. */
    private boolean areVotesInBlocks() {
        return chain.header(chain.votesInBlocks().finalised().block())
                .filter(last -> last.height().isAbove(parting()))
                .isPresent();
    }

    private Height parting() {
        return finality.view().agreedHeight();
    }

    private boolean isEvidence(BlockHeader header) {
        locate();
        return header.height().isAbove(parting()) && header.height().value() <= lastHeight;
    }

    private void locate() {
        if (lastHeight == 0) {
            long first = parting().value() + 1;
            lastHeight = LongStream.range(first, first + BLOCKS_MAX)
                            .filter(height -> madeFinalIn(height).isPresent())
                            .findFirst()
                            .orElse(first)
                    + LATE_BLOCKS;
            certificate = madeFinalIn(lastHeight - LATE_BLOCKS)
                    .flatMap(last -> CertificateInBlocks.of(last, chain, rules))
                    .filter(Certificate::fitsAMessage);
        }
    }

    private Optional<Checkpoint> madeFinalIn(long height) {
        return chain.headerAt(Height.of(height)).flatMap(header -> chain.block(header.id())).stream()
                .flatMap(block -> block.votes().cast().stream())
                .filter(vote -> rules.makesFinal(vote.content())
                        && chain.header(vote.source().block())
                                .filter(source -> source.height().isAbove(parting()))
                                .isPresent())
                .map(Vote::source)
                .findFirst();
    }
}
