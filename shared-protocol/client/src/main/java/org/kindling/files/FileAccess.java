package org.kindling.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Who may use a file, on any file system. The only class that uses POSIX attributes.
 *
 * <p>Permissions are written as {@code ls} prints them. Where a file system has access control lists (ACLs) instead, as
 * on Windows, permissions for the owner alone become an ACL with that one entry, and others leave the inherited ACL.
 * Where it has neither, nothing is restricted.
 */
public final class FileAccess {
    private static final String NONE_FOR_OTHERS = "------";

    private FileAccess() {}

    /** Opens a file, which has these permissions if this creates it. */
    public static FileChannel open(Path file, String permissions, OpenOption... options) throws IOException {
        if (hasPermissions(file)) {
            return FileChannel.open(file, Set.of(options), attribute(permissions));
        }
        boolean isNew = Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
        FileChannel channel = FileChannel.open(file, options);
        try {
            if (isNew) {
                set(file, permissions);
            }
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    static void createDirectory(Path directoryPath, String permissions) throws IOException {
        if (hasPermissions(directoryPath)) {
            Files.createDirectory(directoryPath, attribute(permissions));
        } else {
            set(Files.createDirectory(directoryPath), permissions);
        }
    }

    /** Changes the permissions of a file or directory. */
    public static void set(Path file, String permissions) throws IOException {
        if (hasPermissions(file)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        } else if (permissions.endsWith(NONE_FOR_OTHERS)) {
            allowOnlyTheOwner(file);
        }
    }

    /** Whether a file has any of these permissions; false on file systems without them. */
    static boolean hasAny(Path file, String permissions) throws IOException {
        if (!hasPermissions(file)) {
            return false;
        }
        Set<PosixFilePermission> granted = Files.getPosixFilePermissions(file);
        return PosixFilePermissions.fromString(permissions).stream().anyMatch(granted::contains);
    }

    /** Gives a file to the owner of another one. Not on Windows, where even administrators need a privilege for it. */
    public static void giveToOwnerOf(Path other, Path file) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (view != null && !view.getOwner().equals(Files.getOwner(other))) {
            view.setOwner(Files.getOwner(other));
        }
    }

    /**
     * Whether the rules of Windows apply to a file: its directory cannot be synced, a lock keeps others from reading,
     * and it cannot be replaced while it is open or deleted while it is mapped.
     */
    public static boolean isOnWindows(Path file) {
        return file.getFileSystem().getSeparator().equals("\\");
    }

    /** When a file was last changed or put in its place: the time stamp that no copy preserves. */
    public static FileTime arrival(Path file) throws IOException {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return (FileTime) Files.getAttribute(file, isUnix ? "unix:ctime" : "creationTime");
    }

    private static boolean hasPermissions(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?> attribute(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    /** Rationale for a step after creation: Windows adds inherited entries to an ACL that is given at creation. */
    private static void allowOnlyTheOwner(Path file) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (view == null) {
            return;
        }
        try {
            view.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(user(file, view.getOwner()))
                    .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                    .setFlags(
                            Files.isDirectory(file)
                                    ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                                    : Set.of())
                    .build()));
        } catch (IOException e) {
            // FAT and exFAT, as on USB drives, have no ACLs.
            if (Files.getFileStore(file).supportsFileAttributeView(AclFileAttributeView.class)) {
                throw e;
            }
        }
    }

    /** The files of a program that is run as administrator belong to a group, which its user is not in otherwise. */
    private static UserPrincipal user(Path file, UserPrincipal owner) {
        try {
            return owner instanceof GroupPrincipal
                    ? file.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(System.getProperty("user.name"))
                    : owner;
        } catch (IOException unknown) {
            return owner;
        }
    }
}
