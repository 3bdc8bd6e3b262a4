package org.kindling.cli;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** The version in the jar's manifest; classes that run without a jar have none. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"kindling " + text()};
    }

    static String text() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "(not packaged)");
    }
}
