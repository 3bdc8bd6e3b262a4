package org.kindling.peer.core.membership;

import java.util.List;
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
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;

/** Signs and sends the transaction with which this peer uses its invitation. */
public final class MemberJoin {
    /** Blocks until a join that was not included expires and is signed again. */
    private static final long EXPIRY_BLOCKS = 100;

    private final MemberLedger ledger;
    private final Admission admission;
    private final Mempool mempool;
    private final OwnTransactions own;
    private final SubmissionHandler submissions;
    private final TransactionHandler transactions;
    private final NetworkSpec spec;
    private final KeyPair key;
    private final PublicKey self;
    private final PublicKey validator;

    private Optional<Transaction> joining = Optional.empty();

    public MemberJoin(
            PeerSetup setup,
            MemberLedger ledger,
            Admission admission,
            Mempool mempool,
            OwnTransactions own,
            SubmissionHandler submissions,
            TransactionHandler transactions) {
        this.ledger = ledger;
        this.admission = admission;
        this.mempool = mempool;
        this.own = own;
        this.submissions = submissions;
        this.transactions = transactions;
        this.spec = setup.spec();
        this.key = setup.key();
        this.self = setup.key().publicKey();
        this.validator = setup.validator().publicKey();
    }

    /** Whether the invitation makes the node key a validator while this peer signs with another key. */
    boolean isPostponed(Credential shown) {
        return isForValidator(shown) && !validator.equals(self);
    }

    private static boolean isForValidator(Credential shown) {
        return shown.grant().content().role() == MemberRole.VALIDATOR;
    }

    /** A validator joins only when it could vote. Rationale: finality needs its votes from then on. */
    void attempt(Credential shown) {
        if (isForValidator(shown) && (!ledger.isSynced() || !admission.hasMemberLink(link -> true))) {
            return;
        }
        if (submissions.isAnyUndecided() || transactions.isCheckingOwn() || isJoinWaiting()) {
            return;
        }
        Address address = Address.of(self);
        Transaction join = new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        self,
                        own.nextNonce(address, ledger.account(address), mempool),
                        Amount.ZERO,
                        ledger.nextHeight().plus(EXPIRY_BLOCKS),
                        new Payload.Join(shown))
                .sign(key);
        joining = Optional.of(join);
        transactions.recovered(List.of(join));
    }

    /** The mempool may have one of an earlier run, from other peers. */
    private boolean isJoinWaiting() {
        boolean isOwnWaiting = joining.filter(
                        join -> !ledger.nextHeight().isAbove(join.body().expiry()))
                .flatMap(join -> own.waiting(join.id()))
                .isPresent();
        return isOwnWaiting
                || mempool.of(Address.of(self)).stream()
                        .anyMatch(waiting -> waiting.body().payload() instanceof Payload.Join);
    }
}
