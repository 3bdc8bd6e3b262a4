package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.option.WalletLinks;
import org.kindling.tracker.Patience;

/** Lists become members, deposits and payments, and a repeated import does nothing twice. */
final class ImportIT {
    private static final String BANK = """
        Buchungstag;Auftraggeber;Verwendungszweck;Betrag
        13.01.2021;MUELLER, ANNA;Beitrag für Januar;1.025,50
        14.01.2021;Eva Fremd;Geschenk;10,00
        15.01.2021;Halle;Miete;-80,00
        """;

    @TempDir
    private Path directory;

    private TestNetwork club;

    @BeforeEach
    void found() throws IOException {
        club = TestNetwork.found(directory, "club", "--profile private --slot 500ms --unit EUR --decimals 2");
        club.me().servingWalletsAt("127.0.0.1").start(club.asFounder());
        club.me()
                .await(
                        "it is a member",
                        status -> status.at("/membership/role").asText().equals("member"));
        write("members.csv", "Vorname;Name\nAnna;Müller\nBen;Ott\n<script>;=1+1\n");
    }

    @AfterEach
    void stop() {
        club.close();
    }

    @Test
    void threeListsAreImportedOnce() throws IOException {
        members();
        deposits();
        payments();
    }

    private void members() throws IOException {
        club.play("""
                admin@me$ import members ~/members.csv
                out: 2 … new … Anna Müller
                err: add --yes
                exit: 4
                admin@me$ import members ~/members.csv --save ~/members.csv --yes
                err: already exists
                exit: 4
                me$ invite list
                no out: Anna
                """);
        List<String> links = invite();
        Path sheet = directory.resolve("members.invitations.html");
        assertThat(sheet)
                .content()
                .contains(links)
                .contains("&lt;script&gt; =1+1")
                .doesNotContain("<script");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sheet)))
                .isEqualTo("rw-------");

        assertThat(invite().stream().map(WalletLinks::invitationIn))
                .isEqualTo(links.stream().map(WalletLinks::invitationIn).toList());

        join(links);
        club.play("""
                admin@me$ import members ~/members.csv
                out: member … Anna … member … Ben … invited before … <script>
                err: has 1 code
                admin@me$ member revoke '<script> =1+1' --wait final
                admin@me$ import members ~/members.csv
                out: its code was withdrawn
                err: no sheet … left out: <script> =1+1; … --skip 4
                exit: 1
                admin@me$ import members ~/members.csv --skip 4
                """);
    }

    private void deposits() throws IOException {
        write("bank.csv", BANK);
        write("later.csv", """
                Buchungstag,Auftraggeber,Verwendungszweck,Betrag
                1/20/21,Ben Ott,,5
                1/14/21,Eva Fremd,Geschenk,10
                1/13/21,"MUELLER, ANNA",Beitrag für Januar,1025.5
                """);
        write("reworded.csv", BANK.replace("Beitrag", "SVWZ+Beitrag"));
        club.play("""
                me$ import deposits ~/bank.csv ~/club/founder.wallet --yes
                out: new … Anna Müller … 1025.50 EUR … unmatched … skipped … outgoing
                err: --assign 3=MEMBER … 1 booked
                me$ import deposits ~/bank.csv ~/club/founder.wallet --assign '3=Ben Ott' --yes
                out: booked before … new … Ben Ott
                me$ import deposits ~/later.csv ~/club/founder.wallet --yes
                err: 1 booked, 2 booked before
                me$ import deposits ~/reworded.csv ~/club/founder.wallet --yes
                out: from another file
                err: nothing was booked
                exit: 1
                """);
        assertThat(balances()).containsExactly(102_550L, 1_500L);
    }

    private void payments() throws IOException {
        write("pay.csv", "Name,Amount,Reference\n" + "Ben Ott,1,tea\n".repeat(70) + "Carl,1,\n");
        write("much.csv", "Name,Amount\nAnna Mueller,100\nAnna Mueller,100\n");
        club.play("""
                me$ import payments ~/pay.csv ~/anna.wallet --yes
                err: line 72: 'Carl' is no name … nothing was changed … --skip 72
                exit: 4
                me$ import payments ~/pay.csv ~/anna.wallet --skip 72 --yes
                err: sent 48 of 70 … 70 booked
                me$ import payments ~/pay.csv ~/anna.wallet --skip 72 --yes
                err: 70 booked before … --round
                me$ import payments ~/pay.csv ~/anna.wallet --skip 72 --round February --dry-run
                out: got the same amount on
                err: 70 new
                me$ import payments ~/much.csv ~/ben.wallet --yes
                err: need 200.00 EUR … can pay 85.00 EUR
                exit: 4
                """);
        assertThat(balances()).containsExactly(95_550L, 8_500L);
    }

    @Test
    @Tag("processes")
    void twoSignersJoinWithRenewedCodesAndImportTheSameFile() throws IOException {
        club.me().admin("import members ~/members.csv --expires 1s --yes").ok();
        Patience.until(
                "all have expired", () -> !club.me().run("invite list").out().matches("(?s).*(Anna|Ben|script).*"));
        club.play("""
                admin@me$ import members ~/members.csv --dry-run
                err: 3 renewed
                """);
        join(invite());
        write("bank.csv", BANK);
        club.play("""
                me$ wallet set-keys ~/club/founder.wallet --signer ~/anna.wallet --signer ~/ben.wallet --needed 2 --wait final
                me$ import deposits ~/bank.csv ~/anna.wallet --assign 'eva fremd=Ben Ott' --yes
                err: 2 begun … once 2 signers have agreed
                me$ import deposits ~/bank.csv ~/anna.wallet --yes
                err: 2 begun … nothing was booked
                me$ import deposits ~/bank.csv ~/ben.wallet --yes
                out: agrees to request … to Ben Ott
                err: 1 booked, 1 begun
                me$ import deposits ~/bank.csv ~/ben.wallet --assign '3=Ben Ott' --yes
                me$ import deposits ~/bank.csv ~/anna.wallet --yes
                err: 2 booked before
                """);
        Patience.until("both deposits are collected", () -> balances().equals(List.of(102_550L, 1_000L)));
        write("reworded.csv", BANK.replace("Beitrag", "SVWZ+Beitrag"));
        club.play("""
                me$ import deposits ~/reworded.csv ~/anna.wallet --yes
                out: from another file
                exit: 1
                """);
    }

    private List<String> invite() throws IOException {
        JsonNode result =
                club.me().admin("import members ~/members.csv --yes --json").json();
        return result.path("rows").findValuesAsText("link");
    }

    private void join(List<String> links) {
        club.play("""
                $ wallet new ~/anna.wallet
                $ wallet new ~/ben.wallet
                me$ wallet join ~/anna.wallet %s --wait available:1
                me$ wallet join ~/ben.wallet %s --wait available:1
                """, links.get(0), links.get(1));
    }

    private List<Long> balances() throws IOException {
        return List.of(balance("anna"), balance("ben"));
    }

    private long balance(String wallet) throws IOException {
        return club.me()
                .run("wallet balance ~/" + wallet + ".wallet --json")
                .json()
                .path("balance")
                .asLong();
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(
                directory.resolve(file), text, Charset.forName(file.equals("bank.csv") ? "windows-1252" : "UTF-8"));
    }
}
