package org.kindling.cli.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.club.WriteOffPlan;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** What new signers of an account do to the roles and places of its old keys, by the ledger's own rules. */
public final class Succession {
    private final Club club;
    private final PublicKey account;
    private final Signers next;
    private final StateView before;
    private final Preview after;
    private final List<PublicKey> leaving;
    private final boolean isRecovery;

    /** A key that stays can lose its places, too, when others join it. */
    private final List<PublicKey> concerned;

    /** @param isRecovery whether the old keys do not sign the change */
    public Succession(Club club, PublicKey account, Signers next, boolean isRecovery) {
        this.club = club;
        this.account = account;
        this.next = next;
        this.before = new Preview(club.state());
        this.after = new Preview(before);
        List<PublicKey> present = club.signers(account).keys();
        this.leaving =
                present.stream().filter(key -> !next.keys().contains(key)).toList();
        this.isRecovery = isRecovery;
        this.concerned = present.equals(next.keys()) ? List.of() : present;
        if (!concerned.isEmpty()) {
            if (!isRecovery && present.size() == 1 && !present.contains(account)) {
                StoredHolders.note(after, account, present.get(0));
            }
            after.setKeys(account, new AccountKeys(next, 0));
        }
    }

    /** What to say before the change, apart from {@link #roles}. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(KeyChangeWords.lines(club, account, next));
        for (PublicKey key : leaving) {
            if (after.isReplaced(key) || isOwn(key)) {
                club.signedBy(key).stream()
                        .filter(other -> !other.equals(account) && !other.equals(key))
                        .forEach(other -> lines.add(place(key, other)));
            }
        }
        vacated()
                .filter(other -> leaving.stream().noneMatch(key -> club.signsFor(key, other)))
                .forEach(other -> lines.add("warning: no key of this account then signs for " + club.name(other)
                        + ", until its signers name one"));
        if (!leaving.isEmpty() && club.totals().available()) {
            WriteOffPlan.abroad(club, Address.of(account)).stream()
                    .filter(abroad -> abroad.underWay().isEmpty())
                    .forEach(child -> lines.add("warning: an account in '" + child.ledger()
                            + "' keeps its keys; if that child is checked, run 'kindling child leave';"
                            + " otherwise change them there too, or after its end run 'kindling child exit'"));
        }
        return lines;
    }

    /** The other accounts that lose a signer. */
    private Stream<PublicKey> vacated() {
        return concerned.stream()
                .flatMap(key -> club.signedBy(key).stream())
                .distinct()
                .filter(other -> !other.equals(account)
                        && PresentKeys.unable(after, other).size()
                                > PresentKeys.unable(before, other).size());
    }

    /** Whether a key is neither the first nor the later one of another person. */
    private boolean isOwn(PublicKey key) {
        return key.equals(account)
                || club.isNameless(key)
                        && club.holder(key)
                                .map(account::equals)
                                .orElseGet(() -> club.laterKey(account).isPresent()
                                        || club.signedBy(key).stream()
                                                .allMatch(other ->
                                                        club.laterKey(other).isEmpty()));
    }

    private String place(PublicKey key, PublicKey other) {
        String name = club.isTreasury(other) ? "the treasury" : club.name(other);
        String remedy = club.isTreasury(other)
                ? club.renewalOfSigners()
                : "kindling wallet set-keys WALLET --account " + club.address(other) + " --signer KEY";
        boolean isVacated = PresentKeys.unable(after, other).size()
                > PresentKeys.unable(before, other).size();
        if (!isVacated && !after.signers(other).keys().contains(key)) {
            return "the new key also signs for " + name + " in place of the old one";
        }
        return isVacated || PresentKeys.unable(after, other).contains(key)
                ? "warning: neither the old key nor a new one then signs for " + name
                        + ", because a place passes only to a single key that has none there; its signers name one with: "
                        + remedy
                : "warning: the old key still signs for " + name
                        + ", and the new one does not; keep the old wallet until a present signer has run, after this change: "
                        + remedy;
    }

