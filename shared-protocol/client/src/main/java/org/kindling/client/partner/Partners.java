package org.kindling.client.partner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.People;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnerPassword;
import org.kindling.client.http.RouteClient;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.club.exit.ExitPlan;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/**
 * The partners, the children and the parent of a ledger. They need version 3 of the rules.
 *
 * <p>A method that changes the ledger only makes the payload. Give that to {@code send} of either client, or to {@code
 * begin} for an account with several signers. A verifying client proves which ledger and which member a name means;
 * lists, totals and the states of payments are the word of a peer.
 */
public final class Partners {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final LedgerAccess peer;

    /** @deprecated use {@code partners()} of either client */
    @Deprecated
    public Partners(PartnerPeer peer) {
        this(new LedgerAccess.Partial() {
            @Override
            public <T> T call(Call<T> call) throws IOException {
                return peer.call(call::on);
            }

            @Override
            public Optional<Charter> verifiedCharter() {
                return peer.verifiedCharter();
            }

            @Override
            public Map<Address, Account> entries(List<Address> addresses) throws IOException {
                return peer.entries(addresses);
            }
        });
    }

    Partners(LedgerAccess peer) {
        this.peer = peer;
    }

    /** Through one trusted peer, without repeating a request. */
    public static Partners of(RouteClient trusted) {
        return new Partners(LedgerAccess.asking(trusted));
    }

    /**
     * An account of another ledger.
     *
     * @param name as people read it; empty text if it was given by its address
     */
    public record Payee(PartnerAnswer ledger, Address address, String name) {
        /** Such as {@code Ben@rowing}. */
        public String text() {
            return (name.isEmpty() ? address.text(ledger.addressPrefix()) : name) + "@" + ledger.name();
        }
    }

    /** Newest first, also those that have ended. */
    public List<PartnerAnswer> list() throws IOException {
        return peer.read(PeerRoutes.PARTNERS.at()).partners();
    }

    /** The newest one with this name, or the one with this id. */
    public PartnerAnswer get(String name) throws IOException {
        PartnerAnswer found = peer.read(PeerRoutes.PARTNER.at(name));
        if (peer.verifiedCharter().isPresent() && !found.id().hex().equals(name)) {
            Address entry = EntryKind.PARTNER_NAME.at(
                    new Pledge(found.id()).address(), Pledge.Tag.NAME.of(name.getBytes(StandardCharsets.UTF_8)));
            if (ListedName.number(peer.entries(List.of(entry)), entry) == 0) {
                throw new IOException("the final state has no such ledger under the name '" + name + "'");
            }
        }
        return found;
    }

    /** The first text of two treasurers, with a new password and the URLs of this ledger. It changes nothing. */
    public Introduction introduce(long limit, Duration notice) throws IOException {
        return introduce(limit, notice, newPassword(), contact());
    }

    /** The answer to the text of another ledger: this ledger, with the same terms. */
    public Introduction reply(Introduction theirs) throws IOException {
        return introduce(
                theirs.limit().units(), Duration.ofMillis(theirs.noticeMillis()), theirs.password(), contact());
    }

    /** This ledger with its present validators, and these terms. */
    public Introduction introduce(long limit, Duration notice, Hash password, PledgeAct.Contact contact)
            throws IOException {
        LedgerProof proof = ownProof();
        Address treasury = Address.of(treasury());
        return new Introduction(
                Evidence.of(charter(proof), proof.finality()),
                treasury,
                contact,
                Amount.of(limit),
                notice.toMillis(),
                password);
    }

    public static Hash newPassword() {
        return new Hash(Bytes.random(RANDOM, Hash.SIZE));
    }

    /** The public listeners of this ledger that the peer knows. */
    public PledgeAct.Contact contact() throws IOException {
        return new PledgeAct.Contact(peer.read(PeerRoutes.WALLETS.at()).urls().stream()
                .limit(PledgeAct.Contact.URLS_MAX)
                .map(WalletUrl::new)
                .toList());
    }

