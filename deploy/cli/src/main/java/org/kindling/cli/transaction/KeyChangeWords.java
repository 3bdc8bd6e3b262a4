package org.kindling.cli.transaction;

import java.util.ArrayList;
import java.util.List;
import org.kindling.api.books.RequestAnswer;
import org.kindling.club.KeyChangePlan;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;

/** What a command says about orders, votes and tabs before it changes keys. */
public final class KeyChangeWords {
    private KeyChangeWords() {}

    /** Before an account gets these signers; nothing in a network without books. */
    public static List<String> lines(Club club, PublicKey account, Signers after) {
        return club.totals().available() && !club.signers(account).equals(after)
                ? words(club, KeyChangePlan.of(club, consents(club), account, after))
                : List.of();
    }

    /** Before a removal, about the other accounts for which the member signs. */
    public static List<String> ofRemoval(Club club, PublicKey member) {
        return club.totals().available()
                ? words(club, KeyChangePlan.ofRemoval(club, consents(club), member))
                : List.of();
    }

    /** Before an upgrade to version 4: what is collected now, and not afterwards. */
    public static List<String> ofUpgrade(Club club) {
        if (hasMandates(club) || club.state().orders() == 0) {
            return List.of();
        }
        StateView upgraded = Preview.under(Feature.MANDATES.firstVersion(), club.state());
        return club.requests(/* isOnlyAlive= */ true).stream()
                .filter(request -> !request.waits() && Mandates.needsConsent(upgraded, Club.terms(request)))
                .map(request -> suspension(club, request))
                .toList();
    }

    /** Whether a stop and a change of keys end the permission to debit. */
    public static boolean hasMandates(Club club) {
        return Feature.MANDATES.isIn(club.network().versionOfRules());
    }

    private static KeyChangePlan.Consents consents(Club club) {
        return new StoredConsents(new Preview(club.state()));
    }

    private record StoredConsents(StateView state) implements KeyChangePlan.Consents {
        @Override
        public boolean isForTreasury(Request request) {
            return StoredCharges.isForTreasury(state, request);
        }

        @Override
        public boolean hold(Request request, Signers signers, List<PublicKey> former) {
            return Mandates.holdsWith(state, request, signers, former);
        }
    }

    private static List<String> words(Club club, KeyChangePlan.Effects effects) {
        List<String> lines = new ArrayList<>();
        effects.suspended()
                .forEach(request -> lines.add(
                        hasMandates(club)
                                ? suspension(club, request)
                                : "warning: " + name(club, request)
                                        + " is still collected under version 3 of the rules, and its"
                                        + " arrears even after a stop; 'kindling network upgrade' ends that"));
        effects.kept().forEach(request -> lines.add(name(club, request) + " goes on"));
        effects.unsigned()
                .forEach(request -> lines.add(name(club, request) + " has a signature of a key that is given up"
                        + (hasMandates(club) ? ", which no longer counts" : "")));
        effects.tabs()
                .forEach(tab -> lines.add(
                        "the tab " + Dispatch.shortId(tab.id()) + " stays good: the key that opened it can still pay "
                                + club.name(tab.payee()) + " up to " + club.text(tab.amount() - tab.paid())
                                + "; if that key is in other hands, ask the payee to close the tab"));
        return lines;
    }

    private static String suspension(Club club, RequestAnswer request) {
        return name(club, request) + " is no longer collected afterwards; to continue it: kindling request pay WALLET "
                + Dispatch.shortId(request.id());
    }

    private static String name(Club club, RequestAnswer request) {
        return (request.months() > 0 ? "the order " : "the payment ") + Dispatch.shortId(request.id()) + " of "
                + club.text(request.amount()) + " by " + club.name(request.payer()) + " to "
                + club.name(request.payee());
    }
}
