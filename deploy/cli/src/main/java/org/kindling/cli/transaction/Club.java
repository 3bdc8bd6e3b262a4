package org.kindling.cli.transaction;

import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.client.KindlingClient;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;

/** A network that keeps books, as one peer knows it: its treasury, its members and their requests. */
public final class Club {
    private final PeerOption peer;
    private final NetworkAnswer network;
    private final BooksAnswer totals;
    private final LedgerWords words;

    private Club(PeerOption peer, NetworkAnswer network) {
        this.peer = peer;
        this.network = network;
        this.totals = peer.read(PeerRoutes.BOOKS);
        this.words = LedgerWords.of(peer.client(), network);
    }

    /**
     * Fails under earlier rules, with the remedy.
     *
     * @param what needs the books, such as {@code a request}
     */
    public static Club of(PeerOption peer, String what) {
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        Sending.require(Feature.BOOKS, network, what);
        return new Club(peer, network);
    }

    /** Empty under earlier rules. */
    public static Optional<Club> ifAny(PeerOption peer) {
        return Optional.of(peer.read(PeerRoutes.NETWORK))
                .filter(network -> Feature.BOOKS.isIn(network.versionOfRules()))
                .map(network -> new Club(peer, network));
    }

    public NetworkAnswer network() {
        return network;
    }

    /** As they were when this was made. */
    public BooksAnswer totals() {
        return totals;
    }

    public LedgerWords words() {
        return words;
    }

    /** Fails if there is none, with the remedy. */
    public BooksAnswer.Treasury treasury() {
        return totals.treasury()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                Memberships.hasMembers(network)
                                        ? "this network has no treasury; nothing was signed; name one with: kindling"
                                                + " treasury adopt WALLET --admin-key FILE"
                                        : "only a network with members has a treasury; 'kindling init' founds one")
                        .because(Fault.NO_TREASURY.slug()));
    }

    public boolean isTreasury(PublicKey account) {
        return totals.treasury().filter(known -> known.key().equals(account)).isPresent();
    }

    /** Present and former ones; none in an open network. */
    public List<MemberAnswer> members() {
        return Memberships.hasMembers(network) ? peer.read(PeerRoutes.MEMBERS).members() : List.of();
    }

    /** The present members without the treasury, machines and spare keys, in the order in which they joined. */
    public List<MemberAnswer> people() {
        People all = new People(network.name(), members());
        return all.members().stream()
                .filter(member -> member.role() != RoleName.NONE && !all.isMachine(member) && !isTreasury(member.key()))
                .toList();
    }

    public AccountAnswer account(PublicKey firstKey) {
        return peer.query(client -> client.account(address(firstKey)));
    }

    /** The keys that sign for an account at present. */
    public Signers signers(PublicKey firstKey) {
        return account(firstKey)
                .keys()
                .map(keys -> keys.present().keys().signers())
                .orElse(Signers.of(firstKey));
    }

    /** The first keys of the members' accounts for which this key signs, alone or with others. */
    public List<PublicKey> signedBy(PublicKey key) {
        return members().stream()
                .map(MemberAnswer::key)
                .filter(account -> signers(account).keys().contains(key))
                .toList();
    }

    /** Requests and orders in which this address is payer or payee, newest first. */
    public List<RequestAnswer> requests(String address, boolean isOnlyAlive) {
        return peer.query(client -> KindlingClient.connect(client).books().requests(Optional.of(address), isOnlyAlive));
    }

    /** All requests and orders, newest first. */
    public List<RequestAnswer> requests(boolean isOnlyAlive) {
        return peer.query(client -> KindlingClient.connect(client).books().requests(Optional.empty(), isOnlyAlive));
    }

    /** The terms of a request, checked against its id. */
    public static Request terms(RequestAnswer request) {
        try {
            return request.terms();
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid request: " + e.getMessage(), e);
        }
    }

    public String address(PublicKey firstKey) {
        return Address.of(firstKey).text(network.addressPrefix());
    }

    /** The name of an account, or else its address. */
    public String name(String address) {
        return words.name(address).isEmpty() ? address : words.name(address);
    }

    public String name(PublicKey firstKey) {
        return name(address(firstKey));
    }

    /** With the symbol of the unit; it may be negative. */
    public String text(long units) {
        return words.unit().text(units);
    }

    /** What people are shown in place of the treasury's balance; empty without a treasury. */
    public Optional<String> summary() {
        return totals.treasury()
                .map(known -> "the club owes its members " + text(known.owedToMembers()) + "; members owe the club "
                        + text(known.owedByMembers()));
    }
}
