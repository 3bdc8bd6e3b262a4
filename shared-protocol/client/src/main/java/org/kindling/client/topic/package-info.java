/** Topics: ordered logs of signed posts. */
@NullMarked
package org.kindling.client.topic;

import org.jspecify.annotations.NullMarked;
