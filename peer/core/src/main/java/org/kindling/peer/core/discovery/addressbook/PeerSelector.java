package org.kindling.peer.core.discovery.addressbook;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.core.discovery.task.RandomChoices;

/**
 * Random selection of contacts to dial.
 *
 * <p>Half of all dials go to tried contacts, half to all contacts, new or tried. Rationale: with tried contacts alone,
 * a network that moved is never found again; with half of the dials reserved for new contacts, as in Bitcoin Core, an
 * attacker that fills the new table gets half of the links once all honest peers are tried.
 *
 * <p>Each draw selects a network group first, preferably one without an outbound link, then a contact in it ({@link
 * GroupSampler}).
 *
 * <p>Anchors that were not dialled since the start come first. Rationale: an attacker that can force a restart, for
 * example by a crash, must not thereby choose the neighbours.
 */
record PeerSelector(AddressTables addressTables, RandomChoices choices) {
    /**
     * @param due contacts that may be dialled now
     * @param groupsHeld network groups of the outbound links
     */
    List<Contact> choose(List<Contact> due, int most, Set<String> groupsHeld) {
        Set<Contact> chosen = new LinkedHashSet<>();
        for (Contact contact : due) {
            if (contact.isAnchor() && !contact.isDialledSinceStart() && chosen.size() < most) {
                chosen.add(contact);
            }
        }
        Set<String> held = new LinkedHashSet<>(groupsHeld);
        chosen.forEach(contact -> held.add(contact.group()));
        List<Contact> rest = new ArrayList<>(due);
        rest.removeIf(chosen::contains);
        List<Contact> tried = new ArrayList<>(rest);
        tried.removeIf(contact -> !addressTables.isTried(contact));
        GroupSampler fromTried = new GroupSampler(tried, held, choices);
        GroupSampler fromAll = new GroupSampler(rest, held, choices);
        while (chosen.size() < most && !fromAll.isEmpty()) {
            boolean isTried = !fromTried.isEmpty() && choices.coin();
            chosen.add(isTried ? fromTried.draw() : fromAll.draw());
        }
        return List.copyOf(chosen);
    }

    /** A random contact of the new table. */
    Optional<Contact> chooseNew(List<Contact> due) {
        List<Contact> untried = new ArrayList<>(due);
        untried.removeIf(addressTables::isTried);
        return untried.isEmpty()
                ? Optional.empty()
                : Optional.of(new GroupSampler(untried, Collections.emptySet(), choices).draw());
    }

    /**
     * Draws contacts without replacement: first a network group, then a contact in it.
     *
     * <p>All groups are equally likely, whatever their size, but groups without a link and not drawn yet come first.
     * Rationale: a thousand addresses in the range of one provider weigh as much as a single one, and no two links
     * share a range while there is another.
     */
    private static final class GroupSampler {
        private final List<List<Contact>> unheld = new ArrayList<>();
        private final List<List<Contact>> held = new ArrayList<>();
        private final RandomChoices choices;

        GroupSampler(List<Contact> contacts, Set<String> groupsHeld, RandomChoices choices) {
            this.choices = choices;
            Map<String, List<Contact>> byName = new LinkedHashMap<>();
            for (Contact contact : contacts) {
                byName.computeIfAbsent(contact.group(), name -> new ArrayList<>())
                        .add(contact);
            }
            byName.forEach((name, group) -> (groupsHeld.contains(name) ? held : unheld).add(group));
        }

        boolean isEmpty() {
            return unheld.isEmpty() && held.isEmpty();
        }

        Contact draw() {
            List<List<Contact>> groups = unheld.isEmpty() ? held : unheld;
            List<Contact> group = takeOne(groups);
            Contact drawn = takeOne(group);
            if (!group.isEmpty()) {
                held.add(group);
            }
            return drawn;
        }

        private <T> T takeOne(List<T> list) {
            int last = list.size() - 1;
            int position = choices.below(list.size());
            T taken = list.get(position);
            list.set(position, list.get(last));
            list.remove(last);
            return taken;
        }
    }
}
