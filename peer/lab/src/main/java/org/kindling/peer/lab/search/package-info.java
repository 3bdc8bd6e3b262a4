/** The search of small clubs: sequences of events, an operator that follows the advice, and what must hold then. */
@NullMarked
package org.kindling.peer.lab.search;

import org.jspecify.annotations.NullMarked;
