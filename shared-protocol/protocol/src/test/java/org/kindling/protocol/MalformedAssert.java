package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Assertions on decoders. */
public final class MalformedAssert {
    private MalformedAssert() {}

    /** Asserts that a decoder refuses its input with this fault. */
    public static void assertRefused(Fault fault, ThrowingCallable decoding) {
        MalformedException refused = catchThrowableOfType(MalformedException.class, decoding);
        assertThat(refused).as("refusal as %s", fault).isNotNull();
        assertThat(refused.fault()).as(refused.getMessage()).isEqualTo(fault);
    }
}
