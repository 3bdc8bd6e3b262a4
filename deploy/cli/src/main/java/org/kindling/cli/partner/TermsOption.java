package org.kindling.cli.partner;

import java.time.Duration;
import java.util.List;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.client.partner.Partners;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Introduction;
import picocli.CommandLine.Option;

/** {@code --notice} and {@code --url}, which partners and children share. */
final class TermsOption {
    private static final int RESTS_MIN = 4;

    @Option(
            names = "--notice",
            defaultValue = "14d",
            paramLabel = "TIME",
            description =
                    "For how long evidence of the other ledger is awaited after the end; at most 90d (default: ${DEFAULT-VALUE}).")
    private String notice;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "Public listener under which the other ledger reaches this one; may be repeated (default: those that the peer knows).")
    private List<String> urls = List.of();

    Duration notice() {
        Duration time = Durations.positive("--notice", notice);
        if (time.toSeconds() < 1 || time.toMillis() > Pledge.NOTICE_MILLIS_MAX) {
            throw new CommandFailed(ExitCode.USAGE, "--notice is " + notice + "; it must be 1s to 90d");
        }
        return time;
    }

    /** The ledger of this peer, on these terms. */
    Introduction introduce(Side own, long limit, Duration time, Hash password, Printer printer) {
        PledgeAct.Contact contact =
                urls.isEmpty() ? own.query(client -> Partners.of(client).contact()) : contact(urls);
        if (contact.urls().isEmpty()) {
            printer.message(
                    "warning: '" + own.network().name()
                            + "' has no public listener, so the other ledger needs one, or letters are carried by hand: kindling partner carry");
        } else if (contact.urls().stream().allMatch(WalletUrl::isLoopback)) {
            printer.message("warning: '" + own.network().name() + "' is reached only from this machine, at "
                    + contact.urls().get(0) + "; name another address with --url");
        }
        return own.query(client -> Partners.of(client).introduce(limit, time, password, contact));
    }

    /** A partner takes no payments from a state that is older than half the notice. */
    void warnIfShort(Club club, Printer printer) {
        Duration rests =
                Duration.ofMillis(club.state().number(EntryKind.IDLE.at())).multipliedBy(RESTS_MIN);
        if (notice().compareTo(rests) < 0) {
            printer.message(
                    "warning: with so short a notice, payments can be held up while this ledger rests; prefer at least "
                            + Durations.approximate(rests));
        }
    }

    static PledgeAct.Contact contact(List<String> urls) {
        try {
            return new PledgeAct.Contact(urls.stream().map(WalletUrl::parse).toList());
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + String.join(" ", urls) + "' cannot be used: " + e.getMessage(), e);
        }
    }

    /** Refuses a ledger that can have neither partners nor children. */
    static void requireFit(Club club) {
        club.requireTreasury();
        if (club.state().isChild()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + club.network().name()
                                    + "' is a child ledger, which has no partners and no children; run this with a peer of its parent")
                    .because(Fault.CHILD_LEDGER.slug());
        }
    }
}
