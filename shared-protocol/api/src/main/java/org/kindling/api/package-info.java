/**
 * The contract of the HTTP APIs: {@link org.kindling.api.PeerRoutes} and {@link org.kindling.api.TrackerRoutes} name
 * each route with the records of its request and answer, which {@link org.kindling.api.json.Json} reads and writes.
 */
@NullMarked
package org.kindling.api;

import org.jspecify.annotations.NullMarked;
