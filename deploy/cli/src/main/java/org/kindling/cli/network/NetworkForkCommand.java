package org.kindling.cli.network;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.api.member.People;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.InheritanceFile;
import org.kindling.files.FileFailure;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.club.files.FileService;
import org.kindling.peer.core.chain.Fork;
import org.kindling.peer.shell.topic.TopicService;
import org.kindling.peer.shell.transfer.ForkSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling network fork}: founds a network with the final balances and the members of another one. */
@Command(
        name = "fork",
        description = {
            "Found a new network with the final balances, account keys and members of the one that a peer follows.",
            "It has new administrators and validators, and a new secret; its other rules stay. The old network goes on."
                    + " Nothing that is signed for one of the two is valid in the other."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling network fork club-2 --out club-2 --data me")
final class NetworkForkCommand implements Runnable {
    /** A block that is further ahead was not made with the same time as this machine has. */
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "NAME", description = "Name of the new network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Directory to write the files to.")
    private Path out;

    @Option(
            names = "--even-if-running",
            description = "Fork although a checked child has not ended; then stop the old network.")
    private boolean isEvenIfRunning;

    @Mixin
    private DirectoryOption directory;

    /**
     * @param from the network whose block at this height gives the state
     * @param unfinal transactions in later blocks, which stay behind
     * @param unexplained entries of the state that stay behind because their key is unknown
     * @param files those of the old network, which stay behind
     */
    private record Result(
            NetworkId id,
            String name,
            Path spec,
            NetworkId from,
            Height height,
            Hash block,
            long accounts,
            long units,
            long members,
            Instant blockTime,
            List<LeftBehind> leftBehind,
            long unfinal,
            long unexplained,
            long files,
            long topics) {}

    private record LeftBehind(Fork.Loss what, String address, String name) {}

    @Override
    public void run() {
        NewFile.requireAbsent(out.resolve(NetworkFiles.SPEC_FILE));
        ForkSource source = read();
        if (!source.runningChildren().isEmpty() && !isEvenIfRunning) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "nothing was written, because a checked child has not ended: "
                            + String.join(", ", source.runningChildren())
                            + ". After one more deposit or 'child leave' in the old network, the fork may undo all later payments of that child. First run 'kindling child end NAME WALLET --wait final'; if the old network is stalled, stop its peers for good, and add --even-if-running");
        }
        NetworkSpec old = source.fork().old();
        Bytes secret =
                Bytes.random(new SecureRandom(), old.membership().secret().size());
        Fork taken = source.fork().sealedWith(secret);
        KeyPair founder = KeyPair.generate(new SecureRandom());
        int admins = old.membership().admins().size();
        NetworkKeys keys = new NetworkKeys(
                founder,
                StakeNetwork.freshKeys(old.voting().isOn() ? 1 : 0),
                StakeNetwork.freshKeys(old.voting().operators().keys().size()),
                Stream.concat(Stream.of(founder), StakeNetwork.freshKeys(admins).stream())
                        .limit(admins)
                        .toList());
        Inheritance inheritance = taken.inheritance();
        NetworkSpec fork = spec(taken, secret, keys);
        NewFile.writeAll(out, NetworkFiles.SPEC_FILE, written -> {
            InheritanceFile.write(written, taken.transactions(fork));
            keys.write(fork, List.of(), written, out);
        });
        print(
                fork,
                taken.hasTreasury(),
                new Result(
                        fork.id(),
                        name,
                        out.resolve(NetworkFiles.SPEC_FILE),
                        inheritance.network(),
                        inheritance.height(),
                        inheritance.block(),
                        taken.parts().stream()
                                .mapToLong(part -> part.balances().size())
                                .sum(),
                        taken.units().units(),
                        taken.parts().stream()
                                .mapToLong(part -> part.members().size())
                                .sum(),
                        Instant.ofEpochMilli(taken.block().timeMillis()),
                        leftBehind(source),
                        taken.unfinal(),
                        taken.unexplained(),
                        source.losses().getOrDefault(FileService.class, 0L),
                        source.losses().getOrDefault(TopicService.class, 0L)));
        if (!source.runningChildren().isEmpty()) {
            printer.message("warning: stop all peers of the old network now, because its checked child still runs");
        }
    }

    private static List<LeftBehind> leftBehind(ForkSource source) {
        String prefix = source.fork().old().addressPrefix();
        List<LeftBehind> all = new ArrayList<>();
        source.fork()
                .leftBehind()
                .forEach((loss, keys) -> keys.forEach(key -> all.add(new LeftBehind(
                        loss, Address.of(key).text(prefix), source.names().shown(key)))));
        return all;
    }

    private ForkSource read() {
        try {
            return ForkSource.read(directory.directory(), out, new Transfer(printer, "read"));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "nothing was written: " + FileFailure.reason(e), e);
        }
    }

    private NetworkSpec spec(Fork taken, Bytes secret, NetworkKeys keys) {
        try {
            return taken.spec(
                    name,
                    secret,
                    publicKeys(keys.validators()),
                    publicKeys(keys.operators()),
                    publicKeys(keys.admins()));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CommandFailed(ExitCode.USAGE, "nothing was written: " + e.getMessage(), e);
        }
    }

    private static List<PublicKey> publicKeys(List<KeyPair> keys) {
        return keys.stream().map(KeyPair::publicKey).toList();
    }

    private static String words(LeftBehind left) {
        String owner = left.name().isEmpty() ? left.address() : left.name();
        return switch (left.what()) {
            case ADMIN_ROLE -> "the role of " + owner + " as an administrator";
            case VALIDATOR_ROLE -> "the role of " + owner + " as a validator";
            case KEY_RECOVERY ->
                "the unfinished recovery of the keys of " + owner + "; 'kindling member recover' starts it again";
            case STAKE -> "the stakes of " + owner + ", which return to its balance";
            case GUILT -> "the proof that " + owner + " has voted twice";
            case PARTNERSHIPS ->
                "the partners and child ledgers of " + owner
                        + "; 'kindling partner list' and 'kindling child list' show how they end";
        };
    }

    private void printLeftBehind(NetworkSpec fork, Result result) {
        String indent = "          ";
        printer.line("leaves    the history, waiting transactions"
                + (fork.membership().isOn() ? ", invitations and wallet links" : ""));
        printer.line(indent + "payments and removals after block " + result.height()
                + "; if another peer has later final blocks, fork there instead");
        if (result.unfinal() > 0) {
            printer.line(indent + Count.of(result.unfinal(), "transaction") + " in blocks that are not final");
        }
        if (result.files() > 0) {
            printer.line(indent + Count.of(result.files(), "file") + "; receipts belong to the old history");
        }
        if (result.topics() > 0) {
            printer.line(indent + Count.of(result.topics(), "topic") + "; numbers and ids of posts begin anew");
        }
        result.leftBehind().forEach(left -> printer.line(indent + words(left)));
        if (result.unexplained() > 0) {
            printer.line(indent + Count.of(result.unexplained(), "unknown value")
                    + " of the ledger; this is a bug, so compare the members and keys before you use the fork");
        }
    }

    private static Instant inSeconds(long millis) {
        return Instant.ofEpochSecond(millis / 1_000);
    }

    private void print(NetworkSpec fork, boolean hasTreasury, Result result) {
        if (result.blockTime().toEpochMilli() > fork.genesisTimeMillis() + CLOCK_TOLERANCE_MILLIS) {
            printer.message("the old ledger ends in the future, at " + result.blockTime()
                    + ". The fork goes by the clock of this machine, " + Instant.ofEpochMilli(fork.genesisTimeMillis())
                    + "; if that is wrong, correct it and fork again");
        }
        if (printer.isJson()) {
            printer.json(result);
            return;
        }
        printer.line("network   " + name + "  " + result.id().hex());
        printer.line("begins    " + inSeconds(fork.genesisTimeMillis()) + ", by the clock of this machine");
        printer.line(
                "from      block " + result.height() + " of " + result.from().hex() + ", made at "
                        + inSeconds(result.blockTime().toEpochMilli()));
        String sum = fork.unit().equals(Unit.PLAIN)
                ? Count.of(result.units(), "unit")
                : fork.unit().text(result.units());
        // A sum with the stock of a treasury tells a person nothing.
        printer.line("inherits  " + (hasTreasury ? "the balances of " : sum + " in ")
                + Count.of(result.accounts(), "account")
                + (fork.membership().isOn() ? ", and " + Count.of(result.members(), "member") : ""));
        if (Feature.BOOKS.isIn(fork.firstRules())) {
            printer.line("          and the treasury, debts, limits, settings, removals, requests and orders");
        }
        if (Feature.PLEDGES.isIn(fork.firstRules())) {
            printer.line("          and open tabs, whose cheques stay good; partnerships and children end, because");
            printer.line("          the other ledgers do not trust the new validators. A child is paid out only");
            printer.line("          after its administrator has run 'kindling child end' there");
        }
        printLeftBehind(fork, result);
        printer.line("keys      " + out + "; wallets of the old network work in this one, too");
        if (fork.membership().isOn()) {
            printer.line("names     stay; pay the treasury by its own, because '" + People.FOUNDER
                    + "' is a computer of the old network");
        }
        printer.line("");
        printer.line("next: kindling peer --network " + ShellWord.of(out) + " --data NEW-DIR"
                + (fork.rules().needsValidators() ? "" : " --mine")
                + (fork.voting().isOn() ? " --validator " + ShellWord.of(StakeNetwork.keyFile(out, 1)) : ""));
        if (fork.membership().isOn()) {
            printer.line(
                    "      kindling invite create --uses " + Math.max(1, Math.min(Grant.USES_MAX, result.members()))
                            + " --data NEW-DIR --admin-key " + ShellWord.of(out.resolve(NetworkKeys.FOUNDER_FILE)));
            printer.line("      each member: kindling join INVITATION --data NEW-DIR --key-from OLD-DIR");
        }
        if (result.files() > 0) {
            printer.line("      to take the documents along, while both peers run:");
            printer.line("      kindling file get --all --documents --to documents --data "
                    + ShellWord.of(directory.directory()));
            printer.line("      kindling file add " + ShellWord.of(out.resolve(NetworkKeys.FOUNDER_FILE))
                    + " documents/. --data NEW-DIR");
        }
    }
}