    /** That of this ledger. */
    public Charter charter() throws IOException {
        return charter(ownProof());
    }

    /** For the treasury: reserves the limit, and opens this ledger's side with the introduced one. */
    public Payload.Pledging add(String name, Introduction theirs) throws IOException {
        return Payload.Pledging.of(sealed(theirs.accept(charter(), name)));
    }

    /** The act with its password hidden from the readers of proofs, in a private network under version 4. */
    public PledgeAct.Open sealed(PledgeAct.Open open) throws IOException {
        if (!SealedPasswords.isPlain(open)
                || !Feature.MASKS.isIn(peer.read(PeerRoutes.NETWORK.at()).versionOfRules())) {
            return open;
        }
        PartnerPassword plain = new PartnerPassword(open.password());
        return open.withPassword(peer.call(client -> client.call(PeerRoutes.SEAL_PASSWORD.at(), plain))
                .password());
    }

    /**
     * Finds {@code NAME@ledger}, {@code ADDRESS@ledger} or {@code treasury@ledger}. A name needs a connection between
     * the two ledgers.
     */
    public Payee payee(String text) throws IOException {
        int at = text.lastIndexOf('@');
        Check.argument(at > 0 && at < text.length() - 1, "'%s' is not NAME@LEDGER or ADDRESS@LEDGER", text);
        return payee(get(text.substring(at + 1)), text.substring(0, at));
    }

    /** The same for the part before the {@code @}. */
    public Payee payee(PartnerAnswer ledger, String account) throws IOException {
        if (account.matches("(?i)" + Pattern.quote(ledger.addressPrefix()) + "1[a-z0-9]{20,}")) {
            return new Payee(ledger, parse(ledger, account), "");
        }
        Optional<Charter> own = peer.verifiedCharter();
        boolean isTreasury = MemberName.isSame(People.TREASURY, account);
        if (isTreasury && own.isEmpty()) {
            return new Payee(ledger, parse(ledger, ledger.treasury()), People.TREASURY);
        }
        String called = isTreasury ? ledger.network() : account;
        ForeignMemberAnswer member =
                peer.read(PeerRoutes.PARTNER_MEMBER.at(ledger.id().hex()).with("called", called));
        if (own.isPresent()) {
            verify(member, ledger, own.get(), isTreasury ? Optional.empty() : Optional.of(account));
        }
        return new Payee(ledger, Address.of(member.key()), isTreasury ? People.TREASURY : member.name());
    }

    /** @param called empty for the treasury, which has the name of its network */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static void verify(ForeignMemberAnswer member, PartnerAnswer ledger, Charter own, Optional<String> called)
            throws IOException {
        try {
            LedgerProof proof =
                    ProofCodec.decode(Bytes.fromHex(member.proofHex()).toArray());
            Trust founders = Trust.inFounders(ledger.fingerprint(), proof);
            Map<Address, Account> proven =
                    founders.verify(proof, SignatureRule.best()).accounts();
            String name = MemberName.shown(ListedName.of(Address.of(member.key()), any -> proven));
            // The terms have two hashes that a charter can have: the fingerprints.
            boolean isOtherLedger = Pledge.Tag.PARTNERSHIP
                            .of(Bytes.fromHex(ledger.termsHex()).toArray())
                            .equals(ledger.id())
                    && ledger.termsHex().contains(ledger.fingerprint().hex())
                    && !ledger.fingerprint().equals(own.fingerprint());
            if (!isOtherLedger
                    || !MemberName.isSimilar(
                            name, called.orElse(founders.charter().rules().name()))
                    || MemberEntry.of(ListedName.number(proven, EntryKind.MEMBER.at(member.key())))
                            .role()
                            .isEmpty()) {
                throw new ProofRefused(ProofRefused.Reason.FORGED);
            }
        } catch (ProofRefused | MalformedException | IllegalArgumentException e) {
            throw new IOException(
                    "the peer does not prove this member of '" + ledger.name()
                            + "'; nothing was signed; use the member's address",
                    e);
        }
    }

