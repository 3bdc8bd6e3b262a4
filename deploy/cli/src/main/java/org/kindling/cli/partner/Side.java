package org.kindling.cli.partner;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.MovingState;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.PeerClient;
import org.kindling.client.internal.LetterPart;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.pledge.ReportRule;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;

/** One of the two ledgers of a partnership, as one of its peers knows it. */
final class Side {
    private final Requests requests;
    private final NetworkAnswer network;

    /** Converts the errors of requests. */
    private interface Requests {
        <T> T query(PeerOption.Query<T> query);
    }

    private Side(Requests requests) {
        this.requests = requests;
        this.network = requests.query(PeerClient::network);
    }

    static Side of(PeerOption peer) {
        Side side = new Side(peer::query);
        Sending.require(Feature.PLEDGES, side.network, "another ledger");
        return side;
    }

    /** The running peer in this data directory. */
    static Side in(Path data) {
        PeerClient client = PeerClient.of(data);
        return new Side(new Requests() {
            @Override
            public <T> T query(PeerOption.Query<T> query) {
                try {
                    return query.run(client);
                } catch (IOException e) {
                    throw CommandFailed.ofRequest(e);
                }
            }
        });
    }

    NetworkAnswer network() {
        return network;
    }

    <T> T query(PeerOption.Query<T> query) {
        return requests.query(query);
    }

    <A> A read(ApiRoute.Target<Void, A> target) {
        return query(client -> client.call(target));
    }

    List<PartnerAnswer> others() {
        return read(PeerRoutes.PARTNERS.at()).partners();
    }

