package org.kindling.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.api.internal.PayloadSummaries;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.transaction.journal.BareTransaction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** The stored vector of each kind of payload, as {@code transaction-words.txt} says that people read it. */
final class TransactionWordsTest {
    private static final Path VECTORS = Path.of("../../shared-protocol/protocol/src/test/resources/vectors/wire");
    private static final Path TABLE = Path.of("src/test/resources/org/kindling/cli/transaction-words.txt");
    private static final LedgerWords WORDS = LedgerWords.offline("kd", new Unit("EUR", 2));

    static List<String> vectors() throws IOException {
        try (Stream<Path> files = Files.list(VECTORS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("transaction-") || name.startsWith("payment-of-"))
                    .sorted()
                    .toList();
        }
    }

    private static Transaction read(String vector) throws Exception {
        String hex = Files.readAllLines(VECTORS.resolve(vector)).stream()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .collect(Collectors.joining());
        return LedgerReader.transaction(Bytes.fromHex(hex).toArray());
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void aListASignerAndAReaderOfAPeerGetTheLinesOfTheTable(String vector) throws Exception {
        Transaction transaction = read(vector);
        TransactionBody body = transaction.body();

        List<String> ofSigner = TransactionWords.of(body, WORDS);
        List<String> ofPeer =
                TransactionWords.of(new PayloadSummaries("kd", transaction).whole(Optional.empty()), WORDS);
        List<String> row = new ArrayList<>(List.of(
                vector,
                "list    " + TransactionWords.sentence(body.sender(), body.payload(), WORDS, address -> address)));
        ofSigner.forEach(line -> row.add((ofPeer.contains(line) ? "both    " : "signer  ") + line));
        ofPeer.stream().filter(line -> !ofSigner.contains(line)).forEach(line -> row.add("peer    " + line));

        String shortened = String.join("\n", row).replaceAll("(\\w{8})\\w{30,}", "$1…");
        assertThat(ofPeer).isNotEmpty();
        assertThat(Stream.of(Files.readString(TABLE).strip().split("\n\n", -1)))
                .filteredOn(expected -> expected.startsWith(vector))
                .containsExactly(shortened);
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void aSignerSeesEachPaymentWithItsAmountAndItsWholeAddress(String vector) throws Exception {
        TransactionBody body = read(vector).body();
        Optional<Address> pledge =
                Payloads.pledgeAct(body.payload()).map(act -> act.pledge().address());

        List<String> lines = TransactionWords.of(body, WORDS);

        for (Movement moved : Movement.of(body)) {
            if (moved.kind() == Movement.Kind.PAYMENT) {
                String payee =
                        pledge.equals(Optional.of(moved.to())) ? "" : moved.to().text("kd");
                assertThat(lines)
                        .anySatisfy(line -> assertThat(line)
                                .contains(WORDS.unit().text(moved.amount().units()), payee));
            }
        }
    }

    @Test
    void aSignerLearnsThatFillingANonceReleasesWhatWaitsBehindIt() throws Exception {
        PublicKey sender = read("transaction-notarisation.txt").body().sender();
        Payload fill = new Payload.Notarisation(Hash.ZERO);

        assertThat(TransactionWords.of(BareTransaction.of(sender, fill).body(), WORDS))
                .anyMatch(line -> line.contains("releases transactions that wait"));
        assertThat(TransactionWords.sentence(sender, fill, WORDS, address -> address))
                .contains("releases transactions that wait")
                .doesNotContain("with that id");
    }

    @Test
    void theTableHasEveryKindOfPayloadAndOfAct() throws Exception {
        List<Payload> payloads = new ArrayList<>();
        for (String vector : vectors()) {
            payloads.add(read(vector).body().payload());
        }

        assertThat(payloads.stream().map(PayloadKind::of)).contains(PayloadKind.values());
        assertThat(payloads.stream()
                        .flatMap(payload -> Payloads.pledgeAct(payload).stream())
                        .map(act -> act.getClass().getName())
                        .distinct())
                .hasSameSizeAs(PledgeAct.Cases.class.getMethods());
    }
}
