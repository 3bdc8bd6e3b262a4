package org.kindling.cli.network;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.GenesisInvitation;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** {@code --invite}: an invitation to a network without peers, whose holders find the first ones through a tracker. */
final class InviteOption {
    private static final Duration LIFETIME = Duration.ofDays(7);

    @Option(
            names = "--invite",
            paramLabel = "N",
            converter = Uses.class,
            description =
                    "With --profile private or community: also print an invitation for N members. It is valid for 7 days; without --idle these are counted in blocks. They find the first peer through --tracker.")
    private @Nullable Integer uses;

    @Option(
            names = "--tracker",
            paramLabel = "URL",
            description =
                    "With --profile private or community: tracker of the first peers, which the invitation of --invite names too; repeated for several.")
    private @Nullable List<String> trackers;

    static final class Uses implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, Grant.USES_MAX);
        }
    }

    void through(List<String> urls) {
        trackers = urls;
    }

    /** Rejects options that do not fit the others. */
    void check(ProfileOption profile) {
        if (uses == null) {
            return;
        }
        if (!profile.hasMembers()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--invite needs --profile private or community; everyone may join an open network");
        }
        if (trackers == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--invite needs --tracker URL, through which new members find the first peer; without a tracker,"
                            + " leave out --invite and run 'kindling invite create' beside a running peer");
        }
        if (trackers.size() > Capsule.TRACKERS_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "an invitation names at most " + Capsule.TRACKERS_MAX + " trackers; leave some out");
        }
        trackers.forEach(InviteOption::url);
    }

    /** The trackers that a capsule can name. Rationale: others may be settings that are meant for a peer. */
    List<String> trackers() {
        return trackers == null
                ? List.of()
                : trackers.stream()
                        .filter(InviteOption::isUrl)
                        .limit(Capsule.TRACKERS_MAX)
                        .toList();
    }

    boolean leavesOutTrackers() {
        return trackers != null && trackers().size() < trackers.size();
    }

    private static boolean isUrl(String text) {
        try {
            return !url(text).contains(",");
        } catch (CommandFailed unfit) {
            return false;
        }
    }

    /** The invitation, signed by the founder; empty if none was asked for. */
    Optional<Capsule> create(NetworkSpec network, KeyPair founder) {
        if (uses == null || trackers == null) {
            return Optional.empty();
        }
        Height last = lastBlock(network);
        List<String> urls = trackers.stream().map(InviteOption::url).toList();
        return Optional.of(new GenesisInvitation(uses, last, "").of(network, founder, urls));
    }

    /** The last block in which the invitation can be used, or the last time if the network rests. */
    static Height lastBlock(NetworkSpec network) {
        if (network.firstRules().rests()) {
            return Height.of(network.genesisTimeMillis() + LIFETIME.toMillis());
        }
        return Height.of(1 + LIFETIME.toMillis() / network.blockIntervalMillis());
    }

    /** Says how long the invitation is valid. */
    static String lifetime(NetworkSpec network) {
        if (network.firstRules().rests()) {
            return "valid for " + LIFETIME.toDays() + " days";
        }
        return "valid up to block " + lastBlock(network).value() + ": about " + LIFETIME.toDays()
                + " days of making blocks; it does not age while no blocks are made";
    }

    private static String url(String text) {
        try {
            TrackerUrl url = TrackerUrl.parse(text);
            if (url.hasKey() || text.length() > Capsule.TRACKER_CHARACTERS_MAX) {
                throw new IllegalArgumentException(
                        url.hasKey()
                                ? "it contains a personal key, which the invitation would reveal"
                                : "it is longer than " + Capsule.TRACKER_CHARACTERS_MAX + " characters");
            }
            return url.text();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--tracker is '" + TrackerUrl.withoutKey(text) + "': " + e.getMessage(), e);
        }
    }
}
