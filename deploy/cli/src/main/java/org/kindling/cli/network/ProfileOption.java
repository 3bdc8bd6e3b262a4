package org.kindling.cli.network;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.member.People;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.GenesisInvitation;
import org.kindling.localnet.spec.MemberNetwork;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MembershipRules;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** {@code --profile} and the administrators of a network with members. */
final class ProfileOption {
    static final int FOUNDING_PEERS = 16;
    private static final long FOUNDING_BLOCKS = 1_000_000;

    @Option(
            names = "--profile",
            defaultValue = "open",
            paramLabel = "WORD",
            completionCandidates = Names.class,
            description = {
                "Who may take part (default: ${DEFAULT-VALUE}):",
                "open: everyone may run a peer, read and write.",
                "community: everyone may run a peer and read; invited members write.",
                "private: only invited members connect, read and write; others learn nothing about the network."
            })
    private Profile profile;

    @Option(
            names = "--admins",
            defaultValue = "2",
            paramLabel = "N",
            converter = Admins.class,
            description = "With --profile private or community: number of administrators, each with its own key file"
                    + " (default: ${DEFAULT-VALUE}).")
    private int admins;

    @Option(
            names = "--admins-needed",
            paramLabel = "N",
            description = "Number of administrators that must approve a new validator or administrator, or remove one,"
                    + " at most " + MembershipRules.NEEDED_MAX + " (default: half of them).")
    private @Nullable Integer needed;

    @Option(
            names = "--founding-peers",
            defaultValue = "" + FOUNDING_PEERS,
            paramLabel = "N",
            converter = FoundingPeers.class,
            description =
                    "With --profile private or community: number of peers that founders.capsule admits (default: ${DEFAULT-VALUE}).")
    private int foundingPeers;

    enum Profile {
        OPEN,
        COMMUNITY,
        PRIVATE
    }

    /** The values in lower case, for shell completion. */
    static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Names() {
            super(Stream.of(Profile.values())
                    .map(profile -> profile.name().toLowerCase(Locale.ROOT))
                    .toList());
        }
    }

    static final class Admins implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, MembershipRules.ADMINS_MAX);
        }
    }

    static final class FoundingPeers implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, Grant.USES_MAX);
        }
    }

    int foundingPeers() {
        return foundingPeers;
    }

    void forClub() {
        profile = Profile.PRIVATE;
    }

    static String word(NetworkSpec network) {
        return Slug.of(network.membership().access());
    }

    /** Rejects options that do not fit the others. */
    void check(int validators) {
        if (hasMembers() && validators == 0) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--profile " + Slug.of(profile)
                            + " needs validators, who order invitations; add --validators 1, or leave out"
                            + " --consensus pow");
        }
        if (needed != null && (needed < 1 || needed > Math.min(admins, MembershipRules.NEEDED_MAX))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--admins-needed is " + needed + "; with " + admins + " administrators it is 1 to "
                            + Math.min(admins, MembershipRules.NEEDED_MAX));
        }
    }

    /** Lines about the administrators and their files. */
    static List<String> describe(NetworkSpec network, Path directory, NetworkKeys keys) {
        List<String> lines = new ArrayList<>();
        if (network.membership().isOn()) {
            lines.add("access    " + word(network) + "; the founder is an administrator and invites members");
        }
        for (int i = 2; i <= keys.admins().size(); i++) {
            lines.add(
                    "admin     " + keyFile(directory, i) + "  keep it elsewhere: it can replace a lost administrator");
        }
        if (network.membership().isOn()) {
            lines.add("peers     " + directory.resolve(NetworkFiles.FOUNDERS_FILE) + "  keep it secret: admits "
                    + keys.foundingPeers() + " peers that start with --network, "
                    + (network.firstRules().rests()
                            ? "until " + foundingEnd(network).truncatedTo(ChronoUnit.SECONDS)
                            : "up to block " + FOUNDING_BLOCKS));
        }
        return lines;
    }

    boolean hasMembers() {
        return profile != Profile.OPEN;
    }

    /** The keys of all administrators: the founder, then new ones; empty in an open network. */
    List<KeyPair> keys(KeyPair founder, Supplier<KeyPair> fresh) {
        List<KeyPair> keys = new ArrayList<>();
        if (hasMembers()) {
            keys.add(founder);
            Stream.generate(fresh).limit(admins - 1L).forEach(keys::add);
        }
        return keys;
    }

    int adminsNeeded() {
        int half = Math.min(MembershipRules.NEEDED_MAX, (admins + 1) / 2);
        return needed == null ? half : needed;
    }

    /** The same network with members, unless it is open. */
    NetworkSpec applyTo(NetworkSpec open, List<KeyPair> keys) {
        if (!hasMembers()) {
            return open;
        }
        MembershipRules.Access access =
                profile == Profile.PRIVATE ? MembershipRules.Access.PRIVATE : MembershipRules.Access.COMMUNITY;
        try {
            return MemberNetwork.spec(open, access, adminsNeeded(), keys);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "invalid network parameters: " + e.getMessage(), e);
        }
    }

    /** Admits the peers of the founders, which find it beside the network spec. */
    static Capsule foundersInvitation(NetworkSpec network, KeyPair founder, List<String> trackers, int peers) {
        // A fork inherits the members that are called "founder".
        String name = network.inheritance().isEmpty()
                ? People.FOUNDER
                : People.FOUNDER + "-" + network.id().hex().substring(0, 4);
        return new GenesisInvitation(
                        peers,
                        Height.of(
                                network.firstRules().rests()
                                        ? foundingEnd(network).toEpochMilli()
                                        : FOUNDING_BLOCKS),
                        name)
                .of(network, founder, trackers)
                .cutToFit();
    }

    /** Blocks are no measure of time in a network that rests. */
    private static Instant foundingEnd(NetworkSpec network) {
        return Instant.ofEpochMilli(network.genesisTimeMillis() + FOUNDING_BLOCKS * network.blockIntervalMillis());
    }

    /** Key file of administrator {@code number}, counted from 2: the founder is the first. */
    static Path keyFile(Path directory, int number) {
        return directory.resolve("admin-" + number + ".wallet");
    }
}
