/** The handlers of the routes; {@code Routes} in the parent package lists them by path. */
@NullMarked
package org.kindling.peer.shell.api.route;

import org.jspecify.annotations.NullMarked;
