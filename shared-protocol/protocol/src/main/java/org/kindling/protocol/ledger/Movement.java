package org.kindling.protocol.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

/**
 * Units that leave an account, arrive at one, or both.
 *
 * <p>A balance, less what the account owes, is what it had at genesis plus {@link #all} movements of the transactions
 * and its {@link #reward}s.
 *
 * @param from has no meaning if there is no {@link #payer}
 * @param to has no meaning if there is no {@link #payee}
 * @param request the id of the request that it pays
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Movement(Address from, Address to, Amount amount, Purpose purpose, Optional<Hash> request, Kind kind) {
    private static final Address NO_ACCOUNT = new Address(Bytes.wrap(new byte[Address.SIZE]));

    /** Why units move. */
    public enum Kind {
        PAYMENT,
        /** Has no payee: it is part of the reward for its block. */
        FEE,
        /** Has no payee. */
        STAKE,
        /** Has no payer. */
        STAKE_RETURNED,
        /** Has no payer. */
        REWARD,
        /** A balance that a fork takes over. */
        INHERITED,
        /** Has no payee. */
        INHERITED_DEBT
    }

    /** A payment. */
    public Movement(Address from, Address to, Amount amount, Purpose purpose, Optional<Hash> request) {
        this(from, to, amount, purpose, request, Kind.PAYMENT);
    }

    private Movement(Kind kind, Address from, Address to, Amount amount) {
        this(from, to, amount, Purpose.NONE, Optional.empty(), kind);
    }

    /** For making a block, with the fees in it, or for votes. */
    public static Movement reward(Address to, Amount amount) {
        return new Movement(Kind.REWARD, NO_ACCOUNT, to, amount);
    }

    /** Empty if the units come from no account. */
    public Optional<Address> payer() {
        return switch (kind) {
            case PAYMENT, INHERITED, FEE, STAKE, INHERITED_DEBT -> Optional.of(from);
            case STAKE_RETURNED, REWARD -> Optional.empty();
        };
    }

    /** Empty if the units go to no account. */
    public Optional<Address> payee() {
        return switch (kind) {
            case PAYMENT, INHERITED, STAKE_RETURNED, REWARD -> Optional.of(to);
            case FEE, STAKE, INHERITED_DEBT -> Optional.empty();
        };
    }

    public Optional<String> reference() {
        return Optional.of(purpose.reference()).filter(text -> !text.isEmpty());
    }

    /** Whether this account is the payee. */
    public boolean pays(Address account) {
        return payee().filter(account::equals).isPresent();
    }

    /** Whether the payer or the payee is such an account. */
    public boolean concerns(Predicate<Address> accounts) {
        return payer().filter(accounts).isPresent() || payee().filter(accounts).isPresent();
    }

    /** Every change that a valid transaction makes to a balance or a debt; the fee comes last. */
    public static List<Movement> all(TransactionBody body) {
        Address sender = Address.of(body.sender());
        List<Movement> all = new ArrayList<>(body.payload().fold(new Reader(sender)));
        all.add(new Movement(Kind.FEE, sender, NO_ACCOUNT, body.fee()));
        all.removeIf(movement -> movement.amount().isZero());
        return List.copyOf(all);
    }

    /** The reference of these movements, unless they differ in it. */
    public static Optional<String> commonReference(List<Movement> movements) {
        List<Optional<String>> all =
                movements.stream().map(Movement::reference).distinct().toList();
        return all.size() == 1 ? all.get(0) : Optional.empty();
    }

    /** The payments of a payload, without their payer; empty if it has none. */
    static Optional<Payload.Transfer> asTransfer(Payload payload) {
        List<Movement> paid = payload.fold(new Reader(NO_ACCOUNT));
        List<Payment> payments =
                paid.stream().map(each -> new Payment(each.to(), each.amount())).toList();
        return paid.isEmpty() ? Optional.empty() : Optional.of(new Payload.Transfer(payments, commonReference(paid)));
    }

    /**
     * The rows of a statement: {@link #all} without fees and stakes. What a fork inherits comes from the sender, and
     * an inherited debt goes to it; that key is no account of the books.
     */
    public static List<Movement> of(TransactionBody body) {
        Address sender = Address.of(body.sender());
        return body.payload().fold(new Reader(sender)).stream()
                .filter(movement -> movement.kind() != Kind.STAKE && movement.kind() != Kind.STAKE_RETURNED)
                .toList();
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
                            payload.part().balances().stream()
                                    .map(balance ->
                                            new Movement(Kind.INHERITED, sender, balance.to(), balance.amount())),
                            payload.part().books().debts().stream()
                                    .map(debt -> new Movement(Kind.INHERITED_DEBT, debt.to(), sender, debt.amount())))
                    .toList();
        }

        @Override
        public List<Movement> pledging(Payload.Pledging payload) {
            PledgeAct act = payload.act();
            Address pledge = act.pledge().address();
            if (act instanceof PledgeAct.Withdraw taken) {
                return List.of(new Movement(
                        Kind.PAYMENT,
                        taken.payment().payer(),
                        pledge,
                        taken.payment().amount()));
            }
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
            return List.of(new Movement(Kind.STAKE, sender, NO_ACCOUNT, payload.amount()));
        }

        @Override
        public List<Movement> unstake(Payload.Unstake payload) {
            return List.of();
        }

        @Override
        public List<Movement> withdrawal(Payload.Withdrawal payload) {
            return List.of(new Movement(Kind.STAKE_RETURNED, NO_ACCOUNT, sender, payload.amount()));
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
