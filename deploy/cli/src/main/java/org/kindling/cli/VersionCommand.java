package org.kindling.cli;

import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.tracker.process.OwnBuild;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling version}: versions to include in a bug report. */
@Command(
        name = "version",
        description =
                "Print the version, commit and newest rules of this build, the version of Java, and the provider that verifies signatures.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling version", "  kindling version --json"})
final class VersionCommand implements Runnable {
    @Mixin
    private Printer printer;

    /** The output of {@code --json}. */
    public record Versions(String version, String java, String signatures, StatusAnswer.Build build) {}

    @Override
    public void run() {
        String version = Version.text();
        String java = Runtime.version() + " (" + System.getProperty("java.vendor") + ")";
        String signatures = SignatureRule.best().providerName();
        if (printer.isJson()) {
            printer.json(new Versions(version, java, signatures, OwnBuild.ANSWER));
            return;
        }
        printer.line("kindling    " + version);
        printer.line("build       " + OwnBuild.ANSWER.describe());
        printer.line("java        " + java);
        printer.line("signatures  " + signatures);
    }
}
