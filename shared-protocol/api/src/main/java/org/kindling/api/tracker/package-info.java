/** The status of a tracker, and its admin API. */
@NullMarked
package org.kindling.api.tracker;

import org.jspecify.annotations.NullMarked;
