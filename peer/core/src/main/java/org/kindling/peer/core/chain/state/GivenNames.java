package org.kindling.peer.core.chain.state;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberName;

/** The names of members. They are not in the state, but follow from the transactions of a chain, oldest first. */
public final class GivenNames {
    private final Map<PublicKey, Name> names = new TreeMap<>();

    /**
     * @param stored as {@link org.kindling.protocol.membership.MemberName#stored}; may be empty
     * @param transaction the one that gave it
     */
    public record Name(String stored, Hash transaction) {}

    public void add(Transaction transaction) {
        Payload payload = transaction.body().payload();
        if (payload instanceof Payload.Join join) {
            names.put(
                    transaction.body().sender(),
                    new Name(join.credential().grant().content().name(), transaction.id()));
        } else if (payload instanceof PayloadV2.Rename rename) {
            names.put(rename.member(), new Name(rename.name(), transaction.id()));
        } else if (payload instanceof PayloadV2.Inherit inherit) {
            // A member may join a fork before its part arrives, with an invitation that has no name.
            for (Inheritance.Member member : inherit.part().members()) {
                names.merge(
                        member.key(),
                        new Name(member.name(), transaction.id()),
                        (joined, inherited) -> joined.stored().isEmpty() ? inherited : joined);
            }
        }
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
