package org.kindling.bench.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.kindling.api.file.FileSizes;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.Rounding;
import org.kindling.files.FileFailure;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * Copies random files from one process to another over loopback, encrypted and verified: with Kindling and, in turn,
 * with libtorrent and Kubo. Each round starts new processes in empty directories.
 */
public final class FilesBench {
    private static final int MIB = 1 << 20;

    /** The source, the sender's and the receiver's. */
    private static final int COPIES = 3;

    private final Load load;
    private final Rivals rivals;
    private final Path directory;
    private final Consumer<String> progress;

    /** @param fileBytes of each file; enough that random ones differ */
    public record Load(long fileBytes, int files, int rounds) {
        long totalBytes() {
            return fileBytes * files;
        }
    }

    /**
     * The programs to compare with.
     *
     * @param libtorrent a Python with that module
     */
    public record Rivals(Optional<String> libtorrent, Optional<String> kubo) {}

    /**
     * Medians of the rounds, and the range of the time.
     *
     * @param cpuSeconds of both processes
     */
    public record Speed(double seconds, double secondsMin, double secondsMax, double mibPerSecond, double cpuSeconds) {}

    /** Memory is resident memory: that of the receiver before the files, and the highest of each peer. */
    public record Own(
            @JsonInline Speed speed, double addSeconds, long idleMiB, long senderPeakMiB, long receiverPeakMiB) {}

    /**
     * @param syncSeconds to get its copy onto the disk afterwards, which the time of Kindling includes
     * @param kindlingTimesAsFast without that
     */
    public record Other(@JsonInline Speed speed, double syncSeconds, double kindlingTimesAsFast) {}

    /** The figures. */
    public record Result(@JsonInline Load load, Own kindling, Optional<Other> libtorrent, Optional<Other> kubo) {}

    /** @param directory for the source; not deleted */
    public FilesBench(Load load, Rivals rivals, Path directory, Consumer<String> progress) {
        this.load = load;
        this.rivals = rivals;
        this.directory = directory;
        this.progress = progress;
    }

    public Result run() {
        SignatureRule _ = SignatureRule.best();
        KindlingPair own = new KindlingPair(load);
        // The others come first, so that a wrong path is noticed early.
        Map<String, Contender> contenders = new LinkedHashMap<>();
        rivals.libtorrent().ifPresent(python -> contenders.put("libtorrent", new LibtorrentPair(python)));
        rivals.kubo().ifPresent(program -> contenders.put("Kubo", new KuboPair(program)));
        contenders.put("Kindling", own);
        try {
            Map<String, List<Round>> rounds = measure(contenders, writeSource());
            Speed speed = speed(rounds.getOrDefault("Kindling", List.of()));
            return new Result(
                    load,
                    own(speed, own.extras()),
                    Optional.ofNullable(rounds.get("libtorrent")).map(each -> other(each, speed)),
                    Optional.ofNullable(rounds.get("Kubo")).map(each -> other(each, speed)));
        } catch (IOException e) {
            throw new StartFailed(FileFailure.reason(e), e);
        }
    }

    private Map<String, List<Round>> measure(Map<String, Contender> contenders, Path source) throws IOException {
        Map<String, List<Round>> rounds = new LinkedHashMap<>();
        for (int round = 1; round <= load.rounds(); round++) {
            for (Map.Entry<String, Contender> contender : contenders.entrySet()) {
                progress.accept("round " + round + " of " + load.rounds() + ": " + contender.getKey());
                Path scratch = Directories.temporary("bench");
                try {
                    rounds.computeIfAbsent(contender.getKey(), first -> new ArrayList<>())
                            .add(contender.getValue().copy(source, scratch));
                } finally {
                    Directories.delete(scratch);
                }
            }
        }
        return rounds;
    }

    /** One file, or a folder of several. */
    private Path writeSource() throws IOException {
        long neededBytes = COPIES * load.totalBytes() + FileSettings.STANDARD.reserveBytes();
        long freeBytes = Files.getFileStore(directory).getUsableSpace();
        if (freeBytes < neededBytes) {
            throw new StartFailed("it needs " + FileSizes.words(neededBytes) + " in " + directory.getParent()
                    + ", where " + FileSizes.words(freeBytes) + " are free; choose a smaller --size, or another"
                    + " directory with KINDLING_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
        progress.accept("writing " + FileSizes.words(load.totalBytes()) + " of random bytes");
        Path folder = Files.createDirectory(directory.resolve("source"));
        SplittableRandom random = new SplittableRandom(1);
        byte[] chunk = new byte[(int) Math.min(MIB, load.fileBytes())];
        for (int file = 0; file < load.files(); file++) {
            try (OutputStream out = Files.newOutputStream(folder.resolve("file-" + file))) {
                for (long left = load.fileBytes(); left > 0; left -= chunk.length) {
                    random.nextBytes(chunk);
                    out.write(chunk, 0, (int) Math.min(left, chunk.length));
                }
            }
        }
        Round.sync(folder);
        return load.files() == 1 ? folder.resolve("file-0") : folder;
    }

    private Speed speed(List<Round> rounds) {
        Distribution seconds = Distribution.of(rounds.stream().mapToDouble(Round::seconds));
        return new Speed(
                Rounding.thousandths(seconds.median()),
                Rounding.thousandths(seconds.quantile(0)),
                Rounding.thousandths(seconds.max()),
                Rounding.hundredths(load.totalBytes() / seconds.median() / MIB),
                Rounding.hundredths(median(rounds, Round::cpuSeconds)));
    }

    private static Own own(Speed speed, List<KindlingPair.Extras> rounds) {
        return new Own(
                speed,
                Rounding.thousandths(median(rounds, KindlingPair.Extras::addSeconds)),
                Math.round(median(rounds, KindlingPair.Extras::idleBytes) / MIB),
                Math.round(median(rounds, KindlingPair.Extras::senderPeakBytes) / MIB),
                Math.round(median(rounds, KindlingPair.Extras::receiverPeakBytes) / MIB));
    }

    private Other other(List<Round> rounds, Speed own) {
        Speed speed = speed(rounds);
        return new Other(
                speed,
                Rounding.thousandths(median(rounds, Round::syncSeconds)),
                Rounding.hundredths(speed.seconds() / own.seconds()));
    }

    private static <T> double median(List<T> rounds, ToDoubleFunction<T> figure) {
        return Distribution.of(rounds.stream().mapToDouble(figure)).median();
    }
}
