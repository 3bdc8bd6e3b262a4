package org.kindling.cli.member;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling member approve}: adds the approval of another administrator to a decision. */
@Command(
        name = "approve",
        description = {
            "Approve a decision of another administrator, where several must agree.",
            "States what it approves and its effect now, and refuses a step that would stop blocks or finality."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling member approve kindling-decision:… --admin-key mine.wallet --data me")
final class MemberApproveCommand implements Runnable {
    @Parameters(paramLabel = "TEXT", description = "The decision, as 'member promote' or 'member revoke' printed it.")
    private String text;

    @Mixin
    private MemberDecision decision;

    @Override
    public void run() {
        decision.approve(text);
    }
}
