package org.kindling.peer.shell.api.file;

import java.util.function.BiPredicate;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Which files a request may read. docs/api.md states the rules.
 *
 * @param managed tells by the first key of an owner whether the reader is that owner or an administrator
 */
public record FileAudience(Visibility visibility, BiPredicate<PeerView, PublicKey> managed, boolean isOperator) {

    public static final FileAudience OPERATOR = new FileAudience(Visibility.ALL, (view, owner) -> true, true);

    boolean mayKnowState(PeerView view, ListedFile file) {
        return file.removal().isEmpty() || managed.test(view, file.owner());
    }
}
