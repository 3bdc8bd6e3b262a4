/** The members of a network, and decisions about them. */
@NullMarked
package org.kindling.api.member;

import org.jspecify.annotations.NullMarked;
