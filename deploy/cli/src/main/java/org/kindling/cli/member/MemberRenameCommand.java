package org.kindling.cli.member;

import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.People;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling member rename}. */
@Command(
        name = "rename",
        description = "Give a member another name, by which commands and wallets pay it.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling member rename club/founder.wallet Treasurer --admin-key club/founder.wallet --data me")
final class MemberRenameCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "MEMBER", description = "The member: " + MemberNames.FORMS + ".")
    private String member;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            converter = LedgerText.class,
            description = "The new name; all members can read it.")
    private String name;

    @Mixin
    private AdminOption admin;

    @Mixin
    private Dispatch dispatch;

    private record Output(Hash id, PublicKey member, String name) {}

    @Override
    public void run() {
        Sender sender = admin.sender(dispatch.price(), dispatch.peer());
        Roster roster = Roster.of(dispatch.peer(), dispatch.printer());
        Sending.require(Feature.RENAMING, dispatch.peer().read(PeerRoutes.NETWORK), "a new name");
        dispatch.requireReachable();
        MemberNames names = new MemberNames(roster, /* areInvitationsMeant= */ false);
        Optional<Transaction> first = dispatch.continuation().earlier().stream().reduce((older, newer) -> newer);
        // The old name is gone once an earlier run has taken effect.
        PublicKey key = first.map(step -> ((PayloadV2.Rename) step.body().payload()).member())
                .orElseGet(() -> names.resolve(member));
        Payload payload = payload(key);
        for (PublicKey other : roster.members()) {
            if (!name.isEmpty()
                    && !other.equals(key)
                    && roster.role(other).isPresent()
                    && MemberName.isSame(roster.name(other), name)) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                roster.label(other) + " has this name; nothing was signed; choose another one")
                        .because("name-taken");
            }
        }
        names.confirmUnused(name, key, 1, /* isForced= */ false, dispatch.printer());
        if (roster.name(key).equals(roster.people().network()) && !name.equals(roster.name(key))) {
            dispatch.printer()
                    .message("from now on pay the treasury as " + name + "; '" + People.FOUNDER
                            + "' then means the key of the first computer");
        }
        Hash id = first.filter(any -> roster.name(key).equals(name))
                .map(Transaction::id)
                .orElseGet(() -> sender.send(payload).id());
        dispatch.finish(id, new Output(id, key, name));
    }

    private Payload payload(PublicKey key) {
        try {
            return new PayloadV2.Rename(key, MemberName.stored(name));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "NAME: " + e.getMessage(), e);
        }
    }
}
