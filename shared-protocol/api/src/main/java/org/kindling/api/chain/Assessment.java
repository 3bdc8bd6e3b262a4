package org.kindling.api.chain;

import java.util.Optional;

/**
 * How far a block of the best chain, with all its transactions, is confirmed now.
 *
 * @param depth blocks from this one to the head, both included
 * @param backing share of the voting weight whose latest vote is for this block or a descendant; absent without
 *     validators, and for final blocks
 */
public record Assessment(Confirmation status, long depth, Optional<Double> backing) {}
