package org.kindling.peer.boundary.storage;

import org.kindling.peer.boundary.DropReason;
import org.kindling.protocol.crypto.Hash;

/** A transaction that was submitted here and dropped. */
public record DroppedTransaction(Hash id, DropReason reason) {}
