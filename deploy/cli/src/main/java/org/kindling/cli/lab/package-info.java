/** The commands of the lab. */
@NullMarked
package org.kindling.cli.lab;

import org.jspecify.annotations.NullMarked;
