package org.kindling.protocol.ledger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * Votes of more than two thirds of the weight for the same content: a finality proof for every peer that trusts these
 * validators.
 *
 * <p>Votes from a checkpoint to the directly following one prove that the first is final. Rationale: honest validators
 * vote only from justified checkpoints, and more than two thirds include more than one third of honest weight.
 *
 * @param content what all of them signed
 * @param electorate the validators that may vote for it; the header of the target block commits to it
 * @param votes one per signer, in ascending order of keys; {@link #isTrulySigned} verifies the signatures
 */
public record Certificate(Vote.Content content, Electorate electorate, List<Vote> votes) {
    /** The maximum number of validators, in both sets together, for which a certificate fits into a message. */
    public static final int VOTERS_MAX = 4_096;

    public Certificate {
        votes = List.copyOf(votes);
        for (int i = 0; i < votes.size(); i++) {
            PublicKey signer = votes.get(i).validator();
            Check.argument(votes.get(i).content().equals(content), "a vote with other content");
            Check.argument(electorate.contains(signer), "a vote of %s, which is not in the electorate", signer);
            Check.argument(
                    i == 0 || votes.get(i - 1).validator().compareTo(signer) < 0,
                    "the votes are not in ascending order of keys");
        }
        Check.argument(electorate.isSupermajority(signers(votes)), "%s votes are no supermajority", votes.size());
    }

    /** A certificate from votes in any order. */
    public static Certificate of(Vote.Content content, Electorate electorate, Collection<Vote> votes) {
        List<Vote> sorted = new ArrayList<>(votes);
        sorted.sort(Comparator.comparing(Vote::validator));
        return new Certificate(content, electorate, sorted);
    }

    /** The keys of the signers, in ascending order. */
    public List<PublicKey> signers() {
        return signers(votes);
    }

    private static List<PublicKey> signers(List<Vote> votes) {
        return votes.stream().map(Vote::validator).toList();
    }

    /** Verifies all signatures. */
    public boolean isTrulySigned(SignatureRule rule) {
        return votes.stream().allMatch(vote -> vote.isTrulySigned(rule));
    }

    /** Whether the certificate fits into a message. */
    public boolean fitsAMessage() {
        return electorate.keys().size() <= VOTERS_MAX;
    }
}
