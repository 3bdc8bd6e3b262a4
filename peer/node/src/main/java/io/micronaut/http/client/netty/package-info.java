/** Creates a Micronaut HTTP client with an option that its builder does not offer to other packages. */
@NullMarked
package io.micronaut.http.client.netty;

import org.jspecify.annotations.NullMarked;
