package org.kindling.protocol.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

final class FileCodecsTest {

    private static final FileEntry ENTRY = FileVectorsTest.entry("Belege/März.pdf", 3);

    @Test
    void aChangedRecordIsRefusedOrHasOneEncoding() {
        assertBothOutcomes(
                Stream.of(
                                new FileRecord.Add(List.of(ENTRY, FileVectorsTest.entry("b", 0)), Optional.empty()),
                                new FileRecord.Add(List.of(ENTRY), Optional.of(ENTRY.sha256())),
                                new FileRecord.Change(FileRecord.Change.Kind.ERASE, List.of(Hash.ZERO, ENTRY.sha256())))
                        .map(record -> record.inscription().content()),
                FileCodecsFuzzTest::isRecord);
    }

    @Test
    void aChangedStepIsRefusedOrHasOneEncoding() {
        Content.Id id = ENTRY.content().id();
        Slice slice = new Slice(2, 7);
        Tab tab = new Tab(
                Samples.key(1).publicKey(),
                Samples.address(2),
                Samples.key(1).publicKey(),
                Amount.of(500),
                Samples.NOW_MILLIS,
                Tab.NOTICE_MILLIS,
                /* serial= */ 0);
        assertBothOutcomes(
                Stream.of(
                                new FileStep.Greet(/* isReply= */ true),
                                new FileStep.Have(List.of(
                                        new FileStep.Claim(
                                                id, FileStep.Claim.Extent.ALSO, /* isQuestion= */ true, List.of(1, 9)),
                                        new FileStep.Claim(
                                                id, FileStep.Claim.Extent.WHOLE, /* isQuestion= */ false, List.of()))),
                                new FileStep.Get(id, slice, /* isInsisting= */ false),
                                new FileStep.Delivery(id, slice, Hash.ZERO.bytes(), Bytes.fromHex("0102")),
                                new FileStep.Refused(id, slice, FileStep.Refused.Reason.BUSY),
                                new FileStep.Challenge(id, -1, List.of(0, 4)),
                                new FileStep.Response(-1, Hash.ZERO),
                                new FileStep.Rent(
                                        tab, Cheque.sign(tab.id(), Amount.of(30), Amount.of(2), Samples.key(1))))
                        .map(FileStepCodec::encode),
                FileCodecsFuzzTest::isStep);
    }

    private static void assertBothOutcomes(Stream<Bytes> samples, Predicate<Bytes> isValid) {
        SplittableRandom random = new SplittableRandom(1);
        samples.forEach(sample -> {
            assertThat(isValid.test(sample)).as("%s", sample).isTrue();
            Set<Boolean> outcomes = new HashSet<>();
            for (int round = 0; round < 1_000; round++) {
                int length = random.nextInt(4) == 0 ? random.nextInt(1, sample.size() + 4) : sample.size();
                byte[] bytes = Arrays.copyOf(sample.toArray(), length);
                bytes[random.nextInt(length)] = (byte) random.nextInt(random.nextBoolean() ? 8 : 256);
                outcomes.add(isValid.test(Bytes.wrap(bytes)));
            }
            assertThat(outcomes).as("changes of %s", sample).hasSize(2);
        });
    }

    @Test
    void manyFilesAreSplitIntoRecordsThatFitAnInscription() {
        List<FileEntry> files = IntStream.range(0, 700)
                .mapToObj(number -> new FileEntry("n".repeat(number % 200) + number, ENTRY.sha256(), ENTRY.content()))
                .toList();
        List<Hash> ids = Collections.nCopies(2_000, Hash.ZERO);
        List<FileRecord.Add> additions = FileRecord.Add.all(files, Optional.of(Hash.ZERO));
        List<FileRecord.Change> changes = FileRecord.Change.all(FileRecord.Change.Kind.REMOVE, ids);

        assertThat(additions.stream().flatMap(add -> add.files().stream())).containsExactlyElementsOf(files);
        assertThat(changes.stream().mapToInt(change -> change.files().size()).sum())
                .isEqualTo(ids.size());
        assertThat(Stream.<FileRecord>concat(additions.stream(), changes.stream()))
                .hasSize(4)
                .allMatch(record -> record.inscription().content().size() <= FileRecord.BYTES_MAX);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/a",
                "a/",
                "a//b",
                "../a",
                "a/../b",
                "a/. .",
                "a\\b",
                "a\nb",
                "a\u202Efdp.exe",
                "a\uD800",
                "a\uDB40\uDC61"
            })
    void noNameLeadsUpwardsOrHidesText(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> FileEntry.requireName(name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".hidden",
                "a/b..c/d e",
                "議事録.pdf",
                "a\u200Cb",
                "\uD83C\uDFF4\uDB40\uDC67\uDB40\uDC62\uDB40\uDC73\uDB40\uDC7F"
            })
    void namesOfAllScriptsSurviveARecord(String name) {
        FileRecord add = new FileRecord.Add(List.of(FileVectorsTest.entry(name, 1)), Optional.empty());

        assertThat(FileRecord.decode(add.inscription().content())).contains(add);
    }

    @Test
    void theLimitsOfNamesCountBytes() {
        FileEntry.requireName("ä".repeat(127) + "a");

        assertThatIllegalArgumentException().isThrownBy(() -> FileEntry.requireName("ä".repeat(128)));
        assertThatIllegalArgumentException().isThrownBy(() -> FileEntry.requireName("ä/".repeat(341) + "ä"));
    }
}
