package org.kindling.protocol.proof;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * What the treasurers of two clubs give each other to become partners. The answer repeats the last three fields.
 *
 * @param evidence the charter of the club, and its present validators
 * @param password random; it also gives the serial of the terms
 */
public record Introduction(
        Evidence evidence,
        Address treasury,
        PledgeAct.Contact contact,
        Amount limit,
        long noticeMillis,
        Hash password) {

    /** Its text begins with this; URL-safe Base64 of the encoding and a checksum follows. */
    public static final String PREFIX = "kindling-partner:";

    private static final int CHECKSUM_BYTES = 4;

    public Introduction {
        Check.argument(evidence.isIntroduction() && !evidence.isChecked(), "it names no ledger with validators");
    }

    public Charter charter() {
        return evidence.charter().orElseThrow();
    }

    /** The act with which the ledger of this charter becomes the partner of the introduced one. */
    public PledgeAct.Open accept(Charter own, String name) {
        Partnership terms =
                Partnership.between(own.fingerprint(), charter().fingerprint(), limit, noticeMillis, serial());
        return open(terms, Partnership.Role.PARTNER, name);
    }

    /**
     * The same between a parent and its child, whose units are the limit.
     *
     * @param role that of the own ledger
     */
    public PledgeAct.Open accept(Charter own, String name, Partnership.Role role, long silenceMillis) {
        Check.argument(role != Partnership.Role.PARTNER && silenceMillis > 0, "a child has a silence");
        Hash parent = (role == Partnership.Role.PARENT ? own : charter()).fingerprint();
        Hash child = (role == Partnership.Role.PARENT ? charter() : own).fingerprint();
        return open(new Partnership(parent, child, limit, noticeMillis, silenceMillis, serial()), role, name);
    }

    private PledgeAct.Open open(Partnership terms, Partnership.Role role, String name) {
        return new PledgeAct.Open(terms, role, name, treasury, contact, password, evidence.encoded());
    }

    private long serial() {
        return SealedPasswords.serial(password);
    }

    public String text() {
        Bytes content = Bytes.wrap(PartnerCodec.toSchema(this).toByteArray());
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(checked(content).toArray());
    }

    private static Bytes checked(Bytes content) {
        return content.concat(
                Pledge.Tag.INTRODUCTION.of(content.toArray()).bytes().slice(0, CHECKSUM_BYTES));
    }

    /**
     * Finds an introduction in a text, also as a mail has wrapped or quoted it.
     *
     * @throws MalformedException if there is none
     */
    public static Introduction parse(String text) throws MalformedException {
        List<Bytes> found = new MailedText(text).values(PREFIX, Introduction::content);
        if (found.isEmpty()) {
            throw new MalformedException(
                    Fault.UNREADABLE, "this is no text that begins with " + PREFIX + ", or it was cut or changed");
        }
        return PartnerCodec.INTRODUCTION.decode(found.get(0).toArray());
    }

    private static Optional<Bytes> content(String candidate) {
        String coded = candidate.substring(Math.min(candidate.length(), PREFIX.length()));
        if (!coded.matches("[\\w-]{8,}") || coded.length() % 4 == 1) {
            return Optional.empty();
        }
        Bytes all = Bytes.wrap(Base64.getUrlDecoder().decode(coded));
        return Optional.of(all.slice(0, all.size() - CHECKSUM_BYTES))
                .filter(content -> checked(content).equals(all));
    }
}
