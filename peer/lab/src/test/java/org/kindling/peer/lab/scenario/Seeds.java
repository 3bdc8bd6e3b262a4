package org.kindling.peer.lab.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a scenario test once for each seed from 1 on; the test takes the seed as a {@code long}. The default build runs
 * the first seed only.
 *
 * <p>Seeds run in parallel. Rationale: a simulation has one thread and shares nothing with another, and the machine has
 * more than one core.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(SeedsExtension.class)
@interface Seeds {
    int value();
}
