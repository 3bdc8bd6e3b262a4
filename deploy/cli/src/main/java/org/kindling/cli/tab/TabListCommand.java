package org.kindling.cli.tab;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.TabStore;
import org.kindling.client.tab.Till;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling tab list}. */
@Command(
        name = "list",
        description = {
            "List the tabs of a wallet, as payer and as payee.",
            "With a peer it also brings the cheque book and the till up to date; without one it shows what they know."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab list anna.wallet --data me")
final class TabListCommand implements Runnable {
    private static final List<String> HEADS =
            List.of("tab", "state", "payer", "payee", "amount", "spent", "not settled", "left", "until");

    @Mixin
    private TabWallet wallet;

    @Option(names = "--all", description = "Also list those that are closed.")
    private boolean areAllListed;

    @Mixin
    private TabAccount account;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private final Map<Hash, TabLine> lines = new LinkedHashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private Unit unit = Unit.PLAIN;

    /**
     * @param offline whether no peer was reached
     * @param inDoubt as {@link Till#inDoubt}
     */
    private record Output(List<TabLine> tabs, boolean offline, List<TabLine> inDoubt) {}

    @Override
    public void run() {
        Club club = null;
        try {
            club = TabAccount.club(peer);
        } catch (CommandFailed e) {
            if ((e.exitCode() != ExitCode.NOT_READY && e.exitCode() != ExitCode.USAGE) || stores().isEmpty()) {
                throw e;
            }
            printer.message("offline, so this is what the wallet's own files know (" + e.getMessage() + ")");
        }
        if (club == null) {
            stores().forEach(this::add);
        } else {
            fetch(club);
        }
        List<TabLine> inDoubt = new ArrayList<>();
        Set<Hash> lost = new HashSet<>();
        wallet.existingTill().ifPresent(till -> {
            TabWords words = new TabWords(till);
            for (HeldTab tab : TabWallet.stored(till::lost)) {
                lost.add(tab.id());
                printer.message(words.loss(tab));
            }
            for (HeldTab tab : TabWallet.stored(till::inDoubt)) {
                inDoubt.add(TabLine.of(tab, words));
                printer.message(words.doubt(tab));
            }
        });
        List<TabLine> shown = lines.values().stream()
                .filter(line -> areAllListed || line.state() != TabAnswer.State.CLOSED || lost.contains(line.id()))
                .sorted(Comparator.comparing(TabLine::until))
                .toList();
        if (printer.isJson()) {
            printer.json(new Output(shown, club == null, inDoubt));
        } else if (shown.isEmpty()) {
            printer.message("there are no " + (areAllListed ? "" : "open ") + "tabs");
        } else {
            printer.table(HEADS, shown.stream().map(this::row).toList());
        }
    }

    private List<TabStore> stores() {
        return Stream.<TabStore>concat(wallet.existingBook().stream(), wallet.existingTill().stream())
                .toList();
    }

    private void add(TabStore store) {
        TabWords words = new TabWords(store);
        unit = words.ledger().unit();
        for (HeldTab tab : TabWallet.stored(store::tabs)) {
            lines.put(tab.id(), TabLine.of(tab, words));
            Stream.of(tab.terms().payee(), Address.of(tab.terms().payer()))
                    .forEach(party -> names.put(words.address(party), words.name(party)));
        }
    }

    /** Creates no till. Rationale: the account may have one elsewhere. */
    private void fetch(Club club) {
        PublicKey own = account.firstKey(club, wallet, stores().stream().findFirst());
        String address = club.address(own);
        List<TabAnswer> answers = peer.query(client -> TabAccount.tabs(peer).list(address, !areAllListed));
        if (wallet.existingBook().isEmpty()
                && answers.stream()
                        .anyMatch(tab -> TabAccount.terms(tab).signer().equals(wallet.publicKey()))) {
            wallet.book(Address.of(own));
        }
        for (TabStore store : stores()) {
            TabWords.refresh(store, club, peer);
            add(store);
        }
        unit = club.words().unit();
        for (TabAnswer tab : answers) {
            TabLine held = lines.get(tab.id());
            lines.put(tab.id(), TabLine.of(tab, held == null ? 0 : held.total()));
            Stream.of(tab.payer(), tab.payee()).forEach(party -> names.put(party, club.name(party)));
        }
    }

    private List<String> row(TabLine tab) {
        return List.of(
                Dispatch.shortId(tab.id()),
                Slug.of(tab.state())
                        + tab.noticeEnds()
                                .map(end -> " until " + TabWords.time(end.toEpochMilli()))
                                .orElse(""),
                names.getOrDefault(tab.payer(), tab.payer()),
                names.getOrDefault(tab.payee(), tab.payee()),
                unit.text(tab.amount()),
                unit.text(tab.total()),
                unit.text(tab.total() - tab.paid()),
                unit.text(tab.left()),
                TabWords.time(tab.until().toEpochMilli()));
    }
}
