/** The routes of files, for the operator and for wallets. */
@NullMarked
package org.kindling.peer.shell.api.file;

import org.jspecify.annotations.NullMarked;
