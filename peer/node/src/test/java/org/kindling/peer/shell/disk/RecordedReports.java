package org.kindling.peer.shell.disk;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Records disk reports. */
public final class RecordedReports implements Consumer<DiskReport> {
    private final List<DiskReport> heard = new CopyOnWriteArrayList<>();

    @Override
    public void accept(DiskReport report) {
        heard.add(report);
    }

    public List<DiskReport.Kind> kinds() {
        return heard.stream().map(DiskReport::kind).toList();
    }

    public List<String> lines() {
        return heard.stream().map(DiskReport::line).toList();
    }

    /** Reports that need no attention. */
    public List<String> ordinary() {
        return heard.stream()
                .filter(DiskReport::isOrdinary)
                .map(DiskReport::line)
                .toList();
    }
}
