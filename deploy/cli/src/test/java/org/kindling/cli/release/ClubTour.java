package org.kindling.cli.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.kindling.cli.Kindling;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.tracker.Patience;

/** The part of the {@link Tour} in a club of {@code init}: names, shared accounts, proofs and changes of the rules. */
final class ClubTour {
    private static final String INIT =
            "init choir --out {dir}/choir --data {dir}/me --unit EUR --listen 127.0.0.1:0 --public-listen 127.0.0.1:0";
    private static final String JOIN = "join {dir}/dora.txt --data {dir}/dora --listen 127.0.0.1:0";
    private static final String HOST = "host --data {dir}/host --listen 127.0.0.1:0 --tracker-listen 127.0.0.1:0";
    private static final String ME = " --data {dir}/me";
    private static final String FOUNDER = "{dir}/choir/founder.wallet";
    private static final String ADMIN = " --admin-key " + FOUNDER + ME;
    private static final String FINAL = " --wait final";
    private static final String IN_BLOCK = " --wait available:1";
    private static final String NO_TOKEN = "none";

    private final Path directory;
    private final Observer see;
    private final Starter starter;
    private final Kindling founder;

    /** Starts a command that the tour ends. */
    interface Starter {
        Kindling start(String line) throws IOException;
    }

    ClubTour(Path directory, Observer observer, Starter starter) throws IOException {
        this.directory = directory;
        this.see = observer;
        this.starter = starter;
        this.founder = starter.start(INIT);
    }

    /** Sends what can become final while the tour is elsewhere. */
    void begin() throws Exception {
        see.printed(INIT, founder.ready());
        see.let("choir", Files.readString(directory.resolve("me/api.url")).strip());
        Patience.until(
                "the first peer is a member",
                () -> status().at("/membership/role").asText().equals("member"));
        see.let("fingerprint", status().at("/network/fingerprint"));
        see.let("first-key", status().at("/validator/key"));
        see.let("anna", see.run("wallet new {dir}/anna.wallet").path("address"));
        see.run("wallet new {dir}/ben.wallet");
        see.run("invite create --name Dora --save {dir}/dora.txt" + ADMIN);
        see.run("invite approve {dir}/dora.txt --admin-key {dir}/choir/admin-2.wallet" + ME);
        see.show("invite list --all" + ME);
        see.run("member promote {dir}/anna.wallet --role member --dry-run" + ADMIN);
        see.run("member promote {dir}/anna.wallet --role member" + ADMIN + IN_BLOCK);
    }

    void finish() throws Exception {
        Kindling dora = starter.start(JOIN);
        Kindling host = starter.start(HOST);
        see.run("member rename {dir}/anna.wallet Anna" + ADMIN);
        see.run("wallet send " + FOUNDER + " --notarize {dir}/dora.txt" + ME);
        see.let(
                "dues",
                see.run("wallet send " + FOUNDER + " --to {anna}=25 --reference dues" + ME + FINAL)
                        .path("id"));
        read();
        lists();
        files();
        see.printed(JOIN, dora.ready());
        see.printed(HOST, host.ready());
        see.run("stop --data {dir}/host");
        see.run("member renew-secret" + ADMIN);
        books();
        see.let("treasury", see.run("wallet address " + FOUNDER).path("address"));
        pledges();
        keys();
        // Not earlier: a step above needs a gap before the founder's nonce 20.
        ids();
        see.run("network upgrade --idle 2h --dry-run" + ADMIN);
        see.run("network upgrade --idle 2h" + ADMIN);
        see.run("network fork next --out {dir}/next" + ME);
        withoutPeer();
    }

    private JsonNode status() throws IOException {
        return Observer.parsed(see.exchange("GET {choir}/v1/status", NO_TOKEN).body());
    }

    private void read() throws IOException {
        for (String command : List.of("peers list", "wallet link", "wallet balance Anna", "tx {dir}/dora.txt")) {
            see.show(command + ME);
        }
        see.run("prove {dues} --proof {dir}/dues.proof" + ME);
        see.run("verify {dir}/dues.proof --fingerprint {fingerprint}");
        see.show("statement --since 2020-01-01" + ME);
        see.run("statement --since 2020-01-01 --file {dir}/year.csv --with-proof" + ME);
        see.run("verify {dir}/year.csv.proof {dir}/year.csv --fingerprint {fingerprint}");
        see.let(
                "notarised",
                Hash.sha256(Files.readAllBytes(directory.resolve("dora.txt"))).hex());
        for (String path : List.of(
                "wallets",
                "statement?account={anna}",
                "statement/csv",
                "statement/journal",
                "statement/proof",
                "proof?accounts={anna}&transactions={dues}",
                "notarisations/{notarised}",
                "members/{first-key}/forecast?role=none")) {
            see.get("{choir}/v1/" + path, NO_TOKEN);
        }
        see.run("watch {anna} --after 0 --count 1" + ME);
    }

