package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.lab.scenario.membership.ClubPlan;
import org.kindling.peer.lab.scenario.membership.ClubStep;
import org.kindling.protocol.Slug;

/** The lab's random administration, with real processes and the real commands. A failure keeps the logs. */
@Tag("long")
final class AdministrationLongIT {
    private static final int OPERATIONS = Integer.getInteger("kindling.operations", 100);
    private static final long SEED = Long.getLong("kindling.seed", 1);
    private static final String SLOT = System.getProperty("kindling.slot", "1s");

    private static final int FOUNDERS_MAX = 4;

    /** Steps without a candidate do not count. */
    private static final int STEPS_PER_OPERATION = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aNewBlockBecomesFinalAfterEachOperation() throws Exception {
        ClubPlan plan = ClubPlan.draw(SEED, OPERATIONS * STEPS_PER_OPERATION);
        System.out.println("seed " + SEED + " in " + directory);
        int done = 0;
        String rules = "--profile " + Slug.of(plan.access()) + " --rules 1 --slot " + SLOT + " --admins "
                + plan.admins() + " --validators " + Math.min(plan.validators(), FOUNDERS_MAX);
        try (TestNetwork network = TestNetwork.found(directory, "club", rules)) {
            network.startTracker();
            ClubSteps club = new ClubSteps(network, plan);
            boolean isChecked = true;

            for (ClubStep step : plan.steps()) {
                // A fault waits for the commands before it: they may rely on the machine that it hits.
                if (!isChecked && step.kind().isFault()) {
                    club.awaitFinality();
                    isChecked = true;
                }
                if (!club.perform(step)) {
                    continue;
                }
                done++;
                isChecked = !step.isAtOnce() || step.kind().isFault() || done == OPERATIONS;
                if (isChecked) {
                    club.awaitFinality();
                }
                System.out.println(done + " " + step.kind() + (isChecked ? ": final" : ", and at once:"));
                if (done == OPERATIONS) {
                    break;
                }
            }
        }

        assertThat(done).as("operations of seed %s", SEED).isEqualTo(OPERATIONS);
    }
}
