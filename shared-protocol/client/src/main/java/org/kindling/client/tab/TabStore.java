package org.kindling.client.tab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.Trust;

/**
 * The tabs of one account in a file that only its owner may read. Thread-safe, with nothing to close. Several processes
 * can use the file: each change locks it, and is on disk when its method returns.
 */
public abstract sealed class TabStore permits Till, ChequeBook {
    /** A closed tab stays so long after its end. Rationale: before the end, an old proof would open it again. */
    private static final long KEPT_MILLIS = Duration.ofDays(90).toMillis();

    private static final Bytes OWNER = Bytes.of((byte) 'o');
    private static final Bytes TRUST = Bytes.of((byte) 'v');
    private static final Bytes TAB = Bytes.of((byte) 't');
    private static final Bytes NAME = Bytes.of((byte) 'n');
    private static final Bytes PROOF = Bytes.of((byte) 'p');
    private static final Bytes EARLIER = Bytes.of((byte) 'e');
    private static final Bytes PROVEN_IN = Bytes.of((byte) 'h');
    private static final Bytes SHOWN_IN = Bytes.of((byte) 's');
    private static final Bytes IN_DOUBT = Bytes.of((byte) 'd');

    /** Set from a state of the future until the next refresh that succeeds. */
    static final Bytes STOPPED = Bytes.of((byte) 'x');

    final Journal journal;
    final Clock clock;
    private final Address account;

    interface Decoder<T> {
        T read(Fields.Reader in) throws MalformedException;
    }

    /** What a final state says of a tab. */
    record Seen(Tab terms, Tab.Status status, boolean isUnderNotice) {
        boolean exists() {
            return status.stage() != Tab.Stage.UNKNOWN;
        }
    }

    TabStore(TabStore same, Clock clock) {
        this.journal = same.journal;
        this.account = same.account;
        this.clock = clock;
    }

