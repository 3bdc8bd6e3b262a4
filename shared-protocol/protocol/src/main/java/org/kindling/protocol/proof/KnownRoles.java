package org.kindling.protocol.proof;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberRole;

/**
 * The roles that a client has seen proven. They outrank the charter, joins and earlier promotions, which show only that
 * a key was once an administrator. Immutable.
 */
public record KnownRoles(Map<PublicKey, KnownRoles.Seen> entries) {

    public static final KnownRoles NONE = new KnownRoles(Map.of());

    /**
     * @param role empty for a removed member
     * @param sequence how often the role has changed
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record Seen(Optional<MemberRole> role, long sequence) {

        boolean isAdmin() {
            return new MemberEntry(role, sequence).is(MemberRole.ADMIN);
        }
    }

    public KnownRoles {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /**
     * The keys whose roles the next proof should have: the known administrators first, then what has changed.
     *
     * @param listed what a peer says of each present and former member
     */
    public List<PublicKey> toProve(Map<PublicKey, Seen> listed) {
        Stream<PublicKey> changed = Stream.concat(
                        new KnownRoles(listed).administrators().stream(),
                        listed.keySet().stream().filter(key -> sequence(listed, key) > 0))
                .filter(key -> sequence(entries, key) != sequence(listed, key));
        return Stream.concat(administrators().stream(), changed).distinct().toList();
    }

    /** With the roles of these keys, as far as the accounts of a verified proof have them. */
    public KnownRoles with(List<PublicKey> keys, Map<Address, Account> proven) {
        Map<PublicKey, Seen> seen = new TreeMap<>();
        for (PublicKey key : keys) {
            MemberEntry entry = MemberEntry.of(
                    proven.getOrDefault(EntryKind.MEMBER.at(key), Account.EMPTY).nonce());
            if (entry.isKnown()) {
                seen.put(key, new Seen(entry.role(), entry.sequence()));
            }
        }
        return with(new KnownRoles(seen));
    }

    /** The later entry of each key. */
    public KnownRoles with(KnownRoles others) {
        Map<PublicKey, Seen> all = new TreeMap<>(entries);
        others.entries.forEach(
                (key, entry) -> all.merge(key, entry, BinaryOperator.maxBy(Comparator.comparingLong(Seen::sequence))));
        return new KnownRoles(all);
    }

    /** The keys that were last seen in that role, ascending. */
    public List<PublicKey> administrators() {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue().isAdmin())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The same, and those of these founders and invited administrators whose roles were never seen. */
    Set<PublicKey> administratorsWith(Stream<PublicKey> once) {
        return Stream.concat(administrators().stream(), once.filter(key -> !entries.containsKey(key)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Whether a decision may have been made after the role of its key was seen. */
    boolean precede(RoleDecision decision) {
        return decision instanceof RoleDecision.Promoted promoted
                ? promoted.change().content().sequence() >= sequence(entries, decision.member())
                : !entries.containsKey(decision.member());
    }

    /** Negative for a key without an entry. */
    private static long sequence(Map<PublicKey, Seen> entries, PublicKey key) {
        Seen entry = entries.get(key);
        return entry == null ? -1 : entry.sequence();
    }
}
