/** What a service offers to monitoring systems: its log, its metrics and its probes. */
@NullMarked
package org.kindling.cli.monitor;

import org.jspecify.annotations.NullMarked;
