package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Submits transactions as a wallet with a right clock does, and follows each accepted one to its end. */
final class Submissions implements StepListener {

    private static final Duration VALID = Duration.ofDays(7);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(5);

    private final SmallClub club;
    private final Map<Hash, Verdict> verdicts = new HashMap<>();
    private final Set<Hash> dropped = new HashSet<>();
    private final List<Accepted> accepted = new ArrayList<>();

    /**
     * @param disks how often the disk of the machine had been replaced
     * @param canFail whether the rules promised that it holds up no later one
     */
    private record Accepted(Transaction transaction, LabPeer machine, int disks, boolean canFail) {
        boolean isOnDisk() {
            return machine.isAlive() && machine.disk().replacements() == disks;
        }
    }

    Submissions(SmallClub club) {
        this.club = club;
    }

    /** @return whether the peer has accepted it */
    boolean submit(LabPeer machine, KeyPair sender, Payload payload) {
        return submit(machine, body(machine, sender, payload, Optional.empty()).sign(sender));
    }

    TransactionBody body(LabPeer machine, KeyPair sender, Payload payload, Optional<Signers> signers) {
        return new TransactionBody(
                view(machine).network(),
                club.spec().rulesId(),
                sender.publicKey(),
                view(machine).nextNonce(Founding.addressOf(sender)),
                Amount.ZERO,
                Height.of(club.simulation().now().plus(VALID).toEpochMilli()),
                payload,
                signers);
    }

    boolean submit(LabPeer machine, Transaction transaction) {
        club.simulation().submit(machine, transaction, /* mayReplace= */ false);
        club.simulation().runUntil(() -> verdicts.containsKey(transaction.id()), POLL, ANSWER_MAX);
        Verdict verdict = verdicts.remove(transaction.id());
        club.note(describe(transaction) + " at " + machine + ": " + (verdict == null ? "no answer" : verdict.code()));
        return verdict != null
                && verdict.isAccepted()
                && accepted.add(new Accepted(
                        transaction,
                        machine,
                        machine.disk().replacements(),
                        Powers.areBoundedIn(view(machine).rules().active())));
    }

    @Override
    public void reported(ObservedStep step, Fact fact) {
        if (fact instanceof Fact.SubmissionSettled settled) {
            verdicts.put(settled.transaction(), settled.verdict());
        } else if (fact instanceof Fact.SubmissionDropped drop) {
            dropped.add(drop.transaction());
        }
    }

    /** What a peer has called dropped, or a block failed, is never made. */
    void expectNoneRevived(PeerView ledger) {
        List<Transaction> made = SmallClub.blocksOf(ledger).stream()
                .flatMap(block -> block.transactions().stream())
                .toList();
        made.stream().flatMap(any -> any.failed().stream()).forEach(failed -> {
            club.count("transaction-failed");
            dropped.add(failed.id());
        });
        accepted.stream()
                .map(Accepted::transaction)
                .filter(one -> dropped.contains(one.id()) && made.contains(one))
                .forEach(one -> club.fail(ClubProperty.CONVERGENCE, describe(one) + " was dropped, and is made"));
    }

    /** Whether an acknowledged stop of this order still waits, which it does behind a nonce that is lost. */
    boolean isStopping(Request order) {
        Optional<Payload.Answer> stop = Optional.of(new Payload.Answer(order, Payload.Answer.Action.STOP));
        return accepted.stream()
                .filter(one -> one.isOnDisk()
                        && Payloads.answer(one.transaction().body().payload()).equals(stop))
                .anyMatch(one ->
                        view(one.machine()).waiting(one.transaction().id()).isPresent());
    }

    /** The first accepted transaction that is neither final nor void, unless the disk that had it is gone. */
    Optional<String> firstOpen(PeerView ledger) {
        Set<Hash> finalIds = SmallClub.blocksOf(ledger).stream()
                .filter(block -> !block.height().isAbove(ledger.finality().lastHeight()))
                .flatMap(block -> block.transactions().stream().map(Transaction::id))
                .collect(Collectors.toSet());
        return accepted.stream()
                .filter(Accepted::isOnDisk)
                .filter(one -> !finalIds.contains(one.transaction().id()) && !isVoid(one))
                .map(one -> one.machine() + " has accepted " + describe(one.transaction()) + ", which is not final: "
                        + view(one.machine())
                                .dropped(one.transaction().id())
                                .orElse("it waits: " + view(one.machine()).delay(one.transaction())))
                .findFirst();
    }

    /**
     * A payment is covered and has no rival but for its nonce; a decision may be overtaken by another. In a rest a peer
     * says that a transaction is void, and drops it only with the next blocks.
     */
    private boolean isVoid(Accepted one) {
        PeerView view = view(one.machine());
        TransactionBody body = one.transaction().body();
        long next = view.account(one.transaction().sender()).nonce();
        boolean isExpired = body.expiry().value() < club.simulation().now().toEpochMilli();
        return view.dropReason(one.transaction().id())
                .map(reason -> switch (reason.fault()) {
                    case NONCE_USED -> body.nonce() != next || isExpired;
                    case CONFLICTING_TRANSACTION -> body.nonce() != next || isExpired || isOvertaken(one);
                    case TRANSACTION_EXPIRED -> isExpired;
                    case CHILD_ENDED -> true;
                    // Leaving a checked child withdraws the balance, also ahead of a waiting payment.
                    case BALANCE_TOO_LOW ->
                        !Payloads.isTransfer(one.transaction())
                                || club.leavers().contains(body.sender());
                    default -> !Payloads.isTransfer(one.transaction());
                })
                .orElseGet(() -> view.waiting(one.transaction().id()).isPresent()
                        && (isExpired || !mustEnd(one, next))
                        && (body.nonce() > next
                                || (isExpired || !Payloads.isTransfer(one.transaction()))
                                        && view.delay(one.transaction()).isVoid()));
    }

    /** From version 4 on it does not wait, unless it or the next one of its account has lost its keys or its disk. */
    private boolean mustEnd(Accepted one, long next) {
        TransactionBody body = one.transaction().body();

        return canFail(one)
                && (body.nonce() > next || !body.payload().isFree())
                && accepted.stream()
                        .anyMatch(first -> first.transaction()
                                        .sender()
                                        .equals(one.transaction().sender())
                                && first.transaction().body().nonce() == next
                                && canFail(first));
    }

    private boolean canFail(Accepted one) {
        if (!one.canFail() || !one.isOnDisk()) {
            return false;
        }
        Powers powers = club.audit(one.machine()).powers();
        TransactionBody body = one.transaction().body();
        return powers.areBounded()
                && (body.payload().isFree()
                        ? !powers.isReplaced(body.sender()) && !powers.isBarred(body.sender())
                        : powers.signers(body.sender()).equals(body.signers().orElse(Signers.of(body.sender())))
                                && powers.suffice(LedgerAudit.signing(one.transaction()), body.sender()));
    }

    /** A partnership can end before an act or its rival is in a block, which leaves their nonce unused. */
    private static boolean isOvertaken(Accepted one) {
        PeerView view = view(one.machine());
        return Payloads.pledgeAct(one.transaction().body().payload()).isPresent()
                && new PayloadRules(view.spec())
                        .fault(
                                view::account,
                                one.transaction(),
                                view.head().height().next())
                        .equals(Optional.of(Fault.PLEDGE_CLOSED));
    }

    private static String describe(Transaction transaction) {
        return transaction.body().payload().getClass().getSimpleName() + " with nonce "
                + transaction.body().nonce();
    }
}
