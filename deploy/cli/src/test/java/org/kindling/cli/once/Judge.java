package org.kindling.cli.once;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the final ledger with what the callers of one account were told. A pure function.
 *
 * @param ledger the final transactions of the account
 * @param deliveries the transactions that a peer has accepted, or may have
 */
record Judge(List<Call> calls, List<Entry> ledger, List<Delivery> deliveries) {
    /** An order of one program, and all that it was told about it. */
    record Call(Program.Kind caller, Order order, List<Told> told) {
        Told.State last() {
            return told.get(told.size() - 1).state();
        }

        boolean isPaid() {
            return last() == Told.State.MADE || last() == Told.State.ACKNOWLEDGED;
        }

        boolean was(Told.State state) {
            return told.stream().anyMatch(each -> each.state() == state);
        }

        Stream<String> transactions(Told.State state) {
            return told.stream()
                    .filter(each -> each.state() == state)
                    .map(Told::transaction)
                    .distinct();
        }
    }

    record Entry(String transaction, long nonce, String reference) {}

    /**
     * @param name differs between peers, and after each return from a backup
     * @param isLost whether a backup replaces what is written now
     */
    record Disk(String name, boolean isLost) {}

    record Delivery(String transaction, long nonce, Disk disk) {}

    enum Violation {
        DOUBLED,
        LOST,
        FALSE_MADE,
        FALSE_NOT_MADE,
        /** Two orders were answered with one transaction. */
        MERGED,
        UNRESOLVED,
        NO_OUTCOME,
        /** A used nonce has reached a caller who chose none, although there was time to sign anew. */
        NOT_REPAIRED,
        WRONG_SUM,
        TOO_FEW
    }

    /** Why an acknowledged transaction may be missing. */
    enum Excuse {
        ONLY_DISK_LOST,
        NONCE_TAKEN_AT_OTHER_PEER
    }

    /** @param subject the reference of a payment, or else a description */
    record Finding(Violation violation, String subject) {}

    List<Finding> findings() {
        Map<String, List<Entry>> effects = ledger.stream().collect(Collectors.groupingBy(Entry::reference));
        Set<String> paidIds = new HashSet<>();
        List<Finding> findings = new ArrayList<>();
        calls.stream()
                .collect(Collectors.groupingBy(call -> call.order().reference(), TreeMap::new, Collectors.toList()))
                .forEach((reference, equal) -> {
                    List<String> made = effects.getOrDefault(reference, List.of()).stream()
                            .map(Entry::transaction)
                            .toList();
                    Set<Violation> violations = violations(equal, made);
                    Order order = equal.get(0).order();
                    if (order.hasId() && !made.isEmpty() && !paidIds.add(order.id())) {
                        violations.add(Violation.DOUBLED);
                    }
                    violations.forEach(violation -> findings.add(new Finding(violation, reference)));
                });
        return findings;
    }

    private Set<Violation> violations(List<Call> equal, List<String> made) {
        Set<Violation> found = EnumSet.noneOf(Violation.class);
        boolean hasId = equal.get(0).order().hasId();
        if (made.size() > (hasId ? 1 : equal.size())) {
            found.add(Violation.DOUBLED);
        } else if (made.size()
                > equal.stream().filter(call -> !call.was(Told.State.NOT_MADE)).count()) {
            found.add(Violation.FALSE_NOT_MADE);
        }
        Set<String> receipts = new HashSet<>();
        for (Call call : equal) {
            if (!call.transactions(Told.State.MADE).allMatch(made::contains)) {
                found.add(Violation.FALSE_MADE);
            }
            if (call.transactions(Told.State.ACKNOWLEDGED)
                    .anyMatch(id -> !made.contains(id) && excuse(id).isEmpty())) {
                found.add(Violation.LOST);
            }
            if (!hasId && call.isPaid() && !call.transactions(call.last()).allMatch(receipts::add)) {
                found.add(Violation.MERGED);
            }
            if (call.last().isOpen()) {
                found.add(Violation.UNRESOLVED);
            }
            if (call.was(Told.State.UNSTATED)) {
                found.add(Violation.NO_OUTCOME);
            }
            if (isUnrepaired(call)) {
                found.add(Violation.NOT_REPAIRED);
            }
        }
        return found;
    }

    private static boolean isUnrepaired(Call call) {
        return (call.caller() == Program.Kind.CLIENT || call.caller() == Program.Kind.ASYNC_CLIENT)
                && call.told().size() == 2
                && call.last() == Told.State.NOT_MADE
                && call.told().get(1).detail().startsWith(JavaPayer.GAVE_UP_EARLY);
    }

    /** One for each acknowledged transaction that is rightly missing. */
    List<Excuse> excuses() {
        return calls.stream()
                .flatMap(call -> call.transactions(Told.State.ACKNOWLEDGED))
                .filter(id ->
                        ledger.stream().noneMatch(entry -> entry.transaction().equals(id)))
                .flatMap(id -> excuse(id).stream())
                .toList();
    }

    private Optional<Excuse> excuse(String transaction) {
        List<Delivery> own = deliveriesOf(transaction).toList();
        if (!own.isEmpty() && own.stream().allMatch(each -> each.disk().isLost())) {
            return Optional.of(Excuse.ONLY_DISK_LOST);
        }
        boolean hasRival = own.stream()
                .filter(each -> !each.disk().isLost())
                .anyMatch(lost -> ledger.stream()
                        .filter(entry -> entry.nonce() == lost.nonce())
                        .flatMap(entry -> deliveriesOf(entry.transaction()))
                        .anyMatch(
                                rival -> !rival.disk().name().equals(lost.disk().name())));
        return hasRival ? Optional.of(Excuse.NONCE_TAKEN_AT_OTHER_PEER) : Optional.empty();
    }

    private Stream<Delivery> deliveriesOf(String transaction) {
        return deliveries.stream().filter(each -> each.transaction().equals(transaction));
    }

    static List<Finding> ofShop(String shop, long booked, long balance) {
        return booked == balance
                ? List.of()
                : List.of(new Finding(Violation.WRONG_SUM, shop + " has booked " + booked + " of " + balance));
    }

    /** A fifth of all orders is paid, also of each kind that has enough of them to rule out chance, and else one. */
    static List<Finding> ofProgress(List<Program.Kind> kinds, List<Call> calls) {
        Stream<Finding> ofKinds = kinds.stream().distinct().flatMap(kind -> {
            List<Call> own =
                    calls.stream().filter(call -> call.caller() == kind).toList();
            return tooFew(kind.name(), own, own.size() < 100 ? 1 : own.size() / 5);
        });
        return Stream.concat(ofKinds, tooFew("all programs", calls, calls.size() / 5))
                .toList();
    }

    private static Stream<Finding> tooFew(String callers, List<Call> calls, int least) {
        long paid = calls.stream().filter(Call::isPaid).count();
        return paid >= least
                ? Stream.empty()
                : Stream.of(new Finding(Violation.TOO_FEW, callers + " paid " + paid + " of " + calls.size()));
    }
}
