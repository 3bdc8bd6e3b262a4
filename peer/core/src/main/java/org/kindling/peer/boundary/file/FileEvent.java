package org.kindling.peer.boundary.file;

import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/** An input to a peer that concerns files. */
public sealed interface FileEvent {

    void visit(Cases cases);

    /** Replaces {@link FileSettings#STANDARD}. */
    record Configured(FileSettings settings) implements FileEvent {
        @Override
        public void visit(Cases cases) {
            cases.configured(this);
        }
    }

    /**
     * The files of the best chain up to this block. It follows each new block, once the chain has any file.
     *
     * @param files oldest first; the same object as before if nothing has changed
     */
    record Listed(List<ListedFile> files, Height height, Hash block) implements FileEvent {
        @Override
        public void visit(Cases cases) {
            cases.listed(this);
        }
    }

    /** A request of a local client; a {@link FileReply} with the same number follows. */
    record Asked(long number, FileRequest request) implements FileEvent {
        @Override
        public void visit(Cases cases) {
            cases.asked(this);
        }
    }

    /** The result of the {@link FileTask} with this number. */
    record Done(long number, Object result) implements FileEvent {
        @Override
        public void visit(Cases cases) {
            cases.done(this);
        }
    }

    /** The disk has refused the {@link FileTask} with this number. */
    record Failed(long number, String reason) implements FileEvent {
        @Override
        public void visit(Cases cases) {
            cases.failed(this);
        }
    }

    /** One method per kind of event, so that a missing kind does not compile. */
    interface Cases {
        void configured(Configured event);

        void listed(Listed event);

        void asked(Asked event);

        void done(Done event);

        void failed(Failed event);
    }
}
