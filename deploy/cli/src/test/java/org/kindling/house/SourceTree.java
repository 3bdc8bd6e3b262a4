package org.kindling.house;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** All source files: modules, scripts and pages, without build output and test resources. */
final class SourceTree {

    private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", ".git", ".idea", ".vscode", "node_modules");
    private static final Path TEST_RESOURCES = Path.of("src", "test", "resources");
    private static final Pattern SOURCE_FILE =
            Pattern.compile("[^.]+|.*\\.(java|xml|proto|md|properties|ya?ml|sh|service|html|css|js)");

    /** Read once for all tests, because parsing takes seconds. */
    private static final List<SourceFile> FILES = walk();

    private SourceTree() {}

    static List<SourceFile> read() {
        return FILES;
    }

    private static List<SourceFile> walk() {
        Path root = root();
        List<SourceFile> files = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    boolean skipped =
                            SKIPPED_DIRECTORIES.contains(directory.getFileName().toString())
                                    || directory.endsWith(TEST_RESOURCES);
                    return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (SOURCE_FILE.matcher(file.getFileName().toString()).matches() && attributes.isRegularFile()) {
                        files.add(new SourceFile(
                                name(root, file), new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        SourceFile.parse(files.stream().filter(SourceFile::isJava).toList());
        return List.copyOf(files);
    }

    private static String name(Path root, Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }

    /** The root of the tree: the nearest parent directory with the settings of the whole build. */
    static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = directory.getParent();
        }
        return directory;
    }
}
