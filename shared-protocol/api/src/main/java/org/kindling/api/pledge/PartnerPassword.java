package org.kindling.api.pledge;

import org.kindling.protocol.crypto.Hash;

/** The password of a partnership, plain or sealed. */
public record PartnerPassword(Hash password) {}
