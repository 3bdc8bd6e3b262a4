package org.kindling.cli;

import java.util.Optional;
import org.kindling.cli.lifecycle.Service;
import picocli.CommandLine;

/** What a command may ask its parent {@code kindling} about the others, which are usually not loaded. */
interface Commands {
    boolean has(String word);

    /** Empty unless this is a command that can run until it is stopped. */
    Optional<Service.Kind> service(String word);

    /** Whether this installation has every command of the build. */
    boolean areAllInstalled();

    CommandLine all();
}
