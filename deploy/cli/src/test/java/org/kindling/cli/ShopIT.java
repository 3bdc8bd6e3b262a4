package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.client.PeerClient;
import org.kindling.client.TransactionSigner;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** The programs of docs/javascript.md, run by Node. Needs {@code npm install} in shared-protocol/web. */
@Tag("ui")
final class ShopIT {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final int ROUNDS = 5;
    private static final int PAYMENTS_PER_ROUND = 1_000;

    @TempDir
    private Path directory;

    private Process shop;
    private long bookBytes;
    private List<String> booked = List.of();

    @AfterEach
    void killShop() {
        if (shop != null) {
            shop.destroyForcibly().onExit().join();
        }
    }

    @Test
    void booksEveryPaymentOnceAcrossThreeKillsAndTheLossOfItsPeer() throws Exception {
        try (TestNetwork club = Networks.forWalletsWithProcess("second", directory, "127.0.0.1")) {
            String words = club.run("wallet new ~/shop.wallet --words --json")
                    .json()
                    .path("words")
                    .asText();
            Wallet wallet = Wallet.open(directory.resolve("shop.wallet"));
            String link = Treasurer.invitation(club, "Shop", "member");
            VerifiedClient.connect(WalletLink.parse(link), wallet).join();
            install();
            List<String> paid = new ArrayList<>();

            shop = start("shop", words, link, wallet.address().text(club.spec().addressPrefix()));
            for (int round = 0; round < ROUNDS; round++) {
                int before = paid.size();
                pay(club, wallet.address(), paid);
                Patience.until("the shop is at work", () -> booked().size() > before);
                if (round < 3) {
                    killShop();
                    shop = start(
                            "shop",
                            words,
                            link,
                            wallet.address().text(club.spec().addressPrefix()));
                } else if (round == 3) {
                    club.peer("second").kill();
                }
            }

            Patience.until("all is booked", () -> booked().size() >= paid.size());
            assertThat(booked()).hasSize(ROUNDS * PAYMENTS_PER_ROUND).isEqualTo(paid);
        }
    }

    @Test
    void chargesEachRequestOnceAcrossAKillAndALostChequeBook() throws Exception {
        try (TestNetwork club = Networks.forWallets(directory, "127.0.0.1")) {
            String kiosk = member(club, "Kiosk");
            String anna = member(club, "Anna");
            String link = club.me().run("wallet link").ok().out();
            Treasurer.pay(club, "Anna=10", "Deposit");
            Address payee = Wallet.open(directory.resolve("Kiosk.wallet")).address();
            String address = payee.text(club.spec().addressPrefix());
            install();

            for (int round = 0; round < 2; round++) {
                shop = start("kiosk", kiosk, link);
                Patience.until("the kiosk listens", () -> log("kiosk").contains("\n"));
                String url = log("kiosk").lines().findFirst().orElseThrow();
                start("customer", anna, link, address, url).waitFor();
                assertThat(log("customer")).isEqualTo("Sunny, 21 degrees\n");
                killShop();
                Files.move(directory.resolve("cheques"), directory.resolve("lost-" + round));
            }

            Files.writeString(
                    directory.resolve("settle.mjs"),
                    Files.readString(directory.resolve("kiosk.mjs")).replace("sync()", "sync({all: true})"));
            shop = start("settle", kiosk, link);
            PeerClient peer = PeerClient.of(Path.of(club.path("me")));
            Patience.until(
                    "both requests are settled", () -> peer.account(payee).balance() == 4);
        }
    }

    /** Returns its words. */
    private String member(TestNetwork club, String name) throws Exception {
        String words = club.run("wallet new ~/%s.wallet --words --json", name)
                .json()
                .path("words")
                .asText();
        WalletLink link = WalletLink.parse(Treasurer.invitation(club, name, "member"));
        VerifiedClient.connect(link, Wallet.open(directory.resolve(name + ".wallet")))
                .join();
        club.awaitRole(name + ".wallet", "member");
        return words;
    }

    private String log(String program) throws IOException {
        return Files.readString(directory.resolve(program + ".log"));
    }

    private void install() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/javascript.md"));
        for (String program : List.of("shop.mjs", "kiosk.mjs", "customer.mjs")) {
            int from = page.indexOf("// " + program);
            Files.writeString(directory.resolve(program), page.substring(from, page.indexOf("```", from)));
        }
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("node_modules")).resolve("kindling-client"),
                ROOT.resolve("shared-protocol/web"));
        Files.createFile(directory.resolve("book.jsonl"));
    }

    private Process start(String program, String words, String link, String... arguments) throws IOException {
        ProcessBuilder node = new ProcessBuilder("node", program + ".mjs")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile());
        node.command().addAll(List.of(arguments));
        node.environment().putAll(Map.of("WORDS", words, "LINK", link, "PORT", "0"));
        return node.start();
    }

    private static void pay(TestNetwork club, Address to, List<String> paid) throws IOException {
        PeerClient peer = PeerClient.of(Path.of(club.path("me")));
        Wallet founder = Wallet.open(Path.of(club.founder()));
        for (int batch = 0; batch < PAYMENTS_PER_ROUND / 50; batch++) {
            TransactionSigner signer = TransactionSigner.next(peer, peer.network(), founder, Duration.ofDays(1));
            long nonce = peer.account(founder.address()).nextNonce();
            List<Transaction> payments = IntStream.range(0, 50)
                    .mapToObj(i ->
                            signer.withNonce(nonce + i).sign(Payload.Transfer.to(to, Amount.of(1 + i)), Amount.ZERO))
                    .toList();
            Patience.until(
                    "the peer takes them",
                    () -> peer.submitAll(payments).stream().allMatch(SubmitResult.Accepted.class::isInstance));
            payments.forEach(payment -> paid.add(payment.id().hex()));
        }
    }

    private List<String> booked() throws IOException {
        assertThat(shop.isAlive()).as(log("shop")).isTrue();
        Path book = directory.resolve("book.jsonl");
        if (Files.size(book) != bookBytes) {
            bookBytes = Files.size(book);
            booked = Pattern.compile("\"id\":\"(\\w{64})\".*\\n")
                    .matcher(Files.readString(book))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        }
        return booked;
    }
}
