/** What all commands share: output, exit codes, errors and small text formats. */
@NullMarked
package org.kindling.cli.support;

import org.jspecify.annotations.NullMarked;
