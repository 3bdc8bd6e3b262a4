package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.cli.books.Clubs;
import org.kindling.client.HistoryQuery;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.file.FilePeer;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.internal.Retries;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.partner.PartnerPeer;
import org.kindling.client.partner.Partners;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.Settler;
import org.kindling.client.tab.TabPeer;
import org.kindling.client.tab.TabProof;
import org.kindling.client.tab.Tabs;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** Members buy from each other with cheques. The tests share a club, and each has its own members. */
final class TabsIT {
    private final LocalDate until = LocalDate.now(ZoneId.systemDefault()).plusDays(30);

    @TempDir
    private static Path directory;

    private static TestNetwork club;

    @BeforeAll
    static void start() throws IOException {
        club = Clubs.found(directory, "--idle 1h");
    }

    @AfterAll
    static void stop() {
        club.close();
    }

    /** @param members each a name, with {@code =AMOUNT} for a deposit */
    private static void admit(String... members) {
        for (String member : members) {
            String wait = member.equals(members[members.length - 1]) ? " --wait available:1" : "";
            club.run("wallet new " + fileOf(member)).ok();
            club.me()
                    .admin("member promote " + fileOf(member) + " --role member" + wait)
                    .ok();
        }
        String deposits = "";
        for (String member : members) {
            String file = fileOf(member);
            club.me()
                    .admin("member rename " + file + " " + member.replaceFirst("=.*", ""))
                    .ok();
            deposits += member.contains("=") ? " --to " + file + member.substring(member.indexOf('=')) : "";
        }
        club.play("me$ treasury deposit ~/club/founder.wallet --wait final" + deposits);
    }

    private static String fileOf(String member) {
        return "~/" + member.replaceFirst("=.*", "").toLowerCase(Locale.ROOT) + ".wallet";
    }

    private static String pay(String payer, String payee, String price) {
        return club.run("tab pay ~/%s.wallet %s=%s", payer, payee, price).text();
    }

    private static Wallet wallet(String name) {
        return Wallet.open(directory.resolve(name + ".wallet"));
    }

    @Test
    void purchasesWithoutAPeerAreSettledExactly() throws Exception {
        admit("Ben", "Anna=200");
        club.play("""
                $ tab accept ~/ben.wallet text
                exit: 4
                err: has no till … kindling tab settle
                me$ tab settle ~/ben.wallet
                err: use no second till … 0 open tabs
                me$ tab open ~/anna.wallet --with Ben=201 --until %s
                exit: 4
                err: the wallet has 200.00 EUR
                me$ tab open ~/anna.wallet --with Ben=40 --until %s
                err: holds 40.00 EUR for Ben
                me$ tab open ~/anna.wallet --with Ben=40 --until %s
                err: nothing was signed
                """, until, until, until);
        club.me().stop();
        try {
            badCheques(firstPurchase());
            restores();
        } finally {
            club.me().start(club.asFounder());
        }
        club.play("""
                me$ tab close ~/anna.wallet Ben
                exit: 4
                err: runs until … its payee can close it at once
                me$ tab settle ~/ben.wallet --without-key
                out: received 10.50 EUR from Anna … 29.50 EUR left
                me$ tab settle ~/ben.wallet
                err: nothing to settle
                admin@me$ member revoke Anna --wait final
                err: of Anna with Ben stays open, and holds 29.50 EUR
                me$ tab settle ~/ben.wallet Anna --close
                out: is closed, and 29.50 EUR have returned
                me$ tab list ~/anna.wallet --all
                out: closed … Anna … Ben … 40.00 EUR … 10.50 EUR
                me$ wallet balance ~/anna.wallet
                out: 189.50 EUR
                $ tab pay ~/anna.wallet Ben=1
                exit: 4
                err: the tab is closed
                """);
    }

