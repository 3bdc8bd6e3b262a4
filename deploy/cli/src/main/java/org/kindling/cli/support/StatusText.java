package org.kindling.cli.support;

import java.util.Optional;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.status.OwnMembership;
import org.kindling.api.status.StatusAnswer;
import org.kindling.protocol.Slug;

/** Describes the assurance of a block or a transaction in words, from the fields that the API of a peer reports. */
public final class StatusText {
    private static final int PERCENT = 100;

    private StatusText() {}

    /** Status of a transaction that was not dropped. */
    public static String ofTransaction(TransactionAnswer transaction) {
        return Slug.of(transaction.status())
                + transaction
                        .inclusion()
                        .map(block -> ", in block " + block.height() + ", "
                                + details(new Assessment(transaction.status(), block.depth(), block.backing())))
                        .orElse(", in no block yet");
    }

    /** What keeps a pending transaction out of the next block, with the remedy for a missing nonce. */
    public static Optional<String> ofDelay(TransactionAnswer transaction) {
        String remedy = transaction
                .delay()
                .missingNonce()
                .map(nonce -> "; the next transaction of that wallet takes this nonce, or fill it with: "
                        + fillCommand(
                                nonce,
                                transaction
                                        .transaction()
                                        .filter(sent -> sent.signedBy().isPresent())
                                        .map(TransactionSummary::sender)))
                .orElse("");
        return transaction.delay().words().map(words -> words + remedy);
    }

    /** @param account present if it has changed its keys, so that a signer's wallet does not name it */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public static String fillCommand(long nonce, Optional<String> account) {
        return "kindling wallet cancel WALLET --nonce " + nonce
                + account.map(name -> " --account " + name).orElse("");
    }

    /** The only validator needs no link while it knows no other peer. */
    public static boolean needsNoLink(StatusAnswer status) {
        return status.discovery().known() == 0
                && status.validator().filter(own -> own.share() >= 1).isPresent();
    }

    /**
     * The end of a sentence about missing links. Empty for the only validator, whose address the others need, and for a
     * peer that the members refuse.
     *
     * @param peer the options that name the peer
     */
    public static String remedyForLinks(StatusAnswer status, String peer) {
        return status.validator().filter(own -> own.share() >= 1).isPresent()
                        || status.membership().flatMap(OwnMembership::refusal).isPresent()
                ? ""
                : "; if the network has a new address: kindling peers add HOST:PORT" + peer;
    }

    public static String ofBlock(BlockAnswer block) {
        return block.assessment()
                .map(assessment -> Slug.of(assessment.status()) + ", " + details(assessment))
                .orElse("not on the best chain");
    }

    private static String details(Assessment assessment) {
        String backing = assessment
                .backing()
                .map(share -> ", backed by " + (int) (share * PERCENT) + " % of the votes")
                .orElse("");
        String contradicted = assessment.status() == Confirmation.CONFLICT
                ? "; a conflicting checkpoint is final, see 'kindling status'"
                : "";
        return assessment.depth() + " deep" + backing + contradicted;
    }
}
