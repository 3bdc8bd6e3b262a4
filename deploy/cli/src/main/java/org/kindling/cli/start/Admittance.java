package org.kindling.cli.start;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.process.Await;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerNode;
import org.kindling.protocol.Fault;

/** Follows the join with a published link, so that the next command can pay, or the user learns why not. */
final class Admittance {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The refusals that later blocks do not end. */
    private static final Map<Fault, String> ENDED = Map.of(
            Fault.INVITATION_USED_UP, "this link is full: all its places are taken",
            Fault.INVITATION_EXPIRED, "this link has expired",
            Fault.INVITATION_WITHDRAWN, "this link was closed by an administrator");

    private Admittance() {}

    /** A sentence about the membership; fails if the link admits no more members. */
    static String await(PeerNode peer) {
        String pending = "Not a member yet; 'kindling status' says what this peer waits for.";
        return WaitOption.within(
                        TIMEOUT, () -> ShutdownSignal.isRequestedWithin(0) ? Optional.of(pending) : outcome(peer))
                .orElse(pending);
    }

    private static Optional<String> outcome(PeerNode peer) {
        PeerView.Membership membership = Await.result(peer.ask(PeerView::membership), "the peer does not answer");
        Optional<Fault> ended = membership.refusal().filter(ENDED::containsKey);
        if (ended.isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            ENDED.get(ended.get())
                                    + "; ask its publisher for a new one, and repeat this command with that")
                    .because(ended.get().slug());
        }
        return membership.role().isPresent()
                ? Optional.of(Await.result(peer.ask(Admittance::welcome), "the peer does not answer"))
                : Optional.empty();
    }

    private static String welcome(PeerView view) {
        StateView state = view::account;
        long limit = state.creditLimit(view.self().content().key());
        return "You are a member of " + view.spec().name()
                + (limit == 0
                        ? ""
                        : ", and may owe it up to " + view.spec().unit().text(limit))
                + (view.spec().membership().isPrivate() ? "." : ". All payments are public.");
    }
}
