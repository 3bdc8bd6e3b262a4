package org.kindling.cli.bench;

import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.EtcdBench;
import org.kindling.bench.network.PaymentsBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.load.PaymentLoad;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code kindling bench payments}: acknowledged payments per second, by size of request and connections. */
@Command(
        name = "payments",
        description = {
            "Measure how many payments per second one validator acknowledges, and how long a request takes.",
            "Each connection waits for an answer before its next request. The first quarter of the payments is not timed."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench payments --connections 32 --against anvil,etcd")
final class BenchPaymentsCommand implements Runnable {
    private static final int ACCOUNTS_MIN = 256;

    @Mixin
    private Printer printer;

    @Option(
            names = "--connections",
            defaultValue = "1",
            paramLabel = "N",
            description = "Number of connections (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--batch-size",
            defaultValue = "1",
            paramLabel = "N",
            description = "Payments in a request, at most 500 (default: ${DEFAULT-VALUE}).")
    private int batch;

    @Option(
            names = "--transactions",
            defaultValue = "20000",
            paramLabel = "N",
            description = "Number of payments (default: ${DEFAULT-VALUE}).")
    private int transactions;

    @Option(
            names = "--against",
            paramLabel = "OTHER",
            split = ",",
            converter = Rival.class,
            description = "anvil, etcd or anvil,etcd: also send as many payments to the development node of Foundry,"
                    + " or as many writes to etcd.")
    private List<String> against = List.of();

    @Option(
            names = "--anvil",
            defaultValue = "anvil",
            paramLabel = "FILE",
            description = "Path of anvil, if it is not on the PATH.")
    private String anvil;

    @Option(
            names = "--etcd",
            defaultValue = "etcd",
            paramLabel = "FILE",
            description = "Path of etcd, if it is not on the PATH.")
    private String etcd;

    /** A program to compare with. */
    static final class Rival implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!text.equals("anvil") && !text.equals("etcd")) {
                throw new TypeConversionException("it must be anvil, etcd or anvil,etcd");
            }
            return text;
        }
    }

    /** What the command prints. */
    private record Compared(
            @JsonInline PaymentsBench.Result own, Optional<AnvilBench.Result> anvil, Optional<EtcdBench.Result> etcd) {}

    @Override
    public void run() {

        RequestLoad load = new RequestLoad(
                Math.max(ACCOUNTS_MIN, connections),
                Count.atLeast("--transactions", transactions, 1),
                Count.require("--batch-size", batch, 1, PaymentLoad.BATCH),
                Count.atLeast("--connections", connections, 1));
        BenchCommand.measure(printer, directory -> {
            Optional<AnvilBench.Result> ofAnvil = against.contains("anvil")
                    ? Optional.of(new AnvilBench(anvil, load, directory, printer::message).run())
                    : Optional.empty();
            Optional<EtcdBench.Result> ofEtcd = against.contains("etcd")
                    ? Optional.of(new EtcdBench(etcd, load, directory, printer::message).run())
                    : Optional.empty();
            return new Compared(new PaymentsBench(load, directory, printer::message).run(), ofAnvil, ofEtcd);
        });
    }
}
