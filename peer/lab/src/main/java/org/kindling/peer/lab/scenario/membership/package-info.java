/** Scenarios of private networks: invitations, removal of members, strangers. */
@NullMarked
package org.kindling.peer.lab.scenario.membership;

import org.jspecify.annotations.NullMarked;