    private static String firstPurchase() throws MalformedException {
        String cheque = pay("anna", "Ben", "2.50");
        String proof = club.run("tab proof ~/anna.wallet ben").text();
        alteredProofsAreRefused(TabProof.parse(proof));
        club.play("""
                $ tab accept ~/ben.wallet %s
                exit: 4
                err: not known here … kindling tab proof
                $ tab accept ~/ben.wallet %s
                out: nothing is paid yet … 40.00 EUR left
                $ tab accept ~/ben.wallet %s --price 3
                exit: 4
                err: not for this price
                $ tab accept ~/ben.wallet %s --price 2.50
                out: accepted 2.50 EUR from Anna … 37.50 EUR are left
                me$ tab list ~/anna.wallet
                err: offline
                out: open … Anna … Ben … 40.00 EUR … 2.50 EUR … 37.50 EUR
                """, cheque, proof, cheque, cheque);
        return cheque;
    }

    /** No byte of a proof can change, and no end can be cut off. */
    private static void alteredProofsAreRefused(TabProof proof) {
        byte[] whole = Base64.getUrlDecoder().decode(proof.text().substring(TabProof.PREFIX.length()));
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            int at = random.nextInt(whole.length);
            byte[] altered = Arrays.copyOf(whole, round % 4 == 0 ? at : whole.length);
            if (at < altered.length) {
                altered[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            }
            String text = TabProof.PREFIX + Base64.getUrlEncoder().encodeToString(altered);

            assertThatThrownBy(() ->
                            Till.open(Path.of(club.path("ben.wallet.till"))).admit(TabProof.parse(text)))
                    .as("round %s, byte %s", round, at)
                    .isInstanceOfAny(MalformedException.class, ChequeRefused.class);
        }
    }

    private static void badCheques(String first) throws MalformedException {
        Cheque used = Cheque.parse(first);
        club.play(
                """
                $ tab accept ~/ben.wallet %s
                exit: 4
                err: used before
                $ tab accept ~/ben.wallet %s --json
                exit: 4
                out: "accepted":false … forged
                $ tab accept ~/ben.wallet %s
                exit: 4
                err: does not cover
                $ tab pay ~/anna.wallet Ben=38
                exit: 4
                err: 37.50 EUR are left
                $ tab pay ~/anna.wallet Ben=30 --qr
                $ tab pay ~/anna.wallet Ben=3
                $ tab take-back ~/anna.wallet Ben
                out: 3.00 EUR is taken back … 7.50 EUR are left
                $ tab take-back ~/anna.wallet Ben
                out: 30.00 EUR is taken back … 37.50 EUR are left
                """,
                first,
                new Cheque(used.tab(), Amount.of(500), used.amount(), used.signature()).text(),
                Cheque.sign(used.tab(), Amount.of(4_001), Amount.of(1), club.keyPair("anna.wallet"))
                        .text());
    }

    private static void restores() throws Exception {
        club.shell("cp -p anna.wallet.cheques old.cheques && cp -p ben.wallet.till old.till");
        club.run("tab accept ~/ben.wallet %s", pay("anna", "Ben", "4")).ok();
        club.shell("cp -p old.cheques anna.wallet.cheques");
        CommandOutput stale = club.run("tab accept ~/ben.wallet %s", pay("anna", "Ben", "3"));
        assertThat(stale.err()).contains("kindling tab resume");
        club.play("""
                $ tab resume ~/anna.wallet %s
                out: 6.50 EUR are spent
                """, stale.out().strip());
        club.run("tab accept ~/ben.wallet %s", pay("anna", "Ben", "3")).ok();

        club.shell("cp -p old.till ben.wallet.till");
        assertThat(club.run("tab accept ~/ben.wallet %s", pay("anna", "Ben", "1"))
                        .text())
                .contains("accepted 1.00 EUR", "7.00 EUR for cheques that this till had not seen");
        club.shell("cp -p old.till ben.wallet.till");
        club.play("""
                $ tab resume ~/ben.wallet %s
                out: 10.50 EUR are spent
                """, club.run("tab proof ~/anna.wallet Ben --cheque").text());
    }

