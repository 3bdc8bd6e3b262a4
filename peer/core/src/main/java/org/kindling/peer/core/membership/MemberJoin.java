package org.kindling.peer.core.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.transaction.OwnTransactions;
import org.kindling.peer.core.transaction.SubmissionHandler;
import org.kindling.peer.core.transaction.TransactionHandler;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;

/**
 * Signs and sends the transaction with which this peer uses its invitation, and the one that shows its validator alive.
 */
public final class MemberJoin {
    /** Blocks until a join that was not included expires and is signed again. */
    private static final long EXPIRY_BLOCKS = 100;

    private final MemberLedger ledger;
    private final Admission admission;
    private final ValidatorPaths paths;
    private final Mempool mempool;
    private final OwnTransactions own;
    private final SubmissionHandler submissions;
    private final TransactionHandler transactions;
    private final NetworkSpec spec;
    private final KeyPair key;
    private final PublicKey self;
    private final KeyPair validator;

    /** The latest transaction of each kind. */
    private final Map<Class<?>, Transaction> sent = new LinkedHashMap<>();

    public MemberJoin(
            PeerSetup setup,
            MemberLedger ledger,
            Admission admission,
            ValidatorPaths paths,
            Mempool mempool,
            OwnTransactions own,
            SubmissionHandler submissions,
            TransactionHandler transactions) {
        this.ledger = ledger;
        this.admission = admission;
        this.paths = paths;
        this.mempool = mempool;
        this.own = own;
        this.submissions = submissions;
        this.transactions = transactions;
        this.spec = setup.spec();
        this.key = setup.key();
        this.self = setup.key().publicKey();
        this.validator = setup.validator();
    }

    /** Whether the invitation makes the node key a validator while this peer signs with another key. */
    boolean isPostponed(Credential shown) {
        return isForValidator(shown) && !validator.publicKey().equals(self);
    }

    private static boolean isForValidator(Credential shown) {
        return shown.grant().content().role().includes(MemberRole.VALIDATOR);
    }

    /** A validator joins only when it could vote. Rationale: finality needs its votes from then on. */
    void attempt(Credential shown, long nowMillis) {
        if (isForValidator(shown) && !couldVote(nowMillis)) {
            return;
        }
        send(key, new Payload.Join(shown));
    }

    /** Gives the sign of life that the ledger awaits, once this peer could vote. */
    void showLife(long nowMillis) {
        if (ledger.isAwaited(validator.publicKey()) && couldVote(nowMillis)) {
            send(validator, new PayloadV2.Ready());
        }
    }

    private boolean couldVote(long nowMillis) {
        return ledger.isSynced()
                && admission.hasMemberLink(link -> true)
                && ledger.knowsTimeOfValidators(paths, nowMillis);
    }

    private void send(KeyPair sender, Payload payload) {
        Address address = Address.of(sender.publicKey());
        if (submissions.isAnyUndecided() || transactions.isCheckingOwn() || isWaiting(address, payload.getClass())) {
            return;
        }
        Transaction transaction = new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        sender.publicKey(),
                        own.nextNonce(address, ledger.account(address), mempool),
                        Amount.ZERO,
                        ledger.nextHeight().plus(EXPIRY_BLOCKS),
                        payload)
                .sign(sender);
        sent.put(payload.getClass(), transaction);
        own.markAutomatic(transaction.id());
        transactions.recovered(List.of(transaction));
    }

    /** The mempool may have one of an earlier run, from other peers. */
    private boolean isWaiting(Address sender, Class<?> kind) {
        boolean isOwnWaiting = Optional.ofNullable(sent.get(kind))
                .filter(latest -> !ledger.nextHeight().isAbove(latest.body().expiry()))
                .flatMap(latest -> own.waiting(latest.id()))
                .isPresent();
        return isOwnWaiting
                || mempool.of(sender).stream()
                        .anyMatch(waiting -> kind.isInstance(waiting.body().payload()));
    }
}
