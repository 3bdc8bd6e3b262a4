package org.kindling.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Locks a directory, and prints each step; waits for a line of input before the next. */
final class DirectoryLockProcess {
    private DirectoryLockProcess() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        BufferedReader leave = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (DirectoryLock held = DirectoryLock.take(Path.of(arguments[0]), "test", () -> {
            out.println("tidies");
            leave.readLine();
        })) {
            out.println("holds");
            leave.readLine();
        } catch (DirectoryLock.InUse e) {
            out.println(e.getMessage());
        }
    }
}