    @Test
    @Tag("processes")
    void equalTabsAtOnceReserveOnceAWrongClockClosesNothingAndLossesAreReported() throws Exception {
        admit("Emil", "Dora=200");
        String[] open = ("tab open dora.wallet --with Emil=40 --data me --until " + until).split(" ");
        try (Kindling one = Kindling.start(directory, open);
                Kindling other = Kindling.start(directory, open)) {
            assertThat(one.end().out()).isNotBlank().isEqualTo(other.end().out());
        }
        club.play("""
                me$ tab settle ~/emil.wallet --close
                exit: 4
                err: never had a cheque … rent … lost till … --without-cheque
                """);
        club.run("tab accept ~/emil.wallet %s", pay("dora", "Emil", "2")).ok();
        Till ahead = Till.open(directory.resolve("emil.wallet.till"))
                .withClock(Clock.offset(Clock.systemUTC(), Duration.ofDays(60)));
        assertThat(KindlingClient.connect(club.me().directory())
                        .tabs(wallet("emil"))
                        .settle(ahead))
                .singleElement()
                .matches(done -> done.paid() == 200 && done.tab().isOpen());

        club.run("tab accept ~/emil.wallet %s", pay("dora", "Emil", "30")).ok();
        club.shell("mkdir other-device");
        club.play("""
                me$ tab settle ~/emil.wallet --store ~/other-device/second --close --without-cheque
                me$ tab settle ~/emil.wallet
                err: cheques of Dora for 30.00 EUR were accepted, but will not be paid
                me$ tab list ~/emil.wallet
                out: closed … 30.00 EUR
                err: will not be paid
                """);
    }

    @Test
    @Tag("processes")
    void purchasesThroughAPublicListenerAreTwoTransactions() throws Exception {
        admit("Gus", "Fay=200");
        club.play("admin@me$ network set --private-debts on --wait final");
        club.me().serveWallets();
        KindlingClient own = KindlingClient.connect(club.me().directory());
        WalletLink link =
                WalletLink.parse(own.peer().call(PeerRoutes.WALLETS.at()).link().orElseThrow());
        Wallet fay = wallet("fay");
        Wallet gus = wallet("gus");
        ChequeBook book = ChequeBook.open(directory.resolve("book"), fay.address());
        Till till = Till.open(directory.resolve("till"), gus.address());
        Tabs guss = VerifiedClient.connect(link, gus).tabs();
        guss.refresh(till);
        HeldTab tab = VerifiedClient.connect(link, fay)
                .tabs()
                .open(book, gus.address(), 12_000, Instant.now().plus(Duration.ofDays(30)));
        till.admit(book.proof(tab.id()).orElseThrow());

        for (int purchase = 0; purchase < 100; purchase++) {
            till.accept(book.pay(fay, gus.address(), 100).text(), 100);
        }
        assertThat(guss.settleDue(till)).isEmpty();
        BlockingQueue<Object> rounds = new LinkedBlockingQueue<>();
        Till dayLater = till.withClock(Clock.offset(Clock.systemUTC(), Duration.ofDays(1)));
        try (Settler settler = guss.keepSettling(dayLater, Duration.ofHours(1), into(rounds))) {
            assertThat(rounds.take()).isEqualTo(List.of(10_000L));
        }

        assertThat(own.balance(gus)).isEqualTo(10_000);
        String pledge = tab.terms().pledge().address().text(own.network().addressPrefix());
        assertThat(own.history(pledge, HistoryQuery.ALL).lines()).hasSize(2);
        club.play("admin@me$ network set --private-debts off --wait final");
    }

    private static Settler.Listener into(BlockingQueue<Object> rounds) {
        return new Settler.Listener() {
            @Override
            public void failed(IOException failure) {
                rounds.add(failure);
            }

            @Override
            public void settled(List<Settlement> done) {
                rounds.add(done.stream().map(Settlement::paid).toList());
            }
        };
    }

