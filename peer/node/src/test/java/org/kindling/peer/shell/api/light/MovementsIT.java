package org.kindling.peer.shell.api.light;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.json.Json;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.MovementSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.peer.core.books.SampleChain;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.shell.api.answer.LedgerAnswers;
import org.kindling.peer.shell.api.light.StreamClient.Delivery;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.index.DiskIndex;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;

/** Histories and streams of real chains against the states of those chains. */
final class MovementsIT {
    private static final Path RECORDED = Path.of("../../shared-protocol/web/src/test/resources/movements.jsonl");
    private static final StreamClient PLAIN = new StreamClient(new KnownPayloads(false), false, Delivery.SEND);
    private static final List<Ledger> LEDGERS = new ArrayList<>();

    private record Ledger(SampleChain chain, BlockLog log, DiskIndex index) {
        String text(Address account) {
            return account.text(chain.spec().addressPrefix());
        }

        Stream<Transaction> transactions() {
            return chain.blocks().stream().flatMap(block -> block.transactions().stream());
        }

        Set<Address> accounts() {
            return transactions()
                    .flatMap(each -> HistoryLines.addresses(each).stream())
                    .collect(Collectors.toSet());
        }

        HistoryAnswer history(Address account) {
            return new LedgerAnswers(chain.spec())
                    .history(account, index.page(account, HistoryFilter.ALL, 1_000, ChainPosition.END, false));
        }

        FinalScan.Batch stream(Address account, StreamClient client, Visibility visibility) {
            return new FinalScan(new LedgerAnswers(chain.spec()), Set.of(account), Set.of(), client)
                    .read(index, Cursor.endOf(0), chain.blocks().size(), visibility)
                    .orElseThrow();
        }
    }

    private record Recorded(String kind, String prefix, List<MovementSummary> movements, String transaction) {}

    @BeforeAll
    static void index(@TempDir Path directory) throws IOException {
        for (SampleChain chain : SampleChain.all()) {
            Path own = Files.createDirectory(directory.resolve("chain-" + LEDGERS.size()));
            BlockLog log = BlockLog.open(
                    own.resolve("blocks.log"),
                    chain.spec().id(),
                    ChannelFile::open,
                    report -> {},
                    (file, frozen) -> {});
            log.append(chain.blocks());
            DiskIndex index = new DiskIndex(
                    own.resolve("index"),
                    log,
                    chain.spec(),
                    report -> {},
                    new DiskIndex.Environment(InstantSource.system(), Runnable::run));
            LEDGERS.add(new Ledger(chain, log, index));
            index.follow(chain.blocks().get(chain.blocks().size() - 1).id(), 1_000);
        }
    }

    @AfterAll
    static void close() throws IOException {
        for (Ledger ledger : LEDGERS) {
            ledger.index().close();
            ledger.log().close();
        }
    }

    @Test
    void theChainsHaveEveryPayloadAndEveryAct() {
        Stream<String> acts = Stream.of(PledgeAct.Cases.class.getDeclaredMethods())
                .map(each -> each.getParameterTypes()[0].getSimpleName());
        Stream<String> payloads =
                EnumSet.complementOf(EnumSet.of(PayloadKind.PLEDGING)).stream().map(Enum::name);

        assertThat(LEDGERS.stream()
                        .flatMap(Ledger::transactions)
                        .map(MovementsIT::kind)
                        .distinct())
                .as("the transactions of SampleChain")
                .containsAll(Stream.concat(acts, payloads).toList());
    }

