package org.kindling.cli.option;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.json.Answer;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
import org.kindling.client.PeerDirectory;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.RouteClient;
import org.kindling.files.DirectoryLock;
import org.kindling.files.TextFile;
import org.kindling.protocol.identity.UrlHost;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Selects a running peer by its data directory, which contains the URL and the token of its API, or by URL.
 *
 * <p>Options on the command line take precedence over the environment and the settings file. If neither option is on
 * the command line, the data directory takes precedence. If neither is set anywhere, the default data directory
 * is used.
 */
public final class PeerOption {
    private static final int PORT_MAX = 65_535;
    private static final String TOKEN_REMEDY = "name a copy of its api.token with --token-file FILE";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of the peer; also authorises this command to make changes"
                    + DirectoryOption.DEFAULT)
    private @Nullable Path data;

    @Option(
            names = "--api",
            paramLabel = "URL",
            description = "URL of the peer's API, if its data directory is on another machine.")
    private @Nullable String api;

    @Mixin
    private TokenOption token;

    private @Nullable String addressPrefix;
    private boolean isDiagnosing;

    /** The command that has this option. */
    public CommandSpec command() {
        return command.commandLine().getCommandSpec();
    }

    /** The options that name this peer in a printed command that makes a change, with a leading space. */
    public String asTyped() {
        return directory().map(own -> " --data " + ShellWord.of(own)).orElse(" --api URL --token-file FILE");
    }

    /** Runs requests, and converts their errors to messages and exit codes. */
    public <T> T query(Query<T> query) {
        try {
            return query.run(client());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** The answer of a route without parameters. */
    public <A> A read(ApiRoute<Void, A> route) {
        return query(client -> client.call(route.at()));
    }

    /** Asked once, because a command reads hundreds of entries of the state by their addresses. */
    public String addressPrefix() {
        if (addressPrefix == null) {
            addressPrefix = query(PeerClient::network).addressPrefix();
        }
        return addressPrefix;
    }

    /** The answer of a route, with its JSON. */
    public <A> Answer<A> answer(ApiRoute.Target<Void, A> target) {
        return query(client -> client.answer(target));
    }

    /**
     * A client whose errors the caller converts with {@link #failure}. Sends no request yet. For changes, {@code
     * --token-file} takes precedence over the token in the data directory.
     */
    public PeerClient client() {
        return isDiagnosing ? PeerClient.forDiagnosis(locator()) : PeerClient.of(locator());
    }

    /** From now on, no request waits for a peer that lacks its ledger, which may be what the command must explain. */
    public void diagnose() {
        isDiagnosing = true;
    }

    /** Fails if a change could not even be requested. */
    public void requireToken() {
        query(client -> locator().locate(true));
    }

    private RouteClient.Locator locator() {
        Optional<Path> local = directory();
        local.ifPresent(DirectoryProbe::rejectFile);
        if (local.isPresent()) {
            RouteClient.Locator files = new PeerDirectory(local.get()).locator();
            return needsToken -> {
                Optional<String> given = needsToken ? token.token() : Optional.empty();
                return given.isPresent()
                        ? new RouteClient.Location(files.locate(false).url(), given.get())
                        : files.locate(needsToken);
            };
        }
        String url = url();
        return needsToken -> {
            if (needsToken && token.token().isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "the peer at " + url + " accepts this only with its token; " + TOKEN_REMEDY);
            }
            // A setting may name a file that only some commands need.
            boolean isSent = needsToken || isTyped("--token-file") || token.isReadable();
            return new RouteClient.Location(url, isSent ? token.token().orElse("") : "");
        };
    }

    /** The message and the exit code for an error of a client of this peer. */
    public CommandFailed failure(IOException error) {
        if (error instanceof OutcomeUnknownException unknown && unknown.getCause() instanceof IOException last) {
            CommandFailed failure = failure(last);
            String id = unknown.id().hex();
            return new CommandFailed(
                    failure.exitCode(),
                    failure.getMessage() + "; transaction " + id + " may still have been accepted",
                    unknown);
        }
        if (error instanceof ProblemException refused
                && refused.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                && directory().isEmpty()
                && token.token().isEmpty()) {
            return new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer of a private network answers other machines only with its token; " + TOKEN_REMEDY,
                    error);
        }
        boolean isStopped =
                error.getCause() instanceof ConnectException || error.getCause() instanceof NoSuchFileException;
        return directory()
                .filter(directory -> isStopped && isUsed(directory))
                .map(directory -> new CommandFailed(ExitCode.NOT_READY, notRunning(directory), error))
                .orElseGet(() -> CommandFailed.ofRequest(error));
    }

    /** Requests to the API of a peer. */
    public interface Query<T> {
        T run(PeerClient client) throws IOException;
    }

    private static boolean isUsed(Path directoryPath) {
        return DirectoryProbe.hasPeer(directoryPath) || DirectoryProbe.hasHost(directoryPath);
    }

    private static String withoutPeer(Path host) {
        String start = "kindling host --data " + ShellWord.of(host);
        if (!DirectoryLock.isHeldElsewhere(DirectoryProbe.trackerOf(host))) {
            return "the host in '" + host + "' is not running; start it: " + start;
        }
        String url;
        try {
            url = " at " + TextFile.value(host.resolve(DirectoryProbe.HOST_FILE));
        } catch (IOException unreadable) {
            url = "";
        }
        return "the host in '" + host + "' runs its tracker" + url + ", but no peer yet; if it has no invitation, stop"
                + " it and start it with one: " + start
                + " --join kindling:…; otherwise its log says what it waits for";
    }

    private static String notRunning(Path directoryPath) {
        if (DirectoryProbe.hasHost(directoryPath)) {
            return withoutPeer(directoryPath);
        }
        return "the peer in '" + directoryPath + "' is not running; start it: kindling peer --data "
                + ShellWord.of(directoryPath)
                + (new StoredOptions(directoryPath).exists()
                        ? ""
                        : " (with --validator, --mine and --tracker as before)");
    }

    private String url() {
        if (api == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "no peer given"
                            + Settings.of(command)
                                    .defaultDirectory()
                                    .map(standard -> ", and none has run in the default directory '" + standard + "'")
                                    .orElse("")
                            + "; name its data directory with --data DIR, or its API with --api URL");
        }
        if (!isBaseUrl(api)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--api is '" + api + "', which is not a URL such as http://127.0.0.1:8080");
        }
        return api;
    }

    /** The data directory of the peer, for a command that also reads its files. */
    public Path requireDirectory(String why) {
        return directory().orElseThrow(() -> new CommandFailed(ExitCode.USAGE, why + "; name it with --data DIR"));
    }

    /** The data directory of the peer; empty if only its API is named. */
    public Optional<Path> directory() {
        if (isTyped("--data") && isTyped("--api")) {
            throw new CommandFailed(ExitCode.USAGE, "--data and --api both name a peer; leave one of them out");
        }
        if (data == null && api == null) {
            return Settings.of(command).defaultDirectory().filter(PeerOption::isUsed);
        }
        return isTyped("--api") ? Optional.empty() : Optional.ofNullable(data);
    }

    private boolean isTyped(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Whether the text is an HTTP URL with a host and a valid port, without user, query and fragment. */
    private static boolean isBaseUrl(String text) {
        try {
            URI url = new URI(text);
            boolean isWeb = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            boolean isPlain = url.getQuery() == null
                    && url.getFragment() == null
                    && !String.valueOf(url.getRawAuthority()).contains("@");
            return isWeb
                    && isPlain
                    && UrlHost.of(url)
                            .filter(at -> at.port() != 0 && at.port() <= PORT_MAX)
                            .isPresent();
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
