package org.kindling.peer.shell.net;

import javax.net.ssl.SSLException;
import org.kindling.protocol.identity.NodeId;

/** The other end has proven another node key than the expected one. */
final class WrongNodeException extends SSLException {
    private static final long serialVersionUID = 1L;

    WrongNodeException(NodeId answered, NodeId expected) {
        super(answered + " answered instead of " + expected);
    }
}
