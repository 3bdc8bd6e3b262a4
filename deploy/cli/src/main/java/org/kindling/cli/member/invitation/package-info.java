/** The invitations that a data directory or the ledger knows. */
@NullMarked
package org.kindling.cli.member.invitation;

import org.jspecify.annotations.NullMarked;
