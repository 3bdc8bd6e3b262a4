/** What members and treasurers of an old, large club wait for, beside a club of a tenth of its size. */
@NullMarked
package org.kindling.bench.club;

import org.jspecify.annotations.NullMarked;
