/** Topics and their posts. */
@NullMarked
package org.kindling.api.topic;

import org.jspecify.annotations.NullMarked;
