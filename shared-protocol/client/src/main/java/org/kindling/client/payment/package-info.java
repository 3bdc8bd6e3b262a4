/** What a payer is told: the three outcomes, and the results of payments with ids. */
@NullMarked
package org.kindling.client.payment;

import org.jspecify.annotations.NullMarked;
