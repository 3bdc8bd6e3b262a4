/** How both clients and the commands send. Internal: it may change at any time. */
@NullMarked
package org.kindling.client.internal;

import org.jspecify.annotations.NullMarked;