    /**
     * For the payer: pays an account of another ledger.
     *
     * @param to as for {@link #payee(String)}
     * @param reference empty text for none; both ledgers store it
     */
    public Payload.Pledging pay(Address payer, String to, long units, String reference) throws IOException {
        return pay(payer, payee(to), units, reference);
    }

    /** The same for a payee that was found before. The other ledger learns the payer's name. */
    public Payload.Pledging pay(Address payer, Payee to, long units, String reference) throws IOException {
        Optional<String> divergence = to.ledger().divergence();
        if (divergence.isPresent()) {
            throw new IOException("this payment was not signed: " + divergence.get());
        }
        Remittance payment =
                new Remittance(payer, ListedName.of(payer, peer::entries), to.address(), Amount.of(units), reference);
        return Payload.Pledging.of(
                new PledgeAct.Send(new Pledge(to.ledger().id()), payment, MemberName.stored(to.name())));
    }

    /** For the treasury of a club that is owed: books that the other club has paid so much by bank. */
    public Payload.Pledging settle(String name, long units, String reference) throws IOException {
        return pay(Address.of(treasury()), payee(get(name), People.TREASURY), units, reference);
    }

    /**
     * For the treasury: books a bank transfer in this ledger alone, where the end or the limit does not allow {@link
     * #settle}.
     *
     * @param isReceived false if this club has paid
     * @throws IOException before version 4 of the rules, under which it would have no effect
     */
    public Payload.Inscription bankTransfer(String name, boolean isReceived, long units) throws IOException {
        PartnerAnswer other = get(name);
        Check.argument(other.relation() == PartnerAnswer.Relation.PARTNER, "'%s' is no partner", name);
        if (!Feature.BANK_TRANSFERS.isIn(peer.read(PeerRoutes.NETWORK.at()).versionOfRules())) {
            throw new IOException("this needs version 4 of the rules; an administrator runs: kindling network upgrade");
        }
        return new BankTransfer(new Pledge(other.id()), isReceived, units).payload();
    }

    /** Payments to a ledger, newest first. */
    public List<ForeignPaymentsAnswer.Sent> payments(String name, int count) throws IOException {
        return peer.read(PeerRoutes.PARTNER_PAYMENTS.at(name).with("count", count))
                .payments();
    }

    /** The payment of a transaction; empty until that is in a block. */
    public Optional<ForeignPaymentsAnswer.Sent> payment(String name, Hash transaction) throws IOException {
        return peer
                .read(PeerRoutes.PARTNER_PAYMENTS.at(name).with("transaction", transaction.hex()))
                .payments()
                .stream()
                .findFirst();
    }

    /**
     * Waits until a payment is known to have arrived.
     *
     * @throws IOException if it has come back, or the time is over; in the second case it may still arrive
     */
    public ForeignPaymentsAnswer.Sent awaitArrival(String name, Hash transaction, Duration timeout) throws IOException {
        for (Wait wait = Wait.upTo(timeout); ; wait.pause()) {
            Optional<ForeignPaymentsAnswer.Sent> sent = payment(name, transaction);
            ForeignPaymentsAnswer.State state =
                    sent.map(ForeignPaymentsAnswer.Sent::state).orElse(ForeignPaymentsAnswer.State.UNKNOWN);
            if (state == ForeignPaymentsAnswer.State.ARRIVED) {
                return sent.orElseThrow();
            }
            if (state == ForeignPaymentsAnswer.State.RETURNED) {
                throw new IOException("payment " + transaction.hex() + " has come back from '" + name + "'");
            }
            if (wait.isOver()) {
                throw new IOException("payment " + transaction.hex() + " is not known to have arrived after "
                        + timeout.toSeconds() + " s; it still may, so do not repeat it");
            }
        }
    }

