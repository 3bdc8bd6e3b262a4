package org.kindling.cli.monitor;

import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --metrics-listen} and {@code --log-format}. */
public final class MonitorOption {
    @Option(
            names = Monitoring.OPTION,
            paramLabel = "HOST:PORT",
            description = "Serve only /metrics, /livez and /readyz at this address, without a token (default: off).")
    private @Nullable String listen;

    @Option(
            names = "--log-format",
            paramLabel = "text|json",
            description = "Format of the log on stderr; json is one object per line (default: text).")
    private @Nullable String format;

    /** Takes the values that another command was given. */
    public void apply(MonitorOption other) {
        listen = other.listen == null ? listen : other.listen;
        format = other.format == null ? format : other.format;
    }

    /** As {@link #formatLog}, but leaves a wrong value for the command to refuse. */
    public void formatMessages(CommandSpec command) {
        if ("json".equalsIgnoreCase(format)) {
            JsonLog.start(command.root().commandLine());
        }
    }

    /** Gives the log and the messages of this command the chosen format. */
    public void formatLog(CommandSpec command) {
        formatMessages(command);
        if (format != null && !format.matches("(?i)text|json")) {
            throw new CommandFailed(ExitCode.USAGE, "--log-format is '" + format + "'; it must be text or json");
        }
    }

    /** @param services how many the command runs */
    public Monitoring open(int services) {
        Monitoring monitoring = new Monitoring(services);
        if (listen != null) {
            monitoring.listen(HostPort.parse(listen, Monitoring.OPTION));
        }
        return monitoring;
    }
}
