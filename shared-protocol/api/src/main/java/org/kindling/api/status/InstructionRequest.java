package org.kindling.api.status;

import java.util.Optional;

/**
 * The argument of an instruction.
 *
 * @param endpoint {@code host:port}, for {@code befriend} and {@code unfriend}
 */
public record InstructionRequest(Optional<String> endpoint) {}
