package org.kindling.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Tests that CI runs last, and skips once the second in {@code kindling.deadline} has passed. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("lengthy")
@ExtendWith(Lengthy.InTime.class)
public @interface Lengthy {
    final class InTime implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return Instant.now().getEpochSecond() < Long.getLong("kindling.deadline", Long.MAX_VALUE)
                    ? ConditionEvaluationResult.enabled("there is time")
                    : ConditionEvaluationResult.disabled("the deadline has passed");
        }
    }
}
