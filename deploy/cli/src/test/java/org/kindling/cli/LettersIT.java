package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.internal.LetterPart;
import org.kindling.client.partner.Partners;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.club.partners.PartnerPost;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The peers of two clubs carry payments between their ledgers by themselves. Unit tests have the decisions. */
final class LettersIT {
    private static final long LIMIT = 10_000;
    private static final Duration NOTICE = Duration.ofDays(1);
    private static final PledgeAct.Contact NOWHERE = new PledgeAct.Contact(List.of());

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Hash password = Partners.newPassword();

    @TempDir
    private Path directory;

    /** A club with one validator, which serves wallets. */
    private final class Club implements AutoCloseable {
        private final String name;
        private final TestNetwork network;
        private final Wallet treasury;
        private KindlingClient client;

        Club(String name) throws IOException {
            this.name = name;
            network = TestNetwork.found(
                    Files.createDirectory(directory.resolve(name)),
                    name,
                    "--profile private --slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2");
            treasury = Wallet.open(Path.of(network.founder()));
            network.speedUpServices(4);
            network.me().servingWalletsAt("127.0.0.1");
            client = start();
            network.me()
                    .await(
                            "a block is final",
                            status -> status.at("/finality/final/height").asLong() > 0);
        }

        private KindlingClient start() throws IOException {
            return KindlingClient.connect(network.startFounder().directory());
        }

        void restart() throws IOException {
            client = start();
        }

        Partners partners() throws IOException {
            return client.partners();
        }

        PartnerAnswer other() throws IOException {
            return partners().list().get(0);
        }

        PledgeAct.Contact contact() {
            return new PledgeAct.Contact(List.of(new WalletUrl(network.me().url())));
        }

        Hash send(Wallet wallet, Payload payload) throws IOException {
            return client.awaitFinal(client.send(wallet, payload).id()).id();
        }

        /** It is final with the next transaction. */
        Wallet admit(String called, Wallet member) throws Exception {
            Invitation invitation = WalletLink.parse(network.me()
                            .admin("invite create --phone --name %s", called)
                            .text())
                    .invitation()
                    .orElseThrow();
            client.send(member, new Payload.Join(invitation.credentialOf(member.publicKey())));
            return member;
        }

        Hash pay(Wallet payer, String to, long units) throws IOException {
            return send(payer, partners().pay(payer.address(), to, units, "regatta"));
        }

        void await(PartnerAnswer.State state) throws IOException {
            Patience.until(name + " is " + state, () -> other().state() == state);
        }

        void awaitBalance(Wallet wallet, long units) throws IOException {
            Patience.until("an account of " + name + " has " + units, () -> client.balance(wallet) == units);
        }

        @Override
        public void close() {
            network.close();
        }
    }

    private void add(Club own, Club other, PledgeAct.Contact contact) throws IOException {
        own.send(
                own.treasury,
                own.partners().add(other.name, other.partners().introduce(LIMIT, NOTICE, password, contact)));
    }

    @Test
    void partnersPayEachOtherAlthoughOnlyOneCanBeReachedAndEndInOrder() throws Exception {
        try (Club chess = new Club("chess");
                Club rowing = new Club("rowing")) {
            Wallet anna = chess.admit("Anna", Wallet.generate());
            Wallet ben = rowing.admit("Bén", Wallet.generate());
            long before = chess.client.balance(chess.treasury);
            add(chess, rowing, rowing.contact());
            Patience.until("chess is refused", () -> chess.other().problem().isPresent());
            assertThat(chess.other().problem().orElseThrow()).contains("has to accept");
            add(rowing, chess, NOWHERE);
            chess.await(PartnerAnswer.State.OPEN);
            rowing.await(PartnerAnswer.State.OPEN);

            Hash out = chess.pay(chess.treasury, "ben@rowing", 700);
            rowing.awaitBalance(ben, 700);
            rowing.pay(ben, chess.client.address(anna) + "@chess", 200);
            chess.awaitBalance(anna, 200);

            chess.partners().awaitArrival("rowing", out, Duration.ofMinutes(1));
            assertThat(chess.other().owed()).isEqualTo(500);
            assertThat(chess.other().problem()).isEmpty();
            assertThat(rowing.other().lastContact()).isPresent();
            assertThatThrownBy(() -> chess.partners().payee("Cleo@rowing"))
                    .hasMessageContaining("no member of 'rowing'");
            assertThatThrownBy(() -> rowing.partners().payee("Anna@chess")).hasMessageContaining("knows no URL");
            for (Club club : List.of(chess, rowing)) {
                club.network
                        .me()
                        .await(
                                "it rests",
                                status -> status.at("/rules/restsUntil").isTextual());
            }
            strangersGetNoLetter(chess, rowing);
            theBooksNameTabsAndForeignAccounts(rowing, ben);

            assertThat(lookUpBen(rowing)).isEqualTo(200);
            chess.send(chess.treasury, chess.partners().end("rowing"));
            chess.await(PartnerAnswer.State.ENDED);
            rowing.await(PartnerAnswer.State.ENDED);
            assertThat(lookUpBen(rowing)).isEqualTo(403);
            assertThat(chess.client.balance(chess.treasury)).isEqualTo(before - 200);
            chess.send(chess.treasury, chess.partners().bankTransfer("rowing", /* isReceived= */ false, 500));
            assertThat(chess.other().owed()).isZero();
        }
    }

