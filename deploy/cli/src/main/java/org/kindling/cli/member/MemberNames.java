package org.kindling.cli.member;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.WalletLinks;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.Redaction;
import org.kindling.client.wallet.WalletException;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.WalletLink;

/** Finds the key that the argument of a command names. */
final class MemberNames {
    /** The forms, for {@code --help}. */
    static final String FORMS = "its name, key, address or node id (or their first " + Roster.SHORT_DIGITS
            + " or more characters), its wallet file or data directory, or its invitation as text or file";

    private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{64}");
    private static final int SHOWN_CHARACTERS_MAX = 100;

    /** A missing or an additional digit counts twice, because equally long texts are compared. */
    private static final int TYPING_ERRORS_MAX = 2;

    private final Roster roster;
    private final boolean areInvitationsMeant;

    /** @param areInvitationsMeant whether the result may be the key of an invitation, which can be withdrawn */
    MemberNames(Roster roster, boolean areInvitationsMeant) {
        this.roster = roster;
        this.areInvitationsMeant = areInvitationsMeant;
    }

    /** Whether the text is a whole key, which has no checksum. */
    static boolean isKey(String text) {
        return KEY.matcher(text.strip()).matches();
    }

    /** The key; it may be unknown to the roster if the text is a whole key or names a file. */
    PublicKey resolve(String argument) {
        String text = Printable.typed(argument);
        if (CapsuleArgument.isText(text)) {
            return invited(CapsuleArgument.invitationIn(text).grant());
        }
        if (WalletLink.isIn(text)) {
            return invited(WalletLinks.invitationIn(text).grant());
        }
        if (isKey(text)) {
            return PublicKey.fromHex(text.toLowerCase(Locale.ROOT));
        }
        Set<PublicKey> found = new LinkedHashSet<>(named(text));
        keys().filter(key -> isAbbreviation(text, key)).forEach(found::add);
        if (found.isEmpty() && MemberName.isSame(People.TREASURY, text)) {
            roster.people().called(text).forEach(treasury -> found.add(treasury.key()));
        }
        try {
            existing(argument).map(this::keyIn).ifPresent(found::add);
        } catch (CommandFailed | WalletException unusable) {
            if (found.isEmpty()) {
                throw unusable;
            }
        }
        if (found.isEmpty()) {
            throw unknown(text, "");
        }
        return only(quoted(text), List.copyOf(found));
    }

    /**
     * Warns if a member or an open invitation has a name that is about to be given, and on a terminal asks.
     *
     * @param holder the key that gets it
     * @param uses how many members get it
     */
    void confirmUnused(String name, PublicKey holder, int uses, boolean isForced, Printer printer) {
        Stream<PublicKey> invited = roster.invitations().stream()
                .filter(invitation ->
                        roster.state(invitation).isPending() && MemberName.isSimilar(invitation.name(), name))
                .map(KnownInvitation::key);
        Optional<String> clash = Stream.concat(roster.namesakes(name).stream(), invited)
                .filter(key -> !key.equals(holder))
                .findFirst()
                .map(key -> roster.label(key) + " has this name already")
                .or(() -> Optional.of("up to " + uses + " members get the name " + name)
                        .filter(words -> uses > 1 && !name.isEmpty()));
        if (clash.isEmpty()) {
            return;
        }
        printer.message("warning: " + clash.get() + ", and members of the same name cannot be paid by name. Add a"
                + " surname, or change a name with 'kindling member rename'. A member who has lost a wallet restores it"
                + " from its 24 words, and needs no invitation");
        if (!isForced && !Terminal.agrees("Give the name " + name + " twice?")) {
            throw new CommandFailed(ExitCode.REFUSED, "nothing was signed").because("name-taken");
        }
    }

    /** Accents count only if something has exactly these. */
    private List<PublicKey> named(String name) {
        List<PublicKey> same = name.isEmpty() ? List.of() : named(other -> MemberName.isSame(other, name));
        return same.isEmpty() ? named(other -> MemberName.isSimilar(other, name)) : same;
    }

    /** Former members and ended invitations count only if nothing else has the name, which is often given again. */
    private List<PublicKey> named(Predicate<String> isMeant) {
        List<PublicKey> members = roster.members().stream()
                .filter(key -> isMeant.test(roster.name(key)))
                .toList();
        List<PublicKey> present = present(members);
        List<KnownInvitation> invitations = roster.invitations().stream()
                .filter(invitation -> isMeant.test(invitation.name()))
                .toList();
        List<PublicKey> current = new ArrayList<>(present);
        invitations.stream()
                .filter(invitation ->
                        areInvitationsMeant && roster.state(invitation).isPending())
                .map(KnownInvitation::key)
                // A member has the name of its own invitation; a repeated removal must not withdraw that instead.
                .filter(key -> roster.admittedBy(key).size() != 1)
                .forEach(current::add);
        if (!current.isEmpty()) {
            return current;
        }
        return members.isEmpty()
                ? invitations.stream().map(KnownInvitation::key).toList()
                : members;
    }

    private List<PublicKey> present(List<PublicKey> members) {
        return members.stream().filter(key -> roster.role(key).isPresent()).toList();
    }

