package org.kindling.client.internal.books;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.club.Acts;
import org.kindling.club.BooksView;
import org.kindling.club.ChargePlan;
import org.kindling.club.DuesPlan;
import org.kindling.club.Plan;
import org.kindling.club.WriteOffPlan;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;

/** Sends an act on the books for either Java client, as far as its plan allows. */
public final class PlannedBooks extends PeerBooks {
    private static final Duration BLOCK_TIMEOUT = Duration.ofMinutes(1);

    private final Function<String, IOException> refusal;

    /** How a client signs and submits one payload. */
    public interface Submit<R> {
        R of(Payload payload) throws IOException;
    }

    /** @param refusal the client's exception for the words of an objection */
    public PlannedBooks(LedgerAccess access, String addressPrefix, Function<String, IOException> refusal) {
        super(access, addressPrefix);
        this.refusal = refusal;
    }

    @Override
    protected <T> T unchecked(Retries.Read<T> read) {
        try {
            return read.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same act, unless it writes off an uncertain debt. The ledger itself refuses one that does not exist. */
    public Payload checked(Address payer, Payload act) throws IOException {
        if (WriteOffPlan.isStanding(act)) {
            throw refusal.apply("a standing order would also write off later debts; nothing was sent; book each one");
        }
        if (!WriteOffPlan.in(act).isEmpty() && afterBlock(payer, () -> WriteOffPlan.isUncertain(this, act))) {
            throw refusal.apply(
                    "money of this debtor can still come back from a tab or another ledger; nothing was sent");
        }
        return act;
    }

    /**
     * @param earlier the result for the transaction that has asked for these dues before
     * @return the result for the last transaction
     */
    public <R> R ask(Address payee, Payload.Ask ask, Submit<R> submit, Function<Hash, R> earlier) throws IOException {
        List<Payload> acts = DuesPlan.covers(ask.purpose(), ask.schedule()) ? missingDues(payee, ask) : List.of(ask);
        if (acts.isEmpty()) {
            return overlapping(payee, ask).stream()
                    .findFirst()
                    .map(order -> earlier.apply(order.transaction()))
                    .orElseThrow(() -> refusal.apply("these dues were asked for before the fork; nothing was sent"));
        }
        boolean isApart =
                ask.shares().size() > 1 && access.read(PeerRoutes.BOOKS.at()).privateDebts();
        List<Payload> parts = acts.stream()
                .flatMap(act -> Acts.oneForEach(act, isApart).stream())
                .toList();
        R last = submit.of(parts.get(0));
        for (int sent = 1; sent < parts.size(); sent++) {
            try {
                last = submit.of(parts.get(sent));
            } catch (IOException e) {
                // The cause itself could state that nothing was made.
                throw new IOException(
                        sent + " of " + parts.size() + " transactions were sent; then: " + e.getMessage(), e);
            }
        }
        return last;
    }

    /** The vote for a reversal, unless the plan refuses. */
    public Payload reversal(Address signer, PublicKey member, ChargePlan.Reversal wish) throws IOException {
        Plan<ChargePlan.Reason> plan =
                afterBlock(signer, () -> ChargePlan.reversal(this, charges(member, Optional.of(wish.booking())), wish));
        if (plan.refusal().isPresent()) {
            throw refusal.apply(
                    "this booking cannot be reversed (" + Slug.of(plan.refusal().get()) + "); nothing was sent");
        }
        return plan.payloads().get(0);
    }

    /** A program cannot be asked whether other dues shall end, and a receipt cannot name a payer that was left out. */
    private List<Payload> missingDues(Address payee, Payload.Ask ask) throws IOException {
        DuesPlan.Wish wish = new DuesPlan.Wish(
                payee, ask.shares(), ask.purpose(), ask.schedule(), /* replaces= */ false, /* asksAgain= */ true);
        Plan<DuesPlan.Finding> plan = afterBlock(payee, () -> DuesPlan.of(this, wish));
        for (DuesPlan.Finding found : plan.objections()) {
            String payer = text(Address.of(found.payer()));
            if (found.reason() == DuesPlan.Reason.OTHER_TERMS) {
                throw refusal.apply(payer + " has dues with other terms for these periods; nothing was sent; end those"
                        + " first, or choose another category");
            }
            if (found.gap().filter(DuesPlan.Gap::isAvoidable).isPresent()) {
                throw refusal.apply("other dues of " + payer + " charge a part of a period; nothing was sent; begin on "
                        + found.gap().get().first());
            }
        }
        for (RequestAnswer order : overlapping(payee, ask)) {
            if (!BooksView.terms(order)
                    .purpose()
                    .reference()
                    .equals(ask.purpose().reference())) {
                throw refusal.apply(
                        order.payer() + " has dues with another reference for these periods; nothing was sent;"
                                + " give further dues a category of their own, or repeat that reference");
            }
        }
        return plan.payloads();
    }

    private List<RequestAnswer> overlapping(Address payee, Payload.Ask ask) throws IOException {
        List<RequestAnswer> known = list(Optional.of(text(payee)), /* isOnlyAlive= */ false);
        return ask.shares().stream()
                .map(share -> text(Address.of(share.payer())))
                .flatMap(payer ->
                        DuesPlan.orders(known, payer, Optional.of(ask.purpose().category())).stream())
                .filter(order -> DuesPlan.charges(order, ask.schedule()))
                .toList();
    }

    /** Plans once all that the account has sent so far is in a block, so that the view shows it. */
    private <T> T afterBlock(Address sender, Supplier<T> planning) throws IOException {
        try {
            Retries retries = new Retries(BLOCK_TIMEOUT);
            AccountAnswer now = account(sender);
            for (long sent = now.nextNonce(); now.nonce() < Math.min(sent, now.nextNonce()); now = account(sender)) {
                if (!retries.pause()) {
                    throw refusal.apply("earlier transactions of this account are in no block yet; nothing was sent");
                }
            }
            return planning.get();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
