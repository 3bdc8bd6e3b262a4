package org.kindling.peer.club.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.peer.shell.transfer.StoredBlocks;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.ledger.NetworkSpec;

/** Stores and serves the files that the ledger lists. The core decides what is exchanged, audited and erased. */
public final class FileService implements PeerService {
    @Override
    public Running start(ServiceHost host, Core core) {
        return new FileDriver(host, core);
    }

    /** Whether the peer of this data directory stores, or has stored, the contents of files. */
    public static boolean hasContents(Path data) {
        return Files.isDirectory(data.resolve(DirectoryVolume.NAME));
    }

    /** The files that the ledger in this directory lists, without removed ones. Reads every block. */
    public static List<FileEntry> listedIn(Path data, NetworkSpec spec) throws IOException {
        FileRegister register = new FileRegister(spec);
        StoredBlocks.forEach(data, register::add);
        return register.files().stream()
                .filter(file -> file.removal().isEmpty())
                .map(ListedFile::entry)
                .toList();
    }

    /** The whole contents; the name of an unfinished one has a suffix. */
    @Override
    public List<Path> bulkFiles(Path data) throws IOException {
        DirectoryVolume.requireReachable(data);
        List<Path> contents = new ArrayList<>();
        if (hasContents(data)) {
            try (DirectoryStream<Path> folders =
                    Files.newDirectoryStream(data.resolve(DirectoryVolume.NAME), "[0-9a-f][0-9a-f]")) {
                for (Path folder : folders) {
                    contents.addAll(PeerBackup.list(folder));
                }
            }
        }
        contents.removeIf(file -> file.getFileName().toString().contains("."));
        return contents;
    }

    /** The state knows nothing of files, so all stay behind. Removed ones do not count. */
    @Override
    public Optional<ForkLoss> fork(NetworkSpec spec) {
        FileRegister register = new FileRegister(spec);
        return Optional.of(new ForkLoss(
                register::add,
                () -> register.files().stream()
                        .filter(file -> file.removal().isEmpty())
                        .count()));
    }
}
