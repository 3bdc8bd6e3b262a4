/** Answers about files: what the ledger lists, and what a peer knows of their copies. */
@NullMarked
package org.kindling.api.file;

import org.jspecify.annotations.NullMarked;
