/** Answers announces, and applies the updates of replicas. */
@NullMarked
package org.kindling.tracker.directory.service;

import org.jspecify.annotations.NullMarked;
