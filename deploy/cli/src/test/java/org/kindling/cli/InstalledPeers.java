package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.kindling.localnet.process.ClassArchives;
import org.kindling.localnet.process.Directories;

/**
 * Lets code in this JVM start its processes as under the launcher: from the packaged jar and with the
 * {@link ClassArchive}, instead of the class path of the tests.
 */
public final class InstalledPeers implements BeforeEachCallback, AfterEachCallback {
    private static final String CLASS_PATH = "java.class.path";
    private static final String ARCHIVES = "kindling.classes";
    private static final String OPTION = "-XX:SharedArchiveFile=";

    private final String classPath = System.getProperty(CLASS_PATH);
    private Path directory;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("archives-");
        ClassArchives archives = new ClassArchives(directory.resolve("classes").toString());
        for (String option : ClassArchive.options()) {
            if (option.startsWith(OPTION)) {
                Files.createSymbolicLink(archives.peer(), Path.of(option.substring(OPTION.length())));
            }
        }
        System.setProperty(ARCHIVES, archives.prefix());
        System.setProperty(CLASS_PATH, ClassArchive.JAR.toString());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setProperty(CLASS_PATH, classPath);
        System.clearProperty(ARCHIVES);
        Directories.delete(directory);
    }
}