    /** Fails for a change after which another account could no longer pay, or a validator had a replaced key. */
    public void requireSafe() {
        for (PublicKey key : leaving.stream().filter(after::isReplaced).toList()) {
            if (club.has(key, MemberRole.VALIDATOR) && !before.isAwaited(key)) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "the old key is a validator; nothing was signed; first end that role: "
                                        + promotion(
                                                key,
                                                club.has(key, MemberRole.ADMIN) ? MemberRole.ADMIN : MemberRole.MEMBER))
                        .because(Fault.KEY_VALIDATES.slug());
            }
        }
        for (PublicKey other : vacated().toList()) {
            Signers signers = club.signers(other);
            int spare = signers.keys().size() - signers.needed();
            if (PresentKeys.unable(after, other).size() > spare
                    && PresentKeys.unable(before, other).size() <= spare) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                club.name(other)
                                        + " needs the signature of the old key, whose place passes only to a single key that has none there; nothing was signed; name one new key, or first change the signers of that account")
                        .because(Fault.SIGNER_NEEDED.slug());
            }
        }
        for (PublicKey key : isRecovery && before.has(Feature.PRESENT_KEYS) && !club.isTreasury(account)
                ? leaving
                : List.<PublicKey>of()) {
            if (after.isAdmin(key) && StoredHolders.isUnlinked(before, key) && isOwn(key)) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "the old key has never signed alone for this account, and would stay an administrator; nothing was signed; first end that role: "
                                        + promotion(key, MemberRole.MEMBER))
                        .because(Fault.KEY_REPLACED.slug());
            }
        }
    }

    /**
     * The decisions with which an administrator passes its role to its one new key, to be sent before the change;
     * none if it cannot do that alone.
     */
    public List<Payload> decisions(KeyPair signer) {
        PublicKey old = signer.publicKey();
        PublicKey heir = next.keys().get(0);
        boolean isTreasury = club.isTreasury(account);
        boolean passes = leaving.contains(old)
                && before.has(Feature.PRESENT_KEYS)
                && before.isAdmin(old)
                && (after.isReplaced(old)
                        || isTreasury && isOwn(old) && club.holder(old).isEmpty())
                && club.adminsNeeded() == 1
                && club.signers(account).needed() == 1
                && next.keys().size() == 1
                && !before.member(heir).isKnown()
                && club.signedBy(heir).stream().allMatch(account::equals);
        if (!passes) {
            return List.of();
        }
        Payload promotion = decision(signer, heir, MemberRole.ADMIN);
        // The change itself ends the power of a later key.
        return old.equals(account) || isTreasury
                ? List.of(
                        promotion,
                        decision(
                                signer,
                                old,
                                club.has(old, MemberRole.VALIDATOR) ? MemberRole.VALIDATOR : MemberRole.MEMBER))
                : List.of(promotion);
    }

    private Payload decision(KeyPair admin, PublicKey key, MemberRole role) {
        MemberChange.Content content = new MemberChange.Content(
                club.network().id(), key, Optional.of(role), before.member(key).sequence());
        return new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin))));
    }

    /** What to say about the {@link #decisions} of this key. */
    public String passing(PublicKey old) {
        return "the new key becomes an administrator in place of the old one, whose unused invitations end"
                + (old.equals(account) ? "" : "; afterwards, remove the old key: " + ending(after, old));
    }

    /** The roles that administrators must move, where no {@link #decisions} do. */
    public List<String> roles() {
        return leaving.stream()
                .filter(key -> after.isReplaced(key) || isOwn(key))
                .flatMap(key -> role(club, key, after, next).stream())
                .toList();
    }

    private static Optional<String> role(Club club, PublicKey old, StateView after, Signers next) {
        return club.role(old)
                .filter(role -> role != MemberRole.MEMBER)
                .map(role -> "warning: the old key " + old.hex().substring(0, 8)
                        + (after.isReplaced(old) && role == MemberRole.ADMIN ? " can then no longer use" : " keeps")
                        + " the role " + role.word() + "; administrators move it with:\n  "
                        + promotion(next.keys().get(0), role) + "\n  " + ending(after, old));
    }

    /** The command that ends the role of an old key. A later one is a member only for that role. */
    public static String ending(StateView after, PublicKey old) {
        boolean isLater = after.storedKeys(Address.of(old)).isEmpty();
        return isLater
                ? "kindling member revoke " + old.hex() + " --admin-key FILE"
                : promotion(old, MemberRole.MEMBER);
    }

    /** The command that gives a key this role. */
    public static String promotion(PublicKey key, MemberRole role) {
        return "kindling member promote " + key.hex() + " --role " + role.word() + " --admin-key FILE";
    }

    /** Whether a member, or a former one with money, needs a barred key. */
    public static boolean isLocked(Club club, StateView after, PublicKey account) {
        return !club.isTreasury(account)
                && PresentKeys.needsBarred(after, account)
                && (club.role(account).isPresent() || club.account(account).net() > 0);
    }

    /** What an upgrade to version 4 does to keys that were replaced before. */
    public static List<String> ofUpgrade(Club club) {
        StateView after = Preview.under(Feature.PRESENT_KEYS.firstVersion(), club.state());
        List<String> lines = new ArrayList<>();
        for (PublicKey key : after.hasKeyChanges() ? club.memberKeys() : List.<PublicKey>of()) {
            if (after.isReplaced(key)) {
                role(club, key, after, club.signers(club.holder(key).orElse(key)))
                        .ifPresent(lines::add);
            }
            if (isLocked(club, after, key)) {
                lines.add(locked(club, key));
            }
            for (PresentKeys.Place place : PresentKeys.places(after, key)) {
                if (!place.passed().isEmpty()) {
                    lines.add("the replaced key of " + club.name(place.passed().get(0)) + " then no longer signs for "
                            + club.name(key)
                            + (place.isVacant()
                                    ? ", and no key has its place; change those signers first"
                                    : "; the present one does"));
                }
            }
        }
        return lines;
    }

    /** The warning for a member's account that is left with too few signers. */
    public static String locked(Club club, PublicKey account) {
        return "warning: " + club.name(account)
                + " then cannot pay, because it needs a former key; first give it other signers with 'kindling wallet set-keys'. Afterwards, a removed key must be admitted for that with 'kindling member promote KEY --role member'";
    }

    /** Fails for an administrator whose approval of this version of the rules would not count. */
    public static void requireLasting(PeerOption peer, PublicKey admin, int version) {
        if (Feature.PRESENT_KEYS.isIn(version)
                && !PresentKeys.lasts(Preview.under(version, Club.stateOf(peer)), admin)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the key " + admin.hex().substring(0, 8)
                                    + " is replaced or is being recovered, and decides nothing under the new rules; nothing was signed; approve with another administrator, or first appoint the present key: kindling member promote NEW.wallet --role admin --admin-key FILE")
                    .because(Fault.KEY_REPLACED.slug());
        }
    }
}