    @Test
    @Tag("processes")
    void twoRunningCopiesOfATillAcceptEachChequeOnce() throws Exception {
        admit("Yara", "Zeno=20");
        String id = club.me()
                .run("tab open ~/zeno.wallet --with Yara=10 --until %s", until)
                .text();
        club.me().run("tab settle ~/yara.wallet").ok();
        club.shell("cp -p yara.wallet.till twin.till");
        KeyPair zeno = club.keyPair("zeno.wallet");
        Files.write(
                directory.resolve("both"),
                IntStream.rangeClosed(1, 200)
                        .mapToObj(total -> Cheque.sign(Hash.fromHex(id), Amount.of(total), Amount.of(1), zeno)
                                .text())
                        .toList());

        List<String> fed = List.of("sh", "-c", "exec \"$@\" <both", "sh");
        try (Kindling one = Kindling.start(fed, directory, "tab", "accept", "yara.wallet");
                Kindling other = Kindling.start(fed, directory, "tab", "accept", "yara.wallet", "--store", "twin")) {
            assertThat((one.end().out() + other.end().out())
                            .lines()
                            .filter(line -> line.startsWith("accepted"))
                            .count())
                    .isEqualTo(200);
        }
    }

    @Test
    @Tag("processes")
    void aKilledTillHasEveryChequeThatItHasConfirmed() throws Exception {
        admit("Ivo", "Hana=200");
        String id = club.me()
                .run("tab open ~/hana.wallet --with Ivo=100 --until %s", until)
                .text();
        club.me().run("tab settle ~/ivo.wallet").ok();
        KeyPair hana = club.keyPair("hana.wallet");
        Files.write(
                directory.resolve("scans"),
                IntStream.rangeClosed(1, 5_000)
                        .mapToObj(total -> Cheque.sign(Hash.fromHex(id), Amount.of(total), Amount.of(1), hana)
                                .text())
                        .toList());
        Path confirmed = Files.createFile(directory.resolve("confirmed"));

        List<String> redirected = List.of("sh", "-c", "exec \"$@\" <scans >confirmed", "sh");
        try (Kindling till = Kindling.start(redirected, directory, "tab", "accept", "ivo.wallet")) {
            Patience.until("the till sells", () -> Files.size(confirmed) > 2_000);
            till.kill();
        }

        long sold = Files.readAllLines(confirmed).size();
        long kept =
                Till.open(directory.resolve("ivo.wallet.till")).tabs().get(0).total();
        assertThat(kept).isBetween(sold, sold + 1);
        try (Kindling settler = Kindling.start(
                directory,
                "tab",
                "settle",
                "ivo.wallet",
                "--keep-running",
                "--settle-after",
                "1ms",
                "--data",
                "me",
                "--json")) {
            assertThat(settler.ready().at("/settlements/0/received").asLong()).isEqualTo(kept);
            assertThat(settler.interrupt().exitCode()).isZero();
        }
    }

    @Test
    @Tag("processes")
    void theRestReturnsByItselfAfterANoticeOfThePayerOrAnAdministrator() throws Exception {
        admit("Karl", "Jill=200", "Lena=50");
        KindlingClient client = KindlingClient.connect(club.me().directory());
        for (Wallet payer : List.of(wallet("jill"), wallet("lena"))) {
            Tab over = new Tab(
                    payer.publicKey(), wallet("karl").address(), payer.publicKey(), Amount.of(1_000), 1, 1_000, 1);
            client.awaitFinal(client.send(payer, Payload.Pledging.of(new PledgeAct.OpenTab(over)))
                    .id());
        }

        club.play("""
                me$ tab settle ~/karl.wallet
                err: nothing to settle
                me$ tab list ~/karl.wallet
                out: over … over
                me$ tab close ~/jill.wallet
                err: is under notice … 10.00 EUR returns by itself
                admin@me$ member revoke Lena --wait final
                err: kindling tab close WALLET --of Lena
                me$ tab close ~/karl.wallet --of Lena
                exit: 4
                err: only an administrator
                me$ tab close ~/club/founder.wallet --of Lena
                """);

        Clubs.awaitBalance(club, "Jill", "200.00 EUR");
        Clubs.awaitBalance(club, "Lena", "50.00 EUR");
    }

