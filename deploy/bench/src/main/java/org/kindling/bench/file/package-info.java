/** Files from one peer to another, beside BitTorrent and IPFS. */
@NullMarked
package org.kindling.bench.file;

import org.jspecify.annotations.NullMarked;
