/** Network specs of new networks, with the keys of their validators and development accounts. */
@NullMarked
package org.kindling.localnet.spec;

import org.jspecify.annotations.NullMarked;
