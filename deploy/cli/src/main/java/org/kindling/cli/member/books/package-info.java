/** What the books say about a member who leaves. */
@NullMarked
package org.kindling.cli.member.books;

import org.jspecify.annotations.NullMarked;
