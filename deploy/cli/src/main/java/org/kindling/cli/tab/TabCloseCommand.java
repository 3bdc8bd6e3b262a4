package org.kindling.cli.tab;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling tab close}. */
@Command(
        name = "close",
        description = {
            "As the payer, give notice of tabs that are over. When the notice ends, their rest returns by itself.",
            "The payee can close a tab at any time, with 'kindling tab settle --close'."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tab close anna.wallet Bar --data me",
            "  kindling tab close club/founder.wallet --of Ben --data me"
        })
final class TabCloseCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PAYEE",
            description = "Only the tabs with this payee, " + TabWords.FORMS + " (default: all).")
    private @Nullable String payee;

    @Option(
            names = "--of",
            paramLabel = AccountArgument.LABEL,
            description = "As an administrator: the tabs of this payer, such as a removed member.")
    private @Nullable String payer;

    @Mixin
    private TabAccount account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Club club = dispatch.club("a tab");
        PublicKey own = account.firstKey(club, wallet, wallet.existingBook());
        String owner = payer == null ? club.address(own) : club.words().address(payer);
        if (!owner.equals(club.address(own)) && !club.isAdmin(own)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "only an administrator gives notice of the tabs of others; nothing was signed")
                    .because(Fault.PLEDGE_OF_OTHERS.slug());
        }
        club.awaitBlock(own);
        List<TabAnswer> tabs = find(owner, club);
        if (tabs.stream().allMatch(tab -> tab.state() == TabAnswer.State.OPEN)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            tabs.stream().map(tab -> describe(tab, club)).collect(Collectors.joining("\n")))
                    .because(Fault.PLEDGE_NOT_OVER.slug());
        }
        Actor actor = Actor.of(club, wallet.file(), passphrase.readAny(wallet.file()), own);
        for (TabAnswer tab : tabs) {
            if (tab.state() == TabAnswer.State.OVER
                    && !cosign.send(
                            actor, Payload.Pledging.of(new PledgeAct.Notice(TabAccount.terms(tab))), club, dispatch)) {
                dispatch.printer()
                        .message("this gives notice of tab " + Dispatch.shortId(tab.id())
                                + "; once the others have signed, repeat the command for any further one");
                return;
            }
            dispatch.printer().message(describe(tab, club));
        }
        dispatch.finish();
    }

    private List<TabAnswer> find(String owner, Club club) {
        PeerOption peer = dispatch.peer();
        List<TabAnswer> tabs = peer.query(client -> TabAccount.tabs(peer).list(owner, /* isOnlyAlive= */ true)).stream()
                .filter(tab -> tab.payer().equals(owner))
                .toList();
        String named = payee;
        if (named != null) {
            List<TabAnswer> byId =
                    tabs.stream().filter(tab -> TabWords.isId(named, tab.id())).toList();
            tabs = byId.isEmpty()
                    ? tabs.stream()
                            .filter(tab -> tab.payee().equals(club.words().address(named)))
                            .toList()
                    : byId;
        }
        if (tabs.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            club.name(owner) + " pays from no open tab" + (named == null ? "" : " with '" + named + "'")
                                    + "; a payee closes tabs with 'kindling tab settle --close'")
                    .because(Fault.UNKNOWN_PLEDGE.slug());
        }
        return tabs;
    }

    private static String describe(TabAnswer tab, Club club) {
        String name = "tab " + Dispatch.shortId(tab.id()) + " with " + club.name(tab.payee());
        String rest = "what is not settled of " + club.text(tab.amount() - tab.paid()) + " returns by itself ";
        if (tab.state() == TabAnswer.State.OPEN) {
            return name + " runs until " + TabWords.time(tab.until().toEpochMilli())
                    + ", and notice can be given from then on; its payee can close it at once: kindling tab settle"
                    + " WALLET " + Dispatch.shortId(tab.id()) + " --close";
        }
        return name + " is under notice; " + rest
                + tab.noticeEnds()
                        .map(end -> "after " + TabWords.time(end.toEpochMilli()))
                        .orElseGet(() -> "in about "
                                + Durations.approximate(
                                        Duration.ofMillis(TabAccount.terms(tab).noticeMillis())));
    }
}
