package org.kindling.cli.localnet;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.PartnerClubs;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.identity.NetworkId;

/** What {@code kindling up --ledgers} runs and prints. */
final class UpLedgers {
    private UpLedgers() {}

    /** The output of {@code --json}. */
    private record Ready(List<Ledger> ledgers) {
        record Ledger(String name, NetworkId network, List<Peer> peers, List<Path> wallets) {}

        record Peer(Path data, String api) {}
    }

    /** Returns when the command is stopped. */
    static void run(PartnerClubs.Plan plan, Stopper stopper, Printer printer, boolean isJson) {
        try (PartnerClubs clubs = new PartnerClubs()) {
            clubs.start(plan, printer::message, stopper);
            if (stopper.isStopped()) {
                Failures.interrupted();
                return;
            }
            Ready ready = new Ready(clubs.clubs().stream()
                    .map(club -> ledger(plan.directory(), club))
                    .toList());
            if (isJson) {
                printer.json(ready);
            } else {
                print(ready.ledgers(), plan.directory(), printer);
            }
            ShutdownSignal.await();
        }
    }

    private static Ready.Ledger ledger(Path directory, LocalNetwork club) {
        String name = club.spec().name();
        return new Ready.Ledger(
                name,
                club.spec().id(),
                club.peers().stream()
                        .map(peer -> new Ready.Peer(peer.directory(), peer.apiUrl()))
                        .toList(),
                IntStream.rangeClosed(0, PartnerClubs.MEMBERS.size())
                        .mapToObj(account -> PartnerClubs.wallet(directory.resolve(name), account))
                        .toList());
    }

    private static void print(List<Ready.Ledger> ledgers, Path directory, Printer printer) {
        printer.table(
                List.of("ledger", "data", "API and page"),
                ledgers.stream()
                        .flatMap(ledger -> ledger.peers().stream()
                                .map(peer -> List.of(ledger.name(), peer.data().toString(), peer.api())))
                        .toList());
        Ready.Ledger first = ledgers.get(0);
        Ready.Ledger second = ledgers.get(1);
        printer.line("");
        printer.line("All are partners of each other. Each has a treasury, and the members "
                + String.join(", ", PartnerClubs.MEMBERS) + ".");
        printer.line("until Ctrl-C or 'kindling stop --data " + ShellWord.of(directory) + "'; in another terminal:");
        printer.line("  kindling wallet send " + ShellWord.of(first.wallets().get(1)) + " --to "
                + PartnerClubs.MEMBERS.get(1) + "@" + second.name() + "=12" + data(first));
        printer.line(
                "  kindling wallet history " + ShellWord.of(second.wallets().get(2)) + data(second));
        printer.line("  kindling partner list" + data(first));
    }

    private static String data(Ready.Ledger ledger) {
        return " --data " + ShellWord.of(ledger.peers().get(0).data());
    }
}
