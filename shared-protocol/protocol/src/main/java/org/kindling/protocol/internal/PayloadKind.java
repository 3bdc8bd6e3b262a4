package org.kindling.protocol.internal;

import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;

/** The kinds of payloads, for switch expressions without a default: each of them then asks about a new kind. */
public enum PayloadKind {
    TRANSFER,
    INSCRIPTION,
    NOTARISATION,
    STAKE,
    UNSTAKE,
    WITHDRAWAL,
    EXCLUSION,
    JOIN,
    CHANGE_MEMBER,
    SET_KEYS,
    RECOVER_KEYS,
    READY,
    RENEW_SECRET,
    RENAME,
    INHERIT,
    BOOKING,
    ASK,
    ANSWER,
    COLLECT,
    CONFIGURE,
    COSIGN,
    PLEDGING;

    private static final PayloadCases<PayloadKind> KINDS = new PayloadCases<>() {
        @Override
        public PayloadKind transfer(Payload.Transfer payload) {
            return TRANSFER;
        }

        @Override
        public PayloadKind inscription(Payload.Inscription payload) {
            return INSCRIPTION;
        }

        @Override
        public PayloadKind notarisation(Payload.Notarisation payload) {
            return NOTARISATION;
        }

        @Override
        public PayloadKind stake(Payload.Stake payload) {
            return STAKE;
        }

        @Override
        public PayloadKind unstake(Payload.Unstake payload) {
            return UNSTAKE;
        }

        @Override
        public PayloadKind withdrawal(Payload.Withdrawal payload) {
            return WITHDRAWAL;
        }

        @Override
        public PayloadKind goOn(Payload.GoOn payload) {
            return EXCLUSION;
        }

        @Override
        public PayloadKind join(Payload.Join payload) {
            return JOIN;
        }

        @Override
        public PayloadKind changeMember(Payload.ChangeMember payload) {
            return CHANGE_MEMBER;
        }

        @Override
        public PayloadKind setKeys(PayloadV2.SetKeys payload) {
            return SET_KEYS;
        }

        @Override
        public PayloadKind recoverKeys(PayloadV2.RecoverKeys payload) {
            return RECOVER_KEYS;
        }

        @Override
        public PayloadKind ready(PayloadV2.Ready payload) {
            return READY;
        }

        @Override
        public PayloadKind renewSecret(PayloadV2.RenewSecret payload) {
            return RENEW_SECRET;
        }

        @Override
        public PayloadKind rename(PayloadV2.Rename payload) {
            return RENAME;
        }

        @Override
        public PayloadKind inherit(PayloadV2.Inherit payload) {
            return INHERIT;
        }

        @Override
        public PayloadKind booking(Payload.Booking payload) {
            return BOOKING;
        }

        @Override
        public PayloadKind ask(Payload.Ask payload) {
            return ASK;
        }

        @Override
        public PayloadKind answer(Payload.Answer payload) {
            return ANSWER;
        }

        @Override
        public PayloadKind collect(Payload.Collect payload) {
            return COLLECT;
        }

        @Override
        public PayloadKind configure(Payload.Configure payload) {
            return CONFIGURE;
        }

        @Override
        public PayloadKind cosign(Payload.Cosign payload) {
            return COSIGN;
        }

        @Override
        public PayloadKind pledging(Payload.Pledging payload) {
            return PLEDGING;
        }
    };

    public static PayloadKind of(Payload payload) {
        return payload instanceof Payload.Transfer ? TRANSFER : payload.fold(KINDS);
    }

    public static PayloadKind of(Transaction transaction) {
        return of(transaction.body().payload());
    }
}
