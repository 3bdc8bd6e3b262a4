package org.kindling.api.pledge;

import org.kindling.protocol.crypto.PublicKey;

/**
 * A member of another ledger, as this peer has verified it.
 *
 * @param address with the prefix of that ledger
 * @param proofHex an encoded proof with its charter, from its founders on: the role of the key, and its line in the
 *     list of members
 */
public record ForeignMemberAnswer(PublicKey key, String address, String name, String proofHex) {}
