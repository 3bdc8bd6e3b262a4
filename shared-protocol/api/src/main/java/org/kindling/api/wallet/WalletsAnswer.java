package org.kindling.api.wallet;

import java.util.List;
import java.util.Optional;

/**
 * Where wallets are served.
 *
 * @param urls of this peer first, if it serves them, then of linked peers
 * @param link opens the network in a wallet; empty without URLs
 */
public record WalletsAnswer(List<String> urls, Optional<String> link) {}
