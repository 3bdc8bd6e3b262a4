package org.kindling.cli.release;

import java.io.IOException;
import java.util.List;
import org.kindling.cli.Kindling;
import org.kindling.tracker.Patience;

/** The part of the {@link Tour} that needs networks of its own: a stall, several administrators, and a withdrawal. */
final class RareTour {
    private static final String STALLED = " --data {dir}/stalled-peer";
    private static final String STAKED = " --data {dir}/staked-peer";
    private static final String LOST = " --exclude {dir}/stalled/validator-2.wallet";
    private static final String OWNER = "{dir}/staked/validator-1.wallet";

    private final Observer see;
    private final Kindling stalled;
    private final Kindling staked;

    RareTour(Observer observer, ClubTour.Starter starter) throws IOException {
        see = observer;
        see.run("network create stalled --out {dir}/stalled --slot 500ms --profile private --admins 3 --validators 2");
        // At once: in an older network, one of two validators waits for a link before it signs.
        stalled = starter.start("peer --network {dir}/stalled --validator {dir}/stalled/validator-1.wallet" + STALLED);
        see.run("network create staked --out {dir}/staked --slot 500ms --unstake-delay 1s");
        staked = starter.start("peer --network {dir}/staked --validator " + OWNER + STAKED);
    }

    void take() throws Exception {
        staked.ready();
        see.run("wallet unstake " + OWNER + " 1000 --wait final" + STAKED);
        stalled.ready();
        Patience.until(
                "the stall", () -> !see.run("network recover" + LOST + STALLED).isMissingNode());
        see.run("network recover --admin-key {dir}/stalled/founder.wallet --save {dir}/statement" + LOST + STALLED);
        see.run("network recover {dir}/statement --admin-key {dir}/stalled/admin-2.wallet --wait final" + LOST
                + STALLED);
        see.let(
                "decision",
                see.run("member promote {dir}/alice.wallet --role admin --admin-key {dir}/stalled/founder.wallet"
                                + STALLED)
                        .path("decision"));
        see.run("member approve {decision} --admin-key {dir}/stalled/admin-2.wallet" + STALLED);
        String withdrawal = "wallet withdraw " + OWNER + STAKED;
        Patience.until("the withdrawal", () -> !see.run(withdrawal).isMissingNode());
        List.of(stalled, staked).forEach(Kindling::kill);
    }
}
