/** The routes that take transactions, and tell what has become of a payment id. */
@NullMarked
package org.kindling.peer.shell.api.submission;

import org.jspecify.annotations.NullMarked;
