package org.kindling.club.exit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.club.Objection;
import org.kindling.club.Plan;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;

/** The decisions of an exit from a child, in their order: whether it may begin, where units go, and what is left. */
public final class ExitPlan {
    private ExitPlan() {}

    /**
     * What a copy of the child shows.
     *
     * @param isParentFork whether the parent is a fork of the one that the child knows
     * @param gone when the validators are evidently gone, if the copy has their last block
     */
    public record Copy(boolean isParentFork, boolean isFrozen, Supplier<Instant> gone) {}

    /**
     * An account of the copy, as the ledger's own code reads it.
     *
     * @param keys empty if it has never changed them
     * @param needsNoChoice whether the parent pays its first key without a signature
     */
    public record Account(
            PublicKey firstKey, long balance, Optional<Signers> keys, boolean needsNoChoice, boolean isPaid) {
        public Signers signers() {
            return keys.orElse(Signers.of(firstKey));
        }
    }

    /** The accounts of the copy that have a balance. */
    public interface Accounts {
        Optional<Account> account(PublicKey firstKey);
    }

    /** What speaks against the choice of a payee. */
    public enum Obstacle implements Objection {

        /** The keys sign for no account with a balance. */
        NO_ACCOUNT,
        /** The account needs another number of different keys. */
        WRONG_SIGNERS,
        /** A choice would have no effect; the rest of the exit goes on. */
        PAID_BEFORE;

        @Override
        public boolean refuses() {
            return this != PAID_BEFORE;
        }
    }

    /** @param accounts those for which the keys sign; the choice is for the first, and the others are still unpaid */
    public record Choosing(List<Account> accounts, Optional<Obstacle> objection) {}

    /** @param key empty if neither ledger knows it; the name is then its address in the child */
    public record Unpaid(Optional<PublicKey> key, String name, long balance, Reason reason) {}

    /** Why a balance is not paid. */
    public enum Reason {
        KEYS_CHANGED,
        NO_MEMBER,
        NOT_IN_DECIDED_STATE,
        NOT_COVERED
    }

    /**
     * The child is not frozen, so its accounts could spend what a fork pays them. Rationale for a silent one: its
     * validators may return.
     *
     * @param until when they are evidently gone; empty if that is past
     */
    public record StillRuns(Optional<Instant> until) implements Objection {
        @Override
        public boolean refuses() {
            return true;
        }
    }

    /** Only an administrator ends a partnership, until a child has been silent for long enough. */
    public record NotAdministrator() implements Objection {
        @Override
        public boolean refuses() {
            return true;
        }
    }

    /**
     * Objects to paying out a running child. A child freezes when it learns of the end, which an exit tells it, but it
     * does not believe a fork. Only the user can overrule this. During the notice each later state counts.
     *
     * @param child as the parent knows it
     */
    public static Optional<StillRuns> begin(Copy copy, PartnerAnswer child, Instant now) {
        boolean hasNotice = child.state() == PartnerAnswer.State.ENDING
                && child.noticeEnds().isPresent();
        if (copy.isFrozen() || !copy.isParentFork() || hasNotice || child.state() == PartnerAnswer.State.ENDED) {
            return Optional.empty();
        }
        Instant byCopy = copy.gone().get();
        Instant gone = child.runsUntil().filter(byCopy::isBefore).orElse(byCopy);
        return Optional.of(new StillRuns(Optional.of(gone).filter(now::isBefore)));
    }

    /** Finds the account for which these keys choose a payee, among those with these first keys. */
    public static Choosing choose(Accounts view, List<PublicKey> candidates, List<PublicKey> keys) {
        List<Account> accounts = candidates.stream()
                .distinct()
                .flatMap(key -> view.account(key).stream())
                .filter(account -> account.signers().keys().containsAll(keys))
                .collect(Collectors.toCollection(ArrayList::new));
        if (accounts.isEmpty()) {
            return new Choosing(accounts, Optional.of(Obstacle.NO_ACCOUNT));
        }
        // Rationale: a repeated wish must not move on to a further account, such as the treasury.
        accounts.subList(1, accounts.size()).removeIf(Account::isPaid);
        if (accounts.get(0).isPaid()) {
            return new Choosing(accounts, Optional.of(Obstacle.PAID_BEFORE));
        }
        int needed = accounts.get(0).signers().needed();
        boolean fit = keys.size() == needed && keys.stream().distinct().count() == needed;
        return new Choosing(accounts, fit ? Optional.empty() : Optional.of(Obstacle.WRONG_SIGNERS));
    }

    /** The signatures of a choice, in the order that the ledger demands. */
    public static List<ExitChoice.Approval> sign(Pledge pledge, PublicKey account, Address payee, List<KeyPair> keys) {
        Hash digest = PledgeAct.Choice.digest(pledge, account, payee);
        return keys.stream()
                .sorted(Comparator.comparing(KeyPair::publicKey))
                .map(key -> new ExitChoice.Approval(
                        key.publicKey(), key.sign(digest).bytes().hex()))
                .toList();
    }

    /** Ends a child, or any other partnership, that has not ended; see {@link PartnerAnswer#endsByAnyone}. */
    public static Plan<NotAdministrator> end(
            Pledge pledge, Optional<Instant> endsByAnyone, boolean isAdmin, Instant now) {
        return isAdmin || endsByAnyone.filter(time -> !time.isAfter(now)).isPresent()
                ? new Plan<>(List.of(Payload.Pledging.of(new PledgeAct.End(pledge))), List.of())
                : Plan.against(new NotAdministrator());
    }

    /**
     * The accounts that are left after a claim.
     *
     * @param names of all known keys; empty text for none
     * @param decided the balances in the state that counts, as far as the copy has named them
     * @param covered what the parent can still pay; a fork or a restored backup may lack deposits
     */
    public static List<Unpaid> unpaid(
            Accounts view, Map<PublicKey, String> names, Map<PublicKey, Long> decided, long covered) {
        List<Unpaid> unpaid = new ArrayList<>();
        names.forEach((key, name) -> view.account(key)
                .filter(account -> !account.isPaid())
                .ifPresent(account -> {
                    Reason reason = decided.getOrDefault(key, 0L) > covered ? Reason.NOT_COVERED : reason(account);
                    long balance = decided.getOrDefault(key, account.balance());
                    unpaid.add(new Unpaid(Optional.of(key), name.isEmpty() ? key.hex() : name, balance, reason));
                }));
        return unpaid;
    }

    private static Reason reason(Account account) {
        return account.needsNoChoice()
                ? Reason.NOT_IN_DECIDED_STATE
                : account.keys().isPresent() ? Reason.KEYS_CHANGED : Reason.NO_MEMBER;
    }
}
