package org.kindling.peer.core.validation;

import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;

/** A correctly signed transaction; created only by {@link CheckTransactions}. */
public final class VerifiedTransaction {
    private final Transaction transaction;

    VerifiedTransaction(Transaction transaction) {
        this.transaction = transaction;
    }

    /** Whether the sender signed the transaction id, and others the approvals in the payload. */
    public static boolean isTrulySigned(Transaction transaction, SignatureRule rule) {
        return transaction
                        .failed()
                        .orElse(transaction)
                        .body()
                        .payload()
                        .fold(new ApprovalCheck(transaction.body().sender(), rule))
                && transaction.isTrulySigned(rule);
    }

    public Transaction transaction() {
        return transaction;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VerifiedTransaction that && transaction.equals(that.transaction);
    }

    @Override
    public int hashCode() {
        return transaction.hashCode();
    }

    @Override
    public String toString() {
        return "verified " + transaction;
    }

    /** Checks signatures inside a payload; true for payloads without any. */
    private record ApprovalCheck(PublicKey sender, SignatureRule rule) implements PayloadCases<Boolean> {
        @Override
        public Boolean transfer(Payload.Transfer transfer) {
            return true;
        }

        @Override
        public Boolean inscription(Payload.Inscription inscription) {
            return true;
        }

        @Override
        public Boolean notarisation(Payload.Notarisation notarisation) {
            return true;
        }

        @Override
        public Boolean stake(Payload.Stake stake) {
            return true;
        }

        @Override
        public Boolean unstake(Payload.Unstake unstake) {
            return true;
        }

        @Override
        public Boolean withdrawal(Payload.Withdrawal withdrawal) {
            return true;
        }

        @Override
        public Boolean goOn(Payload.GoOn goOn) {
            return goOn.recovery().isTrulySigned(rule);
        }

        @Override
        public Boolean join(Payload.Join join) {
            return join.credential().isTrulySigned(sender, rule);
        }

        @Override
        public Boolean changeMember(Payload.ChangeMember change) {
            return change.change().isTrulySigned(rule);
        }

        @Override
        public Boolean setKeys(PayloadV2.SetKeys payload) {
            return true;
        }

        @Override
        public Boolean recoverKeys(PayloadV2.RecoverKeys payload) {
            return payload.recovery().isTrulySigned(rule);
        }

        @Override
        public Boolean ready(PayloadV2.Ready payload) {
            return true;
        }

        @Override
        public Boolean renewSecret(PayloadV2.RenewSecret payload) {
            return true;
        }

        @Override
        public Boolean rename(PayloadV2.Rename payload) {
            return true;
        }

        @Override
        public Boolean inherit(PayloadV2.Inherit payload) {
            return true;
        }

        @Override
        public Boolean booking(Payload.Booking payload) {
            return true;
        }

        @Override
        public Boolean ask(Payload.Ask payload) {
            return true;
        }

        @Override
        public Boolean answer(Payload.Answer payload) {
            return true;
        }

        @Override
        public Boolean collect(Payload.Collect payload) {
            return true;
        }

        @Override
        public Boolean cosign(Payload.Cosign payload) {
            return true;
        }

        @Override
        public Boolean pledging(Payload.Pledging payload) {
            return payload.act().fold(new EvidenceCheck(rule));
        }

        @Override
        public Boolean configure(Payload.Configure payload) {
            return true;
        }
    }
}
