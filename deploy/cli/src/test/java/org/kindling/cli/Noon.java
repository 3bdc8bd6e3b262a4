package org.kindling.cli;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a test class in the time zone in which it is noon, so that no day, month or year ends meanwhile. The zone holds
 * for the commands in this JVM and for the phones of a {@link BrowserPage}. Quotas and rent count their days in UTC.
 */
public final class Noon implements BeforeAllCallback, AfterAllCallback {
    private final TimeZone original = TimeZone.getDefault();

    @Override
    public void beforeAll(ExtensionContext context) {
        // Browsers need a name, and these names count westwards.
        int hoursWest = LocalTime.now(ZoneOffset.UTC).getHour() - 12;
        String name = hoursWest == 0 ? "UTC" : String.format(Locale.ROOT, "Etc/GMT%+d", hoursWest);
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of(name)));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        TimeZone.setDefault(original);
    }
}
