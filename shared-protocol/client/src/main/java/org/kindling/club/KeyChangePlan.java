package org.kindling.club;

import java.util.ArrayList;
import java.util.List;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;

/** What becomes of the orders, votes and tabs of keys that lose their place. It sends nothing. */
public final class KeyChangePlan {
    /** The ledger's own rule, as version 4 has it. */
    public interface Consents {
        /** Whether the signers of the treasury consent in the place of the payer, as for an account that they keep. */
        boolean isForTreasury(Request request);

        /** Whether a request stays agreed if its payer has these signers, and the former keys have no vote. */
        boolean hold(Request request, Signers signers, List<PublicKey> former);
    }

    /**
     * @param suspended agreed requests that need a new consent; under version 3 they go on nevertheless
     * @param kept agreed requests that enough remaining keys have signed
     * @param unsigned waiting requests that lose a vote
     * @param tabs they stay good for their payees, up to what is unspent
     */
    public record Effects(
            List<RequestAnswer> suspended,
            List<RequestAnswer> kept,
            List<RequestAnswer> unsigned,
            List<TabAnswer> tabs) {}

    private final ClubView club;
    private final Consents consents;
    private final List<PublicKey> former;
    private final List<RequestAnswer> suspended = new ArrayList<>();
    private final List<RequestAnswer> kept = new ArrayList<>();
    private final List<RequestAnswer> unsigned = new ArrayList<>();
    private final List<TabAnswer> tabs = new ArrayList<>();

    private KeyChangePlan(ClubView club, Consents consents, List<PublicKey> former) {
        this.club = club;
        this.consents = consents;
        this.former = former;
    }

    /** An account gets these signers. The only key of a person also loses its votes in shared accounts. */
    public static Effects of(ClubView club, Consents consents, PublicKey account, Signers after) {
        List<PublicKey> before = club.signers(account).keys();
        List<PublicKey> former =
                before.stream().filter(key -> !after.keys().contains(key)).toList();
        KeyChangePlan plan = new KeyChangePlan(club, consents, former);
        plan.add(account, after);
        if (!club.isTreasury(account) && (before.size() == 1 || former.contains(account))) {
            plan.addSharedBesides(account);
        }
        return plan.effects();
    }

    /** For the other accounts that a removed member signs for; its own orders stop. */
    public static Effects ofRemoval(ClubView club, Consents consents, PublicKey member) {
        List<PublicKey> former = new ArrayList<>(List.of(member));
        club.signers(member).keys().stream()
                .filter(key -> club.holder(key).filter(member::equals).isPresent())
                .forEach(former::add);
        KeyChangePlan plan = new KeyChangePlan(club, consents, former);
        plan.addSharedBesides(member);
        return plan.effects();
    }

    private void addSharedBesides(PublicKey own) {
        for (PublicKey account : club.memberKeys()) {
            Signers signers = club.signers(account);
            if (!account.equals(own) && former.stream().anyMatch(signers.keys()::contains)) {
                add(account, signers);
            }
        }
    }

    private void add(PublicKey account, Signers signers) {
        Address address = Address.of(account);
        club.tabs(address).stream()
                .filter(tab -> tab.payer().equals(club.text(address)))
                .forEach(tabs::add);
        for (RequestAnswer request : club.requests(address, /* isOnlyAlive= */ true)) {
            Request terms = BooksView.terms(request);
            if (!(consents.isForTreasury(terms)
                    ? club.isTreasury(account)
                    : terms.payer().equals(account))) {
                continue;
            }
            if (!request.isPayable()) {
                (consents.hold(terms, signers, former) ? kept : suspended).add(request);
            } else if (request.cosigned().orElse(List.of()).stream().anyMatch(former::contains)) {
                unsigned.add(request);
            }
        }
    }

    private Effects effects() {
        return new Effects(List.copyOf(suspended), List.copyOf(kept), List.copyOf(unsigned), List.copyOf(tabs));
    }
}
