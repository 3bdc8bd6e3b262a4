package org.kindling.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.network.UnitOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.SpecFile;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling init}: {@code network create} with the defaults for a club, then {@code peer}. */
@Command(
        name = "init",
        description = {
            "Start a private network, and run its first peer until Ctrl-C or 'kindling stop'.",
            "The network has the latest rules, makes a payment final within about a second, rests while there are no transactions, lets each member write 1 MiB a day for free, and pays no rewards. 'kindling"
                    + " network create' has all other choices."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling init club",
            "  kindling init club --unit EUR --public-listen 0.0.0.0:8080     for members with phones",
            "  kindling init club --tracker http://club.example:7070      for members at home; see 'kindling host'",
            "",
            "Later starts need only: kindling peer"
        })
final class InitCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "Name of the network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the keys of the founder (default: NAME).")
    private @Nullable Path out;

    @Option(
            names = "--tracker",
            paramLabel = "URL",
            description = "Tracker through which the members find each other; repeated for several.")
    private List<String> trackers = List.of();

    @Mixin
    private FirstStart start;

    @Mixin
    private UnitOption unit;

    @Override
    public Integer call() {
        Path keys = out == null ? Path.of(name) : out;
        List<String> trackerOptions =
                trackers.stream().map(url -> "--tracker=" + url).toList();
        requireNoOtherNetwork(keys);
        if (!Files.exists(keys.resolve(NetworkFiles.SPEC_FILE))) {
            List<String> create = new ArrayList<>(List.of(
                    "network",
                    "create",
                    "--profile=private",
                    "--idle=1h",
                    "--slot=500ms",
                    "--quota=1MiB",
                    "--reward=0",
                    "--vote-reward=0",
                    "--out=" + keys));
            create.addAll(trackerOptions);
            create.addAll(unit.arguments(/* defaultDecimals= */ 2));
            create.addAll(List.of("--", name));
            int exitCode = start.runQuietly(create);
            if (exitCode != ExitCode.OK.code()) {
                return exitCode;
            }
        }
        List<String> peer =
                new ArrayList<>(List.of("--network=" + keys, "--validator=" + StakeNetwork.keyFile(keys, 1)));
        peer.addAll(trackerOptions);
        if (!start.hasAddress() && !DirectoryProbe.hasRun(start.directory())) {
            peer.add("--listen=auto");
        }
        return start.runPeer(peer, nextSteps(keys));
    }

    /** The same command again starts the same network. */
    private void requireNoOtherNetwork(Path keys) {
        Optional<NetworkSpec> created = Optional.of(keys)
                .filter(directory -> Files.exists(directory.resolve(NetworkFiles.SPEC_FILE)))
                .map(NetworkFiles::read);
        if (created.filter(network ->
                        !network.name().equals(name) || !network.membership().isPrivate())
                .isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + keys + "' has the keys of another network; choose another directory with --out DIR");
        }
        Optional<NetworkSpec> running = SpecFile.read(start.directory());
        if (running.isPresent() && !running.equals(created)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer in '" + start.directory() + "' belongs to the network '"
                            + running.get().name()
                            + "' already; start it with 'kindling peer" + start.dataOption()
                            + "', or give the new network a data directory of its own with --data DIR");
        }
    }

    private List<String> nextSteps(Path keys) {
        String founder = ShellWord.of(keys.resolve("founder.wallet"));
        return List.of(
                "",
                "The network '" + name + "' runs while this command does. Next, in another terminal:",
                "  invite a member    kindling invite create --admin-key " + founder + " --name NAME"
                        + (start.servesWallets() ? " --phone --qr" : "") + start.dataOption(),
                "  pay a member       kindling wallet send " + founder + " --to NAME=25 --wait final"
                        + start.dataOption(),
                "  share the work     kindling member promote NAME --role validator --admin-key " + founder
                        + start.dataOption(),
                "With four validators, payments become final while any one of them is switched off.",
                "Keep a copy of " + ShellWord.of(keys)
                        + " in a safe place: its keys own all units and administer the network.");
    }
}
