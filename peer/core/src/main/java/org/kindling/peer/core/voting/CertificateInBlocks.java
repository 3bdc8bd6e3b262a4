package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Vote;

/**
 * Assembles the certificate of a final checkpoint from the votes in the blocks that follow it.
 *
 * <p>Rationale: an imported ledger has no certificate, and without one its peer cannot show a conflict to its links.
 * A peer with a wrong clock learns of finality from blocks alone, so its stored certificate proves only an old state.
 */
final class CertificateInBlocks {
    private static final int BLOCKS_MAX = 64;

    private CertificateInBlocks() {}

    /** Empty if the best chain lacks the votes. */
    static Optional<Certificate> of(Checkpoint last, Chain chain, VotingRules rules) {
        Map<Vote.Content, List<Vote>> cast = new LinkedHashMap<>();
        chain.header(last.block()).stream()
                .flatMap(header -> Stream.iterate(header.height().next(), Height::next))
                .limit(BLOCKS_MAX)
                .flatMap(height -> chain.headerAt(height).map(BlockHeader::id).flatMap(chain::block).stream())
                .map(Block::votes)
                .flatMap(votes -> votes.cast().stream())
                .filter(vote -> vote.source().equals(last) && rules.makesFinal(vote.content()))
                .forEach(vote -> cast.computeIfAbsent(vote.content(), first -> new ArrayList<>())
                        .add(vote));
        return cast.entrySet().stream()
                .flatMap(link -> electorateOf(link.getKey().target().block(), chain)
                        .filter(voters -> voters.isSupermajority(
                                link.getValue().stream().map(Vote::validator).toList()))
                        .map(voters -> Certificate.of(link.getKey(), voters, link.getValue()))
                        .stream())
                .findFirst();
    }

    /** After a long stall the state of that block is not in memory, but the head has the same validators. */
    private static Optional<Electorate> electorateOf(Hash block, Chain chain) {
        BranchFinality votes = chain.checkpoints().votesAt(block).orElseGet(chain::votesInBlocks);
        return chain.header(block)
                .filter(header ->
                        header.ballot().electorate().equals(votes.voters().root()))
                .map(header -> votes.voters());
    }
}
