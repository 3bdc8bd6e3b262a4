/** Commands that prove final transactions to outsiders, and follow them for programs. */
@NullMarked
package org.kindling.cli.proof;

import org.jspecify.annotations.NullMarked;
