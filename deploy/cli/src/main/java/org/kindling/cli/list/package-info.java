/** {@code kindling import}: turns the rows of CSV files into invitations and bookings. */
@NullMarked
package org.kindling.cli.list;

import org.jspecify.annotations.NullMarked;
