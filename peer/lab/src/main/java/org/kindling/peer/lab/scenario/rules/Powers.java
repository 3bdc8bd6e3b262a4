package org.kindling.peer.lab.scenario.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** Which keys may still sign and decide, by an auditor's own notes. */
public final class Powers {
    /** Rationale for a number: a feature that is taken out of the rules must not take its check along. */
    private static final int FIRST_VERSION = 4;

    private static final int STEPS_MAX = 4;

    private final Map<PublicKey, MemberRole> roles = new TreeMap<>();
    private final Set<PublicKey> removed = new TreeSet<>();
    private final Map<PublicKey, PublicKey> holders = new TreeMap<>();

    /** Members that came by a decision, and so have no name. */
    private final Set<PublicKey> nameless = new HashSet<>();

    /** Those of them that were administrators before a change of their role, or before a fork. */
    private final Set<PublicKey> promoted = new TreeSet<>();

    private final Set<Seat> seats = new LinkedHashSet<>();
    private NetworkSpec spec;
    private KeysAudit keys;
    private Optional<PublicKey> treasury = Optional.empty();
    private boolean areBounded;

    /** Signers that an account has or had. */
    public record Seat(PublicKey account, Signers signers) {}

    Powers(NetworkSpec spec) {
        this.spec = spec;
        this.keys = new KeysAudit(spec.voting());
        found(spec);
    }

    /** Whether these rules promise that power ends with the key, and that a mistake can be undone. */
    public static boolean areBoundedIn(RuleSet rules) {
        return rules.version() >= FIRST_VERSION;
    }

    /** Begins a network, or its fork, in which all earlier members are ordinary ones. */
    void found(NetworkSpec next) {
        spec = next;
        keys = new KeysAudit(next.voting());
        follow(next.firstRules());
        roles.keySet().forEach(this::keepPromoted);
        roles.replaceAll((key, role) -> MemberRole.MEMBER);
        if (spec.membership().isOn()) {
            spec.voting().founders().forEach(founder -> roles.put(founder.validator(), MemberRole.VALIDATOR));
        }
        for (PublicKey admin : spec.membership().admins()) {
            roles.put(admin, MemberRole.ADMIN);
            if (Feature.BOOKS.isIn(spec.firstRules())
                    && spec.allocations().size() == 1
                    && spec.allocations().get(0).owner().equals(Address.of(admin))) {
                adopt(admin);
            }
        }
        removed.removeAll(roles.keySet());
    }

    void follow(RuleSet rules) {
        areBounded = areBoundedIn(rules);
    }

    public boolean areBounded() {
        return areBounded;
    }

    KeysAudit keys() {
        return keys;
    }

    // ------------------------------------------------------------------ roles

    /** @return whether it is a new member without a name */
    boolean assign(PublicKey key, MemberRole role, boolean isNamed) {
        keepPromoted(key);
        return roles.put(key, role) == null && !removed.remove(key) && !isNamed && nameless.add(key);
    }

    /** @return whether it was a member */
    boolean remove(PublicKey key) {
        keepPromoted(key);
        return roles.remove(key) != null && removed.add(key);
    }

    private void keepPromoted(PublicKey key) {
        if (areBounded && nameless.contains(key) && roles.get(key) == MemberRole.ADMIN) {
            promoted.add(key);
        }
    }

    private boolean isPromoted(PublicKey key) {
        return nameless.contains(key) && isAdmin(key)
                || promoted.contains(key) && roles.get(key) == MemberRole.MEMBER && !isReplaced(key);
    }

    void adopt(PublicKey account) {
        treasury = Optional.of(account);
    }

    public Optional<PublicKey> treasury() {
        return treasury;
    }

    boolean isTreasury(PublicKey key) {
        return treasury.equals(Optional.of(key));
    }

    boolean isMember(PublicKey key) {
        return roles.containsKey(key);
    }

    private boolean isPerson(PublicKey account) {
        return isMember(account) && !isTreasury(account);
    }

    public boolean isAdmin(PublicKey key) {
        return roles.getOrDefault(key, MemberRole.MEMBER).includes(MemberRole.ADMIN) && !isReplaced(key);
    }

    public List<PublicKey> admins() {
        return roles.keySet().stream().filter(this::isAdmin).toList();
    }

    /** As many administrators as must agree. */
    public List<PublicKey> quorum() {
        return admins().stream().limit(spec.membership().adminsNeeded()).toList();
    }

    /** Present and former members, and their other keys. */
    public List<PublicKey> known() {
        return Stream.of(roles.keySet(), removed, holders.keySet())
                .flatMap(Set::stream)
                .distinct()
                .toList();
    }

    // ------------------------------------------------------------------ keys

    /** A key has signed alone for an account. */
    void signs(PublicKey key, PublicKey account) {
        boolean isNoPerson = !isMember(key) && !removed.contains(key)
                || areBounded && isPromoted(key) && !keys.isRecovering(account);
        if (isPerson(account) && isNoPerson && keys.named(account).equals(Signers.of(key))) {
            holders.merge(key, account, (first, next) -> isPerson(first) ? first : next);
        }
    }

    /** Whether it is a removed member, or another key of one. */
    public boolean isBarred(PublicKey key) {
        return removed.contains(key) || !isMember(key) && isGone(holders.getOrDefault(key, key));
    }

