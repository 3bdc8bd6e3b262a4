package org.kindling.api.member;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.protocol.membership.MemberName;

/**
 * Tells people from machines in a list of members, and finds the members that a name means.
 *
 * <p>The rules are those of {@code members.js}, and use only what a wallet can prove.
 *
 * @param network the name of the network
 * @param members as {@code /v1/members} lists them
 */
public record People(String network, List<MemberAnswer> members) {
    /** The name of the peers that start with the files of {@code network create}. */
    public static final String FOUNDER = "founder";

    /** The name of the peer to which a club moves. */
    public static final String SERVER = "server";

    /** Means the treasury that the ledger names, unless a member has this name. */
    public static final String TREASURY = "treasury";

    private static final Pattern MACHINE_NAME =
            Pattern.compile("(" + FOUNDER + "|" + SERVER + ")(-[0-9a-f]{4})?", Pattern.CASE_INSENSITIVE);

    public People {
        members = List.copyOf(members);
    }

    /** As people read it; empty text if the member has none. */
    public static String name(MemberAnswer member) {
        return MemberName.shown(member.provenance().name().orElse(""));
    }

    /** Whether this is a name, and not one that Kindling gives to machines. */
    public static boolean isPersonal(String name) {
        return !name.isEmpty() && !MACHINE_NAME.matcher(name).matches();
    }

    /** The balance less the debt. */
    public static long net(MemberAnswer member) {
        return balance(member) - member.debt().orElse(0L);
    }

    private Optional<MemberAnswer> namedTreasury() {
        return members.stream()
                .filter(member -> member.treasury().orElse(false))
                .findFirst();
    }

    /**
     * Whether the ledger names it as the treasury. Where it names none: whether it is a founding administrator, owns
     * something, and no other one owns more.
     */
    public boolean isTreasury(MemberAnswer member) {
        if (namedTreasury().isPresent()) {
            return member.treasury().orElse(false);
        }
        return isFoundingAdmin(member)
                && balance(member) > 0
                && members.stream().noneMatch(other -> isFoundingAdmin(other) && balance(other) > balance(member));
    }

    /** Whether it is the key of a computer or a spare key, and so no payee. */
    public boolean isMachine(MemberAnswer member) {
        if (member.treasury().orElse(false)) {
            return false;
        }
        if (isFoundingAdmin(member)) {
            return name(member).isEmpty() && !isTreasury(member);
        }
        return member.role() == RoleName.VALIDATOR
                || MACHINE_NAME.matcher(name(member)).matches();
    }

    /**
     * The present members with this name, or else the former ones. Accents count only if a member has exactly these.
     * Where the treasury has the name of the network, {@value #FOUNDER} means the treasury.
     */
    public List<MemberAnswer> called(String text) {
        Optional<MemberAnswer> treasury = members.stream()
                .filter(member -> isFoundingAdmin(member) && name(member).equals(network))
                .findFirst();
        if (treasury.isPresent() && MemberName.isSimilar(FOUNDER, text)) {
            return List.of(treasury.get());
        }
        List<MemberAnswer> same = members.stream()
                .filter(member -> !name(member).isEmpty() && MemberName.isSame(name(member), text))
                .toList();
        List<MemberAnswer> meant = same.isEmpty()
                ? members.stream()
                        .filter(member -> MemberName.isSimilar(name(member), text))
                        .toList()
                : same;
        if (meant.isEmpty() && MemberName.isSame(TREASURY, text)) {
            return namedTreasury().stream().toList();
        }
        List<MemberAnswer> present =
                meant.stream().filter(member -> member.role() != RoleName.NONE).toList();
        return present.isEmpty() ? meant : present;
    }

    private static boolean isFoundingAdmin(MemberAnswer member) {
        return member.role() != RoleName.NONE
                && member.provenance().origin().equals(Optional.of(MemberAnswer.Origin.FOUNDING_ADMIN));
    }

    private static long balance(MemberAnswer member) {
        return member.balance().orElse(0L);
    }
}
