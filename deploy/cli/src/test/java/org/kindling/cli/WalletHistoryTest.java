package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.protocol.ledger.Address;

/** Output of {@code kindling wallet history} for fixed responses of a peer. */
final class WalletHistoryTest {
    private static final String ALICE =
            Address.of(DevKeys.key("any", 1).publicKey()).text("kd");
    private static final String NETWORK = SampleJson.text("{'addressPrefix':'kd'}", NetworkAnswer.class);
    private static final String HISTORY = "/v1/accounts/" + ALICE + "/history";
    private static final String NO_ID = "0".repeat(64);
    private static final String BLOCK = "b7".repeat(32);
    private static final String ID = "a7".repeat(32);
    private static final String LINES = lines("{'height':7,'time':'2026-01-31T18:30:00Z','block':'" + BLOCK
            + "','kind':'transaction','id':'" + ID + "','sent':12,'to':['kd1bob','kd1carol']},"
            + "{'height':6,'time':'2026-01-30T18:30:00Z','kind':'=1+1','received':5,'from':'+kd1bob',"
            + "'to':['@a,b'],'reference':'=HYPERLINK(\\'x\\')'}");

    private static String lines(String lines) {
        return SampleJson.text("{'lines':[" + lines + "]}", HistoryAnswer.class);
    }

    private static CommandOutput history(String... options) throws Exception {
        return historyOf(ALICE, options);
    }

    private static CommandOutput historyOf(String address, String... options) throws Exception {
        return from(Map.of("/v1/network", NETWORK, HISTORY, LINES), address, options);
    }

    private static CommandOutput from(Map<String, String> responses, String address, String... options)
            throws Exception {
        try (CannedResponses peer = new CannedResponses(responses)) {
            List<String> line = new ArrayList<>(List.of("wallet", "history", address, "--api", peer.url()));
            line.addAll(List.of(options));
            return CommandOutput.by(line.toArray(String[]::new));
        }
    }

    @Test
    void csvHasNewColumnsAtTheEndAndNoFormulas() throws Exception {
        assertThat(history("--csv").out().lines())
                .containsExactly(
                        "height,kind,received,sent,id,block,time,from,to,reference,from_name,to_name,notarised,balance,amounts,booking,category",
                        "7,transaction,0,12," + ID + "," + BLOCK + ",2026-01-31T18:30:00Z,,kd1bob kd1carol,,,,,,,,",
                        "6,unknown,5,0," + NO_ID + "," + NO_ID
                                + ",2026-01-30T18:30:00Z,'+kd1bob,\"'@a,b\",\"'=HYPERLINK(\"\"x\"\")\",,,,,,,");
    }

    @Test
    void csvHasTheBalanceAfterEachLineEvenIfTheHistoryIsNewerThanTheAccount() throws Exception {
        Map<String, String> responses = Map.of(
                "/v1/network",
                NETWORK,
                "/v1/head",
                SampleJson.text("{'height':6}", HeadAnswer.class),
                "/v1/accounts/" + ALICE,
                SampleJson.text("{'balance':0,'debt':3}", AccountAnswer.class),
                HISTORY,
                SampleJson.text(
                        "{'indexedTo':7,'lines':[{'height':7,'time':'2026-01-31T18:30:00Z','received':10},"
                                + "{'height':6,'time':'2026-01-30T18:30:00Z','sent':5},"
                                + "{'height':2,'time':'2026-01-29T18:30:00Z','received':2}]}",
                        HistoryAnswer.class));

        assertThat(from(responses, ALICE, "--csv").out().lines().map(line -> line.split(",", -1)[13]))
                .containsExactly("balance", "7", "-3", "2");
    }

    @Test
    void anAddressFromAQrCodeIsInUpperCase() throws Exception {
        assertThat(historyOf(ALICE.toUpperCase(Locale.ROOT)).out())
                .isEqualTo(history().out())
                .isNotEmpty();
        assertThat(historyOf(ALICE.toUpperCase(Locale.ROOT) + "X").err()).contains("is not an address of this network");
    }

    @Test
    void tableShowsTimeAndCounterparty() throws Exception {
        assertThat(history().out().lines().map(line -> line.replaceAll(" {2,}", "|")))
                .startsWith(
                        "height|time|kind|received|sent|from/to|id|reference",
                        "7|2026-01-31T18:30:00Z|transaction|0|-12|kd1bob and 1 more|" + ID + "|");
    }

    @Test
    void invalidFilterIsAUsageError() throws Exception {
        Map<String, String> errors = Map.of(
                "--since=yesterday", "'yesterday' is not a date such as 2026-01-31",
                "--until=2026-02-30", "'2026-02-30' is not a date",
                "--kind=payment", "payment");

        for (Map.Entry<String, String> invalid : errors.entrySet()) {
            CommandOutput output = history(invalid.getKey());

            assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
            assertThat(output.err()).contains(invalid.getKey().replaceAll("=.*", ""), invalid.getValue());
        }
        assertThat(history("--since=2026-02-01", "--until=2026-01-31").err()).contains("--since is later than --until");
    }

    @Test
    void textFromAPeerIsHarmlessInEveryFormat() throws Exception {
        String lines = lines("{'time':'2026-01-31T18:30:00Z','reference':'a\\u001b[2J\\u009b\\u202e\\nb;=c\\u200dd'}");
        Map<String, String> responses = Map.of("/v1/network", NETWORK, HISTORY, lines);

        assertThat(from(responses, ALICE).out()).contains("a?[2J???b;=c\u200dd");
        assertThat(from(responses, ALICE, "--csv").out()).contains(",\"a?[2J???b;=c\u200dd\"");
        assertThat(from(responses, ALICE, "--json").out()).contains("a\\u001B[2J\\u009b\\u202e\\nb;=c\u200dd");
    }

    @Test
    void filtersAreAppliedForAPeerThatIgnoresThem() throws Exception {
        Map<String, String> responses = new HashMap<>(Map.of("/v1/network", NETWORK));
        List<String> lines = new ArrayList<>();
        for (int day = 5; day >= 1; day--) {
            String block = Integer.toString(day).repeat(64);
            responses.put(
                    "/v1/blocks/" + block,
                    SampleJson.text("{'time':'2026-01-0" + day + "T12:00:00Z'}", BlockAnswer.class));
            lines.add("{'height':" + day + ",'block':'" + block + "','kind':'" + (day == 3 ? "reward" : "transaction")
                    + "'}");
        }
        responses.put(HISTORY, lines(String.join(",", lines)));

        CommandOutput output =
                from(responses, ALICE, "--csv", "--kind=transaction", "--since=2026-01-02", "--until=2026-01-04");

        assertThat(output.out().lines().skip(1))
                .containsExactly(
                        "4,transaction,0,0," + NO_ID + "," + "4".repeat(64) + ",2026-01-04T12:00:00Z,,,,,,,,,,",
                        "2,transaction,0,0," + NO_ID + "," + "2".repeat(64) + ",2026-01-02T12:00:00Z,,,,,,,,,,");
        assertThat(output.err()).contains("too old to tell senders, recipients and references");
    }
}
