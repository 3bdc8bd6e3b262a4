package org.kindling.cli.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Voting;

/** Reads and writes network specs, and derives the development accounts of demonstrations. */
public final class NetworkFiles {
    /** File name of a network spec in canonical encoding. */
    public static final String SPEC_FILE = "network.spec";

    /** File name of the invitation for the founders' own peers. */
    public static final String FOUNDERS_FILE = "founders.capsule";

    private NetworkFiles() {}

    /**
     * Parameters of a network with proof of work; for proof of stake see {@link StakeNetwork}.
     *
     * @param intervalMillis target interval between blocks
     * @param hashesPerSecond estimated hash rate of all miners together, which sets the first target
     */
    public record Plan(
            String name,
            String prefix,
            long genesisTimeMillis,
            long intervalMillis,
            long halfLifeMillis,
            double hashesPerSecond,
            long reward,
            List<NetworkSpec.Allocation> allocations) {}

    /** A network without validators, in which no block becomes final. */
    public static NetworkSpec spec(Plan plan) {
        return spec(plan, () -> Voting.NOBODY);
    }

    public static NetworkSpec spec(Plan plan, Supplier<Voting> voting) {
        List<NetworkSpec.Allocation> sorted = new ArrayList<>(plan.allocations());
        sorted.sort(Comparator.comparing(NetworkSpec.Allocation::owner));
        try {
            Target target =
                    Target.forExpectedHashes(Math.max(2, plan.hashesPerSecond() * plan.intervalMillis() / 1000.0));
            return new NetworkSpec(
                    plan.name(),
                    plan.genesisTimeMillis(),
                    plan.prefix(),
                    0,
                    new NetworkSpec.Rules.ProofOfWork(plan.intervalMillis(), target.bits(), plan.halfLifeMillis()),
                    Amount.of(plan.reward()),
                    Amount.of(1),
                    sorted,
                    voting.get());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw invalidRules(e);
        }
    }

    /** The error for parameters that violate the rules of a network spec. */
    public static CommandFailed invalidRules(RuntimeException reason) {
        return new CommandFailed(ExitCode.USAGE, "invalid network parameters: " + reason.getMessage(), reason);
    }

    /** A key derived from public values, so that its private part is public too; for demonstrations only. */
    public static KeyPair devKey(String network, int number) {
        return KeyPair.fromSeed(Hash.tagged(Domain.DEV_KEY, (network + "/" + number).getBytes(StandardCharsets.UTF_8))
                .bytes());
    }

    public static List<NetworkSpec.Allocation> devAllocations(String network, int count, long units) {
        List<NetworkSpec.Allocation> allocations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            allocations.add(
                    new NetworkSpec.Allocation(Address.of(devKey(network, i).publicKey()), Amount.of(units)));
        }
        return allocations;
    }

    public static void write(Path folder, NetworkSpec spec) {
        String permissions = spec.membership().isPrivate() ? NewFile.PRIVATE : NewFile.PUBLIC;
        NewFile.write(folder.resolve(SPEC_FILE), LedgerCodec.encode(spec), permissions);
    }

    /** The invitation beside the network spec, with which the founders' own peers become members. */
    public static Optional<Path> foundersInvitation(Path network) {
        return Optional.of(network.resolve(FOUNDERS_FILE)).filter(Files::isRegularFile);
    }

    /** Reads a network spec from a file, or from the directory that contains it. */
    public static NetworkSpec read(Path path) {
        Path file = Files.isDirectory(path) ? path.resolve(SPEC_FILE) : path;
        try {
            return LedgerReader.networkSpec(TextFile.bytes(file, LedgerReader.SPEC_BYTES_MAX));
        } catch (TextFile.NotText e) {
            throw new CommandFailed(ExitCode.REFUSED, "'" + file + "' is not a network spec: " + e.getMessage(), e);
        } catch (IOException e) {
            String what = e instanceof NoSuchFileException
                    ? "'; create one with: kindling network create NAME --out DIR"
                    : "': " + FileFailure.reason(e);
            throw new CommandFailed(ExitCode.USAGE, "cannot read a network spec from '" + file + what, e);
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file + "' is not a network spec that this version of kindling reads (" + e.getMessage()
                            + "); use the version that created it, or create one with: kindling network create NAME"
                            + " --out DIR",
                    e);
        }
    }
}
