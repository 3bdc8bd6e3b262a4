package org.kindling.cli.transaction.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.client.SignedPayload;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.TransactionBody;

/** A journal is read as it was written, or not at all. */
final class CommandJournalTest {
    private static final KeyPair KEY = KeyPair.fromSeed(Hash.ZERO.bytes());

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anUnfinishedWriteIsIgnoredAndAnyDamageIsNoticed(long seed, @TempDir Path directory) throws IOException {
        Random random = new Random(seed);
        Path path = directory.resolve("journal");
        CommandJournal written = new CommandJournal();
        try (JournalFile file = JournalFile.create(path, "")) {
            for (int nonce = 0; nonce < 8; nonce++) {
                addStep(written, nonce, random);
                file.append(written.unsaved());
                written.markSaved();
            }
            assertThat(JournalFile.take(path)).isEmpty();
        }
        byte[] whole = Files.readAllBytes(path);
        Files.writeString(path, "signed 8 ab", StandardOpenOption.APPEND);

        try (JournalFile file = JournalFile.take(path).orElseThrow()) {
            CommandJournal read = CommandJournal.parse(file.read());
            assertThat(read.plans()).isEqualTo(written.plans());
            assertThat(read.steps()).isEqualTo(written.steps());
        }
        for (int round = 0; round < 200; round++) {
            assertThatThrownBy(() -> JournalFile.content(flipped(whole, random)))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> JournalFile.content(Arrays.copyOf(whole, random.nextInt(whole.length))))
                    .isInstanceOf(IOException.class);
            JournalFuzzTest.check(flipped(JournalFile.content(whole), random));
        }
    }

    private static void addStep(CommandJournal journal, int nonce, Random random) {
        Payload payload = new Payload.Transfer(
                List.of(new Payment(Address.of(KEY.publicKey()), Amount.of(1L + random.nextInt(99)))));
        journal.addPlan(Collections.nCopies(random.nextInt(3), payload));
        CommandJournal.Step step = journal.nextStep(CommandJournal.key(KEY.publicKey(), payload));
        for (int expiry = random.nextInt(3); expiry >= 0; expiry--) {
            TransactionBody body = new TransactionBody(
                    new NetworkId(Hash.ZERO), 0, KEY.publicKey(), nonce, Amount.ZERO, Height.of(expiry), payload);
            journal.addVersion(step, new SignedPayload(body.sign(KEY), Optional.empty()));
            if (random.nextBoolean()) {
                journal.voidNewest(step);
            }
        }
    }

    private static byte[] flipped(byte[] bytes, Random random) {
        byte[] copy = bytes.clone();
        copy[random.nextInt(copy.length)] ^= (byte) (1 << random.nextInt(8));
        return copy;
    }
}
