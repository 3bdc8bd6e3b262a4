/** The commands of tabs, for payers and tills. */
@NullMarked
package org.kindling.cli.tab;

import org.jspecify.annotations.NullMarked;
