/** The commands for topics. */
@NullMarked
package org.kindling.cli.topic;

import org.jspecify.annotations.NullMarked;
