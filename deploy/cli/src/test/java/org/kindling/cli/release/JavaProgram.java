package org.kindling.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** An {@link Example} that is compiled against this build and runs in this JVM, with its own output and directory. */
final class JavaProgram {
    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+) [{]");

    /** Surrounds a block that is no class. */
    private static final String SNIPPET = """
            import java.nio.file.Path;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.*;
            import org.kindling.api.books.*;
            import org.kindling.api.event.*;
            import org.kindling.api.ledger.*;
            import org.kindling.api.wallet.*;
            import org.kindling.client.*;
            import org.kindling.client.file.*;
            import org.kindling.client.light.*;
            import org.kindling.client.tab.*;
            import org.kindling.client.wallet.*;
            import org.kindling.protocol.ledger.*;
            import org.kindling.protocol.proof.*;

            public class Snippet {
                public static void main(String[] args) throws Exception {
                    KindlingClient client = KindlingClient.connect(Path.of(args[0]));
                    Wallet wallet = Wallet.open(Path.of(args[1]));
                    String recipient = args[2];
                    String link = args[3];
                    BLOCK
                }
            }
            """;

    private JavaProgram() {}

    /** Calls its main method or its test, and returns what it has printed. */
    static String run(Example example, Path directory, String... arguments) throws Exception {
        String name = compile(example, directory);
        StringWriter output = new StringWriter();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, JavaProgram.class.getClassLoader())) {
            Constructor<?> constructor = loader.loadClass(name).getDeclaredConstructor();
            constructor.setAccessible(true);
            Object program = constructor.newInstance();
            for (Field field : program.getClass().getFields()) {
                field.setAccessible(true);
                field.set(null, field.getType() == Path.class ? directory : new PrintWriter(output));
            }
            Method entry = Stream.of(program.getClass().getDeclaredMethods())
                    .filter(method -> method.getName().equals("main") || method.isAnnotationPresent(Test.class))
                    .findFirst()
                    .orElseThrow();
            entry.setAccessible(true);
            Object argument =
                    entry.getName().equals("main") ? arguments : Files.createDirectory(directory.resolve("test"));
            entry.invoke(program, argument);
        }
        return output.toString();
    }

    /** Returns the name of the class. */
    private static String compile(Example example, Path directory) throws IOException {
        String code = CLASS.matcher(example.code()).find() ? example.code() : SNIPPET.replace("BLOCK", example.code());
        String name = CLASS.matcher(code).results().findFirst().orElseThrow().group(1);
        Path source = Files.writeString(
                directory.resolve(name + ".java"),
                CLASS.matcher(code)
                        .replaceFirst("$0 public static java.io.PrintWriter OUT; public static Path HERE;")
                        .replace("System.out", "OUT")
                        .replace("Path.of(", "HERE.resolve("));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString());
        assertThat(exitCode)
                .as("compiling %s: %s", example, errors.toString(UTF_8))
                .isZero();
        return name;
    }
}
