package org.kindling.cli.tab;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.TabStore;
import org.kindling.client.tab.Till;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.MemberName;

/** The names and amounts of a till or a cheque book, as it knows them without a peer. */
final class TabWords {
    static final String FORMS = "by name, by address, or by the id of a tab";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private final TabStore store;
    private final LedgerWords ledger;

    TabWords(TabStore store) {
        this.store = store;
        this.ledger = TabWallet.stored(store::charter)
                .map(charter -> LedgerWords.offline(
                        charter.rules().addressPrefix(), charter.rules().unit()))
                .orElseGet(() -> LedgerWords.offline("kd", Unit.PLAIN));
    }

    /** Brings a store up to date, with the names of all members, since a proof may bring a new payer. */
    static List<HeldTab> refresh(TabStore store, Club club, PeerOption peer) {
        List<HeldTab> tabs = peer.query(client -> TabAccount.tabs(peer).refresh(store));
        Map<Address, String> names = new HashMap<>();
        club.members().forEach(member -> names.put(Address.of(member.key()), People.name(member)));
        names.values().removeIf(String::isEmpty);
        TabWallet.stored(() -> {
            store.remember(names);
            return names;
        });
        return tabs;
    }

    static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    static CommandFailed refusal(ChequeRefused refused, String remedy) {
        return new CommandFailed(
                        ExitCode.REFUSED, refused.getMessage() + (remedy.isEmpty() ? "" : "; " + remedy), refused)
                .because(Slug.of(refused.reason()));
    }

    /** Whether a text is the beginning of this id. */
    static boolean isId(String text, Hash id) {
        return text.length() >= 6 && id.hex().startsWith(text.toLowerCase(Locale.ROOT));
    }

    LedgerWords ledger() {
        return ledger;
    }

    String text(long units) {
        return ledger.unit().text(units);
    }

    String address(Address account) {
        return account.text(ledger.prefix());
    }

    String name(Address account) {
        return TabWallet.stored(() -> store.name(account)).orElseGet(() -> address(account));
    }

    /** The warning for one of {@link Till#lost}. */
    String loss(HeldTab tab) {
        return "warning: cheques of " + name(other(tab)) + " for " + text(tab.unsettled())
                + " were accepted, but will not be paid: tab " + Dispatch.shortId(tab.id())
                + (tab.status().stage() == Tab.Stage.CLOSED
                        ? " was closed before they were settled"
                        : " does not exist in this network")
                + "; ask the payer for that amount, unless someone has"
                + (tab.status().stage() == Tab.Stage.CLOSED
                        ? ""
                        : ". If the ledger had a conflict, first wait until 'kindling network conflict' calls the opening void");
    }

    boolean isInDoubt(HeldTab tab) {
        return TabWallet.stored(() -> store.isInDoubt(tab.id()));
    }

    String doubt(HeldTab tab) {
        return "warning: this network does not confirm tab " + Dispatch.shortId(tab.id()) + " of " + name(other(tab))
                + ", with purchases for " + text(tab.total())
                + "; use a peer of the tab's network that is up to date; a ledger"
                + " that continues from an old copy lacks what was paid after that copy, so then ask the treasurer";
    }

    /** The payer for a till, and the payee for a cheque book. */
    Address other(HeldTab tab) {
        return store instanceof Till
                ? Address.of(tab.terms().payer())
                : tab.terms().payee();
    }

    /** The tabs that an argument names, which all have the same other party; at least one. */
    List<HeldTab> named(String text) {
        List<HeldTab> all = TabWallet.stored(store::tabs);
        List<HeldTab> found = Stream.<Predicate<HeldTab>>of(
                        tab -> MemberName.isSame(name(other(tab)), text)
                                || address(other(tab)).equals(text),
                        tab -> isId(text, tab.id()),
                        tab -> MemberName.isSimilar(name(other(tab)), text))
                .map(fits -> all.stream().filter(fits).toList())
                .filter(tabs -> !tabs.isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "no tab with '" + text + "' is known here; 'kindling tab list' shows the tabs, and"
                                        + " with a connection fetches new ones")
                        .because(Slug.of(ChequeRefused.Reason.UNKNOWN_TAB)));
        if (found.stream().map(this::other).distinct().count() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + text + "' names several accounts; use the id of a tab in 'kindling tab list'");
        }
        return found;
    }
}
