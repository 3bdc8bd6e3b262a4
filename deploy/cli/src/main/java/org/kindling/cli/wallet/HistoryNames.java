package org.kindling.cli.wallet;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;

/** Names the other party in the history of an account, also where that is a tab or another ledger. */
final class HistoryNames {
    private static final int PAGE = 500;

    private final PeerOption peer;
    private final LedgerWords words;
    private final String account;
    private @Nullable List<TabAnswer> tabs;

    HistoryNames(PeerOption peer, LedgerWords words, String account) {
        this.peer = peer;
        this.words = words;
        this.account = account;
    }

    /** Those of which an account is payer or payee; none if the peer cannot tell. */
    static List<TabAnswer> tabs(PeerOption peer, NetworkAnswer network, String account, boolean isOnlyAlive) {
        List<TabAnswer> found = new ArrayList<>();
        if (Feature.PLEDGES.isIn(network.versionOfRules())) {
            ApiRoute.Target<Void, TabsAnswer> first = PeerRoutes.TABS
                    .at()
                    .with("account", account)
                    .with("alive", isOnlyAlive)
                    .with("count", PAGE);
            try {
                TabsAnswer page = peer.answer(first).value();
                found.addAll(page.tabs());
                while (page.next().isPresent()) {
                    page = peer.answer(first.with("before", page.next().get().hex()))
                            .value();
                    found.addAll(page.tabs());
                }
            } catch (CommandFailed onlyAnExplanation) {
                return found;
            }
        }
        return found;
    }

    /** Such as {@code Anna}, {@code Ben@rowing} or {@code tab with Bar}; empty text if the address has no name. */
    String of(String address, HistoryAnswer.Line line) {
        String member = words.name(address);
        if (!member.isEmpty()) {
            return member;
        }
        return words.ledgers().stream()
                .filter(other -> other.address().equals(address))
                .findFirst()
                .map(other -> inLedger(other, line))
                .orElseGet(() -> ofTab(address));
    }

    private String ofTab(String address) {
        if (tabs == null) {
            tabs = tabs(peer, peer.read(PeerRoutes.NETWORK), account, /* isOnlyAlive= */ false);
        }
        return tabs.stream()
                .filter(tab -> tab.address().equals(address))
                .findFirst()
                .map(tab ->
                        tab.payer().equals(account) ? "tab with " + name(tab.payee()) : "tab of " + name(tab.payer()))
                .orElse("");
    }

    private String name(String address) {
        return words.name(address).isEmpty() ? address : words.name(address);
    }

    private static String inLedger(PartnerAnswer other, HistoryAnswer.Line line) {
        PledgeSummary pledge = line.pledge().orElse(null);
        if (pledge == null) {
            return other.name();
        }
        List<String> parties = pledge.moves().stream()
                .flatMap(move -> move
                        .foreignName()
                        .or(() -> move.foreignHex()
                                .map(hex -> new Address(Bytes.fromHex(hex)).text(other.addressPrefix())))
                        .stream())
                .distinct()
                .toList();
        return switch (pledge.act()) {
            case "return" -> "back from " + other.name();
            case "exit" -> "balance in " + other.name();
            default ->
                parties.isEmpty()
                        ? "reserve for " + other.name()
                        : parties.get(0) + "@" + other.name()
                                + (parties.size() == 1 ? "" : " and " + (parties.size() - 1) + " more");
        };
    }
}
