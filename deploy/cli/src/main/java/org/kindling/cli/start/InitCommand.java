package org.kindling.cli.start;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.network.NetworkFounder;
import org.kindling.cli.network.RulesOption;
import org.kindling.cli.network.UnitOption;
import org.kindling.cli.network.setting.SettingsOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.peer.PeerRun;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.SpecFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling init}: founds a network with the rules for a club, and runs its first peer. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "init",
        description = {
            "Start a private network, and run its first peer until Ctrl-C or 'kindling stop'.",
            "Members pay the treasury by the name of the network. The network has the latest rules, makes a payment final within about a second, rests while there are no transactions, lets each member write 1 MiB a day for free, and pays no rewards. 'kindling"
                    + " network create' has all other choices."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling init club",
            "  kindling init club --unit EUR --public-listen 0.0.0.0:8080     for members with phones",
            "  kindling init club --unit EUR --server --https club.example --accept-terms     on a server",
            "  kindling init club --tracker http://club.example:7070      for members at home; see 'kindling host'",
            "",
            "Later starts need only: kindling peer"
        })
public final class InitCommand implements Runnable {
    private static final String FOUNDER_FILE = "founder.wallet";
    private static final String SERVER_ADDRESS = "0.0.0.0:7000";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "Name of the network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the keys of the founder (default: NAME).")
    private @Nullable Path out;

    @Option(
            names = "--tracker",
            paramLabel = "URL",
            description = "Tracker through which the members find each other; repeated for several.")
    private List<String> trackers = List.of();

    @Option(
            names = "--server",
            description =
                    "For a machine that is always on: show the keys of the administrators once, as words for the wallet of a phone, and store none of them. The default of --listen is then "
                            + SERVER_ADDRESS + ".")
    private boolean isOnServer;

    @Mixin
    private FirstStart start;

    @Mixin
    private UnitOption unit;

    @Option(
            names = "--rules",
            defaultValue = "" + RuleSet.LATEST_VERSION,
            paramLabel = "VERSION",
            converter = RulesOption.Versions.class,
            description = "Version of the rules; release 0.4 can join with 3, and 0.3 with 2, without books (default:"
                    + " ${DEFAULT-VALUE}).")
    private int rules;

    @Mixin
    private SettingsOption settings;

    @Override
    public void run() {
        start.check();
        List<Payload.Configure> votes = settings.votes();
        if (!votes.isEmpty() && !Feature.SETTINGS.isIn(rules)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--stall and --private-debts need version 3 of the rules; leave them or --rules out");
        }
        Path keys = out == null ? Path.of(name) : out;
        PeerRun.Network network = new PeerRun.Network.Founded(keys, StakeNetwork.keyFile(keys, 1), trackers);
        if (isOnServer || !DirectoryProbe.hasRun(start.directory())) {
            start.listenByDefault(isOnServer ? SERVER_ADDRESS : "auto");
        }
        requireNoOtherNetwork(keys);
        boolean isNew = !Files.exists(keys.resolve(NetworkFiles.SPEC_FILE));
        if (isOnServer) {
            requireFitForServer(keys, isNew);
        }
        if (!isNew) {
            IgnoredOption.warn(spec, "--rules", "the network exists; 'kindling network upgrade' changes its rules");
            Stream.of("--stall", "--private-debts")
                    .forEach(option -> IgnoredOption.warn(
                            spec, option, "the network exists; 'kindling network set' changes that"));
        }
        if (isNew) {
            start.withPeer(network, (peer, options) -> peer.check());
            ClubSetup founding = new ClubSetup(isOnServer, votes);
            NetworkFounder.foundClub(new NetworkFounder.Club(name, keys, trackers, unit, rules), founding, spec);
            founding.showWords(start.printer());
        } else if (isOnServer) {
            start.printer()
                    .message(
                            "the words of the administrators were shown at the first start; without them, found the club again with another --out and --data");
        }
        start.runPeer(network, running -> {
            ClubSetup.submit(keys, running.node(), start);
            List<String> lines = new ArrayList<>(List.of(""));
            lines.addAll(dependence(running));
            lines.addAll(isOnServer ? stepsOnServer(running) : stepsWithKeys(keys, hasTreasury(running)));
            return lines;
        });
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
        created.ifPresent(network -> unit.requireSame(network, keys));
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

    private void requireFitForServer(Path keys, boolean isNew) {
        if (Files.exists(keys.resolve(FOUNDER_FILE))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + keys + "' has the keys of administrators, which do not belong on a server; move an existing"
                            + " club with 'kindling move', or choose another directory with --out DIR");
        }
        if (isNew && !start.servesWallets()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "with --server the treasurer works in the wallet; add --https NAME --accept-terms, or in a local"
                            + " network --public-listen 0.0.0.0:8080");
        }
    }

    /** Empty once other machines validate, as after a move. */
    private List<String> dependence(RunningPeer peer) {
        boolean isAlone = Await.result(
                peer.node().ask(view -> view.ownValidator().share() >= 1), "the peer does not report its validator");
        return isAlone
                ? List.of("The club '" + name
                        + "' depends on this computer, and runs while its peer does. Otherwise payments wait"
                        + (start.servesWallets() ? ", and phones cannot reach the club." : "."))
                : List.of();
    }

    private List<String> stepsOnServer(RunningPeer peer) {
        return List.of(
                "No key of an administrator is on this machine. The treasurer opens "
                        + peer.walletUrl().map(WalletUrl::text).orElse("the URL that 'kindling status' shows")
                        + " on a phone,",
                "restores the treasury there from its 24 words, and then invites and pays members.",
                "  a code for that phone    kindling wallet link --qr" + start.dataOption());
    }

    private static boolean hasTreasury(RunningPeer peer) {
        return Await.result(
                peer.node().ask(view -> StateView.of(view::account).treasury().isPresent()),
                "the peer does not answer");
    }

    private List<String> stepsWithKeys(Path keys, boolean hasTreasury) {
        String founder = ShellWord.of(keys.resolve(FOUNDER_FILE));
        return List.of(
                "Next, in another terminal:",
                "  invite a member    kindling invite create --admin-key " + founder + " --name NAME"
                        + (start.servesWallets() ? " --phone --qr" : "") + start.dataOption(),
                "  pay a member       kindling wallet send " + founder + " --to NAME=25 --wait final"
                        + start.dataOption(),
                (hasTreasury ? "  what the club owes kindling treasury" : "  the balances       kindling member list")
                        + start.dataOption(),
                "  stay always on     kindling move SERVER --admin-key " + founder + start.dataOption(),
                "After a move to a small server, this computer may be switched off.",
                "Keep " + ShellWord.of(keys)
                        + " or a copy of it in a safe place: its keys sign for the treasury and administer the network.");
    }
}
