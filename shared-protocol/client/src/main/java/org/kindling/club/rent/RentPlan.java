package org.kindling.club.rent;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.club.Objection;
import org.kindling.club.Plan;
import org.kindling.club.tab.RunningTotal;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/**
 * What an owner of files pays their holders on these terms: a tab for each, and a cheque for each day's audits.
 *
 * @param payer the first key of the account
 * @param signer of the cheques; see {@link #signerOf}
 * @param budget the most that one holder gets
 */
public record RentPlan(PublicKey payer, KeyPair signer, long perAudit, Amount budget, long endMillis) {
    private static final long DAY_MILLIS = 86_400_000;

    /** Marks the tabs of rent, also those of an earlier wallet of the account; others have a random one. */
    private static final long SERIAL = 0;

    /** @param audits the files whose latest audit it has passed */
    public record Holder(NodeId node, PublicKey account, int audits) {}

    /** Other terms, or another wallet of the account, would reserve again. */
    public record RentExists(Tab running) implements Objection {
        @Override
        public boolean refuses() {
            return true;
        }
    }

    /**
     * The latest cheque of a tab, as the payer stores it.
     *
     * @param day since 1970, in UTC
     * @param audits that were paid on that day
     */
    public record Entry(Hash tab, long total, long amount, long day, int audits) {}

    /**
     * @param entry to store before the cheque leaves
     * @param cheque also an earlier one that is not settled, since it may have been lost
     */
    public record Instalment(Entry entry, long added, long left, Optional<Cheque> cheque) {}

    /** A wallet always derives the same key. Rationale: with a key of their own, no purchase spends these tabs. */
    public static KeyPair signerOf(KeyPair wallet, NetworkId network) {
        byte[] label = ("kindling/rent/" + network.hex()).getBytes(StandardCharsets.US_ASCII);
        return KeyPair.fromSeed(Hash.sha256(wallet.sign(label).toArray()).bytes());
    }

    /**
     * The time of the newest block; the payer's clock counts only for as long as the ledger may rest after it.
     *
     * <p>Rationale: a day that a wrong clock had booked would block all days before it.
     */
    public static long nowMillis(long headMillis, long idleMillis, long clockMillis) {
        return headMillis + Math.max(0, Math.min(idleMillis, clockMillis - headMillis));
    }

    public boolean isOver(long nowMillis) {
        return nowMillis >= endMillis;
    }

    /**
     * Files with the same bytes have one audit. An account gets rent once, and so does a peer.
     *
     * @param people the members without the club's own machines, which get no rent
     */
    public List<Holder> holders(List<FileAnswer> files, List<MemberAnswer> people) {
        Map<NodeId, Set<Hash>> passed = new LinkedHashMap<>();
        for (FileAnswer file : files) {
            if (file.size() > 0) {
                file.holders()
                        .forEach(node -> passed.computeIfAbsent(node, first -> new LinkedHashSet<>())
                                .add(file.root()));
            }
        }
        List<Holder> holders = new ArrayList<>();
        for (MemberAnswer member : people) {
            Optional<NodeId> carrier =
                    member.presence().flatMap(MemberAnswer.Presence::carrier).map(NodeId::of);
            NodeId node = carrier.filter(passed::containsKey).orElse(member.node());
            Set<Hash> roots = member.key().equals(payer) ? null : passed.remove(node);
            if (roots != null) {
                holders.add(new Holder(node, member.key(), roots.size()));
            }
        }
        return holders;
    }

    /** Rationale: the same terms find the same tab again, and the ledger opens none twice. */
    public Tab tab(Holder holder) {
        Address payee = Address.of(holder.account());
        return new Tab(payer, payee, signer.publicKey(), budget, endMillis, Tab.NOTICE_MILLIS, SERIAL);
    }

    /**
     * Opens the tab of a holder, which the ledger does not have yet.
     *
     * @param tabs those of the payer's account
     * @param isAnother whether a second budget is wanted
     */
    public Plan<RentExists> open(Map<Tab, TabAnswer.State> tabs, Holder holder, boolean isAnother) {
        Tab wanted = tab(holder);
        return new Plan<>(
                List.of(Payload.Pledging.of(new PledgeAct.OpenTab(wanted))),
                ofRent(tabs, TabAnswer.State.OPEN)
                        .filter(running -> !isAnother && running.payee().equals(wanted.payee()))
                        .map(RentExists::new)
                        .toList());
    }

    /** For the tabs that are over, also those of an earlier rent of this account. */
    public List<PledgeAct.Notice> notices(Map<Tab, TabAnswer.State> tabs) {
        return ofRent(tabs, TabAnswer.State.OVER).map(PledgeAct.Notice::new).toList();
    }

    private Stream<Tab> ofRent(Map<Tab, TabAnswer.State> tabs, TabAnswer.State state) {
        return tabs.keySet().stream().filter(tab -> tabs.get(tab) == state && isOwnRent(tab));
    }

    private boolean isOwnRent(Tab tab) {
        return isRent(tab) && tab.payer().equals(payer);
    }

    /** Whether the cheques of a tab go to the peer of its payee, and not to a till. */
    public static boolean isRent(Tab tab) {
        return tab.serial() == SERIAL && !tab.signer().equals(tab.payer());
    }

    /**
     * Whether the tab of these terms is the one that pays a holder on this day. A further tab takes over on the day
     * after its opening. Rationale: the ledger does not show what an earlier one has paid today, even if it is closed.
     *
     * @param openedMillis for all tabs of the payer's account, newest first
     */
    public boolean paysToday(Map<Tab, Long> openedMillis, Holder holder, long nowMillis) {
        Tab own = tab(holder);
        long midnight = nowMillis - nowMillis % DAY_MILLIS;
        Tab paying = own;
        for (Map.Entry<Tab, Long> opened : openedMillis.entrySet()) {
            Tab tab = opened.getKey();
            if (isOwnRent(tab) && tab.payee().equals(own.payee()) && tab.untilMillis() > midnight) {
                paying = tab;
                if (opened.getValue() < midnight) {
                    break;
                }
            }
        }
        return paying.equals(own);
    }

    /**
     * Pays the audits that this day has not paid yet, as far as the tab has units.
     *
     * @param known the holder's tab in the ledger; a book that is behind it counts as lost, and this day as paid
     */
    public Instalment pay(TabAnswer known, List<Entry> book, Holder holder, long nowMillis) {
        long today = nowMillis / DAY_MILLIS;
        Entry entry = book.stream()
                .filter(stored -> stored.tab().equals(known.id()) && stored.total() >= known.paid())
                .findFirst()
                .orElse(new Entry(known.id(), known.paid(), 0, today, known.paid() > 0 ? holder.audits() : 0));
        if (known.state() != TabAnswer.State.OPEN) {
            return new Instalment(entry, 0, 0, Optional.empty());
        }
        RunningTotal sum = new RunningTotal(tab(holder), known.paid(), entry.total(), 0);

        long audits = Math.max(0, holder.audits() - (today > entry.day() ? 0 : entry.audits()));
        long added = audits > sum.left() / perAudit ? sum.left() : audits * perAudit;
        if (added > 0) {
            sum = sum.plus(added);
            entry = new Entry(known.id(), sum.total(), added, Math.max(entry.day(), today), holder.audits());
        }
        Optional<Cheque> cheque =
                sum.total() > sum.paid() ? Optional.of(sum.cheque(entry.amount(), signer)) : Optional.empty();
        return new Instalment(entry, added, sum.left(), cheque);
    }
}
