/** The rent that a peer earns by holding files. */
@NullMarked
package org.kindling.peer.shell.rent;

import org.jspecify.annotations.NullMarked;