    private boolean isGone(PublicKey account) {
        return removed.contains(account) && !isTreasury(account);
    }

    /** Whether it was the key of a person who has others now. */
    public boolean isReplaced(PublicKey key) {
        return replacedBy(key).isPresent();
    }

    /** Whether it is a person, or the present key of one. */
    boolean mayBorrow(PublicKey key) {
        return isPerson(key)
                && replacedBy(key).filter(owner -> !owner.equals(key)).isEmpty();
    }

    private Optional<PublicKey> replacedBy(PublicKey key) {
        return Stream.of(holders.getOrDefault(key, key), key)
                .filter(owner -> areBounded && !keys.named(owner).keys().contains(key) && !isOfClub(owner))
                .findFirst();
    }

    private boolean isOfClub(PublicKey account) {
        return isTreasury(account)
                || treasury.isEmpty()
                        && spec.membership().admins().contains(account)
                        && keys.named(account).keys().size() > 1;
    }

    /** The named signers, with a person's only key in the place of a replaced one. No key gets two places. */
    public Signers signers(PublicKey account) {
        return new Signers(
                keys.named(account).needed(), List.copyOf(places(account).keySet()));
    }

    /** Chosen keys, with a person's first key for a signer that is known only as its successor. */
    AccountKeys asNamed(PublicKey account, AccountKeys chosen) {
        List<PublicKey> named = new ArrayList<>(chosen.signers().keys());
        places(account).forEach((key, first) -> {
            if (replacedBy(first).equals(Optional.of(first))
                    && !key.equals(account)
                    && (!known().contains(key) || isPromoted(key) && !holders.containsKey(key))
                    && !named.contains(first)
                    && named.remove(key)) {
                named.add(first);
            }
        });
        return new AccountKeys(
                new Signers(chosen.signers().needed(), named.stream().sorted().toList()), chosen.recoveryMillis());
    }

    /** For each present signer the named one. */
    private Map<PublicKey, PublicKey> places(PublicKey account) {
        List<PublicKey> named = keys.named(account).keys();
        Map<PublicKey, PublicKey> places = new TreeMap<>();
        for (PublicKey first : named) {
            PublicKey key = first;
            for (int step = 0; step < STEPS_MAX && isReplaced(key); step++) {
                PublicKey owner = replacedBy(key).orElseThrow();
                List<PublicKey> next = keys.named(owner).keys();
                key = next.stream()
                        .filter(heir -> next.size() == 1 || owner.equals(holders.get(heir)))
                        .findFirst()
                        .orElse(key);
            }
            places.put(isReplaced(key) || named.contains(key) || places.containsKey(key) ? first : key, first);
        }
        return places;
    }

    /** Whether the signature of this key counts for an account. A removed member keeps its own money. */
    public boolean maySign(PublicKey key, PublicKey account) {
        Map<PublicKey, PublicKey> places = places(account);
        PublicKey named = places.get(key);
        if (named == null || isReplaced(key)) {
            return false;
        }
        boolean isOwn = isGone(account) && account.equals(removed.contains(key) ? key : holders.get(key));
        return !isMember(account) && !isTreasury(account) && !(areBounded && isGone(account))
                || (isOwn || !isBarred(key))
                        && replacedBy(named)
                                .filter(owner -> isGone(owner)
                                        && !owner.equals(account)
                                        && !(isMember(key) && owner.equals(holders.get(key))))
                                .isEmpty()
                || !removed.contains(key) && !isTreasury(account) && places.size() == 1;
    }

    /** The signers whose signatures count. */
    public List<PublicKey> able(PublicKey account) {
        return signers(account).keys().stream()
                .filter(key -> maySign(key, account))
                .toList();
    }

    public boolean suffice(Collection<PublicKey> signing, PublicKey account) {
        return able(account).stream().filter(signing::contains).count()
                >= keys.named(account).needed();
    }

    /** Whether these keys may raise what the club can owe, as far as the signatures of its treasury go. */
    boolean mayLend(Collection<PublicKey> approving) {
        int needed = spec.membership().adminsNeeded();
        return !areBounded
                || needed > 1 && approving.stream().filter(this::isAdmin).count() >= needed
                || treasury.stream()
                        .allMatch(account -> keys.named(account).needed() == 1 || suffice(approving, account));
    }

    /** Remembers the present signers of all accounts. */
    void noteSeats() {
        for (PublicKey account : keys.accounts()) {
            Stream.of(Signers.of(account), keys.named(account), signers(account))
                    .forEach(signers -> seats.add(new Seat(account, signers)));
        }
    }

    public List<Seat> seats() {
        noteSeats();
        return List.copyOf(seats);
    }

    void compare(StateView state, Consumer<String> finding) {
        for (PublicKey account : keys.accounts()) {
            state.keys(Address.of(account))
                    .filter(status -> !status.keys().signers().equals(signers(account)))
                    .ifPresent(status -> finding.accept("an account has other signers, or a recovery has ended early"));
        }
        if (!removed.stream().allMatch(key -> state.member(key).isRemoved())) {
            finding.accept("the state has forgotten a removal");
        }
        if (!holders.keySet().stream().allMatch(key -> state.isBarred(key, key) == isBarred(key))) {
            finding.accept("a key has another holder");
        }
    }
}
