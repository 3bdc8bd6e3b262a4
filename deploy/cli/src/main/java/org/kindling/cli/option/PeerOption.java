package org.kindling.cli.option;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.peer.shell.disk.store.PeerFolder;
import org.kindling.protocol.identity.NodeId;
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
    private static final String TOKEN_FILE = "api.token";
    private static final int SERVER_ERROR = 500;
    private static final int NOT_READY = 503;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Data directory of the peer; also authorises this command to make changes" + FolderOption.DEFAULT)
    private @Nullable Path data;

    @Option(
            names = "--api",
            paramLabel = "URL",
            description = "URL of the peer's API, if its data directory is on another machine.")
    private @Nullable String api;

    /** Queries the peer, and converts errors to messages and exit codes. */
    public <T> T ask(Question<T> question) {
        return run(question, new ApiClient(url(), ""));
    }

    /**
     * Like {@link #ask}, with authorisation to make changes.
     *
     * @param token takes precedence over the token in the data directory
     */
    public <T> T change(TokenOption token, Question<T> question) {
        Optional<Path> folder = folder();
        String url = url();
        if (token.token().isPresent()) {
            return run(question, new ApiClient(url, token.token().get()));
        }
        Path directory = folder.orElseThrow(() -> new CommandFailed(
                ExitCode.USAGE,
                "the peer at " + url
                        + " accepts changes only with its token; name a file that contains it with --token-file FILE"));
        String apiToken = read(directory, TOKEN_FILE).toLowerCase(Locale.ROOT);
        requireSamePeer(directory, url);
        return run(question, new ApiClient(url, apiToken));
    }

    /** Rationale: after a crash another peer may listen on the same port, and must not receive the token. */
    private void requireSamePeer(Path folder, String url) {
        String answering = ask(client -> client.read("/v1/status")).path("node").asText();
        if (!PeerFolder.nodeId(folder).map(NodeId::hex).equals(Optional.of(answering))) {
            throw new CommandFailed(
                    ExitCode.NOT_READY,
                    "another peer than that of '" + folder + "' answers at " + url
                            + "; restart the peer: kindling peer --data " + ShellWord.of(folder));
        }
    }

    private <T> T run(Question<T> question, ApiClient client) {
        try {
            return question.ask(client);
        } catch (ApiException e) {
            throw new CommandFailed(code(e.status()), e.getMessage() + " (" + e.slug() + ")", e);
        } catch (IOException e) {
            Optional<Path> stopped =
                    folder().filter(directory -> e.getCause() instanceof ConnectException && isPeerFolder(directory));
            String message = stopped.map(PeerOption::notRunning).orElse(String.valueOf(e.getMessage()));
            throw new CommandFailed(ExitCode.NOT_READY, message, e);
        }
    }

    private static boolean isPeerFolder(Path folder) {
        return PeerFolder.nodeId(folder).isPresent();
    }

    private static String notRunning(Path folder) {
        return "the peer in '" + folder + "' is not running; start it: kindling peer --data " + ShellWord.of(folder)
                + (new StoredOptions(folder).exists() ? "" : " (with --validator, --mine and --tracker as before)");
    }

    public static ExitCode code(int status) {
        if (status == NOT_READY) {
            return ExitCode.NOT_READY;
        }
        return status >= SERVER_ERROR ? ExitCode.FAILED : ExitCode.REFUSED;
    }

    private String url() {
        Optional<Path> folder = folder();
        if (folder.isPresent()) {
            return read(folder.get(), RunningPeer.API_FILE);
        }
        if (api == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "no peer given"
                            + Settings.of(command)
                                    .defaultFolder()
                                    .map(standard -> ", and none has run in the default directory '" + standard + "'")
                                    .orElse("")
                            + "; name its data directory with --data DIR, or its API with --api URL");
        }
        return WebUrl.checked("--api", api, "http://127.0.0.1:8080");
    }

    /** The data directory of the peer, for a command that also reads its files. */
    public Path requireFolder(String why) {
        return folder().orElseThrow(() -> new CommandFailed(ExitCode.USAGE, why + "; name it with --data DIR"));
    }

    /** The data directory of the peer; empty if only its API is named. */
    public Optional<Path> folder() {
        if (isTyped("--data") && isTyped("--api")) {
            throw new CommandFailed(ExitCode.USAGE, "--data and --api both name a peer; leave one of them out");
        }
        if (data == null && api == null) {
            return Settings.of(command).defaultFolder().filter(PeerOption::isPeerFolder);
        }
        return isTyped("--api") ? Optional.empty() : Optional.ofNullable(data);
    }

    private boolean isTyped(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }

    private static String read(Path folder, String name) {
        PeerFolderProbe.rejectFile(folder);
        Path file = folder.resolve(name);
        try {
            return TextFile.value(file);
        } catch (NoSuchFileException e) {
            String message = isPeerFolder(folder)
                    ? notRunning(folder)
                    : "'" + file + "' does not exist; is '" + folder + "' the data directory of a running peer?";
            throw new CommandFailed(ExitCode.NOT_READY, message, e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.NOT_READY, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    /** A query to the API of a peer. */
    public interface Question<T> {
        public T ask(ApiClient client) throws IOException;
    }

    /** Checks the base URL of an API. */
    private static final class WebUrl {
        private static final int PORT_MAX = 65_535;

        private WebUrl() {}

        /**
         * Returns the text if it is an {@code http} or {@code https} URL with a host and a valid port, without user,
         * query and fragment.
         */
        static String checked(String option, String text, String example) {
            try {
                URI url = new URI(text);
                boolean isWeb = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
                boolean isPlain = url.getQuery() == null && url.getFragment() == null && url.getUserInfo() == null;
                if (isWeb && url.getHost() != null && isPlain && url.getPort() != 0 && url.getPort() <= PORT_MAX) {
                    return text;
                }
            } catch (URISyntaxException e) {
                throw refusal(option, text, example, e);
            }
            throw refusal(option, text, example, null);
        }

        private static CommandFailed refusal(String option, String text, String example, @Nullable Exception cause) {
            return new CommandFailed(
                    ExitCode.USAGE, option + " is '" + text + "', which is not a URL such as " + example, cause);
        }
    }
}