    /** For an administrator: replaces the URLs under which peers reach the other ledger. */
    public Payload.Pledging locate(String name, PledgeAct.Contact contact) throws IOException {
        return Payload.Pledging.of(new PledgeAct.Locate(new Pledge(get(name).id()), contact));
    }

    /** For an administrator, or for any member of a parent whose child is silent: ends the partnership. */
    public Payload.Pledging end(String name) throws IOException {
        return Payload.Pledging.of(new PledgeAct.End(new Pledge(get(name).id())));
    }

    /**
     * In a child: says to which account of the parent a balance goes after the end. The peer keeps the choice.
     *
     * @param account its first key in the child
     * @param signers as many of its present signers as are needed
     * @param payee an address of the parent
     */
    public void chooseExit(PublicKey account, List<KeyPair> signers, String payee) throws IOException {
        PartnerAnswer parent = list().stream()
                .filter(other -> other.relation() == PartnerAnswer.Relation.PARENT)
                .findFirst()
                .orElseThrow(() -> new IOException("this ledger is no child, so it has no exit"));
        Pledge pledge = new Pledge(parent.id());
        List<ExitChoice.Approval> approvals = ExitPlan.sign(pledge, account, parse(parent, payee), signers);
        peer.call(client -> client.call(PeerRoutes.EXIT_CHOICE.at(), new ExitChoice(account, payee, approvals)));
    }

    /** The accounts of a checked child that have named this owner. */
    public List<ChildAccountsAnswer.Owned> accounts(String name, Address owner) throws IOException {
        String prefix = peer.read(PeerRoutes.NETWORK.at()).addressPrefix();
        return peer.read(PeerRoutes.CHILD_ACCOUNTS.at(name).with("owner", owner.text(prefix)))
                .accounts();
    }

    /** For the owner, once and before its first deposit: claims the account of this key in a checked child. */
    public Payload.Pledging own(String name, KeyPair inChild, Address owner) throws IOException {
        Pledge pledge = new Pledge(get(name).id());
        return Payload.Pledging.of(new PledgeAct.Leave(pledge, PledgeAct.Choice.signed(pledge, inChild, owner), 0));
    }

    /** For the owner: demands the balance from a checked child that has not ended. It needs no key of the child. */
    public Payload.Pledging leave(String name, ChildAccountsAnswer.Owned account) throws IOException {
        List<Recovery.Approval> approvals = account.signatureHex().stream()
                .map(hex -> new Recovery.Approval(account.key(), new Signature(Bytes.fromHex(hex))))
                .toList();
        try {
            Address owner = Address.parse(peer.read(PeerRoutes.NETWORK.at()).addressPrefix(), account.owner());
            return Payload.Pledging.of(new PledgeAct.Leave(
                    new Pledge(get(name).id()),
                    new PledgeAct.Choice(account.key(), owner, approvals),
                    account.spent() + account.balance()));
        } catch (MalformedException e) {
            throw new IOException("the peer has named an invalid owner", e);
        }
    }

    private static Address parse(PartnerAnswer ledger, String address) {
        try {
            return Address.parse(ledger.addressPrefix(), address);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(
                    "'" + address + "' is not an address of '" + ledger.name() + "'; its addresses begin with "
                            + ledger.addressPrefix() + "1 and contain a checksum",
                    e);
        }
    }

    private PublicKey treasury() throws IOException {
        return peer.read(PeerRoutes.BOOKS.at())
                .treasury()
                .orElseThrow(() -> new IOException("this ledger has no treasury, so it can have no partners"))
                .key();
    }

    private LedgerProof ownProof() throws IOException {
        try {
            return ProofCodec.decode(peer.read(PeerRoutes.PROOF.at()));
        } catch (MalformedException e) {
            throw new IOException("the peer has sent a damaged proof", e);
        }
    }

    private Charter charter(LedgerProof proof) throws IOException {
        return peer.verifiedCharter()
                .or(proof::charter)
                .orElseThrow(() -> new IOException("the peer has sent a proof without the charter"));
    }
}
