package org.kindling.peer.core.chain.register;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredJournal;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Evidence;

/**
 * What a fork inherits of tabs and partnerships: all of them, with their units. Rationale: cheques must stay good, and
 * only the other ledger can tell which payments have arrived.
 */
public final class ForkPledges {
    /** Leaves room in a part for its proof. */
    private static final int PART_BYTES_MAX = Transaction.BYTES_MAX * 3 / 4;

    /** More than the encoding of any tab. */
    private static final int TAB_BYTES = 192;

    /** An owner takes less than 256 bytes. */
    private static final int OWNERS_MAX = PART_BYTES_MAX / 256;

    private final PledgeRegister register = new PledgeRegister();
    private final List<PledgeAct.Exit> exits = new ArrayList<>();

    private final List<Address> reportedMarks = new ArrayList<>();

    /** The accounts of other ledgers that were paid. */
    private final Map<Pledge, Set<Address>> payees = new LinkedHashMap<>();

    public void add(Block block) {
        register.add(block);
        for (Transaction transaction : block.transactions()) {
            Payloads.pledgeAct(transaction.body().payload()).ifPresent(this::add);
        }
    }

    private void add(PledgeAct act) {
        Set<Address> paid = payees.computeIfAbsent(act.pledge(), first -> new TreeSet<>());
        for (Transaction each : Evidence.journal(act)) {
            Movement.all(each.body()).forEach(moved -> paid.add(moved.to()));
            paid.add(each.sender());
            new CheckedAccount(StateTrie.EMPTY, act.pledge(), each.sender())
                    .markEntry(each.body().payload())
                    .ifPresent(reportedMarks::add);
        }
        if (act instanceof PledgeAct.Exit exit) {
            exits.add(exit);
        } else if (act instanceof PledgeAct.Send send) {
            paid.add(send.payment().payee());
        }
    }

    /** The names of the checked children that have not ended. */
    public List<String> runningChildren(StateView state) {
        return register.partners().stream()
                .filter(child -> state.partner(child.pledge()).keepsBalances()
                        && !state.partner(child.pledge()).status().hasEnded())
                .map(child -> child.open().name())
                .toList();
    }

    /** The journals of checked children, and these entries of their accounts. */
    public Stream<Address> checked(StateView state, Function<CheckedAccount, Stream<Address>> entries) {
        List<Address> all = new ArrayList<>(reportedMarks);
        for (PledgeRegister.Partner child : register.partners()) {
            StoredPartner stored = state.partner(child.pledge());
            if (stored.isChecked()) {
                all.add(StoredJournal.networkEntry(
                        child.trusted().charter().orElseThrow().network()));
                stored.journal().entries().forEach(all::add);
                child.journal().lines().forEach(line -> all.add(stored.journal().mark(line.digest())));
                child.owners().stream().map(stored::account).flatMap(entries).forEach(all::add);
                payees.getOrDefault(child.pledge(), new TreeSet<>()).stream()
                        .map(stored::account)
                        .flatMap(entries)
                        .forEach(all::add);
            }
        }
        return all.stream();
    }

    /** The entries that stay as they are. Notices begin anew. */
    public Stream<Address> carried(StateView state) {
        return Stream.of(
                        Stream.of(EntryKind.PLEDGES.at(), EntryKind.CHILD.at()),
                        checked(state, CheckedAccount::lastingEntries),
                        register.tabs().stream().map(tab -> StoredTabs.entry(tab.pledge())),
                        register.partners().stream().flatMap(partner -> carried(state, partner)),
                        exits.stream()
                                .flatMap(exit -> exit.balances().stream()
                                        .map(each -> state.partner(exit.pledge())
                                                .exitEntry(each.choice().account()))))
                .flatMap(entries -> entries);
    }

    private static Stream<Address> carried(StateView state, PledgeRegister.Partner partner) {
        StoredPartner stored = state.partner(partner.pledge());
        return Stream.of(
                        stored.lastingEntries(),
                        Stream.of(stored.nameEntry(partner.open().name())),
                        marks(stored, partner.outbox()))
                .flatMap(entries -> entries);
    }

    private static Stream<Address> marks(StoredPartner stored, SentPayments outbox) {
        return Stream.concat(
                        Stream.of(outbox.previous()), outbox.payments().stream().map(SentPayments.Sent::digest))
                .map(stored::sentEntry);
    }

    /** The marks of all payments, also the confirmed ones. */
    public Stream<Address> marks(StateView state) {
        return register.partners().stream()
                .flatMap(partner -> marks(state.partner(partner.pledge()), register.sent(partner.pledge())));
    }

    /** The entry of this kind for each pledge. */
    public Stream<Address> entries(EntryKind kind) {
        return Stream.concat(
                        register.tabs().stream().map(PledgeRegister.OpenedTab::pledge),
                        register.partners().stream().map(PledgeRegister.Partner::pledge))
                .map(pledge -> kind.at(pledge.address(), 0));
    }

    /** Whether the fork ends a partnership. */
    public boolean endsPartnership(StateView state) {
        return register.partners().stream()
                .anyMatch(partner -> !state.partner(partner.pledge()).status().hasEnded());
    }

    /** The acts of each part, which must follow the entries. */
    public List<List<PledgeAct>> parts(StateView state) {
        List<PledgeAct> open = register.tabs().stream()
                .filter(tab -> state.tab(tab.pledge()).stage() == Tab.Stage.OPEN)
                .<PledgeAct>map(tab -> new PledgeAct.OpenTab(tab.tab()))
                .toList();
        int most = Math.min(Inheritance.Books.PLEDGES_MAX, PART_BYTES_MAX / TAB_BYTES);
        List<List<PledgeAct>> parts = new ArrayList<>();
        for (int from = 0; from < open.size(); from += most) {
            parts.add(open.subList(from, Math.min(open.size(), from + most)));
        }
        for (PledgeRegister.Partner partner : register.partners()) {
            SentPayments outbox = partner.outbox();
            parts.add(List.of(
                    partner.reopened(),
                    new PledgeAct.Return(
                            partner.pledge(), new Remittance.Batch(outbox.previous(), outbox.before(), List.of()))));
            outbox.batches(0).forEach(batch -> parts.add(List.of(new PledgeAct.Return(partner.pledge(), batch))));
            for (int from = 0; from < partner.owners().size(); from += OWNERS_MAX) {
                parts.add(partner.owners().stream()
                        .skip(from)
                        .limit(OWNERS_MAX)
                        .<PledgeAct>map(choice -> new PledgeAct.Leave(partner.pledge(), choice, 0))
                        .toList());
            }
        }
        return parts;
    }
}
