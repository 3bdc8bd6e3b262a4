package org.kindling.peer.club.books.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.books.StatementAnswer;
import org.kindling.peer.club.books.statement.format.StatementFile;
import org.kindling.peer.club.books.statement.format.StatementWords;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;

/**
 * The stored files are those of the club in {@code StatementIT}: Cleo owes 7.00, Dora has 7.00, and neither has a row.
 * Every later release must verify them.
 */
final class AuditReaderTest {
    private static final Hash FINGERPRINT =
            Hash.fromHex(new String(stored("fingerprint"), StandardCharsets.US_ASCII).strip());
    private static final StatementFile CSV = new StatementFile(stored("club.csv"));
    private static final StatementWords.Subject SUBJECT = CSV.subject().orElseThrow();

    private record Frame(int type, Bytes content) {}

    private final List<Frame> frames = frames();

    @ParameterizedTest
    @ValueSource(strings = {"club.csv", "anna.journal"})
    void storedStatementsAreVerified(String name) throws Exception {
        StatementFile file = new StatementFile(stored(name));
        StatementWords.Subject subject = file.subject().orElseThrow();
        long asOf = subject.asOf().orElseThrow().toEpochMilli();

        AuditReader.Audit audit = AuditReader.read(new ByteArrayInputStream(stored("club.proof")), FINGERPRINT, asOf);

        assertThat(file.differences(audit.statement(subject.query(), asOf).orElseThrow()))
                .isEmpty();
        assertThat(audit.isComplete()).isTrue();
        assertThat(audit.statement(subject.query(), audit.daybook().timeMillis() + 1))
                .isEmpty();
    }

    @Test
    void noBlockAndNoTransactionCanBeLeftOut() throws Exception {
        for (int at = 0; at < frames.size(); at++) {
            if (frames.get(at).type() != AuditWriter.PROOF) {
                List<Frame> fewer = new ArrayList<>(frames);
                Frame left = fewer.remove(at);
                assertRefused(fewer, ProofRefused.Reason.FORGED);
                if (left.type() == AuditWriter.BLOCK) {
                    Block block = LedgerReader.block(left.content().toArray());
                    fewer.add(
                            at,
                            new Frame(
                                    left.type(), Bytes.wrap(LedgerCodec.encode(new Block(block.header(), List.of())))));
                    if (!block.transactions().isEmpty()) {
                        assertRefused(fewer, ProofRefused.Reason.FORGED);
                    }
                }
            }
        }
    }

    @Test
    void accountsWithoutRowsCannotBeLeftOutEvenIfTheyCancel() throws Exception {
        Address cleo = account("Cleo");
        Address dora = account("Dora");

        for (Set<Address> hidden : List.of(
                Set.of(dora),
                Set.of(cleo, dora),
                Set.of(EntryKind.DEBT.at(cleo, 0)),
                Set.of(EntryKind.SUPPLY.at(), dora))) {
            List<Frame> forged = new ArrayList<>();
            for (Frame frame : frames) {
                forged.add(frame.type() == AuditWriter.PROOF ? without(frame, hidden) : frame);
            }
            assertRefused(forged, ProofRefused.Reason.INCOMPLETE);
        }
    }

    @Test
    void aDamagedProofIsRefusedOrProvesTheSame() throws IOException {
        Random random = new Random(46);
        byte[] whole = joined(frames);
        for (int i = 0; i < 300; i++) {
            byte[] damaged = Arrays.copyOf(whole, i % 10 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            assertRefusedOrTrue(damaged);
        }
    }

    @Test
    void everyChangedCharacterOfAStatementIsNoticed() throws Exception {
        Random random = new Random(46);
        StatementAnswer truth = statement(joined(frames));
        String text = new String(stored("club.csv"), StandardCharsets.UTF_16LE).stripTrailing();
        for (int i = 0; i < 100; i++) {
            char[] changed = text.toCharArray();
            changed[random.nextInt(changed.length)] ^= (char) (1 << random.nextInt(7));

            assertThat(differences(new String(changed).getBytes(StandardCharsets.UTF_16LE), truth))
                    .isNotEmpty();
        }
    }

    /** Only names can be left out, and the rows then have addresses. */
    static void assertRefusedOrTrue(byte[] content) {
        StatementAnswer proven;
        try {
            proven = statement(content);
        } catch (IOException | MalformedException | ProofRefused refused) {
            return;
        }
        assertThat(List.of(proven.opening(), proven.closing())).containsExactly(5_000L, 10_912L);
        assertThat(proven.rows())
                .extracting(StatementAnswer.Row::amount)
                .containsExactly(1_234L, 5_678L, 9_000L, 9_000L, 1_000L);
        assertThat(proven.members()).hasSize(4);
    }

    static List<String> differences(byte[] content, StatementAnswer truth) {
        StatementFile file = new StatementFile(content);
        return file.subject().equals(Optional.of(SUBJECT)) ? file.differences(truth) : List.of("another statement");
    }

    static StatementAnswer statement(byte[] content) throws IOException, MalformedException, ProofRefused {
        long asOf = SUBJECT.asOf().orElseThrow().toEpochMilli();
        return AuditReader.frames(new ByteArrayInputStream(content), FINGERPRINT, asOf)
                .statement(SUBJECT.query(), asOf)
                .orElseThrow(() -> new ProofRefused(ProofRefused.Reason.INCOMPLETE));
    }

    private static void assertRefused(List<Frame> forged, ProofRefused.Reason reason) {
        assertThatThrownBy(() -> statement(joined(forged)))
                .isInstanceOfSatisfying(
                        ProofRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    private Address account(String name) throws Exception {
        return Address.parse(
                "kd",
                statement(joined(frames)).members().stream()
                        .map(StatementAnswer.Member::account)
                        .filter(party -> party.label().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .address());
    }

    private static Frame without(Frame frame, Set<Address> hidden) throws MalformedException {
        LedgerProof proof = ProofCodec.decode(frame.content().toArray());
        List<AccountPath> kept = proof.accounts().stream()
                .filter(path -> !hidden.contains(path.address()))
                .toList();
        return new Frame(
                frame.type(),
                Bytes.wrap(ProofCodec.encode(new LedgerProof(
                        proof.charter(),
                        proof.steps(),
                        proof.finality(),
                        proof.header(),
                        kept,
                        proof.transactions()))));
    }

    /** The stored proof without its compression. */
    static byte[] content() {
        byte[] file = stored("club.proof");
        int start = AuditWriter.MAGIC.length();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(file, start, file.length - start))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Frame> frames() {
        List<Frame> frames = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(content()); rest.hasRemaining(); ) {
            int type = rest.get();
            byte[] content = new byte[rest.getInt()];
            rest.get(content);
            frames.add(new Frame(type, Bytes.wrap(content)));
        }
        return frames;
    }

    private static byte[] joined(List<Frame> frames) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Frame frame : frames) {
            out.writeByte(frame.type());
            out.writeInt(frame.content().size());
            out.write(frame.content().toArray());
        }
        return bytes.toByteArray();
    }

    static byte[] stored(String name) {
        try (InputStream in = Objects.requireNonNull(AuditReaderTest.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
