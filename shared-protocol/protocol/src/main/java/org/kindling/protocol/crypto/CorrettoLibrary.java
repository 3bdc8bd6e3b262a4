package org.kindling.protocol.crypto;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.Provider;
import java.util.Collections;
import java.util.Optional;

/**
 * Loads the Amazon Corretto Crypto Provider from the jar that is made for this system.
 *
 * <p>It has one jar for each system, with the same names of classes and native library in all. A class path may contain
 * several; if the right one is not the first, it gets a class loader of its own.
 */
final class CorrettoLibrary {
    private static final String PROVIDER = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

    /** A file that each of the jars has. */
    private static final String MARK = "com/amazon/corretto/crypto/provider/version.properties";

    private CorrettoLibrary() {}

    /** Whether a jar exists for this system. Does not load it. */
    static boolean isForThisSystem() {
        return classifier().isPresent();
    }

    /** The provider, which has no services if its native library did not load. */
    static Optional<Provider> load() {
        return classifier().flatMap(CorrettoLibrary::load);
    }

    private static Optional<Provider> load(String classifier) {
        try {
            ClassLoader loader = loaderOf(classifier, CorrettoLibrary.class.getClassLoader());
            return Optional.of((Provider)
                    Class.forName(PROVIDER, true, loader).getField("INSTANCE").get(null));
        } catch (ReflectiveOperationException | IOException | LinkageError absent) {
            return Optional.empty();
        }
    }

    private static Optional<String> classifier() {
        return classifier(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
    }

    /** The Maven classifier of the jar for the system that Java names like this. */
    static Optional<String> classifier(String system, String processor) {
        return Optional.ofNullable(
                switch (system + " " + processor) {
                    case "Linux amd64" -> "linux-x86_64";
                    case "Linux aarch64" -> "linux-aarch_64";
                    case "Mac OS X x86_64" -> "osx-x86_64";
                    case "Mac OS X aarch64" -> "osx-aarch_64";
                    default -> null;
                });
    }

    /** The class path itself if no jar has this classifier in its name, because an application may have merged jars. */
    static ClassLoader loaderOf(String classifier, ClassLoader classPath) throws IOException {
        String name = "-" + classifier + ".jar!";
        if (String.valueOf(classPath.getResource(MARK)).contains(name)) {
            return classPath;
        }
        for (URL mark : Collections.list(classPath.getResources(MARK))) {
            if (mark.toString().contains(name) && mark.openConnection() instanceof JarURLConnection jar) {
                return new URLClassLoader(new URL[] {jar.getJarFileURL()}, ClassLoader.getPlatformClassLoader());
            }
        }
        return classPath;
    }
}
