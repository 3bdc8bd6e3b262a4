/** The keys that sign for the accounts of members. */
@NullMarked
package org.kindling.cli.member.keys;

import org.jspecify.annotations.NullMarked;
