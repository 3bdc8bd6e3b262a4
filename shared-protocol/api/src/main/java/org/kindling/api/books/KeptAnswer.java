package org.kindling.api.books;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/** The accounts of present members that the treasury keeps, in the newest block. */
public record KeptAnswer(List<Entry> accounts) {
    /** @param key the first one of the account */
    public record Entry(PublicKey key, Optional<Takeover> takeover) {}

    /**
     * An open invitation that takes an account over.
     *
     * @param voters the present signers of the treasury that have voted for it, first the one that made it
     * @param missing how many more must vote
     */
    public record Takeover(PublicKey invitation, Instant until, List<PublicKey> voters, int missing) {}

    public Optional<Entry> account(PublicKey key) {
        return accounts.stream().filter(entry -> entry.key().equals(key)).findFirst();
    }

    /** The first key of the account that this invitation takes over. */
    public Optional<PublicKey> offeredTo(PublicKey invitation) {
        return accounts.stream()
                .filter(entry -> entry.takeover().map(Takeover::invitation).equals(Optional.of(invitation)))
                .map(Entry::key)
                .findFirst();
    }
}
