package org.kindling.peer.boundary;

/** Result of a {@link Work}. New programs use {@link ComputationResult}. */
public interface Outcome extends ComputationResult {}