    private void lists() throws IOException {
        Files.writeString(directory.resolve("names.csv"), "name\nAnna\nEmil\n");
        Files.writeString(
                directory.resolve("list.csv"), "date,name,amount,reference\n2021-01-13,Anna,1,tea\n,Sum,1,\n");
        see.run("import members {dir}/names.csv --yes" + ADMIN);
        see.run("import payments {dir}/list.csv " + FOUNDER + " --dry-run" + ME);
        see.run("import deposits {dir}/list.csv " + FOUNDER + " --yes" + ME);
    }

    private void files() throws IOException {
        see.run("file add " + FOUNDER + " {dir}/names.csv --payment {dues}" + ME);
        see.show("file list" + ME);
        see.run("file get names.csv --to {dir}/saved" + ME);
        see.run("file remove " + FOUNDER + " names.csv" + ME);
        see.run("file restore " + FOUNDER + " names.csv" + ME);
    }

    private void books() throws IOException {
        String anna = "{dir}/anna.wallet";
        String periods = " --every year --first 2990-01-01 --last 2990-12-31";
        see.run("credit set 20" + ADMIN);
        see.run("network set --block-size 512KiB" + ADMIN);
        see.run("treasury expense " + FOUNDER + " --to Anna=1 --category Food" + ME);
        see.let(
                "deposit",
                see.run("treasury deposit " + FOUNDER + " --to Anna=5" + ME).at("/transactions/0"));
        see.let("asked", see.run("request new " + FOUNDER + " 1 Anna" + ME).at("/requests/0"));
        see.run("dues set " + FOUNDER + " 10 Anna" + periods + ME + IN_BLOCK);
        see.run("wallet pay-back " + anna + " {deposit}" + ME);
        see.run("request pay " + anna + " {asked}" + ME);
        see.run("order new " + anna + " --to treasury=1" + periods + ME + IN_BLOCK);
        see.run("treasury handover " + FOUNDER + " --to Anna --dry-run" + ME);
        for (String command : List.of(
                "treasury",
                "credit list",
                "request list --all",
                "order list",
                "dues list",
                "dues remind",
                "network set")) {
            see.show(command + ME);
        }
    }

    private void ids() throws IOException {
        String refund = "wallet send " + FOUNDER + " --id refund-17" + ME + " --to Anna=";
        see.run(refund + "2");
        see.run(refund + "2.00");
        see.fail(refund + "3");
        see.run("treasury deposit " + FOUNDER + " --to Anna=2 --id cash-17" + ME);
        see.run("wallet send " + FOUNDER + " --to Anna=2 --another" + ME);
        see.fail("wallet send " + FOUNDER + " --to Anna=4 --continue" + ME);
        see.let("mark", new PaymentId("refund-17").mark().hex());
        for (String path : List.of(
                "marks?account={treasury}&marks={mark},{unknown}",
                "proof?accounts={treasury}&marks={mark}",
                "accounts/{treasury}/nonces/0",
                "accounts/{treasury}/history?count=100")) {
            see.get("{choir}/v1/" + path, NO_TOKEN);
        }
        see.refused("GET {choir}/v1/accounts/{treasury}/nonces/999", NO_TOKEN);
        see.refused("GET {choir}/v1/network?for=submitting", NO_TOKEN);
    }

    private void pledges() throws IOException {
        String anna = "{dir}/anna.wallet";
        see.run("tab open " + anna + " --with treasury=1 --until 2990-01-01" + ME);
        see.run("tab settle " + FOUNDER + ME);
        see.let("cheque", see.run("tab pay " + anna + " {treasury}=0.25").path("cheque"));
        see.run("tab accept " + FOUNDER + " {cheque}");
        see.show("tab list " + anna + ME);
        see.run("tab settle " + FOUNDER + " --close" + ME);
        see.run("partner offer --limit 5" + ME);
        for (String command : List.of("partner list", "child list")) {
            see.show(command + ME);
        }
    }

    private void keys() throws IOException {
        String anna = "{dir}/anna.wallet";
        see.run("wallet set-keys " + anna + " --recovery 14d" + ME + IN_BLOCK);
        see.run("member recover {anna} --signer {dir}/ben.wallet" + ADMIN + IN_BLOCK);
        see.show("wallet keys {anna}" + ME);
        see.run("wallet object " + anna + ME + IN_BLOCK);
        see.run("wallet set-keys " + anna + " --signer " + anna + " --signer {dir}/ben.wallet --needed 2" + ME
                + IN_BLOCK);
        see.run("wallet send " + anna + " --to {anna}=1 --save {dir}/begun" + ME);
        see.run("wallet cosign {dir}/ben.wallet {dir}/begun" + ME);
        see.let(
                "early",
                see.run("wallet send " + FOUNDER + " --to {anna}=1 --nonce 20" + ME)
                        .path("id"));
        see.run("wallet cancel " + FOUNDER + " {early}" + ME);
    }

    private void withoutPeer() throws IOException {
        Files.writeString(directory.resolve("passphrase"), "four long random words");
        see.run("wallet passphrase {dir}/ben.wallet --new-passphrase-file {dir}/passphrase");
        Files.writeString(directory.resolve("words"), "abandon ".repeat(23) + "art");
        see.run("wallet restore {dir}/restored.wallet --words-file {dir}/words");
        see.run("wallet page --out {dir}/page");
    }
}
