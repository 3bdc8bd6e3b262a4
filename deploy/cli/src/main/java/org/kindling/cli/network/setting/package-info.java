/** The settings on which administrators vote. */
@NullMarked
package org.kindling.cli.network.setting;

import org.jspecify.annotations.NullMarked;
