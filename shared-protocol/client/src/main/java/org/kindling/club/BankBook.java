package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.club.BankAnswer.Choice;
import org.kindling.club.BankMatching.Share;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Purpose;

/** The treasury's side of one reconciliation: its bookings, and how much of each is unexplained. */
final class BankBook {
    final Map<String, Item> named = new LinkedHashMap<>();
    final Map<Hash, Item> marked = new LinkedHashMap<>();

    /** The latest of each subject. */
    final Map<Hash, BankAnswer> answers = new LinkedHashMap<>();

    /** By the name of an entry, also of a reassigned one. */
    final Map<String, Item> owners = new LinkedHashMap<>();

    private final Map<Hash, BankEntry> firstMade = new LinkedHashMap<>();
    private final Map<List<Object>, List<BankEntry>> corrections = new LinkedHashMap<>();

    /** A booking by hand; or with a mark, a row that is booked, which only a row of the present file explains. */
    static final class Item {
        final String name;
        final LocalDate day;
        final Optional<Hash> mark;
        final List<Share> shares;
        final long units;
        long open;
        boolean isNotBank;

        /** Whether an answer calls it no row of the bank. An imported one still holds rows back. */
        boolean isDisowned;

        /** Its booking, and those that have reassigned it; none if an answer has made it. */
        final List<BankEntry> history = new ArrayList<>();

        Item(String name, LocalDate day, Optional<Hash> mark, List<Share> shares) {
            this.name = name;
            this.day = day;
            this.mark = mark;
            this.shares = shares;
            this.units = Share.sum(shares);
            this.open = units;
            this.isNotBank =
                    mark.isEmpty() && BankEntry.isCash(shares.get(0).entry().purpose());
        }

        BankEntry entry() {
            return shares.get(0).entry();
        }

        boolean isByHand() {
            return mark.isEmpty();
        }

        boolean isUnexplained() {
            return open > 0 && !isNotBank;
        }

        boolean isFor(Optional<Address> member) {
            return shares.stream()
                    .anyMatch(share -> member.equals(Optional.of(share.entry().member())));
        }

        /** Its first units. */
        List<Share> part(long wanted) {
            return part(wanted, Optional.empty());
        }

        private List<Share> part(long wanted, Optional<Address> first) {
            List<Share> part = new ArrayList<>();
            shares.stream()
                    .sorted(Comparator.comparing(
                            share -> !first.equals(Optional.of(share.entry().member()))))
                    .forEachOrdered(share -> part.add(new Share(
                            share.entry(), Math.min(share.units(), wanted - Share.sum(part)), share.isInBank())));
            part.removeIf(share -> share.units() <= 0);
            return part;
        }
    }

    BankBook(List<BankEntry> entries, List<BankAnswer> stored) {
        for (BankEntry entry : entries) {
            entry.mark().filter(any -> entry.begun().isEmpty()).ifPresent(mark -> firstMade.putIfAbsent(mark, entry));
            entry.corrects()
                    .filter(any -> entry.units() < 0)
                    .ifPresent(id -> corrections
                            .computeIfAbsent(List.of(id, entry.member()), any -> new ArrayList<>())
                            .add(entry));
        }
        entries.stream()
                .filter(entry ->
                        entry.mark().isEmpty() || !entry.purpose().reference().startsWith(BankEntry.REBOOKED))
                .forEach(this::add);
        for (BankAnswer answer : stored) {
            answers.remove(answer.subject());
            answers.put(answer.subject(), answer);
        }
        List.copyOf(answers.values()).stream()
                .filter(answer -> answer.choice() != Choice.OFFSET)
                .forEach(this::apply);
    }

    private void add(BankEntry entry) {
        Optional<Hash> mark = entry.mark().filter(any -> entry.isImported());
        // The ledger pays one of the requests with a mark.
        if (entry.begun().isPresent() && mark.filter(marked::containsKey).isPresent()) {
            return;
        }
        List<BankEntry> again = Stream.iterate(mark.map(BankBook::next), later -> later.map(BankBook::next))
                .map(later -> later.map(firstMade::get))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
        BankEntry last = again.isEmpty() ? entry : again.getLast();
        boolean isInBank =
                entry.bankDate().filter(date -> date.isOpenAt(entry.time())).isPresent();
        Item item =
                new Item(entry.name(), entry.day(), mark, List.of(new Share(last, Math.abs(entry.units()), isInBank)));
        item.history.add(entry);
        item.history.addAll(again);
        owners.put(last.name(), item);
        named.put(item.name, item);
        mark.ifPresent(known -> marked.put(known, item));
    }