    /** @param wanted null to take the account from a file that exists */
    TabStore(Path file, String kind, @Nullable Address wanted) throws IOException {
        if (wanted == null && !Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        Journal opened = new Journal(file);
        Bytes label = Bytes.wrap(kind.getBytes(StandardCharsets.US_ASCII));
        Bytes owner = opened.apply(() -> {
            if (wanted != null && opened.value(OWNER).isEmpty()) {
                opened.put(OWNER, label.concat(wanted.bytes()));
            }
            return opened.value(OWNER).orElseThrow(() -> new NoSuchFileException(file.toString()));
        });
        if (!owner.startsWith(label) || owner.size() != label.size() + Address.SIZE) {
            throw new IOException("'" + file + "' is no " + kind + "; use another file");
        }
        this.journal = opened;
        this.clock = Clock.systemUTC();
        this.account = new Address(owner.slice(label.size(), owner.size()));
        if (wanted != null && !wanted.equals(account)) {
            throw new IOException("'" + file + "' is the " + kind + " of another account; use another file");
        }
    }

    public Address account() {
        return account;
    }

    /** Its tabs, in the order in which it learnt of them. */
    public List<HeldTab> tabs() throws IOException {
        return journal.apply(this::all);
    }

    public Optional<HeldTab> tab(Hash id) throws IOException {
        return journal.apply(() -> find(id));
    }

    /** Whether the network did not confirm a tab, used or not, when it was last asked. See {@link Till#inDoubt}. */
    public boolean isInDoubt(Hash tab) throws IOException {
        return journal.apply(() -> hasDoubt(tab));
    }

    /** The network of the last {@link Tabs#refresh}, with its unit; empty before the first. */
    public Optional<Charter> charter() throws IOException {
        return journal.apply(this::trust).map(Trust::charter);
    }

    /** Whether this store has seen a final state after this slot, and so ignores what a peer there lacks. */
    public boolean isAheadOf(Slot slot) throws IOException {
        return journal.apply(this::latestSlot).isAfter(slot);
    }

    /** Keeps the names of accounts for the time without a connection. */
    public void remember(Map<Address, String> names) throws IOException {
        journal.apply(() -> {
            names.forEach((address, name) ->
                    journal.put(NAME.concat(address.bytes()), Bytes.wrap(name.getBytes(StandardCharsets.UTF_8))));
            return names;
        });
    }

    /** Empty unless it was remembered. */
    public Optional<String> name(Address address) throws IOException {
        return journal.apply(() -> journal.value(NAME.concat(address.bytes())))
                .map(name -> new String(name.toArray(), StandardCharsets.UTF_8));
    }

    /** After a restore, continues from the latest cheque that the other side has, if it is truly signed. */
    public abstract HeldTab resume(Cheque latest) throws IOException;

    /** Whether a tab belongs here. */
    abstract boolean holds(Tab tab);

    /** The {@link HeldTab#sinceMillis} of a new tab, or after a settlement. */
    abstract long sinceSettlement(HeldTab tab);

    /** All but the closed ones that were never used: a ledger can lose any block. */
    List<Tab> watched() throws IOException {
        return tabs().stream()
                .filter(tab -> tab.status().stage() != Tab.Stage.CLOSED || tab.total() > 0)
                .map(HeldTab::terms)
                .toList();
    }

    /**
     * @param origin the network of which the peer's is a fork
     * @param proven those of the asked tabs that the peer has proven
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    void learn(Trust.Proven first, Optional<NetworkId> origin, List<Tab> asked, List<Seen> proven) throws IOException {
        Charter charter = first.next().charter();
        Slot slot = first.next().slot();
        Map<Tab, Seen> answers = new HashMap<>();
        proven.forEach(seen -> answers.put(seen.terms(), seen));
        journal.apply(() -> {
            Trust known = trust().orElse(first.next());
            Map<Hash, HeldTab> held = new HashMap<>();
            all().forEach(tab -> held.put(tab.id(), tab));
            boolean isSame = known.charter().equals(charter);
            if (!isSame && !origin.equals(Optional.of(known.charter().network()))) {
                requireInherited(held, proven, charter);
            }
            if (!isSame || !known.slot().isAfter(slot)) {
                journal.put(TRUST, encoded(first));
                journal.put(STOPPED, Bytes.EMPTY);
            }
            TabRecord.Source source = new TabRecord.Source(
                    charter.network(), origin, slot, Optional.of(known.slot()).filter(any -> isSame));
            for (Tab terms : asked) {
                HeldTab before = held.get(terms.id());
                Seen seen = answers.get(terms);
                if (before != null) {
                    store(recordOf(before).after(source, Optional.ofNullable(seen), sinceSettlement(before)));
                } else if (seen != null && seen.exists()) {
                    HeldTab tab = HeldTab.of(terms, seen.status());
                    storeNew(
                            tab.proven(seen.status(), seen.isUnderNotice(), sinceSettlement(tab)),
                            charter,
                            Slot.GENESIS);
                }
            }
            forgetOld(held, Math.min(clock.millis(), first.next().sinceMillis()));
            return proven;
        });
    }

    private static void requireInherited(Map<Hash, HeldTab> held, List<Seen> tabs, Charter other) throws IOException {
        if (held.values().stream().anyMatch(HeldTab::isOpen)
                && tabs.stream().noneMatch(seen -> held.containsKey(seen.terms().id()) && seen.exists())) {
            throw new IOException(
                    "the peer's network " + other.rules().name() + " has none of the tabs in this"
                            + " store; use a peer of their network, or another store for this one; if theirs is gone, the cheques that this store lists as not settled will not be paid");
        }
    }

    /** @param nowMillis at most the proven time, since a clock can be ahead */
    private void forgetOld(Map<Hash, HeldTab> before, long nowMillis) throws IOException {
        all().stream()
                .filter(tab -> tab.equals(before.get(tab.id())))
                .filter(tab -> (!tab.isOpen() || hasDoubt(tab.id()))
                        && nowMillis - Math.max(tab.terms().untilMillis(), tab.sinceMillis()) > KEPT_MILLIS)
                .forEach(tab -> List.of(TAB, PROOF, EARLIER, PROVEN_IN, SHOWN_IN, IN_DOUBT)
                        .forEach(kind -> journal.put(kind.concat(tab.id().bytes()), Bytes.EMPTY)));
    }

    // The following methods are for use within a change of the journal.

    final List<HeldTab> all() throws IOException {
        List<HeldTab> all = new ArrayList<>();
        for (Bytes key : journal.keys()) {
            if (key.startsWith(TAB)) {
                read(key, HeldTab::decode).ifPresent(all::add);
            }
        }
        return all;
    }

    /** Of all that peers and payers have proven in the present network. */
    final Slot latestSlot() throws IOException {
        Optional<Trust> trust = trust();
        Slot latest = trust.map(Trust::slot).orElse(Slot.GENESIS);
        for (HeldTab tab : all()) {
            TabRecord record = recordOf(tab);
            if (record.shownIn().isAfter(latest)
                    && record.provenIn()
                            .equals(trust.map(known -> known.charter().network()))) {
                latest = record.shownIn();
            }
        }
        return latest;
    }

    final Optional<HeldTab> find(Hash id) throws IOException {
        return read(TAB.concat(id.bytes()), HeldTab::decode);
    }

    final HeldTab known(Hash id) throws IOException {
        return find(id).filter(tab -> tab.status().stage() != Tab.Stage.UNKNOWN)
                .orElseThrow(() -> new ChequeRefused(ChequeRefused.Reason.UNKNOWN_TAB));
    }

    /** The tab of a cheque that is truly signed, and within its amount. */
    final HeldTab verified(Cheque cheque) throws IOException {
        HeldTab tab = known(cheque.tab());
        ChequeRefused.require(tab.running().isSigned(cheque), ChequeRefused.Reason.FORGED);
        ChequeRefused.require(tab.running().covers(cheque), ChequeRefused.Reason.OVERDRAWN);
        return tab;
    }

    final void requireUsable(HeldTab tab) throws ChequeRefused {
        if (hasDoubt(tab.id())) {
            throw ChequeRefused.inDoubt();
        }
        ChequeRefused.require(tab.isOpen() && !tab.isClosing(), ChequeRefused.Reason.CLOSED);
        ChequeRefused.require(tab.isUsable(clock.millis()), ChequeRefused.Reason.OVER);
    }

    final HeldTab store(HeldTab tab) {
        journal.put(TAB.concat(tab.id().bytes()), tab.encoded());
        return tab;
    }

    final void store(TabRecord record) {
        Bytes id = store(record.tab()).id().bytes();
        long shownIn = record.shownIn().value();
        journal.put(
                PROVEN_IN.concat(id),
                record.provenIn()
                        .map(network -> new Fields().add(network.hash().bytes()).bytes())
                        .orElse(Bytes.EMPTY));
        journal.put(SHOWN_IN.concat(id), shownIn > 0 ? new Fields().add(shownIn).bytes() : Bytes.EMPTY);
        journal.put(IN_DOUBT.concat(id), record.isInDoubt() ? Bytes.of((byte) 1) : Bytes.EMPTY);
    }

    final void storeNew(HeldTab tab, Charter charter, Slot shownIn) {
        store(new TabRecord(tab, Optional.of(charter.network()), shownIn, /* isInDoubt= */ false));
    }

    final TabRecord recordOf(HeldTab tab) throws IOException {
        Bytes id = tab.id().bytes();
        return new TabRecord(
                tab,
                read(PROVEN_IN.concat(id), in -> new NetworkId(new Hash(in.bytes()))),
                read(SHOWN_IN.concat(id), in -> Slot.of(in.number())).orElse(Slot.GENESIS),
                hasDoubt(tab.id()));
    }

    final boolean hasDoubt(Hash tab) {
        return journal.value(IN_DOUBT.concat(tab.bytes())).isPresent();
    }

    static Bytes proofKey(Hash tab) {
        return PROOF.concat(tab.bytes());
    }

    static Bytes earlierKey(Hash tab) {
        return EARLIER.concat(tab.bytes());
    }

    final Optional<Trust> trust() throws IOException {
        return read(TRUST, TabStore::decodeTrust);
    }

    final <T> Optional<T> read(Bytes key, Decoder<T> decoder) throws IOException {
        Optional<Bytes> value = journal.value(key);
        try {
            return value.isEmpty() ? Optional.empty() : Optional.of(decoder.read(new Fields.Reader(value.get())));
        } catch (MalformedException | IllegalArgumentException e) {
            throw journal.damaged();
        }
    }

    /** A charter is encoded only as part of a proof. */
    private static Bytes encoded(Trust.Proven proven) {
        Trust trust = proven.next();
        LedgerProof charter = new LedgerProof(
                Optional.of(trust.charter()), List.of(), Optional.empty(), proven.header(), List.of(), List.of());
        Fields out = new Fields()
                .add(Bytes.wrap(ProofCodec.encode(charter)))
                .add(trust.electorate().bytes())
                .add(trust.slot().value());
        trust.validators()
                .ifPresent(set -> set.keys().forEach(key -> out.add(key.bytes()).add(set.weightOf(key))));
        return out.bytes();
    }

    private static Trust decodeTrust(Fields.Reader in) throws MalformedException {
        Charter charter = ProofCodec.decode(in.bytes().toArray()).charter().orElseThrow(IllegalArgumentException::new);
        Hash electorate = new Hash(in.bytes());
        Slot slot = Slot.of(in.number());
        Map<PublicKey, Long> weights = new HashMap<>();
        while (in.hasMore()) {
            weights.put(new PublicKey(in.bytes()), in.number());
        }
        return new Trust(charter, electorate, Optional.of(Validators.of(weights)), slot);
    }
}
