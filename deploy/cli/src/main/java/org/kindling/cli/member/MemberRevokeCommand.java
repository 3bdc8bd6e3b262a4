package org.kindling.cli.member;

import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling member revoke}: removes a member, or withdraws an invitation. */
@Command(
        name = "revoke",
        description = {
            "Remove a member, or withdraw an invitation.",
            "States the effect and what is owed either way before it signs, and refuses a step that would stop blocks or finality. A member keeps its"
                    + " links until the block with its removal, a validator until the change is final."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling member revoke Anna --data me --admin-key club/founder.wallet",
            "  kindling member revoke 1f0c22ab --dry-run --data me --admin-key club/founder.wallet",
            "  kindling member revoke kindling:… --data me --admin-key club/founder.wallet",
            "",
            "A used invitation for one names the member that it admitted. Any other invitation is withdrawn, and the"
                    + " members that it admitted stay."
        })
final class MemberRevokeCommand implements Runnable {
    @Parameters(paramLabel = "MEMBER", description = "The member or the invitation: " + MemberNames.FORMS + ".")
    private String member;

    @Option(names = "--write-off", description = "Also give up its debt; an --admin-key must sign for the treasury.")
    private boolean isWrittenOff;

    @Mixin
    private MemberDecision decision;

    @Override
    public void run() {
        decision.decide(member, Optional.empty(), isWrittenOff);
    }
}
