/** The addresses at which this peer can be reached, and its signed record. */
@NullMarked
package org.kindling.peer.core.discovery.selfaddress;

import org.jspecify.annotations.NullMarked;
