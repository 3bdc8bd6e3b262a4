package org.kindling.api.chain;

import org.kindling.protocol.crypto.Hash;

/**
 * The proof of the latest final checkpoint, for {@link org.kindling.protocol.ledger.LightClient}.
 *
 * @param voters number of validators that could have signed
 * @param header canonical bytes of the header that contains their hash, in hex
 * @param certificate canonical bytes, in hex
 */
public record CertificateAnswer(long slot, Hash block, int signers, int voters, String header, String certificate) {}
