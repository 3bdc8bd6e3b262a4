package org.kindling.peer.core.discovery.addressbook;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * All known peers, and the selection of peers to dial.
 *
 * <p>Specification. A contact is an identified peer or, until its node id is proven, a bare address. A contact is
 * <em>new</em> while it is known only from other sources, and <em>tried</em> once that very peer answered a dial <em>of
 * this peer</em> at that very address; an inbound link proves nothing about the address that the other peer claims.
 * Each state has a table of buckets with a fixed number of slots ({@link AddressTables}); a contact without a slot is
 * not remembered. Contacts to dial are drawn at random, network groups first ({@link PeerSelector}). The book survives
 * a restart ({@link SavedContacts}). Manual contacts, named by the operator or a capsule, need no slot; their number is
 * bounded instead.
 *
 * <p>Rationale: an attacker that controls all linked peers controls this peer's view of the ledger (eclipse attack).
 * Identities and addresses within one network group are cheap, groups are not; so selection works on groups, not on
 * addresses. The countermeasures of Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network" (USENIX
 * Security 2015, §7), and their implementation:
 * <ol>
 *   <li>Deterministic random eviction: a keyed hash determines the slot of an address, so repeated attempts do not help
 *       ({@link BucketHash}, {@link BucketTable}).
 *   <li>Random selection: no preference for the latest contacts, which an attacker could supply ({@link PeerSelector},
 *       {@link GroupSampler}).
 *   <li>Test before evict: a tried contact is dialled before another one gets its slot ({@link AddressTables#failed}).
 *   <li>Feeler connections: new contacts are tested while no links are needed ({@code FeelerSchedule}).
 *   <li>Anchor connections: the last good outbound links are dialled first after a restart ({@link PeerSelector}).
 *   <li>More buckets: {@code Limits.Discovery}, with a share for each source and each group ({@link BucketHash}).
 *   <li>More outbound links: twelve to sixteen, in different groups where possible ({@code DialPlan}).
 *   <li>No or bounded unsolicited addresses: one source fills only its own buckets ({@link BucketHash#newBucket}).
 *   <li>Diverse incoming links: {@code session.Seats}.
 *   <li>Anomaly detection: after a collapse of links the replacements come from the book ({@code DialPlan}).
 * </ol>
 *
 * <p>Expired records are not passed on, but their addresses are still dialled. The book never contains this peer.
 */
public final class AddressBook {
    private static final int OWN_ENDPOINTS_MAX = 64;
    private static final int VISITORS_MAX = 256;

    /** The source under which a visitor is saved. */
    private static final String VISITOR = "visitor";

    private final NodeId self;
    private final Limits.Discovery limits;
    private final Function<Endpoint, String> grouping;
    private final RandomChoices choices;
    private final Bytes secret;
    private final AddressTables addressTables;
    private final PeerSelector peerSelector;
    private final Map<NodeId, Contact> identified = new LinkedHashMap<>();
    private final BoundedMap<NodeId, SavedPeer> visitors = new BoundedMap<>(VISITORS_MAX);

    /** The saved peers that have not been linked since the start. */
    private final Set<NodeId> notMetAgain = new LinkedHashSet<>();

    private final UnidentifiedAddresses unidentifiedAddresses;
    private final Set<Endpoint> ownEndpoints = new LinkedHashSet<>();
    private int manual;
    private boolean isChanged;
    private boolean hasNewLink;

    /**
     * @param grouping returns the network group of an endpoint
     * @param remembered the book as saved by the previous run
     */
    public AddressBook(
            NodeId self,
            Limits.Discovery limits,
            Function<Endpoint, String> grouping,
            SavedAddressBook remembered,
            RandomChoices choices) {
        this.self = self;
        this.limits = limits;
        this.grouping = grouping;
        this.choices = choices;
        this.secret = remembered.secret().isEmpty() ? choices.bytes(SavedAddressBook.SECRET_SIZE) : remembered.secret();
        this.addressTables = new AddressTables(new BucketHash(secret, limits), limits);
        this.unidentifiedAddresses = new UnidentifiedAddresses(limits.hintsMax(), grouping);
        this.peerSelector = new PeerSelector(addressTables, choices);
        remembered.peers().forEach(this::restore);
        saved();
    }

    private void restore(SavedPeer peer) {
        notMetAgain.add(peer.node());
        if (peer.source().equals(VISITOR)) {
            visitors.put(peer.node(), peer);
            return;
        }
        if (peer.node().equals(self) || identified.containsKey(peer.node())) {
            return;
        }
        Contact contact = new Contact(peer.node(), List.of(peer.endpoint()), peer.source(), grouping);
        contact.restore(peer.lastMetMillis(), peer.lastAnsweredMillis());
        contact.anchor(peer.isAnchor());
        peer.record().ifPresent(contact::update);
        identified.put(peer.node(), contact);
        if (contact.hasAnswered()) {
            addressTables.answered(contact);
        }
        if (!addressTables.isTried(contact)) {
            addressTables.addNew(contact).ifPresent(this::forget);
        }
    }

    // ------------------------------------------------------------------ reported contacts

    /** Adds a record with a valid signature. @return whether it was new and found a slot */
    public boolean learned(PeerRecord record, String source) {
        NodeId node = record.nodeId();
        Contact known = identified.get(node);
        if (known == null) {
            if (node.equals(self) || record.endpoints().isEmpty()) {
                return false;
            }
            Contact contact = new Contact(node, record.endpoints(), source, grouping);
            contact.update(record);
            return add(contact);
        }
        String group = known.group();
        boolean isNew = known.update(record);
        updateSlot(known, group);
        isChanged |= isNew;
        return isNew;
    }

    /** Adds a contact that another source reported; empty if there is no slot for it. */
    public Optional<Contact> addNew(Door door, String source) {
        if (door.node().equals(self)) {
            return Optional.empty();
        }
        Contact known = identified.get(door.node());
        if (known != null) {
            return Optional.of(known);
        }
        Contact contact = new Contact(door.node(), List.of(door.endpoint()), source, grouping);
        return add(contact) ? Optional.of(contact) : Optional.empty();
    }

    /** Adds an address without a known node id. @return whether it is useful but found no room */
    public boolean hint(Endpoint endpoint, String source) {
        boolean isNew = !ownEndpoints.contains(endpoint) && findAt(endpoint).isEmpty();
        return isNew && !unidentifiedAddresses.hint(endpoint, source);
    }

    /**
     * As {@link #hint}, but also if the peers that are known at this address no longer answer. Rationale: restarted
     * containers get each other's addresses.
     */
    public void hintAnew(Endpoint endpoint, String source) {
        if (!ownEndpoints.contains(endpoint)
                && identified.values().stream()
                        .noneMatch(known ->
                                known.failures() == 0 && known.endpoints().contains(endpoint))) {
            unidentifiedAddresses.hint(endpoint, source);
        }
    }

    private Optional<Contact> findAt(Endpoint endpoint) {
        return identified.values().stream()
                .filter(known -> known.endpoints().contains(endpoint))
                .findFirst();
    }

    private boolean add(Contact contact) {
        contact.node().ifPresent(node -> identified.put(node, contact));
        isChanged = true;
        addressTables.addNew(contact).ifPresent(this::forget);
        return addressTables.contains(contact);
    }

    /** Removes these contacts, also manual ones. */
    public void forgetAll(Predicate<Contact> isRemoved) {
        removeManual(isRemoved);
        contacts().stream().filter(isRemoved).forEach(this::forget);
    }

    /** Removes a contact that has lost its slot, unless it is manual. */
    private void forget(Contact contact) {
        if (contact.isManual()) {
            return;
        }
        addressTables.remove(contact);
        contact.node().ifPresent(identified::remove);
        isChanged = true;
    }

    private void updateSlot(Contact contact, String groupBefore) {
        if (!contact.group().equals(groupBefore) && addressTables.contains(contact)) {
            addressTables.moved(contact).ifPresent(this::forget);
        }
    }

    /** Moves all contacts to the buckets of their current network groups, after the grouping rule has changed. */
    public void regroup() {
        for (Contact contact : contacts()) {
            String before = contact.group();
            contact.regroup();
            updateSlot(contact, before);
        }
    }

    // ------------------------------------------------------------------ manual contacts

    /**
     * Adds a manual address without a known node id; ignored if the limit is reached. A node whose latest dial has
     * failed is not expected there: another machine may have its address.
     */
    public void addManual(Endpoint endpoint, long nowMillis) {
        if (manual >= limits.manualMax() || ownEndpoints.contains(endpoint)) {
            return;
        }
        Contact contact = identified.values().stream()
                .filter(known -> known.endpoints().contains(endpoint) && known.failures() == 0)
                .findFirst()
                .orElseGet(() -> unidentifiedAddresses.addManual(endpoint));
        markManual(contact);
        contact.postponeUntil(nowMillis);
    }

    /** Adds a manual contact; ignored if the limit is reached. */
    public void addManual(Door door, String source) {
        if (manual >= limits.manualMax() || door.node().equals(self)) {
            return;
        }
        Contact contact = addNew(door, source)
                .orElseGet(() -> new Contact(door.node(), List.of(door.endpoint()), source, grouping));
        contact.add(door.endpoint());
        identified.put(door.node(), contact);
        markManual(contact);
    }

    private void markManual(Contact contact) {
        if (!contact.isManual()) {
            contact.markManual();
            manual++;
        }
    }

    /** Makes the matching manual contacts ordinary ones; those without a slot are removed. */
    public void removeManual(Predicate<Contact> isRemoved) {
        for (Contact contact : contacts()) {
            if (contact.isManual() && isRemoved.test(contact)) {
                contact.markOrdinary();
                manual--;
                unidentifiedAddresses.forget(contact.endpoint());
                if (!addressTables.contains(contact)) {
                    forget(contact);
                }
            }
        }
    }

    // ------------------------------------------------------------------ results of dials, selection

    /** The peer at this address has proven its node id. */
    public Contact identify(Contact unknown, NodeId node) {
        unidentifiedAddresses.forget(unknown.endpoint());
        Door door = new Door(node, unknown.endpoint());
        if (!unknown.isManual()) {
            return addNew(door, unknown.source())
                    .orElseGet(() -> new Contact(node, unknown.endpoints(), unknown.source(), grouping));
        }
        manual--;
        removeManual(former ->
                former.endpoints().equals(unknown.endpoints()) && !former.node().equals(Optional.of(node)));
        addManual(door, unknown.source());
        return find(node).orElseThrow();
    }

    /** This address leads to this peer itself. */
    public void markOwnEndpoint(Contact contact) {
        Endpoint endpoint = contact.endpoint();
        if (ownEndpoints.size() < OWN_ENDPOINTS_MAX) {
            ownEndpoints.add(endpoint);
        }
        if (unidentifiedAddresses.forget(endpoint) && contact.isManual()) {
            manual--;
        }
    }

    /** This contact answered a dial to this endpoint, and the handshake completed. */
    public void answered(Contact dialled, Endpoint endpoint, long nowMillis) {
        Contact contact = dialled.node().flatMap(this::find).orElse(dialled);
        String group = contact.group();
        hasNewLink |= !contact.hasAnswered() && addressTables.triedSize() < limits.triedWanted();
        contact.answered(endpoint, nowMillis);
        updateSlot(contact, group);
        addressTables.answered(contact);
        if (addressTables.contains(contact)) {
            contact.node().ifPresent(node -> identified.put(node, contact));
        }
        isChanged = true;
    }

    public void failed(Contact contact, long nextTryMillis) {
        contact.failed(nextTryMillis);
        unidentifiedAddresses.failed(contact);
        addressTables.failed(contact).ifPresent(this::forget);
    }

    /** Ends the back-off of all contacts that were linked before, and of the manual ones. */
    public void retrySoon(long nowMillis) {
        for (Contact contact : contacts()) {
            if (contact.lastMetMillis() > 0 || contact.isManual()) {
                contact.retrySoon(nowMillis + choices.upTo(limits.retryMillisMin()));
            }
        }
    }

    /** A link to this node exists, in either direction. */
    public void met(NodeId node, Endpoint remote, long nowMillis) {
        notMetAgain.remove(node);
        Contact contact = identified.get(node);
        if (contact != null) {
            hasNewLink |= contact.lastMetMillis() == 0 && addressTables.triedSize() < limits.triedWanted();
            contact.met(remote, nowMillis);
            visitors.remove(node);
            isChanged = true;
        } else {
            Optional.ofNullable(visitors.get(node))
                    .flatMap(SavedPeer::record)
                    .ifPresent(record -> visited(record, remote, nowMillis));
        }
    }

    /**
     * Remembers a linked peer that is no contact, as one behind NAT. Such a <em>visitor</em> is never dialled.
     *
     * @param record is kept for its key, and not passed on
     */
    public void visited(PeerRecord record, Endpoint remote, long nowMillis) {
        NodeId node = record.nodeId();
        if (!identified.containsKey(node)) {
            hasNewLink |= !visitors.containsKey(node);
            visitors.renew(
                    node,
                    new SavedPeer(node, remote, Optional.of(record), VISITOR, nowMillis, 0, /* isAnchor= */ false));
            isChanged = true;
        }
    }

    /** Remembers a peer that only others have met, as a visitor without a time, if it displaces none. */
    public void mentioned(PeerRecord record, Endpoint sender) {
        NodeId node = record.nodeId();
        boolean isKnown = node.equals(self)
                || visitors.containsKey(node)
                || find(node).filter(contact -> contact.lastMetMillis() > 0).isPresent();
        if (!isKnown && visitors.size() < VISITORS_MAX) {
            visitors.put(node, new SavedPeer(node, sender, Optional.of(record), VISITOR, 0, 0, /* isAnchor= */ false));
            hasNewLink = true;
            isChanged = true;
        }
    }

    /** The visitors, and the contacts with which a link is remembered. */
    public Stream<SavedPeer> haveRun() {
        return Stream.concat(
                identified.values().stream()
                        .filter(contact -> contact.lastMetMillis() > 0)
                        .flatMap(contact -> SavedContacts.saved(contact).stream()),
                visitors.values().stream());
    }

    /** Whether the time of the last link with this peer was read from the disk. */
    public boolean isTimeOfEarlierRun(NodeId node) {
        return notMetAgain.contains(node);
    }

    public Optional<Contact> find(NodeId node) {
        return Optional.ofNullable(identified.get(node));
    }

    /** Chooses contacts to dial now, see {@link PeerSelector#choose}. */
    public List<Contact> choose(int most, long nowMillis, Predicate<Contact> isDialable, Set<String> groupsHeld) {
        return peerSelector.choose(due(nowMillis, isDialable), most, groupsHeld);
    }

    /** Chooses a contact for a feeler connection; contacts whose slot is contested come first. */
    public Optional<Contact> chooseFeeler(long nowMillis, Predicate<Contact> isDialable, Predicate<Contact> isLinked) {
        return addressTables
                .nextContested(isLinked)
                .filter(isDialable)
                .or(() -> peerSelector.chooseNew(due(nowMillis, isDialable)));
    }

    private List<Contact> due(long nowMillis, Predicate<Contact> isDialable) {
        List<Contact> due = new ArrayList<>();
        for (Collection<Contact> part : parts()) {
            for (Contact contact : part) {
                if (contact.nextTryMillis() <= nowMillis && isDialable.test(contact)) {
                    due.add(contact);
                }
            }
        }
        return due;
    }

    /** When the next contact in back-off may be dialled; {@link Long#MAX_VALUE} if there is none. */
    public long nextTryMillis(long nowMillis, Predicate<Contact> isDialable) {
        long next = Long.MAX_VALUE;
        for (Collection<Contact> part : parts()) {
            for (Contact contact : part) {
                long at = contact.nextTryMillis();
                if (at > nowMillis && at < next && isDialable.test(contact)) {
                    next = at;
                }
            }
        }
        return next;
    }

    /** A sample of unexpired records to pass on: tried contacts first, each group in random order. */
    public List<PeerRecord> sample(int most, NodeId except, long nowMillis) {
        List<PeerRecord> tried = new ArrayList<>();
        List<PeerRecord> untried = new ArrayList<>();
        for (Contact contact : identified.values()) {
            if (contact.isShareableAt(nowMillis) && !contact.node().equals(Optional.of(except))) {
                contact.record().ifPresent((addressTables.isTried(contact) ? tried : untried)::add);
            }
        }
        choices.shuffle(tried);
        choices.shuffle(untried);
        tried.addAll(untried);
        return List.copyOf(tried.subList(0, Math.min(most, tried.size())));
    }

    /** All contacts without a copy. Rationale: the searches above run in most steps of a peer that wants links. */
    private List<Collection<Contact>> parts() {
        return List.of(identified.values(), unidentifiedAddresses.all());
    }

    /** All contacts, identified or not. */
    public List<Contact> contacts() {
        List<Contact> all = new ArrayList<>(identified.values());
        all.addAll(unidentifiedAddresses.all());
        return all;
    }

    // ------------------------------------------------------------------ saving and counts

    public void anchor(List<NodeId> nodes) {
        identified.forEach((node, contact) -> contact.anchor(nodes.contains(node)));
    }

    /** The part of the book to save. */
    public SavedAddressBook toSave() {
        SavedAddressBook contacts =
                SavedContacts.select(secret, limits.rememberedMax(), identified.values(), addressTables::isTried);
        return new SavedAddressBook(
                secret,
                Stream.concat(contacts.peers().stream(), visitors.values().stream())
                        .toList());
    }

    public void saved() {
        isChanged = false;
        hasNewLink = false;
    }

    /** Whether a contact was linked for the first time since the latest save, while too few contacts are tried. */
    public boolean hasNewLink() {
        return hasNewLink;
    }

    /** Whether the book has changed since the latest save. */
    public boolean isChanged() {
        return isChanged;
    }

    public int known() {
        return identified.size();
    }

    public int tried() {
        return addressTables.triedSize();
    }

    public int manual() {
        return manual;
    }

    public boolean isEmpty() {
        return identified.isEmpty() && unidentifiedAddresses.all().isEmpty();
    }

    /** Whether there is a contact without several consecutive failures. */
    public boolean hasResponsive() {
        return contacts().stream().anyMatch(contact -> !contact.isUnresponsive());
    }

    public int responsive() {
        return (int)
                contacts().stream().filter(contact -> !contact.isUnresponsive()).count();
    }
}