    /** The bookings by hand that a row is become one booked row. It is void if one of its requests was declined. */
    void apply(BankAnswer answer) {
        if (answer.choice() == Choice.NOT_BANK) {
            answer.parts().keySet().stream()
                    .filter(named::containsKey)
                    .map(this::item)
                    .forEach(item -> {
                        item.isNotBank = item.isByHand();
                        item.isDisowned = true;
                    });
        } else if (answer.choice() == Choice.NEW
                || !named.keySet().containsAll(answer.parts().keySet())) {
            answers.remove(answer.subject());
        } else {
            answers.put(answer.subject(), answer);
            List<Share> shares = take(answer, Item::isByHand, Optional.empty());
            String name = BankEntry.nameOf(answer.subject());
            if (!shares.isEmpty()) {
                named.put(name, new Item(name, answer.day(), Optional.of(answer.subject()), shares));
            }
        }
    }

    /** Explains the booked rows of an answer whose row is in the file, and returns all that the row is. */
    List<Share> claim(BankAnswer answer, Optional<Address> member) {
        List<Share> shares = take(answer, item -> !item.isByHand(), member);
        Optional.ofNullable(named.get(BankEntry.nameOf(answer.subject()))).ifPresent(own -> {
            own.open = 0;
            shares.addAll(own.shares);
        });
        return shares;
    }

    private List<Share> take(BankAnswer answer, Predicate<Item> condition, Optional<Address> first) {
        List<Share> shares = new ArrayList<>();
        answer.parts().forEach((name, units) -> {
            if (condition.test(item(name))) {
                item(name).open -= units;
                shares.addAll(item(name).part(units, first));
            }
        });
        return shares;
    }

    /** Whether an answer ties a booking to a row, whose file then accounts for it. */
    boolean isAnswered(Item item) {
        return answers.values().stream()
                .anyMatch(answer -> item.mark.equals(Optional.of(answer.subject()))
                        || item.mark.equals(Optional.of(BankEntry.ofSerial(Acts.serial(answer.subject()))))
                        || answer.choice() == Choice.SAME && answer.parts().containsKey(item.name));
    }

    Item item(String name) {
        return Objects.requireNonNull(named.get(name));
    }

    Item owner(Share share) {
        return Objects.requireNonNull(owners.get(share.entry().name()));
    }

    /** The corrections of a deposit that are not known as returns of the bank. */
    Stream<Item> mistakes(BankEntry deposit) {
        return corrections(deposit)
                .filter(each -> each.bankDate().isEmpty())
                .map(each -> item(each.name()))
                .filter(item -> item.open > 0);
    }

    /** The same for deposits that the ledger does not show. */
    List<Item> strayMistakes() {
        Set<Hash> known = new LinkedHashSet<>();
        named.values().forEach(item -> item.history.forEach(entry -> known.add(entry.id())));
        return named.values().stream()
                .filter(item -> item.isByHand() && item.open > 0 && item.entry().units() < 0)
                .filter(item -> item.entry().purpose().kind() == Purpose.Kind.CORRECTION
                        && item.entry().bankDate().isEmpty()
                        && !BankEntry.isCash(item.entry().purpose())
                        && item.entry().corrects().filter(known::contains).isEmpty())
                .toList();
    }

    long paidBack(BankEntry deposit) {
        return mistakes(deposit)
                .filter(item -> item.entry().begun().isEmpty())
                .mapToLong(item -> item.open)
                .sum();
    }

    private Stream<BankEntry> corrections(BankEntry deposit) {
        return corrections.getOrDefault(List.of(deposit.id(), deposit.member()), List.of()).stream();
    }

    long rest(BankEntry deposit) {
        return deposit.units()
                + corrections(deposit).mapToLong(BankEntry::units).sum();
    }

    /** The open units, less the corrections that leave some: those of a typing error. */
    long corrected(Item item) {
        return corrections(item.entry())
                .filter(each -> item.isByHand()
                        || !item.history.isEmpty() && each.bankDate().isEmpty())
                .mapToLong(BankEntry::units)
                .reduce(item.open, (left, less) -> left + less > 0 ? left + less : left);
    }

    /** To the treasury, and not by the bank. */
    boolean isPaidBack(BankEntry deposit) {
        return paidBack(deposit) >= Math.abs(deposit.units());
    }

    boolean isPaidBack(List<Share> shares) {
        return !shares.isEmpty() && shares.stream().allMatch(share -> isPaidBack(share.entry()));
    }

    /** The mark under which the row of a deposit is booked for the next member. */
    static Hash next(Hash mark) {
        return Hash.sha256(mark.toArray());
    }
}
