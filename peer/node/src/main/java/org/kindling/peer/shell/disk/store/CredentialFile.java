package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MembershipCodec;

/**
 * The file {@code member.credential} in a data directory: what admits this peer to a network with members. It contains
 * no key: the invitation itself is not kept, because it may admit others.
 */
public final class CredentialFile {
    private static final String NAME = "member.credential";

    private final SmallFile file;

    public CredentialFile(Path directory, Consumer<DiskReport> reports) {
        this.file = new SmallFile(directory.resolve(NAME), reports);
    }

    /** The credential of the last invitation. */
    public Optional<Credential> read() {
        return file.read(MembershipCodec::credential);
    }

    public void keep(Credential credential) throws IOException {
        if (!read().equals(Optional.of(credential))) {
            file.write(MembershipCodec.encode(credential));
        }
    }
}
