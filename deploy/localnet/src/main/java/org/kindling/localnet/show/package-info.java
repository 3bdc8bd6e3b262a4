/** Live networks of different designs under the same failures, and the page that shows them. */
@NullMarked
package org.kindling.localnet.show;

import org.jspecify.annotations.NullMarked;
