package org.kindling.cli.release;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The compiled classes of a package and its subpackages, in a jar or a directory. */
final class ClassFiles {
    private ClassFiles() {}

    /** @param sample any class of the same module */
    static List<Class<?>> of(Class<?> sample, String packageName) throws IOException, ClassNotFoundException {
        Path source = source(sample);
        List<String> names;
        if (Files.isDirectory(source)) {
            names = names(source, packageName);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(source)) {
                names = names(jar.getPath("/"), packageName);
            }
        }
        List<Class<?>> classes = new ArrayList<>();
        for (String name : names) {
            classes.add(Class.forName(name, false, sample.getClassLoader()));
        }
        return classes;
    }

    private static Path source(Class<?> sample) throws IOException {
        try {
            return Path.of(
                    sample.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private static List<String> names(Path root, String packageName) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(packageName.replace('.', '/')))) {
            return files.map(file -> root.relativize(file).toString().replaceAll("[/\\\\]", "."))
                    .filter(name -> name.endsWith(".class") && !name.contains("-"))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .sorted()
                    .toList();
        }
    }
}
