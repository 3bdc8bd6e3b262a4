package org.kindling.files;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.protocol.MalformedException;

/** A file was written by a later version of kindling; the message names the file and says what to do. */
public final class NewerFormat extends IOException {
    private static final long serialVersionUID = 1;

    private NewerFormat(String difference) {
        super(difference + "; nothing was changed, start the version that wrote the file");
    }

    /** A file has this format, and the latest one that this version of kindling reads is older. */
    public static NewerFormat version(Path file, int found, int known) {
        return new NewerFormat(file + " has format " + found + ", and this version of kindling reads format " + known);
    }

    /** An undamaged part of the file cannot be decoded. */
    public static NewerFormat entry(Path file, MalformedException difference) {
        return new NewerFormat(
                file + " is intact but has an entry unknown to this version of kindling: " + difference.getMessage());
    }
}
