/** Results of simulated runs, as tables and as JSON. */
@NullMarked
package org.kindling.peer.lab.report;

import org.jspecify.annotations.NullMarked;
