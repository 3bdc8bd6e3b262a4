/** Members of private and community networks: permissions, invitations and the proof of membership. */
@NullMarked
package org.kindling.protocol.membership;

import org.jspecify.annotations.NullMarked;
