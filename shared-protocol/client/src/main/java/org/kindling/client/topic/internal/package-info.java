/** What the topics of both clients share. */
@NullMarked
package org.kindling.client.topic.internal;

import org.jspecify.annotations.NullMarked;