    /** The newest one with this name, or the one with this id. In a child, its own name means its parent. */
    PartnerAnswer other(String name) {
        List<PartnerAnswer> all = others();
        return all.stream()
                .filter(other -> other.name().equalsIgnoreCase(name)
                        || other.id().hex().equals(name)
                        || other.relation() == PartnerAnswer.Relation.PARENT
                                && network.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE,
                                "'" + network.name() + "' knows no ledger '" + name + "'; "
                                        + (all.isEmpty()
                                                ? "'kindling partner offer' or 'kindling child create' adds one"
                                                : "it knows "
                                                        + all.stream()
                                                                .map(PartnerAnswer::name)
                                                                .distinct()
                                                                .collect(Collectors.joining(", "))))
                        .because("unknown-partner"));
    }

    PartnerAnswer other(Hash id) {
        return read(PeerRoutes.PARTNER.at(id.hex()));
    }

    /** Refuses a name under which members still pay another ledger. */
    void requireFree(String name, Hash id) {
        others().stream()
                .filter(other -> other.name().equals(name) && !other.id().equals(id))
                .filter(other -> other.state() != PartnerAnswer.State.ENDED)
                .findFirst()
                .ifPresent(other -> {
                    throw new CommandFailed(
                                    ExitCode.REFUSED,
                                    "the name '" + name + "' is in use for '" + other.network()
                                            + "' on other terms; nothing was signed; choose another name"
                                            + (other.relation() == PartnerAnswer.Relation.PARTNER
                                                    ? ", or wait for the end of that partnership after: kindling partner end "
                                                            + name + " WALLET"
                                                    : ""))
                            .because("name-taken");
                });
    }

    /** The state as the next block would find it. */
    StateView state() {
        StateView head = address -> {
            AccountAnswer account = query(client -> client.account(address.text(network.addressPrefix())));
            return new Account(Amount.of(account.balance()), account.nonce());
        };
        return Pauses.at(new MovingState(head), System.currentTimeMillis());
    }

    /** Returns once the transactions of an account are in blocks. */
    void awaitBlock(PublicKey account, Duration timeout) {
        WaitOption.untilNothingMissing(
                "a block of '" + network.name() + "'",
                timeout,
                () -> Optional.of(query(
                                client -> client.account(Address.of(account).text(network.addressPrefix()))))
                        .filter(found -> found.nonce() < found.nextNonce())
                        .map(found -> "'kindling status' says why; repeat the command afterwards"));
    }

    /** What this ledger tells the other one, by its final state. */
    Letter letter(Hash id) {
        return decoded(read(PeerRoutes.PARTNER_LETTER.at(id.hex())));
    }

    /** Gives the peer a letter of the other ledger, and returns its answer. */
    Letter post(Letter letter) {
        return decoded(query(client -> LetterPart.post(client, letter.encoded())));
    }

    /** As {@link #post}; the answer comes once all news of the letter is final here. */
    Letter take(Letter letter, Duration timeout) {
        post(letter);
        String what = "'" + network.name() + "' to enter the letter";
        WaitOption.untilNothingMissing(what, timeout, () -> {
            StoredPartner stored = state().partner(letter.pledge());
            if (new News(letter, stored).exists()) {
                PartnerAnswer other = other(letter.pledge().id());
                // No wait enters a letter that contradicts this ledger.
                return Optional.of(other.problem().orElse("'kindling status' shows whether blocks are made")
                                + "; repeating the command is harmless")
                        .filter(any -> other.divergence().isEmpty());
            }
            return Optional.of("it is not final yet")
                    .filter(any -> !letter(letter.pledge().id()).status().equals(Optional.of(stored.status())));
        });
        return post(letter);
    }

    private static Letter decoded(byte[] bytes) {
        try {
            return Letter.decode(bytes);
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid letter: " + e.getMessage(), e);
        }
    }

    /** What a letter can still change in the ledger that receives it. */
    record News(Letter letter, StoredPartner stored) {
        boolean exists() {
            return letter.evidence().header().isEmpty()
                    ? hasBalances()
                    : sighting().filter(this::counts).isPresent();
        }

        /** Whether it has payments that have not arrived. */
        boolean hasPayments() {
            return letter.batches().stream().anyMatch(batch -> batch.after() > stored.received())
                    || letter.evidence().pages().stream()
                            .anyMatch(page -> page.after() > stored.journal().taken());
        }

        /** Why its next payments cannot arrive under the present rules, with the remedy. */
        Optional<String> hold() {
            return Optional.of("a reference has a rare character, which could split off peers of 0.4; update all peers"
                            + " here, run 'kindling network upgrade', and then repeat this command")
                    .filter(any -> Courier.holdsBack(stored, letter));
        }

        /** Whether the next batch is not held, and the pledge covers it; that of a fork may not. */
        private boolean canPay() {
            return hold().isEmpty()
                    && letter.batches().stream()
                            .filter(batch -> batch.after() > stored.received())
                            .limit(1)
                            .anyMatch(batch -> batch.after() - stored.received() <= stored.available());
        }

        private Optional<PledgeAct.Sighting> sighting() {
            return letter.evidence()
                    .header()
                    .flatMap(header -> letter.status()
                            .map(status -> new PledgeAct.Sighting(
                                    header.stateRoot(),
                                    letter.evidence().finality().map(Evidence::anchor),
                                    header.timeMillis(),
                                    status)));
        }

        private boolean counts(PledgeAct.Sighting seen) {
            PledgeAct.Report report =
                    new PledgeAct.Report(letter.pledge(), seen, Hash.ZERO, Remittance.Batch.NONE, Bytes.EMPTY);
            Optional<Evidence> paths = Optional.of(Evidence.of(letter.evidence().accounts()));
            boolean hasPage = stored.isChecked()
                    && letter.evidence().hasPageAfter(stored.journal().taken());
            return !ReportRule.isClosed(stored)
                    && seen.signed()
                            .filter(anchor -> !stored.seen().isAfter(anchor.slot()))
                            .isPresent()
                    && (hasPage
                            || new ReportRule(report, paths).isNews(stored)
                            || canPay() && ReportRule.takesPayments(stored, seen));
        }

        private boolean hasBalances() {
            Hash root = stored.root();
            return stored.stage() == Partnership.Stage.DECIDED
                    && letter.status(root).isPresent()
                    && (canPay()
                            || letter.balances().stream()
                                    .map(PledgeAct.Balance::choice)
                                    .filter(choice -> !stored.hasExited(choice.account()))
                                    .anyMatch(choice -> ChildAccount.proven(
                                                    letter.evidence()::path, root, choice.account(), stored.state())
                                            .filter(account -> account.hasMade(choice, stored.state())
                                                    && account.balance().units() <= stored.available())
                                            .isPresent()));
        }
    }
}
