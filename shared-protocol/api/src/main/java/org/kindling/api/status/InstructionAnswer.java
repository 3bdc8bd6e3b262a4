package org.kindling.api.status;

/**
 * An instruction that the peer has accepted.
 *
 * @param instruction its name
 */
public record InstructionAnswer(String instruction) {}
