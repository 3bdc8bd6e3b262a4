package org.kindling.tracker.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.kindling.api.status.StatusAnswer;
import org.kindling.protocol.ledger.RuleSet;

/** The build of this program. Only kindling.jar names a commit, so that a new one changes no library. */
public final class OwnBuild {
    public static final StatusAnswer.Build ANSWER = read();

    /** The version with the start of the commit, such as {@code 1.0.0+3fa9c1d}; 0 outside a jar. */
    public static final String VERSION = Objects.requireNonNullElse(
                    OwnBuild.class.getPackage().getImplementationVersion(), "0")
            + ANSWER.commit().map(commit -> "+" + commit.substring(0, 7)).orElse("");

    private OwnBuild() {}

    private static StatusAnswer.Build read() {
        Properties lines = new Properties();
        try (InputStream in = OwnBuild.class.getResourceAsStream("/META-INF/kindling-build.properties")) {
            if (in != null) {
                lines.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new StatusAnswer.Build(
                value(lines, "commit", "[0-9a-f]{40,64}"),
                value(lines, "date", "[0-9-]{10}"),
                lines.containsKey("modified"),
                RuleSet.LATEST_VERSION);
    }

    /** Empty for a placeholder that Git has not replaced. */
    private static Optional<String> value(Properties lines, String key, String form) {
        return Optional.ofNullable(lines.getProperty(key)).filter(text -> text.matches(form));
    }
}
