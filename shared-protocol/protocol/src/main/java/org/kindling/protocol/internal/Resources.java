package org.kindling.protocol.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the files that the build puts beside a class. */
public final class Resources {
    private Resources() {}

    public static byte[] bytes(Class<?> home, String name) {
        try (InputStream stream = home.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("the resource " + name + " is missing from the build");
            }
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(Class<?> home, String name) {
        return new String(bytes(home, name), StandardCharsets.UTF_8);
    }
}