    @Test
    void aHistoryAddsUpToTheBalanceLessTheDebtAfterEachBlock() {
        for (Ledger ledger : LEDGERS) {
            StateReplay replay = StateReplay.atGenesis(ledger.chain().spec());
            Set<Address> accounts = new HashSet<>(ledger.accounts());
            Set<Address> bonds = bonds(ledger.chain());
            Map<Address, HistoryAnswer> histories = new HashMap<>();
            for (Block block : ledger.chain().blocks()) {
                assertThat(replay.apply(block)).isTrue();
                StateTrie state = replay.accounts();
                state.forEach((address, any) -> accounts.add(address));
                accounts.removeAll(bonds);
                for (Address account : accounts) {
                    HistoryAnswer history = histories.computeIfAbsent(account, ledger::history);
                    long moved = history.lines().stream()
                            .filter(line -> line.height() <= replay.height())
                            .flatMap(line -> line.movements().orElseThrow().stream())
                            .mapToLong(each -> each.changeOf(history.address()))
                            .sum();

                    assertThat(history.opening().orElseThrow() + moved)
                            .as(
                                    "%s after %s",
                                    history.address(),
                                    block.transactions().stream()
                                            .map(MovementsIT::kind)
                                            .toList())
                            .isEqualTo(state.account(account).balance().units() - state.debt(account));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStreamHasTheMovementsOfTheHistoryAndEachPaymentAsATransfer(boolean areDebtsPrivate) {
        forEachAccount((ledger, account) -> {
            String own = ledger.text(account);
            List<MovementSummary> expected = ledger.history(account).lines().stream()
                    .filter(line -> line.kind() == HistoryAnswer.Kind.TRANSACTION)
                    .flatMap(line -> line.movements().orElseThrow().stream())
                    .toList();

            List<FinalEvent> events = ledger.stream(account, PLAIN, new Visibility(areDebtsPrivate, Set.of(account)))
                    .events();

            // A partial event must have nothing else.
            assertThat(events.stream()
                            .flatMap(event -> event.movements().orElseThrow().stream()
                                    .filter(each -> event.isPartial() || each.pays(own) || each.changeOf(own) < 0)))
                    .containsExactlyInAnyOrderElementsOf(expected);
            events.forEach(event -> assertTransfer(event, own));
        });
    }

    private static void assertTransfer(FinalEvent event, String own) {
        TransactionSummary shown = event.transaction().orElseThrow();
        List<MovementSummary> paid = event.movements().orElseThrow().stream()
                .filter(each -> each.kind().equals("payment"))
                .toList();
        assertThat(event.kind().orElseThrow() == FinalEvent.Kind.PAYMENT)
                .as("whether %s is a payment", event)
                .isEqualTo(!paid.isEmpty());
        assertThat(shown.payments())
                .isEqualTo(paid.stream()
                        .map(each -> new PayloadSummary.Payment(each.payee().orElseThrow(), each.amount()))
                        .toList());
        assertThat(paid).allMatch(each -> !each.pays(own) || each.reference().equals(shown.reference()));
    }

    @Test
    void anEarlierLibraryGetsAllPaymentsBeforeTheFirstThatItCannotProve() {
        StreamClient earlier = new StreamClient(new KnownPayloads(false), true, Delivery.REFUSE);
        forEachAccount((ledger, account) -> {
            List<FinalEvent> all = payments(ledger.stream(account, PLAIN, Visibility.ALL));
            List<Hash> transfers = ledger.transactions()
                    .filter(Payloads::isTransfer)
                    .map(Transaction::id)
                    .toList();
            List<FinalEvent> provable = all.stream()
                    .takeWhile(event ->
                            transfers.contains(event.transaction().orElseThrow().id()))
                    .toList();

            FinalScan.Batch batch = ledger.stream(account, earlier, Visibility.ALL);

            assertThat(payments(batch)).isEqualTo(provable);
            assertThat(batch.refused().map(Cursor::toString))
                    .isEqualTo(all.stream().skip(provable.size()).findFirst().map(FinalEvent::cursor));
            batch.refused().ifPresent(refused -> assertThat(refused).isGreaterThan(batch.end()));
        });
    }

    /** {@code -Dkindling.record=true} writes the file. */
    @Test
    void javaScriptIsCheckedAgainstTheSameMovements() throws IOException {
        Map<String, String> cases = new TreeMap<>();
        LEDGERS.forEach(ledger -> ledger.transactions().forEach(transaction -> {
            List<MovementSummary> all = Movement.all(transaction.body()).stream()
                    .map(each -> MovementSummary.of(each, ledger::text))
                    .toList();
            String encoded = Base64.getEncoder().encodeToString(LedgerCodec.encode(transaction));
            cases.put(
                    kind(transaction) + all.stream().map(MovementSummary::kind).toList(),
                    Json.write(new Recorded(
                            kind(transaction), ledger.chain().spec().addressPrefix(), all, encoded)));
        }));
        if (Boolean.getBoolean("kindling.record")) {
            Files.write(RECORDED, cases.values());
        }

        assertThat(Files.readAllLines(RECORDED))
                .as("%s, which -Dkindling.record=true writes", RECORDED)
                .containsExactlyElementsOf(cases.values());
    }

    private static void forEachAccount(BiConsumer<Ledger, Address> check) {
        LEDGERS.forEach(ledger -> ledger.accounts().forEach(account -> check.accept(ledger, account)));
    }

    private static List<FinalEvent> payments(FinalScan.Batch batch) {
        return batch.events().stream()
                .filter(event -> event.kind().orElseThrow() == FinalEvent.Kind.PAYMENT)
                .toList();
    }

    private static String kind(Transaction transaction) {
        return Payloads.pledgeAct(transaction.body().payload())
                .map(act -> act.getClass().getSimpleName())
                .orElse(PayloadKind.of(transaction).name());
    }

    /** The entries of the state that hold stakes; they are no accounts. */
    private static Set<Address> bonds(SampleChain chain) {
        Set<Address> bonds = new HashSet<>();
        chain.spec().voting().founders().forEach(founder -> bonds.add(Bond.founding(founder.validator())));
        for (Block block : chain.blocks()) {
            for (Transaction transaction : block.transactions()) {
                if (transaction.body().payload() instanceof Payload.Unstake unstake) {
                    bonds.add(Bond.of(transaction.sender(), unstake.validator()));
                    bonds.add(Bond.leaving(transaction.sender(), unstake.validator(), block.height()));
                }
            }
        }
        return bonds;
    }
}
