/** The files of the wallet page and of the JavaScript package. */
@NullMarked
package org.kindling.web;

import org.jspecify.annotations.NullMarked;