    @Test
    @Tag("processes")
    void severalSignersChangedKeysCreditAndABlockedFreeSettlementWork() throws Exception {
        admit("Nils", "Mia=200", "Olga=50");
        club.play("""
                $ wallet new ~/new.wallet
                admin@me$ credit set 20 Nils
                me$ wallet set-keys ~/nils.wallet --signer ~/new.wallet --wait final
                me$ tab open ~/new.wallet --with Mia=15 --until %s
                me$ tab settle ~/new.wallet
                err: the till of Nils
                me$ wallet set-keys ~/mia.wallet --signer ~/mia.wallet --signer ~/olga.wallet --needed 2 --wait final
                me$ tab open ~/mia.wallet --with Nils=40 --until %s --save ~/open.txt
                me$ wallet cosign ~/olga.wallet ~/open.txt --wait final
                me$ tab list ~/mia.wallet
                me$ tab settle ~/mia.wallet
                me$ tab settle ~/new.wallet
                """, until, until);
        club.run(
                        "tab accept ~/mia.wallet %s",
                        club.run("tab pay ~/new.wallet Mia=5").text())
                .ok();
        useUpFreeSettlements(Cheque.parse(pay("mia", "Nils", "3")).tab());
        club.run("tab accept ~/new.wallet %s", pay("mia", "Nils", "1")).ok();

        club.play("""
                $ wallet new ~/newer.wallet
                me$ wallet set-keys ~/new.wallet --signer ~/newer.wallet --wait final
                me$ tab settle ~/newer.wallet --keep-running
                exit: 4
                err: has a till already … mv … new.wallet.till … newer.wallet.till
                """);
        club.shell("mv new.wallet.till newer.wallet.till");
        club.play("""
                me$ tab settle ~/nils.wallet
                exit: 4
                err: has a till already … newer.wallet.till
                me$ tab settle ~/newer.wallet --without-key
                exit: 4
                err: free-claims-used-up
                me$ tab settle ~/newer.wallet
                out: received 4.00 EUR from Mia
                me$ tab settle ~/mia.wallet --close --save ~/close.txt
                me$ tab settle ~/mia.wallet
                err: takes no cheques, but is not closed yet
                me$ tab settle ~/mia.wallet --close --save ~/again.txt
                me$ wallet cosign ~/olga.wallet ~/again.txt --wait final
                me$ wallet balance Nils
                out: -1.00 EUR
                """);
    }

