/**
 * The handlers of the routes. To add a route:
 *
 * <ol>
 *   <li>Write a record for its answer, and one for its request if it has a body, in {@code org.kindling.api}.
 *   <li>Add its descriptor to {@link org.kindling.api.PeerRoutes}.
 *   <li>Write a handler here that returns a future of the record; {@code CertificateRoute} is a short example. Connect
 *       the two with one line {@code serve(…)} in {@code Routes}, in the parent package.
 *   <li>Describe it in {@code openapi.yaml}; {@code ApiContractTest} names every difference to the records.
 * </ol>
 *
 * <p>A new field of an existing answer is {@code Optional}, because clients also read the answers of earlier releases.
 */
@NullMarked
package org.kindling.peer.shell.api.route;

import org.jspecify.annotations.NullMarked;
