package org.kindling.cli.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.files.ScratchDirectory;
import org.kindling.localnet.process.ClassArchives;
import org.kindling.localnet.process.NativeCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code kindling share-classes}: creates the class data sharing (CDS) archives of this installation for this JVM,
 * which later starts use: one for trackers, one for peers, one for short commands. The launcher names them.
 */
@Command(
        name = "share-classes",
        hidden = true,
        description = "Create the class archives of this installation, with which later starts are faster.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = "  kindling share-classes")
public final class ShareClassesCommand implements Runnable {
    /** System property set by the launcher. */
    private static final String LAUNCHER = "kindling.launcher";

    private static final String LIST = "all.classes";
    private static final String NEW_ARCHIVE = "new.jsa";

    /** Marks classes of class loaders other than the JVM's own. */
    private static final String OTHER_LOADER = " source: ";

    /** The JVM numbers the classes of a list, which makes numbers of two lists collide. */
    private static final Pattern NUMBER = Pattern.compile(" id: \\d+$");

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        ClassArchives archives = ClassArchives.ofLauncher().orElseThrow(ShareClassesCommand::withoutLauncher);
        Path home = archives.peer().toAbsolutePath().getParent();
        if (home == null) {
            throw new IllegalStateException(archives + " has no directory");
        }
        try {
            Files.deleteIfExists(archives.nativeMark());
            if (NativeCode.loads()) {
                Files.createFile(archives.nativeMark());
            }
            // Not in the system's temporary directory, so that the archives can be moved.
            try (ScratchDirectory directory = ScratchDirectory.in(home, "training")) {
                Training training = new Training(Path.of(property(LAUNCHER)), directory.path());
                Training.Lists lists = training.run();
                create(training, "tracker", List.of(lists.tracker()), archives.tracker());
                create(training, "peer", lists.peers(), archives.peer());
                create(training, "status", lists.shortCommands(), archives.shortCommands());
            }
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "cannot create a class archive in '" + home + "': " + FileFailure.reason(e)
                            + "; without it, starts only take longer",
                    e);
        }
    }

    /** @param command one of those that use the archive */
    private void create(Training training, String command, List<Path> lists, Path archive) throws IOException {
        Set<String> classes = new LinkedHashSet<>();
        for (Path list : lists) {
            Files.readAllLines(list).stream()
                    .filter(line -> !line.contains(OTHER_LOADER))
                    .map(line -> NUMBER.matcher(line).replaceFirst(""))
                    .forEach(classes::add);
        }
        Path directory = training.directory();
        Files.write(directory.resolve(LIST), classes);
        training.runToItsEnd(
                command,
                List.of("-Xshare:dump", "-XX:SharedClassListFile=" + LIST, "-XX:SharedArchiveFile=" + NEW_ARCHIVE));
        Files.move(directory.resolve(NEW_ARCHIVE), archive, StandardCopyOption.ATOMIC_MOVE);
        new Printer(spec).line("created " + archive);
    }

    private static String property(String name) {
        String value = System.getProperty(name);
        if (value == null) {
            throw withoutLauncher();
        }
        return value;
    }

    private static CommandFailed withoutLauncher() {
        return new CommandFailed(
                ExitCode.USAGE, "share-classes works only when started by the script bin/kindling, so not on Windows");
    }
}
