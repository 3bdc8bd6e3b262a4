package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.lifecycle.KindlingProcess;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.localnet.UpCommand;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.localnet.PartnerClubs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/**
 * {@code kindling stop}: ends the process that runs on a data directory, by a {@link StopRequest}. A process that
 * does not react, such as one of a release without such requests, gets SIGTERM.
 */
@Command(
        name = "stop",
        description = {
            "Stop the peer, tracker, host or local network of a data directory, and wait until it has ended.",
            "It shuts down as after Ctrl-C. Stopping what is not running is no error."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling stop", "  kindling stop --data me", "  kindling stop --data net --timeout 120"})
final class StopCommand implements Runnable {
    private static final Duration BEFORE_SIGNAL = Duration.ofSeconds(2);

    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption data;

    @Mixin
    private WaitOption waiting;

    @ParentCommand
    private Commands commands;

    private boolean isSignalled;

    private record Result(Path data, boolean wasRunning, Optional<Long> pid) {}

    @Override
    public void run() {
        Path directory = data.directory();
        DirectoryProbe.rejectFile(directory);
        DirectoryProbe.rejectForbidden(directory);
        List<Path> peers = UpCommand.peerDirectories(directory);
        boolean isNetwork = !peers.isEmpty() && !DirectoryProbe.hasPeer(directory);
        Path own = isNetwork ? UpCommand.lockDirectory(directory) : serviceDirectory(directory);
        List<Path> locked = Stream.concat(Stream.of(own), isNetwork ? peers.stream() : Stream.of())
                .filter(StopCommand::isLocked)
                .toList();
        if (locked.isEmpty() && !isNetwork && !data.isDefault() && !wasUsed(directory)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + directory + "' is not the data directory of a peer or of 'kindling up'; check --data");
        }
        if (locked.isEmpty()) {
            printer.result(
                    new Result(directory, /* wasRunning= */ false, Optional.empty()),
                    "nothing is running in '" + directory + "'");
            return;
        }
        Optional<KindlingProcess> process = isNetwork ? up(locked) : service(own);
        stop(new StopRequest(own), locked, process);
        Optional<Long> pid = process.map(ended -> ended.handle().pid());
        printer.result(
                new Result(directory, /* wasRunning= */ true, pid), "stopped what was running in '" + directory + "'");
    }

    /** The tracker of a host starts before its peer, and ends after it. */
    private static Path serviceDirectory(Path directory) {
        Path tracker = DirectoryProbe.trackerOf(directory);
        return DirectoryProbe.hasHost(directory) && isLocked(tracker) ? tracker : directory;
    }

    private static boolean wasUsed(Path directory) {
        return Files.exists(directory.resolve("lock")) || DirectoryProbe.hasPeer(directory);
    }

    private static boolean isLocked(Path directory) {
        Path lock = directory.resolve("lock");
        if (Files.exists(lock) && !Files.isReadable(lock)) {
            throw new CommandFailed(ExitCode.FAILED, FileFailure.forbidden(lock));
        }
        return DirectoryLock.isHeldElsewhere(directory);
    }

    /** The process that runs only on this directory; refuses one that runs other peers too. */
    private Optional<KindlingProcess> service(Path directory) {
        Optional<KindlingProcess> holder = KindlingProcess.holding(directory);
        String command = holder.map(KindlingProcess::command).orElse("");
        if (command.isEmpty() || command.startsWith("@")) {
            return Optional.empty();
        }
        if (holder.filter(process -> runs(process, Service.Kind.SINGLE)).isPresent()) {
            return holder;
        }
        throw shared(directory, holder.orElseThrow());
    }

    private boolean runs(KindlingProcess process, Service.Kind kind) {
        return commands.service(process.command()).equals(Optional.of(kind));
    }

    private CommandFailed shared(Path directory, KindlingProcess holder) {
        Path parent = directory.toAbsolutePath().normalize().resolveSibling("");
        // With several ledgers, the directory of a club lies between.
        Path network = PartnerClubs.directories(parent.resolveSibling("")).contains(parent)
                ? parent.resolveSibling("")
                : parent;
        return new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + directory + "' is used by 'kindling " + holder.command() + "' (process "
                                + holder.handle().pid() + "), not by a peer of its own; "
                                + (runs(holder, Service.Kind.NETWORK)
                                        ? "stop the whole network: kindling stop --data " + ShellWord.of(network)
                                        : "end that command with Ctrl-C"))
                .because("shared-process");
    }

    /** The process of a local network: it has one of the locks, or has started a peer that has one. */
    private Optional<KindlingProcess> up(List<Path> locked) {
        List<KindlingProcess> holders = locked.stream()
                .flatMap(directory -> KindlingProcess.holding(directory).stream())
                .toList();
        Optional<KindlingProcess> up = holders.stream()
                .flatMap(holder -> Stream.concat(Stream.of(holder), holder.parent().stream()))
                .filter(process -> runs(process, Service.Kind.NETWORK))
                .findFirst();
        if (up.isEmpty() && !holders.isEmpty() && runs(holders.get(0), Service.Kind.SINGLE)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "these peers were not started by 'kindling up'; stop each one: kindling stop --data "
                                    + ShellWord.of(locked.get(0)))
                    .because("separate-peers");
        }
        if (up.isEmpty() && !holders.isEmpty() && commands.has(holders.get(0).command())) {
            throw shared(locked.get(0), holders.get(0));
        }
        return up;
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private void stop(StopRequest request, List<Path> locked, Optional<KindlingProcess> process) {
        long signalNanos = System.nanoTime() + BEFORE_SIGNAL.toNanos();
        String why = process.map(known -> "process " + known.handle().pid() + " is still shutting down")
                .orElse("its process does not react, and cannot be signalled from here; end it where it was started");
        try {
            waiting.until("the end of what runs in '" + data.directory() + "'", () -> {
                boolean isLocked = locked.stream().anyMatch(DirectoryLock::isHeldElsewhere);
                if (!process.map(KindlingProcess::isRunning).orElse(isLocked)) {
                    return Optional.empty();
                }
                send(request);
                if (isLocked && !isSignalled && System.nanoTime() - signalNanos >= 0) {
                    isSignalled = true;
                    process.ifPresent(KindlingProcess::terminate);
                }
                return Optional.of(why);
            });
        } finally {
            request.take();
        }
    }

    private static void send(StopRequest request) {
        try {
            // A show and an older 'up' have no directory of their own.
            if (Files.isDirectory(request.directory())) {
                request.send();
            }
        } catch (IOException e) {
            throw CommandFailed.unwritable(request.directory(), e);
        }
    }
}
