package org.kindling.cli.support;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options that accept whole numbers in a range. */
public final class Count {
    private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,10}) ?(?:([KMG])i?)?B?");

    private Count() {}

    /** Reads a size such as {@code 1MiB}, whose units are powers of 1,024; 0 if the text is none. */
    public static long bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            return 0;
        }
        int power = size.group(2) == null ? 0 : 1 + "KMG".indexOf(size.group(2).toUpperCase(Locale.ROOT));
        return (long) (Long.parseLong(size.group(1)) * Math.pow(1_024, power));
    }

    /** A number with its noun: {@code 1 link}, {@code 2 links}. */
    public static String of(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** A share of 1 with at most one decimal: {@code 25 %}, {@code 33.3 %}. */
    public static String percent(double share) {
        long tenths = Math.round(1000 * share);
        return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " %";
    }

    /** 0 or more. */
    public static final class FromZero implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return within(text, 0, Long.MAX_VALUE);
        }
    }

    /** 1 to 1,000,000,000. */
    public static final class FromOne implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return between(text, 1, 1_000_000_000);
        }
    }

    /** An amount of units to transfer: 1 or more. */
    public static final class Units implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return within(text, 1, Long.MAX_VALUE);
        }
    }

    /** Length of a list: 1 to 100. */
    public static final class Lines implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return between(text, 1, 100);
        }
    }

    /** A timeout in seconds: 0, which checks once, to one year. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return between(text, 0, 31_536_000);
        }
    }

    /** The value of an option, which must be in this range. */
    public static int require(String option, int value, int least, int most) {
        if (value < least || value > most) {
            String range = least + (most == Integer.MAX_VALUE ? " or more" : " to " + most);
            throw new CommandFailed(ExitCode.USAGE, option + " is " + value + "; it must be " + range);
        }
        return value;
    }

    public static int atLeast(String option, int value, int least) {
        return require(option, value, least, Integer.MAX_VALUE);
    }

    /** @throws TypeConversionException if the text is not a whole number in this range */
    public static int between(String text, int least, int most) {
        return Math.toIntExact(within(text, least, most));
    }

    private static long within(String text, long least, long most) {
        String bounds = most == Long.MAX_VALUE ? "of " + least + " or more" : "from " + least + " to " + most;
        boolean isWhole = text.strip().matches("-?[0-9]{1,18}");
        long value = isWhole ? Long.parseLong(text.strip()) : least - 1;
        if (value < least || value > most) {
            throw new TypeConversionException("'" + text + "' is not a whole number " + bounds);
        }
        return value;
    }
}
