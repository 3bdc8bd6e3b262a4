/** The answer to a request that has failed. */
@NullMarked
package org.kindling.api.problem;

import org.jspecify.annotations.NullMarked;
