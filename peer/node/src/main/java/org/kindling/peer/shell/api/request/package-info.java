/** What all routes share: parameters, errors and the sending of replies. */
@NullMarked
package org.kindling.peer.shell.api.request;

import org.jspecify.annotations.NullMarked;
