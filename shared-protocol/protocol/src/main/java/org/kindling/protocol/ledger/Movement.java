package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.Hash;

/**
 * Units that a transaction moves from one account to another: a row of a statement. Fees, stakes and rewards are none.
 *
 * <p>A balance, less what the account owes, is the sum of its movements and those.
 *
 * @param request the id of the request that it pays
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Movement(Address from, Address to, Amount amount, Purpose purpose, Optional<Hash> request) {
    /**
     * The movements of a valid transaction, in their order. What a fork inherits comes from the sender, and an
     * inherited debt goes to it; that key is no account of the books.
     */
    public static List<Movement> of(TransactionBody body) {
        Address sender = Address.of(body.sender());
        return body.payload().fold(new Reader(sender));
    }

    private record Reader(Address sender) implements Payload.Cases<List<Movement>> {
        private List<Movement> paid(List<Payment> payments, Purpose purpose) {
            return payments.stream()
                    .map(payment -> new Movement(sender, payment.to(), payment.amount(), purpose, Optional.empty()))
                    .toList();
        }

        private static List<Movement> paid(Request request, int periods) {
            return List.of(new Movement(
                    request.from(),
                    request.payee(),
                    request.times(periods),
                    request.purpose(),
                    Optional.of(request.id())));
        }

        @Override
        public List<Movement> transfer(Payload.Transfer payload) {
            return paid(
                    payload.payments(),
                    payload.reference()
                            .map(text -> Purpose.of(Purpose.Kind.PAYMENT, text))
                            .orElse(Purpose.NONE));
        }

        @Override
        public List<Movement> booking(Payload.Booking payload) {
            return paid(payload.payments(), payload.purpose());
        }

        @Override
        public List<Movement> answer(Payload.Answer payload) {
            return payload.pays() ? paid(payload.request(), 1) : List.of();
        }

        @Override
        public List<Movement> collect(Payload.Collect payload) {
            return paid(payload.order(), payload.periods());
        }

        @Override
        public List<Movement> inherit(PayloadV2.Inherit payload) {
            return Stream.concat(
                            paid(payload.part().balances(), Purpose.NONE).stream(),
                            payload.part().books().debts().stream()
                                    .map(debt -> new Movement(
                                            debt.to(), sender, debt.amount(), Purpose.NONE, Optional.empty())))
                    .toList();
        }

        @Override
        public List<Movement> pledging(Payload.Pledging payload) {
            PledgeAct act = payload.act();
            Address pledge = act.pledge().address();
            if (!act.deposit().isZero()) {
                String reference =
                        act instanceof PledgeAct.Send send ? send.payment().reference() : "";
                return paid(List.of(new Payment(pledge, act.deposit())), Purpose.of(Purpose.Kind.PAYMENT, reference));
            }
            return act.payouts().stream()
                    .map(payout -> new Movement(
                            pledge,
                            payout.to(),
                            payout.amount(),
                            Purpose.of(Purpose.Kind.PAYMENT, payout.reference()),
                            Optional.empty()))
                    .toList();
        }

        @Override
        public List<Movement> inscription(Payload.Inscription payload) {
            return List.of();
        }

        @Override
        public List<Movement> notarisation(Payload.Notarisation payload) {
            return List.of();
        }

        @Override
        public List<Movement> stake(Payload.Stake payload) {
            return List.of();
        }

        @Override
        public List<Movement> unstake(Payload.Unstake payload) {
            return List.of();
        }

        @Override
        public List<Movement> withdrawal(Payload.Withdrawal payload) {
            return List.of();
        }

        @Override
        public List<Movement> goOn(Payload.GoOn payload) {
            return List.of();
        }

        @Override
        public List<Movement> join(Payload.Join payload) {
            return List.of();
        }

        @Override
        public List<Movement> changeMember(Payload.ChangeMember payload) {
            return List.of();
        }

        @Override
        public List<Movement> setKeys(PayloadV2.SetKeys payload) {
            return List.of();
        }

        @Override
        public List<Movement> recoverKeys(PayloadV2.RecoverKeys payload) {
            return List.of();
        }

        @Override
        public List<Movement> ready(PayloadV2.Ready payload) {
            return List.of();
        }

        @Override
        public List<Movement> renewSecret(PayloadV2.RenewSecret payload) {
            return List.of();
        }

        @Override
        public List<Movement> rename(PayloadV2.Rename payload) {
            return List.of();
        }

        @Override
        public List<Movement> ask(Payload.Ask payload) {
            return List.of();
        }

        @Override
        public List<Movement> cosign(Payload.Cosign payload) {
            return List.of();
        }

        @Override
        public List<Movement> configure(Payload.Configure payload) {
            return List.of();
        }
    }
}
