/**
 * Types of the protocol that Kindling's own modules share. No release promises them: they may change at any time, and
 * no signature of a promised type may name them.
 */
@NullMarked
package org.kindling.protocol.internal;

import org.jspecify.annotations.NullMarked;
