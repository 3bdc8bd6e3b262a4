package org.kindling.cli.network;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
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
import org.kindling.peer.shell.transfer.ForkSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MembershipRules;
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
    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "NAME", description = "Name of the new network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Directory to write the files to.")
    private Path out;

    @Mixin
    private DirectoryOption directory;

    /** @param from the network whose block at this height gives the state */
    private record Result(
            NetworkId id,
            String name,
            Path spec,
            NetworkId from,
            Height height,
            Hash block,
            long accounts,
            long units,
            long members) {}

    @Override
    public void run() {
        NewFile.requireAbsent(out.resolve(NetworkFiles.SPEC_FILE));
        ForkSource source = read();
        NetworkSpec old = source.spec();
        KeyPair founder = KeyPair.generate(new SecureRandom());
        int admins = old.membership().admins().size();
        NetworkKeys keys = new NetworkKeys(
                founder,
                StakeNetwork.freshKeys(old.voting().isOn() ? 1 : 0),
                StakeNetwork.freshKeys(old.voting().operators().keys().size()),
                Stream.concat(Stream.of(founder), StakeNetwork.freshKeys(admins).stream())
                        .limit(admins)
                        .toList());
        Inheritance inheritance = Inheritance.of(old.id(), source.block(), source.parts());
        Amount units = source.parts().stream().map(Inheritance.Part::units).reduce(Amount.ZERO, Amount::plus);
        NetworkSpec fork = spec(source, keys, inheritance, units);
        NewFile.writeAll(out, NetworkFiles.SPEC_FILE, written -> {
            InheritanceFile.write(written, inheritance.transactions(fork, source.parts()));
            keys.write(fork, List.of(), written);
        });
        print(
                fork,
                new Result(
                        fork.id(),
                        name,
                        out.resolve(NetworkFiles.SPEC_FILE),
                        inheritance.network(),
                        inheritance.height(),
                        inheritance.block(),
                        source.parts().stream()
                                .mapToLong(part -> part.balances().size())
                                .sum(),
                        units.units(),
                        source.parts().stream()
                                .mapToLong(part -> part.members().size())
                                .sum()));
    }

    private ForkSource read() {
        try {
            return ForkSource.read(directory.directory(), out, new Transfer(printer, "read"));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "nothing was written: " + FileFailure.reason(e), e);
        }
    }

    private NetworkSpec spec(ForkSource source, NetworkKeys keys, Inheritance inheritance, Amount units) {
        NetworkSpec old = source.spec();
        byte[] secret = new byte[old.membership().secret().size()];
        new SecureRandom().nextBytes(secret);
        try {
            return new NetworkSpec(
                            name,
                            System.currentTimeMillis(),
                            old.addressPrefix(),
                            old.rulesId(),
                            old.rules(),
                            old.blockReward(),
                            old.feePerKibMin(),
                            List.of(),
                            voting(old.voting(), keys),
                            new MembershipRules(
                                    old.membership().access(),
                                    Bytes.wrap(secret),
                                    old.membership().adminsNeeded(),
                                    sorted(keys.admins())))
                    .with(old.unit())
                    .with(new RuleSet(
                            RuleSet.LATEST_VERSION,
                            source.rules().idleMillis(),
                            source.rules().quotaBytes()))
                    .with(inheritance, units);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CommandFailed(ExitCode.USAGE, "nothing was written: " + e.getMessage(), e);
        }
    }

    private static Voting voting(Voting old, NetworkKeys keys) {
        return old.isOn()
                ? new Voting(
                        old.slotMillis(),
                        old.checkpointSlots(),
                        old.stall(),
                        old.staking(),
                        List.of(new Voting.Founder(
                                keys.validators().get(0).publicKey(),
                                old.founders().get(0).stake())),
                        new Voting.Operators(old.operators().needed(), sorted(keys.operators())))
                : old;
    }

    private static List<PublicKey> sorted(List<KeyPair> keys) {
        return keys.stream().map(KeyPair::publicKey).sorted().toList();
    }

    private void print(NetworkSpec fork, Result result) {
        if (printer.isJson()) {
            printer.json(result);
            return;
        }
        printer.line("network   " + name + "  " + result.id().hex());
        printer.line(
                "from      block " + result.height() + " of " + result.from().hex());
        printer.line("inherits  " + Count.of(result.units(), "unit") + " in " + Count.of(result.accounts(), "account")
                + (fork.membership().isOn() ? ", and " + Count.of(result.members(), "member") : ""));
        printer.line("keys      " + out + "; wallets of the old network work in this one, too");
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
    }
}