    private void theBooksNameTabsAndForeignAccounts(Club club, Wallet ben) throws Exception {
        Wallet bar = club.admit("Bar", Wallet.generate());
        long endMillis = System.currentTimeMillis() + NOTICE.toMillis();
        Tab tab = new Tab(
                ben.publicKey(), bar.address(), ben.publicKey(), Amount.of(40), endMillis, NOTICE.toMillis(), 1);
        club.send(ben, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
        PeerClient peer = club.client.peer();
        List<HistoryAnswer.Line> lines =
                peer.call(PeerRoutes.HISTORY.at(club.client.address(ben))).lines();
        HistoryAnswer.Line arrival =
                lines.stream().filter(line -> line.received() > 0).findFirst().orElseThrow();
        TestPeer me = club.network.me();

        assertThat(arrival.reference()).contains("regatta");
        assertThat(me.run("tx %s", arrival.id().hex()).ok().out())
                .contains("enters a final state of 'chess'", "7.00 EUR to", "(Bén), from treasury@chess: regatta");
        assertThat(peer.call(PeerRoutes.TABS.at()).tabs())
                .extracting(TabAnswer::id)
                .containsExactly(tab.id());
        assertThat(peer.call(PeerRoutes.BOOKS.at()).treasury().orElseThrow().owedToMembers())
                .isEqualTo(500);
        assertThat(peer.call(PeerRoutes.STATEMENT.at()).closing()).isEqualTo(500);
        me.run("statement --since 2020-01-01 --file ~/all.journal --with-proof").ok();
        assertThat(Files.readString(club.network.directory().resolve("all.journal")))
                .contains(
                        "from treasury@chess to Bén",
                        "ledgers:chess  7.00 EUR",
                        "ledgers:chess  0.00 EUR = 5.00 EUR",
                        "members:Tab of Bén at Bar  -0.40 EUR");
        club.network
                .run(
                        "verify ~/all.journal.proof ~/all.journal --fingerprint %s",
                        club.partners().charter().fingerprint().hex())
                .ok();
    }

    private int lookUpBen(Club club) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(club.network.me().url() + "/v1/letters/member?called=B%C3%A9n"))
                .header("Authorization", "Bearer " + password.hex())
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private void strangersGetNoLetter(Club from, Club to) throws Exception {
        Letter letter = letterOf(from);
        Letter guessed = new Letter(letter.pledge(), Hash.ZERO, letter.wish(), letter.evidence(), List.of(), List.of());
        byte[] large = new byte[200_000];

        assertThat(post(to, letter.encoded(), Hash.ZERO).statusCode()).isEqualTo(200);
        assertThat(Letter.decode(to.client.peer().call(PeerRoutes.LETTERS.at(), letter.encoded()))
                        .status())
                .isPresent();
        assertThat(post(to, guessed.encoded(), password).statusCode()).isEqualTo(403);
        assertThat(post(to, new byte[] {1, 2, 3}, password).statusCode()).isEqualTo(400);
        assertThat(post(to, large, Hash.ZERO).statusCode()).isEqualTo(403);
        assertThat(post(to, large, password).statusCode()).isEqualTo(400);
        assertThat(http.send(
                                HttpRequest.newBuilder(
                                                URI.create(to.network.me().url() + "/v1/letters/member?called=Ben"))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(403);
    }

    private static Letter letterOf(Club club) throws Exception {
        return Letter.decode(club.client
                .peer()
                .call(PeerRoutes.PARTNER_LETTER.at(club.other().name())));
    }

    private HttpResponse<byte[]> post(Club to, byte[] body, Hash bearer) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(to.network.me().url() + PeerRoutes.LETTERS.path()))
                        .header("Authorization", "Bearer " + bearer.hex())
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    @Test
    @Tag("processes")
    void aPaymentArrivesOnceAfterRestartsAndAmongFalseLetters() throws Exception {
        try (Club chess = new Club("chess");
                Club rowing = new Club("rowing")) {
            Wallet ben = rowing.admit("Ben", Wallet.generate());
            String to = rowing.client.address(ben) + "@rowing";
            WalletUrl dead = new WalletUrl("http://127.0.0.1:" + FreePort.take());
            add(
                    chess,
                    rowing,
                    new PledgeAct.Contact(List.of(dead, rowing.contact().urls().get(0))));
            add(rowing, chess, NOWHERE);
            chess.await(PartnerAnswer.State.OPEN);
            Letter stale = letterOf(chess);

            rowing.network.me().kill();
            Hash payment = chess.pay(chess.treasury, to, 300);
            Patience.until("chess misses rowing", () -> chess.other().problem().isPresent());
            assertThat(chess.other().problem().orElseThrow()).contains("cannot be reached", "ask that club");
            assertThat(chess.other().underWay()).isEqualTo(300);
            assertThat(chess.network.me().run("status").ok().out()).contains("payments to 'rowing' are not known");
            assertThat(chess.network.me().run("doctor").out()).contains("ask that club");
            Letter good = letterOf(chess);
            chess.network.me().kill();
            rowing.restart();
            for (Letter letter : List.of(inflated(good), stale, good, inflated(good), stale)) {
                assertThat(post(rowing, letter.encoded(), password).statusCode())
                        .isEqualTo(200);
            }
            rowing.awaitBalance(ben, 300);
            chess.restart();

            chess.partners().awaitArrival("rowing", payment, Duration.ofMinutes(1));
            assertThat(rowing.client.balance(ben)).isEqualTo(300);
        }
    }

    @Test
    @Tag("interop")
    void paymentsAndLargeLettersPassNginxWithItsDefaults() throws Exception {
        try (Club chess = new Club("chess");
                Club rowing = new Club("rowing");
                Nginx front = new Nginx(directory, rowing.network.me().url());
                Nginx api = new Nginx(directory, rowing.client.peer().url());
                Nginx earlier = new Nginx(
                        directory,
                        rowing.network.me().url(),
                        "client_max_body_size 8m; if ($arg_upload) { return 400; }")) {
            Wallet anna = chess.admit("Anna", Wallet.generate());
            Wallet ben = rowing.admit("Ben", Wallet.generate());
            add(rowing, chess, NOWHERE);
            add(chess, rowing, new PledgeAct.Contact(List.of(new WalletUrl(front.url()))));
            chess.await(PartnerAnswer.State.OPEN);
            rowing.await(PartnerAnswer.State.OPEN);

            chess.pay(chess.treasury, "Ben@rowing", 700);
            rowing.awaitBalance(ben, 700);
            rowing.pay(ben, chess.client.address(anna) + "@chess", 200);
            chess.awaitBalance(anna, 200);

            String token = Files.readString(rowing.network.me().directory().resolve("api.token"));
            PeerClient operator = KindlingClient.connect(api.url(), token).peer();
            byte[] largest = padded(letterOf(chess), Letter.BYTES_MAX);
            // The public listener takes a part every three seconds.
            byte[] large = padded(letterOf(chess), Integer.getInteger("kindling.letter.mebibytes", 2) << 20);
            for (byte[] answer : List.of(
                    LetterPart.post(operator, largest),
                    PartnerPost.send(front.url(), password, large),
                    PartnerPost.send(earlier.url(), password, large))) {
                assertThat(Letter.decode(answer).status()).isPresent();
            }
            assertThat(front.log() + api.log()).doesNotContain("\" 413 ");
            assertThatThrownBy(() -> PartnerPost.send(rowing.network.me().url(), Hash.ZERO, large))
                    .hasMessageContaining("403");
        }
    }

    /** Repeats a path until the letter has nearly this size. */
    private static byte[] padded(Letter letter, int bytes) {
        AccountPath path = new AccountPath(
                Evidence.statusOf(letter.pledge()), Collections.nCopies(200, Hash.ZERO), Optional.empty());
        IntFunction<byte[]> with = paths -> new Letter(
                        letter.pledge(),
                        letter.password(),
                        letter.wish(),
                        Evidence.of(Collections.nCopies(paths, path)),
                        List.of(),
                        List.of())
                .encoded();
        return with.apply((bytes - 1_000) / (with.apply(4).length - with.apply(3).length));
    }

    private static Letter inflated(Letter letter) {
        Remittance payment = letter.batches().get(0).payments().get(0);
        Remittance more = new Remittance(payment.payer(), "", payment.payee(), Amount.of(LIMIT), "");
        return new Letter(
                letter.pledge(),
                letter.password(),
                letter.wish(),
                letter.evidence(),
                List.of(new Remittance.Batch(Hash.ZERO, 0, List.of(more))),
                List.of());
    }

    @Test
    @Tag("processes")
    void aRestartedCopyBringsTheBalancesOfAChildWhoseValidatorIsGone() throws Exception {
        try (Club parent = new Club("parent");
                Club camp = new Club("camp")) {
            Wallet anna = camp.admit("Anna", parent.admit("Anna", Wallet.generate()));
            Wallet guest = camp.admit("Guest", Wallet.generate());
            Wallet host = parent.admit("Host", Wallet.generate());
            TestPeer copy = camp.network.join("copy");
            adopt(parent, camp);
            parent.pay(parent.treasury, "Anna@camp", 900);
            camp.awaitBalance(anna, 900);
            camp.send(anna, Payload.Transfer.to(guest.address(), Amount.of(250)));
            KindlingClient atCopy = KindlingClient.connect(copy.directory());
            long height = camp.network.me().finalHeight();
            Patience.until("the copy has it", () -> copy.finalHeight() >= height);
            String payee = parent.client.address(host);
            assertThatThrownBy(() -> atCopy.partners().chooseExit(guest.publicKey(), List.of(anna.key()), payee))
                    .hasMessageContaining("present signers");
            atCopy.partners().chooseExit(guest.publicKey(), List.of(guest.key()), payee);

            camp.network.me().kill();
            copy.kill();
            parent.send(parent.treasury, parent.partners().end("camp"));
            copy.start();
            // So young a state starts the notice only if the operator shows it.
            Patience.until(
                    "the parent has heard the copy",
                    () -> parent.other().problem().stream().anyMatch(problem -> problem.contains("still runs")));
            parent.client
                    .peer()
                    .call(
                            PeerRoutes.LETTERS.at(),
                            KindlingClient.connect(copy.directory())
                                    .peer()
                                    .call(PeerRoutes.PARTNER_LETTER.at("parent")));

            parent.awaitBalance(anna, 650);
            parent.awaitBalance(host, 250);
            parent.await(PartnerAnswer.State.ENDED);
        }
    }

    private void adopt(Club parent, Club child) throws IOException {
        long units = child.client.balance(child.treasury);
        Duration notice = Duration.ofSeconds(2);
        long silenceMillis = Partnership.SILENCE_MILLIS;
        Introduction ofParent = parent.partners().introduce(units, notice, password, parent.contact());
        Introduction ofChild = child.partners().introduce(units, notice, password, child.contact());
        parent.send(
                parent.treasury,
                Payload.Pledging.of(
                        ofChild.accept(ofParent.charter(), child.name, Partnership.Role.PARENT, silenceMillis)));
        child.send(
                child.treasury,
                Payload.Pledging.of(
                        ofParent.accept(ofChild.charter(), parent.name, Partnership.Role.CHILD, silenceMillis)));
        parent.await(PartnerAnswer.State.OPEN);
        child.await(PartnerAnswer.State.OPEN);
    }
}
