/** Values of options that are not on the command line: environment, settings file, data directory. */
@NullMarked
package org.kindling.cli.settings;

import org.jspecify.annotations.NullMarked;
