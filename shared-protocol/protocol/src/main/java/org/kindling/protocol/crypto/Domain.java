package org.kindling.protocol.crypto;

import java.nio.charset.StandardCharsets;
import org.kindling.protocol.Check;

/**
 * Domain separation tags, hashed before the content.
 *
 * <p>Rationale: a hash or signature made for one purpose is invalid for every other, whatever the encoding: a signed
 * peer record is never a valid transaction. The tags are part of every network's rules; tags are added, never changed.
 */
public enum Domain {
    /** The id of a transaction, which its sender signs. */
    TRANSACTION("kindling/transaction"),
    /** The id of a block header. */
    HEADER("kindling/header"),
    /** The proof of work over a block header. */
    WORK("kindling/work"),
    /** The id of a network: the hash of its spec. */
    NETWORK("kindling/network"),
    /** Values derived from a network id: wire magic, swarm id, service name. */
    NETWORK_NAME("kindling/network-name"),
    /** The signed content of a peer record. */
    PEER_RECORD("kindling/peer-record"),
    /** The address of an account, from its public key. */
    ADDRESS("kindling/address"),
    /** A node key's signature over the key of its TLS certificate. */
    TLS_BINDING("kindling/tls-binding"),
    /** A leaf of the state trie. */
    STATE_LEAF("kindling/state-leaf"),
    /** An inner node of the state trie. */
    STATE_NODE("kindling/state-node"),
    /** The path of an entry in the state trie. */
    STATE_KEY("kindling/state-key"),
    /** A node of the mountain range over all earlier headers. */
    HISTORY_NODE("kindling/history-node"),
    /** A signed announce to a tracker. */
    ANNOUNCE("kindling/announce"),
    /** The signed head of a tracker's response. */
    TRACKER_HEAD("kindling/tracker-head"),
    /** The content of a tracker's response without its head. */
    TRACKER_ANSWER("kindling/tracker-answer"),
    /** The key of a tracker's waiting tickets, derived from the tracker's own key and never published. */
    WAITING_TICKET("kindling/waiting-ticket"),
    /** The fork id, which tells peers apart that follow different rule sets. */
    FORK("kindling/fork"),
    /** The checksum of a capsule. */
    CAPSULE("kindling/capsule"),
    /** A signed vote for finality. */
    VOTE("kindling/vote"),
    /** The part of a block header that the proposing validator signs. */
    PROPOSAL("kindling/proposal"),
    /** The validators that may vote for a block, with their weights. */
    ELECTORATE("kindling/electorate"),
    /** The address that holds a stake. */
    BOND("kindling/bond"),
    /** The statement of operators that validators are permanently absent. */
    RECOVERY("kindling/recovery"),
    /** The order in which validators may propose the block of a slot. */
    PROPOSER_ORDER("kindling/proposer-order"),
    /** A link of a membership chain. */
    MEMBERSHIP("kindling/membership"),
    /** The checksum of a snapshot file or of a chunk of state. */
    SNAPSHOT("kindling/snapshot"),
    /** The position of an endpoint in a peer's address book; keyed by a local secret and never published. */
    ADDRESS_BOOK("kindling/address-book"),
    /** The order in which peers are selected to serve in place of a tracker. */
    STAND_IN("kindling/stand-in"),
    /** The seed of a deterministic development key. */
    DEV_KEY("kindling/dev-key"),
    /** A signed step of a hole punch. */
    OFFER("kindling/offer"),
    /** The signed registration on a signalling channel. */
    SIGNALLING("kindling/signalling"),
    /** A signed change of the rules, and the entries of the state that hold the active ones. */
    RULES("kindling/rules"),
    /** A signed recovery of an account, and the entries of the state that hold the keys of accounts. */
    ACCOUNT_KEYS("kindling/account-keys"),
    /** The state of finality after a block. */
    FINALITY("kindling/finality"),
    /** The seed of the key that pays out what a fork inherits. */
    INHERITANCE("kindling/inheritance"),
    /** The charter of a network. */
    FINGERPRINT("kindling/fingerprint"),
    /** What a wallet signs to read a private network. */
    SIGN_IN("kindling/sign-in"),
    /** The checksum of a text that is shown as several QR codes. */
    WALLET_FRAMES("kindling/wallet-frames"),
    /** The checksum of a wallet link. */
    WALLET_LINK("kindling/wallet-link"),
    /** The id of a request, and the entries of the state that hold a club's books. */
    BOOKS("kindling/books"),
    /** The id of a file. */
    FILE("kindling/file"),
    /** The id by which peers name the content of a file. */
    CONTENT("kindling/content"),
    /** The start of the answer to an audit. */
    FILE_AUDIT("kindling/file-audit"),
    /** Tabs and partnerships: their ids, signatures and entries of the state. */
    PLEDGE("kindling/pledge"),
    /** Topics: their posts and entries of the state. */
    TOPIC("kindling/topic"),
    /** What the secret of a network hides in proofs: leaves (0), transactions (1 and 2) and passwords (3). */
    MASK("kindling/mask");

    private static final int TAG_LENGTH_MAX = 255;

    private final String tag;
    /** The length of the tag in one byte, then the tag; never changed. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final byte[] prefix;

    Domain(String tag) {
        Check.argument(tag.length() <= TAG_LENGTH_MAX, "tag %s is longer than its length byte allows", tag);
        this.tag = tag;
        this.prefix = ((char) tag.length() + tag).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The ASCII tag, hashed before the content. */
    public String tag() {
        return tag;
    }

    /** Adds the length of the tag in one byte, then the tag. */
    void addTo(Sha256 digest) {
        digest.add(prefix, 0, prefix.length);
    }
}
