package org.kindling.peer.core.discovery.addressbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;

/**
 * The two tables of the address book: <em>new</em> for contacts known only from other sources, <em>tried</em> for
 * contacts that answered a dial of this peer. A contact is in at most one table and one slot.
 *
 * <p>If several contacts compete for a slot, the occupant stays: in <em>new</em> until dials to it fail, in
 * <em>tried</em> until it fails a dial made for this test (test before evict). Methods return the contact that has lost
 * its slot, if any.
 */
final class AddressTables {
    private final BucketHash bucketHash;
    private final int contestsMax;
    private final BucketTable newTable;
    private final BucketTable triedTable;
    /** Contested occupants, each with the contact that takes the slot if the test fails. */
    private final Map<Contact, Contact> contests = new LinkedHashMap<>();

    AddressTables(BucketHash bucketHash, Limits.Discovery limits) {
        this.bucketHash = bucketHash;
        this.contestsMax = limits.contestsMax();
        this.newTable = new BucketTable(limits.newBuckets(), limits.bucketSlots());
        this.triedTable = new BucketTable(limits.triedBuckets(), limits.bucketSlots());
    }

    /**
     * Adds a contact to the new table. @return the contact without a slot: none, the evicted occupant, or this contact
     * itself
     */
    Optional<Contact> addNew(Contact contact) {
        int bucket = bucketHash.newBucket(contact);
        int slot = bucketHash.slot(contact, bucket);
        if (newTable.enter(contact, bucket, slot)) {
            return Optional.empty();
        }
        Contact occupant = newTable.at(bucket, slot).orElseThrow();
        if (!occupant.isReplaceable()) {
            return Optional.of(contact);
        }
        newTable.remove(occupant);
        newTable.enter(contact, bucket, slot);
        return Optional.of(occupant);
    }

    /**
     * Moves a contact that answered a dial to the tried table: at once if there is room, otherwise when the occupant
     * fails its test.
     */
    void answered(Contact contact) {
        contests.remove(contact);
        if (triedTable.contains(contact)) {
            return;
        }
        int bucket = bucketHash.triedBucket(contact);
        int slot = bucketHash.slot(contact, bucket);
        if (triedTable.enter(contact, bucket, slot)) {
            newTable.remove(contact);
        } else if (contests.size() < contestsMax) {
            contests.putIfAbsent(triedTable.at(bucket, slot).orElseThrow(), contact);
        }
    }

    /** A dial has failed; a contested contact has thereby failed its test. @return the contact without a slot */
    Optional<Contact> failed(Contact contact) {
        Contact rival = contests.remove(contact);
        if (rival == null || contact.isManual() || !newTable.contains(rival)) {
            return Optional.empty();
        }
        triedTable.remove(contact);
        answered(rival);
        return addNew(contact);
    }

    /** Moves a contact whose network group has changed. @return the contact without a slot */
    Optional<Contact> moved(Contact contact) {
        boolean isTried = triedTable.contains(contact);
        remove(contact);
        Optional<Contact> displaced = addNew(contact);
        if (isTried) {
            answered(contact);
        }
        return displaced.filter(other -> !triedTable.contains(other));
    }

    /** The next contested contact to test. A linked contact has passed its test. */
    Optional<Contact> nextContested(Predicate<Contact> isLinked) {
        List<Contact> tested = new ArrayList<>(contests.keySet());
        for (Contact contact : tested) {
            if (!isLinked.test(contact)) {
                return Optional.of(contact);
            }
            contests.remove(contact);
        }
        return Optional.empty();
    }

    void remove(Contact contact) {
        newTable.remove(contact);
        triedTable.remove(contact);
        contests.remove(contact);
        contests.values().remove(contact);
    }

    boolean isTried(Contact contact) {
        return triedTable.contains(contact);
    }

    boolean contains(Contact contact) {
        return newTable.contains(contact) || triedTable.contains(contact);
    }

    int triedSize() {
        return triedTable.size();
    }

    /**
     * Buckets with a fixed number of slots, each with at most one contact. Empty slots use no memory.
     *
     * <p>A contact takes the slot that its hash selects, or the next free one of its bucket. Rationale: with only the
     * slot of its hash, a network of fifty peers would lose some of them to collisions in a table of thousands. In a
     * full bucket the hash alone determines which contact must make room.
     */
    private static final class BucketTable {
        private final int slots;
        private final int[] filled;
        private final Map<Integer, Contact> occupied = new TreeMap<>();
        private final Map<Contact, Integer> places = new LinkedHashMap<>();

        /** @param slots number of slots per bucket */
        BucketTable(int buckets, int slots) {
            this.slots = slots;
            this.filled = new int[buckets];
        }

        /** Takes a free slot of the bucket, the preferred one if possible. @return whether there was one */
        boolean enter(Contact contact, int bucket, int slot) {
            for (int i = 0; filled[bucket] < slots; i++) {
                int place = bucket * slots + (slot + i) % slots;
                if (!occupied.containsKey(place)) {
                    occupied.put(place, contact);
                    places.put(contact, place);
                    filled[bucket]++;
                    return true;
                }
            }
            return false;
        }

        Optional<Contact> at(int bucket, int slot) {
            return Optional.ofNullable(occupied.get(bucket * slots + slot));
        }

        void remove(Contact contact) {
            Integer place = places.remove(contact);
            if (place != null) {
                occupied.remove(place);
                filled[place / slots]--;
            }
        }

        boolean contains(Contact contact) {
            return places.containsKey(contact);
        }

        int size() {
            return places.size();
        }
    }
}