    private Stream<PublicKey> keys() {
        return Stream.concat(
                roster.members().stream(), roster.invitations().stream().map(KnownInvitation::key));
    }

    private Stream<String> spellings(PublicKey key) {
        return Stream.of(key.hex(), NodeId.of(key).hex(), roster.address(key));
    }

    private boolean isAbbreviation(String text, PublicKey key) {
        String lower = text.toLowerCase(Locale.ROOT);
        return lower.length() >= Roster.SHORT_DIGITS && spellings(key).anyMatch(whole -> whole.startsWith(lower));
    }

    private static Optional<Path> existing(String text) {
        try {
            return Optional.of(Path.of(text)).filter(path -> !text.isEmpty() && Files.exists(path));
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    private PublicKey keyIn(Path path) {
        if (Files.isDirectory(path) || NodeKeyFile.isNamed(path)) {
            return (Files.isDirectory(path) ? NodeKeyFile.in(path) : new NodeKeyFile(path))
                    .publicKey()
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + path + "' has no readable node key; name the data directory of a peer, or the member"
                                    + " as 'kindling member list' shows it"));
        }
        Optional<Grant> grant = grantIn(path);
        return grant.isPresent() ? invited(grant.get()) : WalletFile.publicKey(path);
    }

    private static Optional<Grant> grantIn(Path file) {
        try {
            // A pipe can be read only once, and was always taken for a wallet.
            return Files.isRegularFile(file)
                    ? Optional.of(CapsuleArgument.invitationIn(file.toString()).grant())
                    : Optional.empty();
        } catch (CommandFailed noInvitation) {
            return Optional.empty();
        }
    }

    /** The member that a used invitation for one has admitted; else the invitation, if that can be meant. */
    private PublicKey invited(Grant grant) {
        roster.requireSameNetwork(grant.content().network(), "invitation");
        KnownInvitation invitation = KnownInvitation.of(grant);
        roster.learn(invitation);
        List<PublicKey> admitted = roster.admittedBy(invitation.key());
        boolean isInvitation = admitted.isEmpty() || areInvitationsMeant && invitation.uses() > 1;
        return isInvitation ? invitation.key() : only(roster.label(invitation.key()), admitted);
    }

    private PublicKey only(String subject, List<PublicKey> candidates) {
        if (candidates.size() == 1) {
            return candidates.get(0);
        }
        String list = candidates.stream().map(this::describe).collect(Collectors.joining(", "));
        throw new CommandFailed(
                        ExitCode.REFUSED,
                        subject + " can mean " + list + "; nothing was changed; name one of them by its key")
                .because("ambiguous-member");
    }

    private String describe(PublicKey key) {
        if (roster.invitation(key).isPresent()) {
            return roster.label(key);
        }
        String joined = roster.provenance(key).joined().map(Instant::toString).orElse("");
        return roster.label(key) + " ["
                + roster.role(key).map(MemberRole::word).orElse("removed")
                + (joined.isEmpty() ? "" : ", joined " + joined) + "]";
    }

    /** @param remedy for a whole key that is meant as it is */
    CommandFailed unknown(String text, String remedy) {
        String advice = similar(text)
                        .map(key -> "did you mean " + roster.label(key) + "?")
                        .orElse("'kindling member list' shows the members")
                + (isKey(text) ? " (" + remedy + ")" : "");
        return new CommandFailed(
                        ExitCode.REFUSED,
                        quoted(text) + " names no member" + (areInvitationsMeant ? " and no known invitation" : "")
                                + (isKey(text) || existing(text).isPresent() ? "" : ", and no file")
                                + "; nothing was changed; " + advice)
                .because("unknown-member");
    }

    /** The known key whose key, node id, address or name is this text apart from a typing error. */
    Optional<PublicKey> similar(String text) {
        String typed = text.strip().toLowerCase(Locale.ROOT);
        return keys().filter(key -> errors(typed, key) <= TYPING_ERRORS_MAX)
                .min(Comparator.comparingInt(key -> errors(typed, key)));
    }

    private int errors(String typed, PublicKey key) {
        if (typed.length() > SHOWN_CHARACTERS_MAX) {
            return Integer.MAX_VALUE;
        }
        String name = roster.name(key).toLowerCase(Locale.ROOT);
        return spellings(key)
                .filter(whole -> typed.length() >= Roster.SHORT_DIGITS)
                .mapToInt(whole -> distance(typed, whole.substring(0, Math.min(whole.length(), typed.length()))))
                .reduce(name.length() > TYPING_ERRORS_MAX ? 2 * distance(typed, name) : Integer.MAX_VALUE, Math::min);
    }

    /** Levenshtein distance: the fewest insertions, deletions and replacements that turn one text into the other. */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 0; i < from.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < to.length(); j++) {
                int replaced = diagonal + (from.charAt(i) == to.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, 1 + Math.min(row[j], row[j + 1]));
            }
        }
        return row[to.length()];
    }

    private static String quoted(String text) {
        return "'" + Printable.of(Redaction.of(text), SHOWN_CHARACTERS_MAX) + "'";
    }
}
