/** Signature checks, and the only place that creates the types proving them. */
@NullMarked
package org.kindling.peer.core.validation;

import org.jspecify.annotations.NullMarked;
