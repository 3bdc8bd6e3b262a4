package org.kindling.bench.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.client.Books;
import org.kindling.client.PeerClient;
import org.kindling.client.PeerDirectory;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.club.books.statement.AuditReader;
import org.kindling.peer.club.books.statement.Bookkeeper;
import org.kindling.peer.club.books.statement.Daybook;
import org.kindling.peer.club.books.statement.IndexedBooks;
import org.kindling.peer.club.books.statement.StatementScope;
import org.kindling.peer.club.books.statement.TooLarge;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.tracker.Patience;

/** The statement of one day in an old club is the same as from all blocks, and costs only the blocks since then. */
final class OldBooksIT {
    private static final int DAYS = 12;
    private static final long DAY_MILLIS = 86_400_000;
    private static final KeyPair TREASURER = ClubChain.key("treasurer");
    private static final KeyPair ANNA = ClubChain.key("Anna");
    private static final KeyPair BEN = ClubChain.key("Ben");

    @TempDir
    private Path directory;

    private final LocalDate founded = LocalDate.now(ZoneOffset.UTC).minusDays(DAYS + 1L);
    private final Map<PublicKey, Long> nonces = new HashMap<>();
    private NetworkSpec spec;
    private RunningPeer peer;
    private Bookkeeper whole;

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void aDayNeedsOnlyItsOwnPaymentsInMemoryAndNoEarlierBlocks(long reward) throws Exception {
        spec = ClubChain.spec(TREASURER, day(0).beginMillis(), reward);
        build();
        Facilities facilities = Facilities.open();
        try (RunningPeer running = RunningPeer.start(
                facilities, PeerOptions.in(directory).of(spec), RunningPeer.ApiAddress.ANY_LOOPBACK_PORT)) {
            peer = running;
            long height = ask(view -> view.head().height().value());
            Patience.until("the index", () -> index(Index::height).value() == height);
            whole = new Bookkeeper(spec, Long.MAX_VALUE);
            LongStream.rangeClosed(1, height)
                    .forEach(at ->
                            whole.add(index(all -> all.block(Height.of(at)).orElseThrow())));

            for (int number = 0; number < DAYS; number++) {
                IndexedBooks books = new IndexedBooks(spec, Bookkeeper.POSTINGS_MAX);

                assertSame(books, day(number), Optional.empty());
                assertThat(books.blocksRead()).isLessThanOrEqualTo(6L * (DAYS - number) + 3);
                long read = books.blocksRead();
                assertSame(books, day(DAYS - 1), Optional.of(BEN));
                assertThat(books.blocksRead()).isEqualTo(read);
            }
            withLittleMemory();
            throughTheApi();
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    private void withLittleMemory() {
        IndexedBooks books = new IndexedBooks(spec, 30);
        StatementQuery all = new StatementQuery(Optional.empty(), founded, founded.plusDays(DAYS), ZoneOffset.UTC);

        assertThatThrownBy(() -> assertSame(books, all, Optional.empty())).isInstanceOf(TooLarge.class);
        assertSame(books, all, Optional.of(BEN));
        for (int number = 0; number < DAYS; number++) {
            assertSame(books, day(number), Optional.empty());
        }
    }

    private void throughTheApi() throws IOException {
        PeerClient client = PeerClient.of(new PeerDirectory(directory)::locate);
        StatementAnswer statement = Books.statement(client, day(5)).value();
        StatementAnswer page = client.call(
                Books.target(PeerRoutes.STATEMENT, day(5)).with("skip", 2).with("count", 2));

        assertThat(statement).isEqualTo(statement(whole, day(5)));
        assertThat(statement.rows())
                .flatExtracting(StatementAnswer.Row::receipts)
                .hasSize(1);
        assertThat(page).isEqualTo(statement.with(statement.rows().subList(2, 4)));
        assertThat(page.rowCount()).isEqualTo(statement.rows().size());

        Daybook daybook =
                whole.daybook(whole.balances(), Optional.empty(), day(DAYS).endMillis());
        assertThatThrownBy(() -> daybook.statement(day(5), daybook.timeMillis(), new Daybook.Page(0, 2, true)))
                .hasMessageContaining("more than 2 rows");

        ByteArrayOutputStream proof = new ByteArrayOutputStream();
        client.download(Books.target(PeerRoutes.STATEMENT_PROOF, day(5)), proof);
        try {
            AuditReader.Audit audit = AuditReader.read(
                    new ByteArrayInputStream(proof.toByteArray()),
                    Charter.of(spec).fingerprint(),
                    Long.MAX_VALUE);
            assertThat(audit.statement(day(5), audit.daybook().timeMillis())).contains(statement);
        } catch (MalformedException | ProofRefused e) {
            throw new AssertionError(e);
        }
    }

    private void assertSame(IndexedBooks books, StatementQuery period, Optional<KeyPair> owner) {
        Optional<Address> account = owner.map(key -> Address.of(key.publicKey()));
        StatementQuery query =
                account.map(own -> period.of(own.text(spec.addressPrefix()))).orElse(period);
        IndexedBooks.Wanted wanted = ask(view -> new IndexedBooks.Wanted(
                new StatementScope(query.beginMillis(), query.endMillis(), account),
                view.header(view.head().block()).orElseThrow(),
                view.stateAfter(view.head().block())));
        Index index = index(Function.identity());
        while (books.advance(index, wanted).isEmpty()) {
            assertThat(books.isReadingOtherThan(wanted.selection())).isFalse();
        }

        assertThat(statement(books.keeper(), query)).isEqualTo(statement(whole, query));
    }

    private StatementAnswer statement(Bookkeeper keeper, StatementQuery query) {
        long end = day(DAYS + 1).beginMillis();
        return keeper.daybook(keeper.balances(), Optional.of(Address.of(TREASURER.publicKey())), end)
                .statement(query, end);
    }

    private StatementQuery day(int number) {
        return new StatementQuery(Optional.empty(), founded.plusDays(number), founded.plusDays(number), ZoneOffset.UTC);
    }

    /**
     * Each day a guest gets money, and the guest of the day before passes all of its own to a friend, in a block of its
     * own. That friend spends it on the next day. Ben lives on credit.
     */
    private void build() throws IOException {
        try (PeerFiles files = PeerFiles.open(directory, report -> {})) {
            files.apiToken(new SecureRandom());
            files.nodeKey(new SecureRandom());
            try (Store store = files.store(spec, Runnable::run)) {
                VotedChain chain = new VotedChain(spec, List.of(ClubChain.VALIDATOR), store);
                chain.wake(
                        Slot.of(1),
                        List.of(
                                join(ANNA, "Anna"),
                                join(BEN, "Ben"),
                                send(
                                        TREASURER,
                                        new Payload.Configure(
                                                Setting.CREDIT_LIMIT, Optional.empty(), OptionalLong.of(500)))));
                for (int number = 0; number < DAYS; number++) {
                    Transaction credit = pay(BEN, ANNA, 7);
                    FileEntry receipt =
                            new FileHasher().add(new byte[] {1}, 0, 1).finish("receipt " + number);
                    List<Transaction> morning = new ArrayList<>(List.of(
                            credit,
                            send(BEN, new FileRecord.Add(List.of(receipt), Optional.of(credit.id())).inscription()),
                            send(BEN, new PaymentReference(credit.id(), "Lunch " + number).inscription()),
                            pay(TREASURER, ANNA, 100),
                            pay(TREASURER, ClubChain.key("guest " + number), 20)));
                    if (number >= 2) {
                        morning.add(pay(ClubChain.key("friend " + (number - 1)), ANNA, 20));
                    }
                    chain.wake(spec.slotAt(day(number).beginMillis() + DAY_MILLIS / 4), morning);
                    if (number >= 1) {
                        chain.wake(
                                spec.slotAt(day(number).beginMillis() + DAY_MILLIS / 2),
                                List.of(pay(
                                        ClubChain.key("guest " + (number - 1)),
                                        ClubChain.key("friend " + number),
                                        20)));
                    }
                }
                chain.handOver();
            }
        }
    }

    private Transaction join(KeyPair member, String name) {
        Invitation invitation = ClubChain.invitation(spec, TREASURER, name, spec.genesisTimeMillis());
        return send(member, new Payload.Join(invitation.credentialOf(member.publicKey())));
    }

    private Transaction pay(KeyPair from, KeyPair to, long units) {
        return send(from, Payload.Transfer.to(Address.of(to.publicKey()), Amount.of(units)));
    }

    private Transaction send(KeyPair key, Payload payload) {
        long nonce = nonces.merge(key.publicKey(), 1L, Long::sum) - 1;
        Height until = Height.of(day(DAYS).endMillis());
        return new TransactionBody(spec.id(), spec.rulesId(), key.publicKey(), nonce, Amount.ZERO, until, payload)
                .sign(key);
    }

    private <T> T ask(Function<PeerView, T> question) {
        return Await.result(peer.node().ask(question), "the peer did not answer");
    }

    private <T> T index(Function<Index, T> question) {
        return Await.result(peer.node().askIndex(question), "the index did not answer");
    }
}
