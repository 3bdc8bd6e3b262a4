package org.kindling.cli.tracker;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.json.Answer;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.ServerKind;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.tracker.gate.HostNames;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Selects a running tracker by its data directory, which contains the URL and the token of its admin API, or by address
 * and token.
 */
public final class TrackerAdminOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the tracker.")
    private @Nullable Path data;

    @Option(
            names = "--admin",
            paramLabel = "HOST:PORT",
            description = "Address of the tracker's admin API, if its data directory is on another machine.")
    private @Nullable String admin;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "With --admin: file that contains the token, such as a copy of the tracker's admin.token.")
    private @Nullable Path tokenFile;

    /** Content of that file, which may be a descriptor that can be read only once. */
    private @Nullable String token;

    /** Requests to the admin API of a tracker. */
    interface Query<T> {
        T run(RouteClient client) throws IOException;
    }

    /** Runs requests, and converts their errors to messages and exit codes. */
    <T> T query(Query<T> query) {
        try {
            return query.run(client());
        } catch (IOException e) {
            throw CommandFailed.ofRequest(e);
        }
    }

    /** The answer of a route without a body, with its JSON. */
    <A> Answer<A> answer(ApiRoute.Target<Void, A> target) {
        return query(client -> client.answer(target));
    }

    private RouteClient client() {
        boolean isByAddress = isTyped("--admin") || (data == null && admin != null);
        if (isTyped("--data") && isTyped("--admin")) {
            throw new CommandFailed(ExitCode.USAGE, "--data and --admin both name a tracker; leave one of them out");
        }
        if (isByAddress) {
            return new RouteClient(url(String.valueOf(admin)), token(), ServerKind.TRACKER);
        }
        if (data == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "no tracker given; name its data directory with --data DIR, or its admin API with --admin HOST:PORT");
        }
        DirectoryProbe.rejectFile(data);
        String stored = read(
                        data,
                        TrackerAdministration.TOKEN_FILE,
                        "is '" + data + "' the data directory of a running tracker?")
                .toLowerCase(Locale.ROOT);
        requireRunning(data);
        String url = read(data, TrackerAdministration.URL_FILE, "the tracker is still starting; try again");
        try {
            return new RouteClient(url, stored, ServerKind.TRACKER);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + data.resolve(TrackerAdministration.TOKEN_FILE)
                            + "' contains no token; restart the tracker, which creates a new one",
                    e);
        }
    }

    /**
     * Rationale: after a crash another program may listen on the same port, and must not receive the token. The URL is
     * read only after this check, because a tracker deletes the URL of its predecessor before it locks the directory.
     */
    private static void requireRunning(Path directory) {
        if (!DirectoryLock.isHeldElsewhere(directory)) {
            throw new CommandFailed(
                    ExitCode.NOT_READY,
                    "the tracker in '" + directory + "' is not running; start it: kindling tracker --data "
                            + ShellWord.of(directory));
        }
    }

    private static String url(String text) {
        HostPort address = HostPort.parse(text, "--admin");
        return "http://" + HostNames.bracketed(address.host()) + ":" + address.port();
    }

    private String token() {
        if (tokenFile == null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the admin API needs a token; name a file that contains it with --token-file FILE");
        }
        if (token == null) {
            token = TokenOption.read(tokenFile);
        }
        return token;
    }

    private static String read(Path directory, String name, String ifMissing) {
        Path file = directory.resolve(name);
        try {
            return TextFile.value(file);
        } catch (NoSuchFileException e) {
            throw new CommandFailed(ExitCode.NOT_READY, "'" + file + "' does not exist; " + ifMissing, e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.NOT_READY, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    private boolean isTyped(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }
}
