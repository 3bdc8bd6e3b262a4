/** Reads tables as spreadsheets and banks save them. An unreadable file or cell is an IllegalArgumentException. */
@NullMarked
package org.kindling.cli.list.csv;

import org.jspecify.annotations.NullMarked;
