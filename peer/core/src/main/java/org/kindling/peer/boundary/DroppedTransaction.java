package org.kindling.peer.boundary;

import org.kindling.protocol.crypto.Hash;

/** A transaction that was submitted here and dropped. */
public record DroppedTransaction(Hash id, DropReason reason) {}
