/** What a peer tells its operator: log lines, warnings and remedies. */
@NullMarked
package org.kindling.peer.shell.diagnosis;

import org.jspecify.annotations.NullMarked;
