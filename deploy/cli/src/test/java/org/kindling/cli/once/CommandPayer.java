package org.kindling.cli.once;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.CommandOutput;
import org.kindling.client.PeerClient;

/**
 * One run of a {@link Program} of commands. It types a command again while the outcome is unknown.
 *
 * @param member the other party of deposits, bills and standing orders
 * @param firstDay that of the first run, so that a command stays the same past midnight
 */
record CommandPayer(Program program, Machine machine, String member, LocalDate firstDay) {
    private static final int ATTEMPTS = 2;

    void run() throws Exception {
        for (int index = 0; index < program.orders().size(); index++) {
            Told told = program.lastTold().get(index);
            for (int attempt = 0;
                    attempt < ATTEMPTS && (told == null || told.state().isOpen());
                    attempt++) {
                Cluster.poll(
                        "its peer runs", () -> PeerClient.of(program.entrance()).head() != null);
                told = type(index, program.orders().get(index));
                program.log(told);
            }
        }
    }

    private Told type(int index, Order order) throws Exception {
        String payment = "wallet send --to " + program.payee() + "=" + order.amount();
        String command = switch (order.act()) {
            case TRANSFER -> payment;
            case BOOKING -> payment + " --category Food";
            case DEPOSIT -> "treasury deposit --to " + member + "=" + order.amount();
            case SPLIT -> "request split " + order.amount() + " " + member;
            case STANDING_ORDER -> "order new --every month --last " + firstDay.plusYears(1) + " --to " + member + "=1";
            case CHANGE_KEYS -> throw new AssertionError(order + " is for Java");
        };
        boolean waits = order.hasId() || order.amount() % 2 == 0;
        command += (waits ? " --wait final --timeout 2" : "") + " --json --reference " + order.reference() + " --api "
                + program.entrance();
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(2, program.file("payer.wallet").toString());
        words.addAll(List.of("--token-file", program.file("token").toString()));
        if (order.hasId()) {
            words.addAll(List.of("--id", order.id()));
        }
        CommandOutput output = machine.command(words);
        if (output.exitCode() == Machine.KILLED) {
            return new Told(index, Told.State.UNKNOWN, "", "", "killed");
        }
        String detail = words.subList(0, 2) + " exit " + output.exitCode() + " "
                + output.err().strip();
        if (output.exitCode() == 0) {
            JsonNode result = output.json();
            String id = (result.has("transactions") ? result.at("/transactions/0") : result.path("id")).asText();
            return new Told(index, waits ? Told.State.MADE : Told.State.ACKNOWLEDGED, id, "", detail);
        }
        Told.State state = switch (output.err().strip().endsWith("}")
                ? output.failure().path("outcome").asText()
                : "") {
            case "not-made" -> Told.State.NOT_MADE;
            case "unknown" -> Told.State.UNKNOWN;
            default -> Told.State.UNSTATED;
        };
        return new Told(index, state, "", "", detail);
    }
}
