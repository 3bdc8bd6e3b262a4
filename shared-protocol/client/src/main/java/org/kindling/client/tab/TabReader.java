package org.kindling.client.tab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.Trust;

/** Reads the final state of tabs, and brings a store up to it. */
final class TabReader {
    private static final int PAGE = 500;

    /** Rationale: a peer that invents tabs must not keep a client reading. */
    private static final int PAGES_MAX = 200;

    /** Each tab has two entries, and one of each proof tells whether that is current. */
    private static final int TABS_IN_PROOF = (LedgerProof.ACCOUNTS_MAX - 1) / 2;

    private final LedgerAccess peer;

    TabReader(LedgerAccess peer) {
        this.peer = peer;
    }

    /** As {@link Tabs#list}. */
    List<TabAnswer> list(String account, boolean isOnlyAlive) throws IOException {
        ApiRoute.Target<Void, TabsAnswer> first = PeerRoutes.TABS
                .at()
                .with("account", account)
                .with("alive", isOnlyAlive)
                .with("count", PAGE);
        TabsAnswer page = peer.read(first);
        List<TabAnswer> found = new ArrayList<>(page.tabs());
        for (int pages = 1; page.next().isPresent() && pages < PAGES_MAX; pages++) {
            page = peer.read(first.with("before", page.next().get().hex()));
            found.addAll(page.tabs());
        }
        return found;
    }

    /** The trust is older than the list. Rationale: a till refuses the proofs of tabs that are older than its trust. */
    Trust refreshed(TabStore store) throws IOException {
        Trust.Proven first = peer.prove(List.of());
        Charter charter = first.next().charter();
        if (store instanceof Till till) {
            till.requireNotAheadOf(first.next());
        }
        Set<Tab> wanted = new LinkedHashSet<>(store.watched());
        String account = store.account().text(charter.rules().addressPrefix());
        try {
            for (TabAnswer tab : list(account, /* isOnlyAlive= */ true)) {
                Optional.of(tab.terms()).filter(store::holds).ifPresent(wanted::add);
            }
            List<Tab> asked = List.copyOf(wanted);
            List<TabStore.Seen> seen = provable(asked, TABS_IN_PROOF);
            boolean hasMoved = !store.charter().orElse(charter).equals(charter);
            boolean isComplete = seen.stream().filter(TabStore.Seen::exists).count() == asked.size();
            store.learn(
                    first, isComplete ? Optional.empty() : origin(hasMoved ? seen : List.of(), charter), asked, seen);
            if (store instanceof ChequeBook book) {
                for (HeldTab tab : book.tabs()) {
                    if (tab.isUsable(book.clock.millis())) {
                        book.keep(proof(tab.terms(), charter));
                    }
                }
            }
        } catch (MalformedException e) {
            throw new IOException("the peer has sent a damaged tab: " + e.getMessage(), e);
        }
        return first.next();
    }

    /** Only the public listener of a fork waits until all that it inherits is final. */
    private Optional<NetworkId> origin(List<TabStore.Seen> brought, Charter charter) throws IOException {
        Optional<NetworkAnswer.Fork> fork = peer.read(PeerRoutes.NETWORK.at()).forkOf();
        if (fork.isPresent() && peer.verifiedCharter().isEmpty()) {
            if (fork.get().partsMissing() > 0) {
                throw stillInherits();
            }
            for (TabStore.Seen tab : brought) {
                String entry = TabProof.entry(tab.terms()).text(charter.rules().addressPrefix());
                if (!tab.exists() && peer.read(PeerRoutes.ACCOUNT.at(entry)).nonce() != 0) {
                    throw stillInherits();
                }
            }
        }
        return fork.map(NetworkAnswer.Fork::network);
    }

    private static IOException stillInherits() {
        return new IOException("what the fork inherits is not final yet; try again later");
    }

    /** With the steps from the founders on, since the trust of the till is not known. */
    private TabProof proof(Tab tab, Charter charter) throws IOException, MalformedException {
        return new TabProof(
                tab,
                ProofCodec.decode(peer.read(PeerRoutes.PROOF
                        .at()
                        .with(
                                "electorate",
                                Trust.inFounders(charter).electorate().hex())
                        .with(
                                "accounts",
                                TabProof.entry(tab).text(charter.rules().addressPrefix())))));
    }

    /**
     * Leaves out the tabs whose proof is refused. Under private debts, a peer proves one that it does not list only if
     * it gets the terms, and a missing one only under version 4 of the rules.
     */
    private List<TabStore.Seen> provable(List<Tab> tabs, int atOnce) throws IOException {
        List<TabStore.Seen> seen = new ArrayList<>();
        boolean namesTerms = atOnce <= TabsAnswer.NAMED_MAX;
        for (int from = 0; from < tabs.size(); from += atOnce) {
            List<Tab> part = tabs.subList(from, Math.min(tabs.size(), from + atOnce));
            try {
                seen.addAll(proven(part, namesTerms));
            } catch (ProblemException refused) {
                if (!refused.fault().equals("private-debts")) {
                    throw refused;
                }
                if (!namesTerms || part.size() > 1) {
                    seen.addAll(provable(part, namesTerms ? 1 : TabsAnswer.NAMED_MAX));
                }
            }
        }
        return seen;
    }

    /** Whether each tab is proven, with this property. */
    boolean areAll(List<Tab> tabs, Predicate<TabStore.Seen> property) throws IOException {
        return provable(tabs, TABS_IN_PROOF).stream().filter(property).count() == tabs.size();
    }

    private List<TabStore.Seen> proven(List<Tab> tabs, boolean namesTerms) throws IOException {
        List<Address> entries = tabs.stream()
                .flatMap(tab -> Stream.of(TabProof.entry(tab), notice(tab)))
                .toList();
        Map<Address, Account> proven = (namesTerms ? peer.prove(entries, tabs) : peer.prove(entries)).accounts();
        return tabs.stream()
                .map(tab -> new TabStore.Seen(
                        tab,
                        Tab.Status.of(Objects.requireNonNull(proven.get(TabProof.entry(tab)))
                                .nonce()),
                        Objects.requireNonNull(proven.get(notice(tab))).nonce() > 0))
                .toList();
    }

    private static Address notice(Tab tab) {
        return EntryKind.PLEDGE_DUE.at(tab.pledge().address(), 0);
    }
}
