package org.kindling.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.ManualStep;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.LocalNetwork;

/** The payout job and the shop of docs/once.md count each payment once, although both are killed. */
@Tag("processes")
@Timeout(300)
final class OncePageIT {
    private static final String JAR = System.getProperty("kindling.jar");

    @TempDir
    private Path directory;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void theShopReceivesWhatTheJobPaysOnce() throws Exception {
        String page = Files.readString(SourceTree.root().resolve("docs/once.md"));
        for (MatchResult block : Pattern.compile("(?ms)^```java\n(.*?public class (\\w+).*?)^```")
                .matcher(page)
                .results()
                .toList()) {
            Path source = Files.writeString(directory.resolve(block.group(2) + ".java"), block.group(1));
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-cp", JAR, source.toString()))
                    .as("compiler errors are on stderr")
                    .isZero();
        }
        try (LocalNetwork network = LocalNetwork.builder(directory.resolve("network"))
                .peers(1)
                .latestRules(true)
                .start()) {
            KindlingClient client = network.peer(0).client();
            String data = network.peer(0).directory().toString();
            String address = client.address(Wallet.generate());
            WalletFile.create(
                    directory.resolve("payer.wallet"), network.wallet(0).key());
            Files.write(
                    directory.resolve("refunds.txt"),
                    IntStream.range(0, 1_000)
                            .mapToObj(i -> "refund-" + i + " " + address + " 2")
                            .toList());

            Process job = java("Payout", data, "payer.wallet", "refunds.txt");
            Process shop = java("Shop", data, address);
            String firstReceipt = job.inputReader(StandardCharsets.UTF_8).readLine();
            job.destroyForcibly().waitFor();
            assertThat(shop.inputReader(StandardCharsets.UTF_8).readLine()).startsWith("received ");
            shop.destroyForcibly().waitFor();
            List<String> receipts = java("Payout", data, "payer.wallet", "refunds.txt")
                    .inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            client.awaitFinal(client.pay(network.wallet(0), address, 1).id());

            assertThat(receipts).hasSize(1_000).startsWith(firstReceipt);
            ManualStep.find("once.md", " Payout ").assertPrinted(String.join("\n", receipts));
            assertThat(client.balance(address)).isEqualTo(2_001);
            assertThat(java("Shop", data, address)
                            .inputReader(StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> line.matches(".*[13579]"))
                            .findFirst())
                    .as("the sum after the only odd payment")
                    .contains("received 2001");
            end();
        }
    }

    private Process java(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                "." + File.pathSeparator + JAR));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        started.add(process);
        return process;
    }
}
