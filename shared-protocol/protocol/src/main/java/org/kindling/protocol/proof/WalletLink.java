package org.kindling.protocol.proof;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.schema.WalletLinkMessage;

/**
 * What a wallet needs to find a network and to trust it, as a URL. All of it is in the fragment, which a browser does
 * not send.
 *
 * @param peers at least one; the first serves the page
 * @param slot a final slot
 * @param electorate the root of the electorate that made it final; empty to trust the founders
 * @param invitation makes the wallet a member; it lacks the network's secret, so it starts no peer
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record WalletLink(
        Hash fingerprint,
        List<WalletUrl> peers,
        Slot slot,
        Optional<Hash> electorate,
        Optional<Invitation> invitation) {
    public static final int PEERS_MAX = 4;

    private static final String MARK = "#join";

    /** Without gaps, and so without {@code =}, of whose form in a saved mail {@code 3D} remains (RFC 2045). */
    private static final Pattern TEXT = Pattern.compile(MARK + "(?:3D)?([\\w-]{8,})");

    private static final int CHECKSUM_BYTES = 4;
    private static final int BYTES_MAX = 2_048;
    private static final CanonicalForm<WalletLinkMessage, WalletLink> FORM = new CanonicalForm<>(
            "wallet link", BYTES_MAX, WalletLinkMessage.getDefaultInstance(), WalletLink::read, WalletLink::encoded);

    public WalletLink {
        peers = List.copyOf(peers);
        Check.argument(!peers.isEmpty() && peers.size() <= PEERS_MAX, "a link names 1 to %s peers", PEERS_MAX);
        invitation = invitation.map(given -> new Invitation(Bytes.EMPTY, given.seed(), given.grant()));
    }

    /** A link that trusts the validators of a certificate, or else the founders. */
    public static WalletLink of(Charter charter, List<WalletUrl> peers, Optional<ValidatorStep.Certified> finality) {
        return new WalletLink(
                charter.fingerprint(),
                peers.stream().limit(PEERS_MAX).toList(),
                finality.map(ValidatorStep::slot).orElse(Slot.GENESIS),
                finality.map(step -> step.certificate().electorate().root()),
                Optional.empty());
    }

    public WalletLink with(Invitation added) {
        return new WalletLink(fingerprint, peers, slot, electorate, Optional.of(added));
    }

    /** The trust of a new wallet, from any proof with a charter. */
    public Trust trust(LedgerProof withCharter) throws ProofRefused {
        Trust founders = Trust.inFounders(fingerprint, withCharter);
        Hash root = electorate.orElse(founders.electorate());
        return new Trust(
                founders.charter(),
                root,
                founders.validators().filter(any -> root.equals(founders.electorate())),
                slot);
    }

    /** Whether a text has the form of a link, whole or not. */
    public static boolean isIn(String text) {
        return text.contains(MARK + "=") || !contents(text).isEmpty();
    }

    /** Reads the first whole link in a text, which may be a mail that has wrapped or quoted it. */
    public static WalletLink parse(String text) throws MalformedException {
        List<Bytes> found = contents(text);
        if (found.isEmpty()) {
            throw new MalformedException(Fault.UNREADABLE, "this is no wallet link, or it was cut or changed");
        }
        return FORM.decode(found.get(0).toArray());
    }

    private static List<Bytes> contents(String text) {
        return new MailedText(text).values(MARK, WalletLink::checkedContent);
    }

    private static Optional<Bytes> checkedContent(String candidate) {
        Matcher parts = TEXT.matcher(candidate);
        if (!parts.matches() || parts.group(1).length() % 4 == 1) {
            return Optional.empty();
        }
        Bytes all = Bytes.wrap(Base64.getUrlDecoder().decode(parts.group(1)));
        return Optional.of(all.slice(0, all.size() - CHECKSUM_BYTES))
                .filter(content -> withChecksum(content).equals(all));
    }

    public String text() {
        return peers.get(0) + "/" + MARK + "="
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(withChecksum(Bytes.wrap(encoded())).toArray());
    }

    private static Bytes withChecksum(Bytes content) {
        return content.concat(
                Hash.tagged(Domain.WALLET_LINK, content.toArray()).bytes().slice(0, CHECKSUM_BYTES));
    }

    private byte[] encoded() {
        WalletLinkMessage.Builder out = WalletLinkMessage.newBuilder()
                .setFingerprint(schema(fingerprint.bytes()))
                .setSlot(slot.value());
        peers.forEach(peer -> out.addPeers(peer.text()));
        electorate.ifPresent(root -> out.setElectorate(schema(root.bytes())));
        invitation.ifPresent(given -> out.setNetwork(
                        schema(given.grant().content().network().hash().bytes()))
                .setInvitation(MembershipCodec.toSchema(given)));
        return out.build().toByteArray();
    }

    private static WalletLink read(WalletLinkMessage in) throws MalformedException {
        return new WalletLink(
                new Hash(bytes(in.getFingerprint())),
                in.getPeersList().stream().map(WalletUrl::new).toList(),
                Slot.of(in.getSlot()),
                in.getElectorate().isEmpty() ? Optional.empty() : Optional.of(new Hash(bytes(in.getElectorate()))),
                in.hasInvitation()
                        ? Optional.of(MembershipCodec.invitation(
                                in.getInvitation(), new NetworkId(new Hash(bytes(in.getNetwork())))))
                        : Optional.empty());
    }
}
