package org.kindling.peer.club.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.files.FileAccess;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.file.Volume;
import org.kindling.peer.shell.net.PiecePool;
import org.kindling.protocol.file.Content;

/** The folder {@value #NAME} of a data directory, with a subfolder for the first two characters of each name. */
public final class DirectoryVolume implements Volume {

    /** It is created with the first content. */
    public static final String NAME = "files";

    private final Path directory;
    private final Path root;

    /** Rationale: Linux lets one thread write to a file, and the others spin meanwhile. */
    private final Object writing = new Object();

    private volatile boolean isClosed;

    private interface Work<T> {
        T run() throws IOException;
    }

    private interface Change {
        void run() throws IOException;
    }

    public DirectoryVolume(Path directory) {
        this.directory = directory;
        this.root = directory.resolve(NAME);
    }

    /** Fails if the folder is a link to a disk that is missing, which must not pass for an empty one. */
    public static void requireReachable(Path directory) throws IOException {
        Path folder = directory.resolve(NAME);
        if (Files.isSymbolicLink(folder) && !Files.isDirectory(folder)) {
            throw new IOException("'" + folder + "' is a link to a folder that is missing; connect that disk");
        }
    }

    /** Whether a content is here with its whole length. Its bytes are not read. */
    public boolean has(Content content) {
        return path(content.root().hex() + "-" + content.size()).toFile().length() >= content.size();
    }

    /** Makes all further work fail, also on open files. */
    public void close() {
        isClosed = true;
    }

    @Override
    public List<String> names() {
        return get(() -> {
            requireReachable(directory);
            if (Files.notExists(root)) {
                return List.of();
            }
            try (Stream<Path> paths = Files.walk(root.toRealPath(), 2)) {
                return paths.filter(Files::isRegularFile)
                        .map(path -> String.valueOf(path.getFileName()))
                        .toList();
            } catch (UncheckedIOException e) {
                throw new IOException(e.getMessage(), e);
            }
        });
    }

    /** The folder may be a link to another disk. */
    @Override
    public long freeBytes() {
        // A missing directory has no usable space, and another thread may create it at any moment.
        return (Files.exists(root) ? root : directory).toFile().getUsableSpace();
    }

    @Override
    public Optional<Handle> open(String name) {
        Path file = path(name);
        return get(() -> {
            try {
                return file.toFile().exists()
                        ? Optional.of(new Opened(FileChannel.open(file, StandardOpenOption.READ)))
                        : Optional.empty();
            } catch (NoSuchFileException gone) {
                return Optional.empty();
            }
        });
    }

    @Override
    public Handle create(String name) {
        Path file = path(name);
        return get(() -> {
            try {
                return new Opened(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
            } catch (NoSuchFileException first) {
                return created(file);
            }
        });
    }

    private synchronized Handle created(Path file) throws IOException {
        for (Path folder : List.of(root, Objects.requireNonNull(file.getParent()))) {
            if (!Files.isDirectory(folder)) {
                PrivateFiles.createChild(folder);
            }
        }
        return new Opened(FileAccess.open(
                file, "rw-------", StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /** A rename that a power cut undoes loses nothing, because the file is examined at the next start. */
    @Override
    public void rename(String from, String to) {
        change(() -> Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void delete(String name) {
        change(() -> Files.deleteIfExists(path(name)));
    }

    @Override
    public byte[] borrow(int size) {
        return PiecePool.borrow(size);
    }

    @Override
    public void giveBack(byte[] bytes) {
        PiecePool.giveBack(bytes);
    }

    private Path path(String name) {
        return root.resolve(name.substring(0, 2)).resolve(name);
    }

    private <T> T get(Work<T> work) {
        if (isClosed) {
            throw new Failed("the peer has stopped");
        }
        try {
            return work.run();
        } catch (IOException e) {
            throw new Failed(FileFailure.reason(e));
        }
    }

    private void change(Change change) {
        get(() -> {
            change.run();
            return change;
        });
    }

    private final class Opened implements Handle {

        private final FileChannel channel;

        Opened(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public long length() {
            return get(channel::size);
        }

        @Override
        public boolean read(long position, byte[] into) {
            return get(() -> {
                ByteBuffer buffer = ByteBuffer.wrap(into);
                while (buffer.hasRemaining()) {
                    if (channel.read(buffer, position + buffer.position()) < 0) {
                        return false;
                    }
                }
                return true;
            });
        }

        @Override
        public void write(long position, byte[] bytes) {
            change(() -> {
                // Each thread keeps native memory of the size of its largest write.
                for (int done = 0; done < bytes.length; ) {
                    int count = Math.min(bytes.length - done, Content.PIECE_BYTES);
                    synchronized (writing) {
                        done += channel.write(ByteBuffer.wrap(bytes, done, count), position + done);
                    }
                }
            });
        }

        @Override
        public void sync() {
            change(() -> channel.force(false));
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new Failed(FileFailure.reason(e));
            }
        }
    }
}
