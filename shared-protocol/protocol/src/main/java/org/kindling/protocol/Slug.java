package org.kindling.protocol;

import java.util.Locale;

/** The name of an enum constant in JSON, metrics and messages, for programs: lower case, words joined by hyphens. */
public final class Slug {
    private Slug() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
