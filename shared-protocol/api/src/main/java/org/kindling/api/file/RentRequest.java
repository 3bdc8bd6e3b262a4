package org.kindling.api.file;

import org.kindling.protocol.identity.NodeId;

/**
 * A cheque for the peer that holds files.
 *
 * @param termsHex the encoding of its tab
 * @param cheque as text
 */
public record RentRequest(NodeId holder, String termsHex, String cheque) {}
