package org.kindling.client.tab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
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
        Charter before = store.charter().orElse(charter);
        boolean isFork = !before.equals(charter) && isForkOf(before);
        List<TabStore.Seen> inherited = isFork ? unclosedInFork(store.watched(before), charter) : List.of();
        Set<Tab> wanted = new LinkedHashSet<>(store.watched(charter));
        String account = store.account().text(charter.rules().addressPrefix());
        try {
            for (TabAnswer tab : list(account, /* isOnlyAlive= */ true)) {
                Optional.of(tab.terms()).filter(store::holds).ifPresent(wanted::add);
            }
            List<Tab> unplaced = store.unplaced();
            if (!unplaced.isEmpty()) {
                Set<Hash> listed = listed(account);
                unplaced.stream().filter(tab -> listed.contains(tab.id())).forEach(wanted::add);
            }
            List<TabStore.Seen> seen = new ArrayList<>(provable(account, List.copyOf(wanted)));
            inherited.stream().filter(tab -> !wanted.contains(tab.terms())).forEach(seen::add);
            seen.forEach(tab -> wanted.remove(tab.terms()));
            List<Tab> doubtful = new ArrayList<>();
            for (Tab unlisted : wanted) {
                // A network lists each tab that was open in it. Others may have been paid and closed before a fork.
                if (store.wasOpenIn(charter, unlisted)) {
                    seen.add(new TabStore.Seen(unlisted, Tab.Status.of(0), /* isUnderNotice= */ false));
                } else {
                    doubtful.add(unlisted);
                }
            }
            store.learn(first, seen, isFork);
            for (Tab tab : doubtful) {
                store.suspend(tab);
            }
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

    private boolean isForkOf(Charter origin) throws IOException {
        Optional<NetworkAnswer.Fork> fork = peer.read(PeerRoutes.NETWORK.at())
                .forkOf()
                .filter(any -> any.network().equals(origin.network()));
        if (fork.isPresent() && fork.get().partsMissing() > 0) {
            throw stillInherits();
        }
        return fork.isPresent();
    }

    /** A fork from an old copy lacks tabs, or their ends. Under private debts it proves only open ones to a wallet. */
    private List<TabStore.Seen> unclosedInFork(List<Tab> tabs, Charter fork) throws IOException {
        try {
            List<TabStore.Seen> unclosed = seen(tabs).stream()
                    .filter(tab -> tab.status().stage() != Tab.Stage.CLOSED)
                    .toList();
            for (TabStore.Seen tab : unclosed) {
                String entry = TabProof.entry(tab.terms()).text(fork.rules().addressPrefix());
                if (tab.status().stage() == Tab.Stage.UNKNOWN
                        && peer.read(PeerRoutes.ACCOUNT.at(entry)).nonce() != 0) {
                    throw stillInherits();
                }
            }
            return unclosed;
        } catch (ProblemException refused) {
            requirePrivate(refused);
            return List.of();
        }
    }

    private static IOException stillInherits() {
        return new IOException("what the fork inherits is not final yet; try again later");
    }

    private static void requirePrivate(ProblemException refused) throws ProblemException {
        if (!refused.fault().equals("private-debts")) {
            throw refused;
        }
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

    /** Under private debts, a peer proves only the tabs that it lists: a proof of absence shows another account. */
    private List<TabStore.Seen> provable(String account, List<Tab> tabs) throws IOException {
        try {
            return seen(tabs);
        } catch (ProblemException refused) {
            requirePrivate(refused);
            Set<Hash> listed = listed(account);
            return seen(tabs.stream().filter(tab -> listed.contains(tab.id())).toList());
        }
    }

    private Set<Hash> listed(String account) throws IOException {
        return list(account, /* isOnlyAlive= */ false).stream()
                .map(TabAnswer::id)
                .collect(Collectors.toSet());
    }

    List<TabStore.Seen> seen(List<Tab> tabs) throws IOException {
        List<TabStore.Seen> seen = new ArrayList<>();
        for (int from = 0; from < tabs.size(); from += TABS_IN_PROOF) {
            List<Tab> part = tabs.subList(from, Math.min(tabs.size(), from + TABS_IN_PROOF));
            Map<Address, Account> proven = peer.prove(part.stream()
                            .flatMap(tab -> Stream.of(TabProof.entry(tab), notice(tab)))
                            .toList())
                    .accounts();
            part.forEach(tab -> seen.add(new TabStore.Seen(
                    tab,
                    Tab.Status.of(Objects.requireNonNull(proven.get(TabProof.entry(tab)))
                            .nonce()),
                    Objects.requireNonNull(proven.get(notice(tab))).nonce() > 0)));
        }
        return seen;
    }

    private static Address notice(Tab tab) {
        return EntryKind.PLEDGE_DUE.at(tab.pledge().address(), 0);
    }
}
