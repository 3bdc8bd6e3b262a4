package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.SigningTerms;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.http.ProblemException;
import org.kindling.client.light.FinalWatch;
import org.kindling.client.light.UnprovablePaymentException;
import org.kindling.client.light.VerifiedBooks;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.club.BooksView;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.SignIn;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/**
 * What the phones of a club with books get: those of earlier releases, and Cleo's while debts are private. All tests
 * share the club, so those that change what Cleo sees come last.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PrivateDebtsIT {
    /** All routes of the public listener. One that is added needs a test here that it shows nothing foreign. */
    private static final Set<ApiRoute<?, ?>> PUBLIC = Set.of(
            SessionRoutes.CHALLENGE,
            SessionRoutes.SIGN_IN,
            PeerRoutes.LETTERS,
            PeerRoutes.LETTERS_MEMBER,
            PeerRoutes.SUBMIT,
            PeerRoutes.SUBMIT_ALL,
            PeerRoutes.SUBMIT_NEXT,
            PeerRoutes.NETWORK,
            PeerRoutes.HEAD,
            PeerRoutes.NOTARISATIONS,
            PeerRoutes.NONCE,
            PeerRoutes.TRANSACTION,
            PeerRoutes.ACCOUNT,
            PeerRoutes.HISTORY,
            PeerRoutes.MARKS,
            PeerRoutes.MEMBERS,
            PeerRoutes.MEMBER,
            PeerRoutes.FORECAST,
            PeerRoutes.WALLETS,
            PeerRoutes.PROOF,
            PeerRoutes.FINAL_EVENTS,
            PeerRoutes.BOOKS,
            PeerRoutes.SETTING,
            PeerRoutes.CHARGES,
            PeerRoutes.KEPT,
            PeerRoutes.TOPICS,
            PeerRoutes.TOPIC,
            PeerRoutes.POSTS,
            PeerRoutes.REQUESTS,
            PeerRoutes.REQUEST,
            PeerRoutes.STATEMENT,
            PeerRoutes.STATEMENT_CSV,
            PeerRoutes.STATEMENT_JOURNAL,
            PeerRoutes.STATEMENT_PROOF,
            PeerRoutes.TABS,
            PeerRoutes.TAB,
            PeerRoutes.PARTNERS,
            PeerRoutes.PARTNER,
            PeerRoutes.PARTNER_MEMBER,
            PeerRoutes.PARTNER_PAYMENTS,
            PeerRoutes.CHILD_ACCOUNTS,
            PeerRoutes.EXIT_CHOICE,
            PeerRoutes.SEAL_PASSWORD,
            PeerRoutes.FILES,
            PeerRoutes.FILE,
            PeerRoutes.FILE_SPACE,
            PeerRoutes.FILE_CONTENT,
            PeerRoutes.FILE_UPLOAD);

    private static final Purpose SECRET = Purpose.of(Purpose.Kind.PAYMENT, "secret");
    private static final Purpose SHARED = Purpose.of(Purpose.Kind.PAYMENT, "dinner");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Wallet anna = Wallet.generate();
    private final Wallet ben = Wallet.generate();
    private final Wallet bensPhone = Wallet.generate();
    private final Wallet cleo = Wallet.generate();

    /** Transactions with an amount between two others. Cleo is a party to those that are also in {@link #shared}. */
    private final List<Hash> foreign = new ArrayList<>();

    private final List<Hash> shared = new ArrayList<>();
    private final List<Hash> own = new ArrayList<>();

    private Path directory;

    @AutoClose
    private TestNetwork club;

    private KindlingClient operator;
    private Wallet founder;
    private WalletUrl url;
    private WalletLink link;
    private String phone;

    private record Reply(int status, Bytes body) {
        String text() {
            byte[] bytes = body.toArray();
            // CSV for spreadsheets begins with a byte order mark.
            return new String(
                    bytes,
                    bytes.length > 0 && bytes[0] == (byte) 0xff ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        }
    }

    @BeforeAll
    void foundTheClub(@TempDir Path temporary) throws Exception {
        directory = temporary;
        club = Networks.withOneValidator(
                directory, "--profile private --unit EUR --decimals 2 --idle 1h --reward 0 --vote-reward 0");
        url = club.me().serveWallets();
        link = WalletLink.parse(club.me().run("wallet link").ok().out());
        operator = KindlingClient.connect(directory.resolve("me"));
        founder = Wallet.open(Path.of(club.founder()));
        keepBooks();
        phone = signIn(cleo.key(), Optional.empty());
    }

    private void keepBooks() throws Exception {
        for (Wallet member : List.of(anna, ben, cleo)) {
            String name = member.equals(anna) ? "Anna" : member.equals(ben) ? "Ben" : "Cleo";
            operator.send(member, new Payload.Join(invitation(name).credentialOf(member.publicKey())));
        }
        Patience.until("all have joined", () -> Stream.of(anna, ben, cleo).allMatch(this::isMember));
        send(founder, Payload.Configure.of(Setting.CREDIT_LIMIT, 5_000));
        foreign.add(send(
                founder,
                new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(ben.publicKey()), OptionalLong.of(987_654))));
        foreign.add(send(
                founder,
                Payload.Booking.to(anna.address(), Amount.of(7_654_321), Purpose.of(Purpose.Kind.DEPOSIT, "secret"))));
        foreign.add(send(ben, Payload.Booking.to(anna.address(), Amount.of(876_543), SECRET)));
        foreign.add(operator.pay(anna, operator.address(ben), 3, "secret").id());
        Amount share = Amount.of(300);
        shared.add(send(
                anna,
                new Payload.Booking(
                        List.of(new Payment(ben.address(), Amount.of(54_321)), new Payment(cleo.address(), share)),
                        SHARED,
                        Optional.empty(),
                        Optional.empty())));
        Payload.Ask split = new Payload.Ask(
                List.of(
                        new Payload.Ask.Share(ben.publicKey(), Amount.of(65_432)),
                        new Payload.Ask.Share(cleo.publicKey(), Amount.of(1_000))),
                SHARED,
                Schedule.ONCE,
                1);
        shared.add(send(anna, split));
        foreign.addAll(shared);
        List<Request> requests = split.requests(anna.address());
        foreign.add(send(ben, new Payload.Answer(requests.get(0), Payload.Answer.Action.ACCEPT)));
        own.add(send(cleo, new Payload.Answer(requests.get(1), Payload.Answer.Action.ACCEPT)));
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        Schedule monthly = Schedule.every(1, today.minusDays(1), today.plusYears(1), ZoneOffset.UTC);
        foreign.add(operator.books()
                .order(ben, operator.address(founder), 11, Purpose.of(Purpose.Kind.DUES, "secret"), monthly)
                .id());
        own.add(operator.pay(anna, operator.address(cleo), 99, "cake").id());
        operator.awaitFinal(last(own));
        Patience.until("Ben's dues are collected", () -> requestsOf(ben).get(0).paid() == 1);
        Hash collection = operator.peer().call(PeerRoutes.HISTORY.at(operator.address(ben))).lines().stream()
                .filter(line -> line.sent() == 11)
                .findFirst()
                .orElseThrow()
                .id();
        foreign.add(operator.awaitFinal(collection).id());
    }

    @Test
    void aStrangerReachesOnlyTheRoutesOfSessionsAndLetters() throws Exception {
        assertThat(reached(""))
                .containsExactlyInAnyOrder(
                        SessionRoutes.CHALLENGE, SessionRoutes.SIGN_IN, PeerRoutes.LETTERS, PeerRoutes.LETTERS_MEMBER);
    }

    @Test
    void aMemberReachesAllPublicRoutesButTheProofOfAStatement() throws Exception {
        assertThat(reached(signIn(ben.key(), Optional.empty()))).isEqualTo(publicWithout(PeerRoutes.STATEMENT_PROOF));
        assertThat(ask(PeerRoutes.STATEMENT_PROOF.at(), phone).text()).contains("administrators-only");
    }

    @Test
    void earlierReleasesGetOnlyWhatTheyCanDecode() throws Exception {
        assertThat(operator.network().versionOfRules()).isGreaterThan(RuleSet.SECOND_VERSION);
        assertThat(proof(PeerRoutes.PROOF.at(), phone)
                        .charter()
                        .orElseThrow()
                        .rules()
                        .firstRules()
                        .version())
                .as("the version in the charter")
                .isEqualTo(RuleSet.SECOND_VERSION);
        assertThat(proof(PeerRoutes.PROOF.at().with("transactions", hex(foreign)), phone)
                        .transactions())
                .extracting(proven -> PayloadKind.of(proven.body().payload()))
                .containsExactly(PayloadKind.TRANSFER);
        assertThat(proof(
                                PeerRoutes.PROOF
                                        .at()
                                        .with("transactions", hex(foreign))
                                        .with("with", "books"),
                                phone)
                        .transactions())
                .hasSameSizeAs(foreign);
        assertThatThrownBy(() -> PeerClient.of(url.text(), phone).stream(
                        PeerRoutes.FINAL_EVENTS.at().with("kind", "payment").with("after", 0)))
                .as("the stream of the Java library of e06d6fb")
                .hasMessageContaining("cannot prove the payment");
        try (Stream<String> events =
                stream(PeerRoutes.FINAL_EVENTS.at().with("after", 0).with("address", operator.address(cleo)), phone)) {
            assertThat(until(last(own), events.iterator()))
                    .doesNotContain(own.get(0).hex(), shared.get(0).hex());
        }
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    final class WhileDebtsArePrivate {
        private String early;
        private List<String> ofBen;
        private boolean isTreasuryShared;

        @BeforeAll
        void hideDebtsWhileStreamsAreOpen() throws Exception {
            try (Stream<String> all = stream(PeerRoutes.FINAL_EVENTS.at().with("with", "books"), phone);
                    Stream<String> bens =
                            stream(PeerRoutes.FINAL_EVENTS.at().with("address", operator.address(ben)), phone)) {
                send(founder, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));
                foreign.add(send(anna, Payload.Booking.to(ben.address(), Amount.of(7), SECRET)));
                own.add(send(anna, Payload.Transfer.to(cleo.address(), Amount.of(1))));
                operator.awaitFinal(last(own));
                early = until(last(own), all.iterator());
                ofBen = bens.limit(10).toList();
            }
        }

        @Test
        void anOpenStreamShowsNothingForeignFromThenOn() {
            assertNothingForeign(early);
        }

        @Test
        void aStreamThatHasLostItsAccessEnds() {
            assertThat(ofBen).hasSizeLessThan(10);
        }

        @Test
        void accountsTransactionsAndRequestsOfOthersAreHidden() throws Exception {
            String bens = operator.address(ben);
            String treasury = operator.address(founder);
            for (ApiRoute.Target<?, ?> refused : List.of(
                    PeerRoutes.ACCOUNT.at(bens),
                    PeerRoutes.HISTORY.at(bens),
                    PeerRoutes.MARKS.at().with("account", bens).with("marks", Hash.ZERO.hex()),
                    PeerRoutes.HISTORY.at(treasury),
                    PeerRoutes.HISTORY.at(text(EntryKind.REQUESTS.at())),
                    PeerRoutes.REQUESTS.at().with("account", bens),
                    PeerRoutes.SETTING
                            .at("credit-limit")
                            .with("member", ben.publicKey().hex()),
                    PeerRoutes.FINAL_EVENTS.at().with("address", bens))) {
                assertRefused(refused, phone);
            }
            assertThat(operator.peer().call(PeerRoutes.NONCE.at(bens, "1")).id())
                    .isIn(foreign);
            assertThat(ask(PeerRoutes.NONCE.at(bens, "1"), phone).text()).contains("unused-nonce");
            for (Hash id : foreign) {
                assertThat(ask(PeerRoutes.TRANSACTION.at(id.hex()), phone).status())
                        .as("transaction %s", id)
                        .isEqualTo(404);
            }
            for (RequestAnswer request : requestsOf(ben)) {
                assertThat(ask(PeerRoutes.REQUEST.at(request.id().hex()), phone).status())
                        .isEqualTo(404);
                assertThat(ask(
                                        PeerRoutes.REQUESTS
                                                .at()
                                                .with("before", request.id().hex()),
                                        phone)
                                .status())
                        .isEqualTo(404);
            }
        }

        @Test
        void aStatementIsOnlyOfTheOwnAccount() throws Exception {
            String bens = operator.address(ben);
            String treasury = operator.address(founder);
            for (ApiRoute<Void, ?> route :
                    List.of(PeerRoutes.STATEMENT, PeerRoutes.STATEMENT_CSV, PeerRoutes.STATEMENT_JOURNAL)) {
                assertRefused(route.at(), phone);
                assertRefused(route.at().with("account", bens), phone);
                assertRefused(route.at().with("account", treasury), phone);
                assertThat(read(route.at().with("account", operator.address(cleo)), phone))
                        .contains("dinner")
                        .containsPattern("300|3\\.00")
                        .doesNotContain(bens, "543.21", "654.32", "765.43");
            }
        }

        @Test
        void aMemberReadsItsOwnAccountAndTheTotals() throws Exception {
            String bens = operator.address(ben);
            String treasury = operator.address(founder);
            assertThat(read(PeerRoutes.NETWORK.at(), phone)).contains("club");
            assertThat(read(PeerRoutes.KEPT.at(), phone)).contains("[]");
            assertThat(read(PeerRoutes.CHARGES.at(cleo.publicKey().hex()), phone))
                    .contains("balance");
            assertRefused(PeerRoutes.CHARGES.at(ben.publicKey().hex()), phone);
            assertThat(read(PeerRoutes.HEAD.at(), phone)).contains("height");
            assertThat(read(PeerRoutes.WALLETS.at(), phone)).contains(url.text());
            assertThat(read(PeerRoutes.NOTARISATIONS.at(Hash.ZERO.hex()), phone))
                    .contains("[]");
            assertThat(read(PeerRoutes.BOOKS.at(), phone)).contains("owedToMembers", "\"restricted\":true");
            assertThat(read(PeerRoutes.SETTING.at("credit-limit"), phone)).contains("5000");
            assertThat(read(PeerRoutes.ACCOUNT.at(treasury), phone)).contains("balance");
            assertThat(read(PeerRoutes.ACCOUNT.at(operator.address(cleo)), phone))
                    .contains("\"debt\":600");
            assertThat(read(PeerRoutes.TRANSACTION.at(own.get(0).hex()), phone)).contains("dinner");
            assertThat(read(PeerRoutes.HISTORY.at(operator.address(cleo)), phone))
                    .contains("\"received\":300", "cake");
            assertThat(read(PeerRoutes.REQUESTS.at(), phone))
                    .contains("\"amount\":1000")
                    .doesNotContain(bens);
            assertThat(read(PeerRoutes.REQUEST.at(requestsOf(cleo).get(0).id().hex()), phone))
                    .contains("paid");
            assertThat(read(PeerRoutes.MEMBER.at(ben.publicKey().hex()), phone))
                    .doesNotContain("balance", "debt", "creditLimit", "freeBytes");
            assertThat(read(PeerRoutes.MEMBERS.at().with("with", "books"), phone))
                    .contains("Anna", "Ben")
                    .containsOnlyOnce("\"balance\"");
            assertThat(read(PeerRoutes.MEMBERS.at(), phone))
                    .as("for a wallet that proves all balances")
                    .doesNotContain(bens);
        }

        @Test
        void aStreamOfThePastShowsNothingForeign() throws Exception {
            try (Stream<String> events =
                    stream(PeerRoutes.FINAL_EVENTS.at().with("after", 0).with("with", "books"), phone)) {
                String all = until(last(own), events.iterator());
                assertNothingForeign(all);
                assertThat(all)
                        .contains(own.get(0).hex())
                        .doesNotContain(shared.get(0).hex(), shared.get(1).hex());
            }
        }

        @Test
        void aPaymentToSeveralShowsOnlyItsOwnPart() throws IOException {
            try (Stream<String> events =
                    stream(PeerRoutes.FINAL_EVENTS.at().with("after", 0).with("with", "movements"), phone)) {
                String all = until(last(own), events.iterator());
                assertNothingForeign(all);
                assertThat(all)
                        .contains(
                                shared.get(0).hex(),
                                "\"amount\":300",
                                "\"nonce\":0,\"fee\":0,\"expiry\":0,\"sizeBytes\":0")
                        .containsOnlyOnce("\"partial\":true")
                        .doesNotContain(shared.get(1).hex(), operator.address(ben));
            }
            assertThat(read(PeerRoutes.HISTORY.at(operator.address(cleo)), phone))
                    .doesNotContain(operator.address(ben));
            assertThat(ask(
                                    PeerRoutes.FINAL_EVENTS
                                            .at()
                                            .with("after", 0)
                                            .with("with", "books")
                                            .with("kind", "payment"),
                                    phone)
                            .text())
                    .as("the stream of the JavaScript library of a34d8bc")
                    .contains("unprovable-payment");

            VerifiedClient client = VerifiedClient.connect(link, cleo);
            FinalWatch watch =
                    FinalWatch.ofMovements(List.of(), Set.of(FinalEvent.Kind.PAYMENT), Optional.of(Cursor.endOf(0)));
            List<Hash> seen = new ArrayList<>();
            Predicate<VerifiedClient.Final> handler =
                    proven -> seen.add(proven.body().id()) && !seen.contains(last(own));
            assertThatThrownBy(() -> client.watch(watch, handler)).isInstanceOf(UnprovablePaymentException.class);
            client.watch(
                    watch,
                    handler,
                    part -> seen.add(part.transaction().orElseThrow().id()));
            assertThat(seen)
                    .isEqualTo(Stream.concat(Stream.of(shared.get(0)), own.stream())
                            .toList());
        }

        @Test
        void proofsShowNothingForeign() throws Exception {
            List<Hash> all = Stream.concat(foreign.stream(), own.stream()).toList();
            assertThat(proof(
                                    PeerRoutes.PROOF
                                            .at()
                                            .with("transactions", hex(all))
                                            .with("with", "books"),
                                    phone)
                            .transactions())
                    .extracting(proven -> proven.body().id())
                    .isEqualTo(own);
            for (Address address : List.of(
                    ben.address(),
                    EntryKind.DEBT.at(ben.address(), 0),
                    EntryKind.LIMIT.at(ben.publicKey()),
                    EntryKind.USAGE.at(ben.publicKey()),
                    EntryKind.REQUEST.at(ben.address(), requestsOf(ben).get(0).id()),
                    EntryKind.SECRET.at(1),
                    EntryKind.DEBT.at(cleo.address(), 1),
                    EntryKind.MEMBER.at(Wallet.generate().publicKey()))) {
                assertRefused(PeerRoutes.PROOF.at().with("accounts", text(address)), phone);
            }
            Hash naming = operator.peer().call(PeerRoutes.MEMBERS.at()).members().stream()
                    .filter(member -> member.key().equals(ben.publicKey()))
                    .findFirst()
                    .orElseThrow()
                    .provenance()
                    .namedIn()
                    .orElseThrow();
            String entries =
                    text(EntryKind.MEMBER.at(ben.publicKey())) + "," + text(EntryKind.RENAMED.at(ben.publicKey()));
            assertThat(proof(PeerRoutes.PROOF.at().with("accounts", entries).with("transactions", naming.hex()), phone)
                            .transactions())
                    .as("the proof of Ben's name")
                    .hasSize(1);
        }

        @Test
        void submissionsTellNothingForeign() throws Exception {
            PeerClient peer = PeerClient.ofWalletListener(url.text(), phone);
            Request bens = requestsOf(ben).get(0).terms();
            for (Transaction probe : List.of(
                    signed(ben, Payload.Transfer.to(cleo.address(), Amount.of(1))),
                    signed(cleo, new Payload.Answer(bens, Payload.Answer.Action.STOP)))) {
                Patience.until("the submission is refused", () -> {
                    try {
                        peer.submit(probe);
                        throw new AssertionError("accepted: " + probe);
                    } catch (ProblemException refused) {
                        return refused.code().equals("foreign-transaction");
                    }
                });
            }
            SubmitRequest foreign = SubmitRequest.of(signed(ben, Payload.Transfer.to(cleo.address(), Amount.of(1))));
            assertThat(peer.call(PeerRoutes.SUBMIT_NEXT.at(), new SubmitAllRequest(List.of(foreign)))
                            .results())
                    .singleElement()
                    .matches(result -> result instanceof SubmitResult.Refused refused
                            && refused.problem().code().equals("foreign-transaction"));
        }

        @Test
        void filesShowNothingForeign() throws Exception {
            SharedFiles files = operator.files();
            FileSigner annas = operator.fileSigner(anna);
            List<FileAnswer> hidden = List.of(
                    attach(annas, "secret payment", foreign.get(2)),
                    attach(annas, "secret split", shared.get(1)),
                    attach(annas, "secret request", requestsOf(ben).get(1).id()),
                    attach(annas, "secret of nothing", Hash.ZERO));
            FileAnswer removed =
                    files.add(annas, written("secret draft")).files().get(0);
            files.remove(annas, List.of(removed.id()));
            List<FileAnswer> shown = List.of(
                    files.add(annas, written("minutes")).files().get(0),
                    attach(annas, "cake bill", last(own)),
                    attach(annas, "dinner bill", requestsOf(cleo).get(0).id()));
            operator.awaitFinal(shown.get(2).transaction());

            assertThat(read(PeerRoutes.FILES.at().with("state", "all"), phone))
                    .contains("minutes", "cake bill", "dinner bill");
            assertThat(read(PeerRoutes.FILES.at().with("attachedTo", hex(foreign)), phone))
                    .contains("\"files\":[]");
            assertThat(read(PeerRoutes.FILES.at().with("count", 3), phone))
                    .as("a hint of further files")
                    .doesNotContain("next");
            for (FileAnswer file :
                    Stream.concat(hidden.stream(), Stream.of(removed)).toList()) {
                for (ApiRoute<?, ?> route : List.of(PeerRoutes.FILE, PeerRoutes.FILE_CONTENT, PeerRoutes.FILE_UPLOAD)) {
                    assertThat(ask(route.at(file.id().hex()), phone).text())
                            .as("%s of %s", route, file.name())
                            .contains("unknown-file");
                }
            }
            assertRefused(
                    PeerRoutes.FILE_SPACE.at().with("owner", anna.publicKey().hex()), phone);
            assertThat(read(PeerRoutes.FILE_SPACE.at(), phone)).doesNotContain("usedBytes");
            assertThat(proof(
                                    PeerRoutes.PROOF
                                            .at()
                                            .with(
                                                    "transactions",
                                                    hex(hidden.stream()
                                                            .map(FileAnswer::transaction)
                                                            .toList())),
                                    phone)
                            .transactions())
                    .isEmpty();
            assertThat(ask(PeerRoutes.FILE_CONTENT.at(removed.id().hex()), signIn(anna.key(), Optional.empty()))
                            .text())
                    .as("for its owner")
                    .isEqualTo("secret draft");

            VerifiedClient client = VerifiedClient.connect(link, cleo);
            List<FileAnswer> listed = client.files().list(FileQuery.ALL);
            assertThat(listed)
                    .extracting(FileAnswer::id)
                    .isEqualTo(shown.stream().map(FileAnswer::id).toList());
            assertThat(client.files().get(listed, directory.resolve("cleo"), SharedFiles.Existing.KEEP))
                    .allSatisfy(saved ->
                            assertThat(saved.path()).hasContent(saved.file().name()));
            assertThat(client.files()
                            .attach(client.fileSigner(), written("my photo"), last(own))
                            .uploadedBytes())
                    .isEqualTo("my photo".length());
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void listingAReceiptGivesAccessOnlyWithItsBytes() throws Exception {
            FileEntry receipt =
                    attach(operator.fileSigner(anna), "doctor", foreign.get(2)).entry();
            String copy = listByCleo(receipt);
            PeerClient cleos = PeerClient.ofWalletListener(url.text(), signIn(cleo.key(), Optional.empty()));

            assertThat(ask(PeerRoutes.FILE_UPLOAD.at(copy).with("offset", 6), phone)
                            .text())
                    .contains("\"received\":0");
            assertThatThrownBy(() -> cleos.upload(PeerRoutes.FILE_UPLOAD.at(copy), new byte[6], Duration.ofMinutes(1)))
                    .hasMessageContaining("not the bytes");
            assertThat(ask(PeerRoutes.FILE_CONTENT.at(copy), phone).text()).contains("content-unproven");

            operator.files().add(operator.fileSigner(cleo), written("doctor"));
            assertThat(read(PeerRoutes.FILE_CONTENT.at(copy), phone)).isEqualTo("doctor");
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void listingAReceiptBeforeItsOwnerGetsNoBytes() throws Exception {
            listByCleo(new FileHasher()
                    .add("lawyer".getBytes(StandardCharsets.UTF_8), 0, 6)
                    .finish("trap"));

            assertThatThrownBy(() -> attach(operator.fileSigner(anna), "lawyer", foreign.get(2)))
                    .hasMessageContaining("could read your receipt");
            assertThat(attach(operator.fileSigner(anna), "lawyer, anew", foreign.get(2))
                            .name())
                    .isEqualTo("lawyer, anew");
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void theHashesOfAnErasedDocumentOpenNoReceipt() throws Exception {
            FileAnswer mistake = operator.files()
                    .add(operator.fileSigner(anna), written("dentist"))
                    .files()
                    .get(0);
            erase(mistake.id());
            FileAnswer receipt = attach(operator.fileSigner(anna), "dentist", foreign.get(2));

            assertThat(content(listByCleo(mistake.entry()), cleo)).contains("content-unproven");
            assertThat(content(receipt.id().hex(), anna)).isEqualTo("dentist");
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void anErasedListingBlocksNoReceiptAndGivesNoAccessWhenListedAnew() throws Exception {
            FileEntry half = new FileHasher()
                    .add("invoice".getBytes(StandardCharsets.UTF_8), 0, 7)
                    .finish("half");
            erase(Hash.fromHex(listByCleo(half)));
            FileAnswer receipt = attach(operator.fileSigner(anna), "invoice", foreign.get(2));

            assertThat(content(listByCleo(half), cleo)).contains("content-unproven");
            assertThat(content(receipt.id().hex(), anna)).isEqualTo("invoice");
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void aCopyFromWhileDebtsWerePublicStaysReadable() throws Exception {
            send(founder, Payload.Configure.of(Setting.PRIVATE_DEBTS, 0));
            String copy = listByCleo(
                    attach(operator.fileSigner(anna), "taxi", foreign.get(2)).entry());
            assertThat(content(copy, cleo)).isEqualTo("taxi");
            send(founder, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));

            assertThat(content(copy, cleo)).isEqualTo("taxi");
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void ownDuesTellNoAddressOfOthers() throws Exception {
            for (String name : List.of("Eve", "Finn")) {
                Wallet payer = Wallet.generate();
                send(payer, new Payload.Join(invitation(name).credentialOf(payer.publicKey())));
            }
            LocalDate first = LocalDate.now(ZoneOffset.UTC).plusMonths(2);
            for (int run = 0; run < 2; run++) {
                club.me()
                        .run(
                                "dues set %s 3 Eve Finn --every month --first %s --last %s --category Boat --wait final",
                                club.founder(), first, first.plusMonths(2))
                        .ok();
            }

            assertThat(requestsOf(founder).stream()
                            .map(BooksView::terms)
                            .filter(terms -> terms.purpose().category().equals("Boat"))
                            .map(Request::serial))
                    .hasSize(2)
                    .doesNotHaveDuplicates()
                    .doesNotContain(0L);
            String key = text(EntryKind.BLINDING.at(0));
            assertRefused(PeerRoutes.ACCOUNT.at(key), phone);
            assertRefused(PeerRoutes.PROOF.at().with("accounts", key), phone);
        }

        private void erase(Hash file) throws IOException {
            send(founder, new FileRecord.Change(FileRecord.Change.Kind.ERASE, List.of(file)).inscription());
        }

        private String content(String file, Wallet reader) throws IOException {
            return ask(PeerRoutes.FILE_CONTENT.at(file), signIn(reader.key(), Optional.empty()))
                    .text();
        }

        private String listByCleo(FileEntry entry) throws IOException {
            FileRecord.Add add = new FileRecord.Add(List.of(entry), Optional.empty());
            send(cleo, add.inscription());
            return add.id(cleo.publicKey(), entry).hex();
        }

        private FileAnswer attach(FileSigner signer, String name, Hash id) throws IOException {
            return operator.files().attach(signer, written(name), id).files().get(0);
        }

        /** A file that contains its name. */
        private List<LocalFile> written(String name) throws IOException {
            return LocalFile.all(Files.writeString(directory.resolve(name), name));
        }

        @Test
        void pledgesShowNothingForeign() throws Exception {
            Tab atBen = openTabAt(ben);
            Tab atCleo = openTabAt(cleo);
            String bens = operator.address(ben);

            assertThat(read(PeerRoutes.TABS.at(), phone))
                    .contains(atCleo.id().hex())
                    .doesNotContain(atBen.id().hex());
            assertThat(ask(PeerRoutes.TAB.at(atBen.id().hex()), phone).status()).isEqualTo(404);
            assertRefused(PeerRoutes.TABS.at().with("account", bens), phone);
            for (Tab tab : List.of(atBen, atCleo)) {
                String collector = text(Address.of(tab.pledge().collector().publicKey()));
                String entries = text(StoredTabs.entry(tab.pledge())) + "," + collector;
                int status = tab.equals(atCleo) ? 200 : 403;
                assertThat(ask(PeerRoutes.ACCOUNT.at(collector), phone).status())
                        .isEqualTo(status);
                assertThat(ask(PeerRoutes.PROOF.at().with("accounts", entries), phone)
                                .status())
                        .isEqualTo(status);
                assertThat(ask(
                                        PeerRoutes.PROOF
                                                .at()
                                                .with("accounts", entries)
                                                .with(
                                                        "tabs",
                                                        Bytes.wrap(tab.encoded())
                                                                .hex()),
                                        phone)
                                .status())
                        .as("with its terms")
                        .isEqualTo(status);
            }
            assertThat(ask(PeerRoutes.PROOF.at().with("tabs", "00"), phone).status())
                    .isEqualTo(400);
            assertThat(read(PeerRoutes.PARTNERS.at(), phone)).contains("[]");
            assertThat(ask(PeerRoutes.PARTNER.at("rowing"), phone).status()).isEqualTo(404);
            assertThat(ask(PeerRoutes.PARTNER_MEMBER.at("rowing").with("called", "Ben"), phone)
                            .status())
                    .isEqualTo(404);
            assertRefused(PeerRoutes.PARTNER_PAYMENTS.at("rowing").with("account", bens), phone);
            assertRefused(PeerRoutes.CHILD_ACCOUNTS.at("camp").with("owner", bens), phone);
            assertThat(ask(PeerRoutes.LETTERS_MEMBER.at().with("called", "Ben"), phone)
                            .status())
                    .isEqualTo(403);
            assertThat(ask(PeerRoutes.LETTERS.at(), phone).status()).isEqualTo(400);
            assertThat(ask(PeerRoutes.EXIT_CHOICE.at(), phone).status()).isEqualTo(400);
        }

        private Tab openTabAt(Wallet payee) throws IOException {
            long endMillis = System.currentTimeMillis() + Tab.NOTICE_MILLIS;
            Tab tab = new Tab(
                    anna.publicKey(), payee.address(), anna.publicKey(), Amount.of(5), endMillis, Tab.NOTICE_MILLIS, 1);
            send(anna, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
            return tab;
        }

        @Test
        void aMemberReachesNoRouteThatIsAboutAllAccounts() throws Exception {
            assertThat(reached(signIn(anna.key(), Optional.empty())))
                    .isEqualTo(publicWithout(
                            PeerRoutes.FORECAST,
                            PeerRoutes.STATEMENT,
                            PeerRoutes.STATEMENT_CSV,
                            PeerRoutes.STATEMENT_JOURNAL,
                            PeerRoutes.STATEMENT_PROOF));
            assertRefused(PeerRoutes.STATEMENT_PROOF.at(), phone);
            assertRefused(PeerRoutes.FORECAST.at(ben.publicKey().hex()), phone);
        }

        @Test
        void anAdministratorReachesAllPublicRoutesAndNoOthers() throws Exception {
            assertThat(reached(signIn(founder.key(), Optional.empty()))).isEqualTo(PUBLIC);
        }

        @Test
        @Order(Order.DEFAULT + 1)
        void theJavaClientVerifiesItsOwnBooks() throws Exception {
            VerifiedClient client = VerifiedClient.connect(link, cleo);
            assertThat(client.administrators()).contains(founder.publicKey()).doesNotContain(cleo.publicKey());
            assertThat(client.books().balance(cleo.address())).isEqualTo(-600);
            assertThat(client.books().creditLimit(cleo.publicKey())).isEqualTo(5_000);
            assertThat(client.books().creditLimit(founder.publicKey()))
                    .as("of the treasury")
                    .isZero();
            assertThat(client.books().requests(cleo.address()))
                    .extracting(
                            claim -> claim.terms().amount().units(),
                            claim -> claim.progress().stage())
                    .containsExactly(tuple(1_000L, Progress.Stage.PAID));
            assertThatThrownBy(() -> client.books().balance(ben.address())).hasMessageContaining("ask the treasurer");
            own.add(client.send(Payload.Transfer.to(ben.address(), Amount.of(1))));
        }

        @Test
        void anInvitationReadsNoMoreAndWithFewKeys() throws Exception {
            Invitation invitation = invitation("Dora");
            List<Integer> answers = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                Wallet guest = Wallet.generate();
                String token = signIn(guest.key(), Optional.of(invitation));
                assertRefused(PeerRoutes.HISTORY.at(operator.address(ben)), token);
                assertThat(ask(PeerRoutes.FILES.at(), token).text()).contains("not-a-member");
                answers.add(ask(PeerRoutes.PROOF.at().with("accounts", operator.address(guest)), token)
                        .status());
            }
            assertThat(answers).containsExactly(200, 200, 200, 200, 200, 403);
        }

        @Test
        void anAdministratorReadsAll() throws Exception {
            ApiRoute.Target<?, ?> history = PeerRoutes.HISTORY.at(operator.address(ben));
            assertThat(ask(history, signIn(founder.key(), Optional.empty())).text())
                    .as("for an administrator")
                    .contains("secret");
            assertThat(ask(PeerRoutes.STATEMENT_PROOF.at(), signIn(founder.key(), Optional.empty()))
                            .text())
                    .startsWith("kindling statement proof");
        }

        @Test
        @Order(Order.DEFAULT + 2)
        void aSignerOfTheTreasuryReadsAll() throws Exception {
            shareTheTreasury();

            assertThat(ask(PeerRoutes.HISTORY.at(operator.address(ben)), phone).text())
                    .contains("secret");
        }

        private void shareTheTreasury() {
            if (!isTreasuryShared) {
                club.me()
                        .run(
                                "wallet set-keys %s --signer %s --signer %s --needed 1 --wait final",
                                club.founder(),
                                cleo.publicKey().hex(),
                                bensPhone.publicKey().hex())
                        .ok();
                isTreasuryShared = true;
            }
        }

        @Test
        @Order(Order.DEFAULT + 3)
        void aRemovalNamesTheKeyThatStays() throws Exception {
            shareTheTreasury();
            send(ben, new PayloadV2.SetKeys(new AccountKeys(Signers.of(bensPhone.publicKey()), 0)));
            String bar = "member revoke " + bensPhone.publicKey().hex() + " --force";

            assertThat(club.me()
                            .admin("member revoke Ben --force --wait final")
                            .ok()
                            .err())
                    .contains("also signs for the treasury", bar);

            String barred = signIn(bensPhone.key(), Optional.empty());
            club.me().admin(bar + " --wait final").ok();
            Patience.until(
                    "the key is barred", () -> ask(PeerRoutes.HEAD.at(), barred).status() == 401);
            assertThatThrownBy(() -> operator.pay(bensPhone.signingFor(founder.address()), operator.address(ben), 1))
                    .hasMessageContaining(Fault.SIGNER_REMOVED.text());
            VerifiedBooks books = VerifiedClient.connect(link, cleo).books();
            assertThat(books.creditLimit(ben.publicKey())).isZero();
            assertThat(books.requests(ben.address()))
                    .extracting(claim -> claim.progress().stage())
                    .containsExactly(Progress.Stage.STOPPED, Progress.Stage.PAID);
        }
    }

    // ------------------------------------------------------------------ the club

    /** Returns once it is in a block. */
    private Hash send(Wallet wallet, Payload payload) throws IOException {
        Hash id = operator.send(wallet, payload).id();
        Patience.until(
                "it is in a block",
                () -> operator.transaction(id).orElseThrow().inclusion().isPresent());
        return id;
    }

    private Transaction signed(Wallet wallet, Payload payload) throws IOException {
        return SigningTerms.STANDARD.sign(
                SigningTerms.STANDARD.next(operator.peer(), operator.network(), wallet), payload);
    }

    private boolean isMember(Wallet wallet) {
        return club.me()
                .inJvm()
                .node()
                .ask(view -> view.memberKey(wallet.publicKey()).role().isPresent())
                .await();
    }

    private Invitation invitation(String name) throws MalformedException {
        return WalletLink.parse(
                        club.me().admin("invite create --phone --name %s", name).text())
                .invitation()
                .orElseThrow();
    }

    private List<RequestAnswer> requestsOf(Wallet wallet) throws IOException {
        return operator.books().requests(Optional.of(operator.address(wallet)), false);
    }

    private String text(Address address) {
        return address.text(club.spec().addressPrefix());
    }

    private static String hex(List<Hash> ids) {
        return ids.stream().map(Hash::hex).collect(Collectors.joining(","));
    }

    private static Hash last(List<Hash> ids) {
        return ids.get(ids.size() - 1);
    }

    // ------------------------------------------------------------------ the public listener

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private String signIn(KeyPair key, Optional<Invitation> invitation) throws IOException {
        PeerClient peer = PeerClient.of(url.text());
        String challenge = peer.call(SessionRoutes.CHALLENGE.at()).challenge();
        Signature signature = key.sign(new SignIn(link.fingerprint(), url, challenge, key.publicKey()).digest());
        Optional<String> credential = invitation.map(given ->
                Base64.getEncoder().encodeToString(MembershipCodec.encode(given.credentialOf(key.publicKey()))));
        return peer.call(
                        SessionRoutes.SIGN_IN.at(),
                        new SessionRequest(
                                url.text(),
                                challenge,
                                key.publicKey(),
                                key.publicKey(),
                                signature.bytes().hex(),
                                credential))
                .token();
    }

    /** The routes that do not refuse this reader as such. Their parameters are invalid, so nothing is changed. */
    private Set<ApiRoute<?, ?>> reached(String token) throws Exception {
        Set<ApiRoute<?, ?>> reached = new HashSet<>();
        for (Class<?> routes : List.of(PeerRoutes.class, SessionRoutes.class)) {
            for (Field field : routes.getFields()) {
                ApiRoute<?, ?> route = (ApiRoute<?, ?>) field.get(null);
                String uri = route.path().replaceAll("[{]\\w+[}]", "x") + "?after=x";
                Reply reply = ask(new ApiRoute.Target<>(route, uri), token);
                boolean isRefused = reply.status() == 401
                        || (reply.status() >= 400
                                && Stream.of("\"unknown-path\"", "\"private-debts\"", "\"administrators-only\"")
                                        .anyMatch(reply.text()::contains));
                // The wallet has the path of the operator's page.
                if (!isRefused && !route.equals(PeerRoutes.PAGE)) {
                    reached.add(route);
                }
            }
        }
        return reached;
    }

    private static Set<ApiRoute<?, ?>> publicWithout(ApiRoute<?, ?>... closed) {
        return PUBLIC.stream().filter(route -> !List.of(closed).contains(route)).collect(Collectors.toSet());
    }

    private HttpRequest request(ApiRoute.Target<?, ?> target, String token) {
        return HttpRequest.newBuilder(URI.create(url.text() + target.uri()))
                .method(target.route().method().name(), HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Bearer " + token)
                .header("User-Agent", "Mozilla/5.0")
                .build();
    }

    private Reply ask(ApiRoute.Target<?, ?> target, String token) throws IOException {
        AtomicReference<Reply> reply = new AtomicReference<>();
        Patience.until("the peer answers " + target.uri(), () -> {
            HttpResponse<byte[]> response = http.sendAsync(
                            request(target, token), HttpResponse.BodyHandlers.ofByteArray())
                    .join();
            reply.set(new Reply(response.statusCode(), Bytes.wrap(response.body())));
            return response.statusCode() != 429 && response.statusCode() != 503;
        });
        return reply.get();
    }

    private String read(ApiRoute.Target<?, ?> target, String token) throws IOException {
        Reply reply = ask(target, token);
        assertThat(reply.status()).as("%s: %s", target.uri(), reply.text()).isEqualTo(200);
        assertNothingForeign(reply.text());
        return reply.text();
    }

    private LedgerProof proof(ApiRoute.Target<?, ?> target, String token) throws Exception {
        Reply reply = ask(target, token);
        assertThat(reply.status()).as("%s: %s", target.uri(), reply.text()).isEqualTo(200);
        return ProofCodec.decode(reply.body().toArray());
    }

    private Stream<String> stream(ApiRoute.Target<?, ?> target, String token) throws IOException {
        AtomicReference<Stream<String>> lines = new AtomicReference<>();
        Patience.until("the stream is open", () -> {
            HttpResponse<Stream<String>> response = http.sendAsync(
                            request(target, token), HttpResponse.BodyHandlers.ofLines())
                    .join();
            lines.set(response.body());
            return response.statusCode() == 200;
        });
        return lines.get();
    }

    /** The text of a stream up to this transaction. */
    private static String until(Hash id, Iterator<String> lines) throws IOException {
        StringBuilder text = new StringBuilder();
        Patience.until("the stream has " + id, () -> {
            for (String line = lines.next(); !line.equals(":"); line = lines.next()) {
                if (text.append(line).indexOf(id.hex()) >= 0) {
                    return true;
                }
            }
            return false;
        });
        return text.toString();
    }

    private void assertRefused(ApiRoute.Target<?, ?> target, String token) throws IOException {
        Reply reply = ask(target, token);
        assertThat(reply.status()).as(target.uri()).isEqualTo(403);
        assertThat(reply.text()).as(target.uri()).contains("private-debts");
    }

    private void assertNothingForeign(String text) {
        assertThat(text)
                .doesNotContain("secret")
                .doesNotContainPattern("\":(987654|7654321|876543|54321|65432)\\b")
                .doesNotContain(foreign.stream()
                        .filter(id -> !shared.contains(id))
                        .map(Hash::hex)
                        .toList());
    }
}
