package org.kindling.cli.lifecycle;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a command that can run until it is stopped, which {@code kindling stop} then does. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Service {
    Kind value();

    /** What the directory is by which {@code kindling stop} finds it. */
    enum Kind {
        /** The data directory of its peer or tracker. It logs its work. */
        SINGLE,
        /** Contains the data directories of several peers, which stop only together. */
        NETWORK
    }
}
