/** Obtains and renews the certificate of the public listener by ACME (RFC 8555). */
@NullMarked
package org.kindling.peer.shell.acme;

import org.jspecify.annotations.NullMarked;
