/** Files: their records in the ledger, their hash trees, and their exchange; specified in docs/protocol/files.md. */
@NullMarked
package org.kindling.protocol.file;

import org.jspecify.annotations.NullMarked;