    @Test
    @Tag("processes")
    void aTillIsFoundInAnotherFolderAndNoChequeBuysTwice() throws Exception {
        admit("Wanda", "Xaver=20");
        club.shell("mkdir counter && cp -p wanda.wallet counter");
        club.play("me$ tab open ~/xaver.wallet --with Wanda=10 --until %s", until);
        assertThat(settleWithHome("counter/wanda.wallet").exitCode()).isZero();
        String cheque = pay("xaver", "Wanda", "3");

        club.play("""
                $ tab accept ~/counter/wanda.wallet %s
                $ wallet new ~/heir.wallet
                me$ wallet set-keys ~/counter/wanda.wallet --signer ~/heir.wallet --wait final
                err: this wallet has the till
                """, cheque);
        assertThat(settleWithHome("heir.wallet").err()).contains("has a till already", "counter/wanda.wallet.till");
        club.play("""
                me$ tab settle ~/heir.wallet --store ~/elsewhere
                err: settle and delete it, and repeat this command
                me$ tab settle ~/counter/wanda.wallet
                out: received 3.00 EUR
                me$ tab settle ~/heir.wallet --store ~/elsewhere
                $ tab accept ~/heir.wallet %s --store ~/elsewhere
                exit: 4
                $ tab accept ~/heir.wallet %s --store ~/elsewhere
                """, cheque, pay("xaver", "Wanda", "1"));

        club.shell("cp -p counter/wanda.wallet.till .");
        String third = pay("xaver", "Wanda", "2");
        club.play("""
                $ tab accept ~/heir.wallet %s --store ~/elsewhere
                $ tab accept ~/wanda.wallet %s
                exit: 4
                $ tab accept ~/wanda.wallet %s
                me$ tab settle ~/heir.wallet --store ~/elsewhere --close
                out: received 4.00 EUR … 3.00 EUR have returned
                $ tab accept ~/wanda.wallet %s
                exit: 4
                err: the payer needs a new tab
                """, third, third, pay("xaver", "Wanda", "1"), pay("xaver", "Wanda", "1"));
    }

    /** The commands of a transcript have no data directory of the user. */
    private static Kindling.Said settleWithHome(String wallet) throws Exception {
        try (Kindling command = InJvm.start(directory, "tab", "settle", wallet, "--data", "me")) {
            return command.end();
        }
    }

    @Test
    @Tag("processes")
    void chequesOfEncryptedWalletsAreSettledInAFork() throws Exception {
        admit("Rolf", "Pia=200");
        club.shell("umask 077; echo 'a long passphrase of the bar' > secret");
        club.play("""
                $ wallet passphrase ~/rolf.wallet --new-passphrase-file ~/secret
                me$ tab open ~/pia.wallet --with Rolf=40 --until %s
                me$ tab settle ~/rolf.wallet --without-key
                """, until);
        String before = pay("pia", "Rolf", "2");
        club.shell("cp -p rolf.wallet.till rolfs-copy.till");
        club.run("tab accept ~/rolf.wallet %s --store ~/rolfs-copy", before).ok();
        club.play("me$ network fork next --out ~/next");
        TestPeer fork = club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet");
        for (String part : Files.readAllLines(directory.resolve("next/inheritance.txs"))) {
            fork.run("wallet submit %s --wait final", Files.writeString(directory.resolve("part"), part))
                    .ok();
        }

        club.shell("cp -p rolf.wallet rolf-next.wallet");
        club.play("""
                fork$ tab settle ~/rolf-next.wallet --without-key
                exit: 4
                err: has a till already
                fork$ tab settle ~/rolf.wallet --without-key
                out: received 2.00 EUR from Pia
                $ tab accept ~/rolf.wallet %s
                exit: 4
                $ tab accept ~/rolf.wallet %s
                fork$ tab settle ~/rolf.wallet --close --passphrase-file ~/secret
                out: received 3.00 EUR from Pia … 35.00 EUR have returned
                """, before, pay("pia", "Rolf", "3"));
        fork.stop();
    }

    @Test
    @Tag("processes")
    void whereThereAreFeesAPayeeWithoutUnitsSettlesFreeAndThenCanClose(@TempDir Path own) throws Exception {
        try (TestNetwork open = Networks.withOneValidator(own, "")) {
            String bar = open.run("wallet new ~/bar.wallet --json")
                    .json()
                    .path("address")
                    .asText();
            open.play("""
                    me$ tab open ~/club/founder.wallet --with %s=500 --until %s
                    me$ tab settle ~/bar.wallet
                    """, bar, until);
            String cheque =
                    open.run("tab pay ~/club/founder.wallet %s=100", bar).text();

            open.play("""
                    $ tab accept ~/bar.wallet %s
                    me$ tab settle ~/bar.wallet --close
                    exit: 4
                    out: received 100
                    err: is not closed … the wallet has 0 units
                    me$ tab settle ~/bar.wallet
                    out: 400 have returned
                    """, cheque);
        }
    }

