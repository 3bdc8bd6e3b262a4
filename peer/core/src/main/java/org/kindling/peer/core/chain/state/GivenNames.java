package org.kindling.peer.core.chain.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberName;

/** The names of members under all rules, with their proofs: they follow from a chain's transactions, oldest first. */
public final class GivenNames {
    private final Map<PublicKey, Name> names = new TreeMap<>();

    /**
     * @param stored as {@link org.kindling.protocol.membership.MemberName#stored}; may be empty
     * @param transaction the one that gave it
     */
    public record Name(String stored, Hash transaction) {}

    public void add(Transaction transaction) {
        add(transaction.body());
    }

    public void add(TransactionBody body) {
        boolean isInherited = PayloadKind.of(body.payload()) == PayloadKind.INHERIT;
        // A member may join a fork before its part arrives, with an invitation that has no name.
        givenBy(body)
                .forEach(given -> names.merge(
                        given.key(),
                        new Name(given.name(), body.id()),
                        (earlier, later) -> isInherited && !earlier.stored().isEmpty() ? earlier : later));
    }

    private static List<Inheritance.Member> givenBy(TransactionBody body) {
        Payload payload = body.payload();
        return switch (PayloadKind.of(payload)) {
            case JOIN ->
                List.of(new Inheritance.Member(
                        body.sender(),
                        ((Payload.Join) payload).credential().grant().content().name()));
            case RENAME ->
                List.of(new Inheritance.Member(
                        ((PayloadV2.Rename) payload).member(), ((PayloadV2.Rename) payload).name()));
            case INHERIT -> ((PayloadV2.Inherit) payload).part().named();
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> List.of();
        };
    }

    /** The latest name of a present or former member. */
    public Optional<Name> of(PublicKey member) {
        return Optional.ofNullable(names.get(member));
    }

    /** The name as people read it; empty text if there is none. */
    public String shown(PublicKey member) {
        return MemberName.shown(of(member).map(Name::stored).orElse(""));
    }

    /** All keys that were given a name, even an empty one. */
    public Set<PublicKey> keys() {
        return Collections.unmodifiableSet(names.keySet());
    }
}
