package org.kindling.api.books;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * A page of requests and standing orders, newest first.
 *
 * @param next the parameter {@code before} of the next page; absent on the last one
 */
public record RequestsAnswer(List<RequestAnswer> requests, Optional<Hash> next) {}