    @Test
    @SuppressWarnings("deprecation")
    void aProgramCanStillBringItsOwnAccessToTheLedger() throws IOException {
        KindlingClient client = KindlingClient.connect(club.me().directory());
        OwnPeer own = new OwnPeer(client);
        Wallet payer = Wallet.open(Path.of(club.founder()));
        Address payee = Wallet.generate().address();
        ChequeBook book = ChequeBook.open(directory.resolve("own.cheques"), payer.address());
        Till till = Till.open(directory.resolve("own.till"), payee);
        Path minutes = Files.writeString(directory.resolve("minutes.txt"), "minutes");

        client.tabs(payer).open(book, payee, 9, Instant.now().plus(Duration.ofDays(30)));
        new Tabs(own).refresh(till);
        till.accept(book.pay(payer, payee, 9));
        SharedFiles.Added added =
                new SharedFiles(own).add(client.fileSigner(payer), List.of(new LocalFile(minutes, "minutes.txt")));
        PartnerPeer trusted = PartnerPeer.of(client.peer());

        assertThat(new Tabs(own).settle(till)).map(Settlement::paid).containsExactly(9L);
        assertThat(added.files()).singleElement().matches(FileAnswer::isWhole);
        assertThat(new Partners(trusted).charter()).isEqualTo(Charter.of(club.spec()));
        assertThat(trusted.entries(List.of(payee)).get(payee).balance()).isEqualTo(Amount.of(9));
    }

    /** As a program for a34d8bc may have written it. */
    @SuppressWarnings("deprecation")
    private record OwnPeer(KindlingClient client) implements TabPeer, FilePeer {
        @Override
        public <A> A read(ApiRoute.Target<Void, A> target) throws IOException {
            return call(peer -> peer.call(target));
        }

        @Override
        public Trust.Proven prove(List<Address> entries) throws IOException {
            Trust trust = Trust.inFounders(Charter.of(club.spec()));
            String accounts = Stream.concat(entries.stream(), Stream.of(Trust.Proven.IDLE))
                    .map(entry -> entry.text(client.network().addressPrefix()))
                    .collect(Collectors.joining(","));
            try {
                return trust.verify(
                        ProofCodec.decode(read(PeerRoutes.PROOF.at().with("accounts", accounts))),
                        SignatureRule.best());
            } catch (MalformedException | ProofRefused e) {
                throw new IOException(e);
            }
        }

        @Override
        public void submit(Transaction transaction) throws IOException {
            client.submit(transaction);
        }

        @Override
        public <T> T call(FilePeer.Call<T> call) throws IOException {
            return new Retries(Duration.ofMinutes(1)).read(() -> call.on(client.peer()));
        }

        @Override
        public FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
            return read(target);
        }

        @Override
        public void await(Hash transaction) throws IOException {
            client.awaitFinal(transaction);
        }

        @Override
        public int uploadBytes() {
            return 512 << 10;
        }
    }

    /** Everyone knows the key that sends them, and can use up its nonces. */
    private static void useUpFreeSettlements(Hash id) throws Exception {
        KindlingClient client = KindlingClient.connect(club.me().directory());
        Wallet collector = Wallet.of(new Pledge(id).collector());
        Wallet treasury = Wallet.open(Path.of(club.founder()));
        client.awaitFinal(client.pay(treasury, client.address(collector), Tab.FREE_CLAIMS_MAX)
                .id());
        for (int sent = 0; sent < Tab.FREE_CLAIMS_MAX; sent += 64) {
            List<CompletableFuture<Receipt>> batch = Stream.generate(
                            () -> client.payAsync(collector, client.address(treasury), 1))
                    .limit(64)
                    .toList();
            client.awaitFinal(batch.get(63).get().id());
        }
    }
}
