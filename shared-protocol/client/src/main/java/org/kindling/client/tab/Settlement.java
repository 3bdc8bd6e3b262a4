package org.kindling.client.tab;

import java.io.IOException;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * What has become of an attempt to settle or close a tab.
 *
 * @param tab afterwards
 * @param paid what the payee has received, finally
 * @param transaction empty if none was sent
 * @param failure why it is not done; the till keeps its cheques for the next attempt
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Settlement(HeldTab tab, long paid, Optional<Hash> transaction, Optional<IOException> failure) {}
