package org.kindling.cli;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.fault.FalseValidator;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * Runs the lab's {@link FalseValidator} as a process, with the key of a validator that has stopped.
 *
 * <p>Arguments: {@code NETWORK WALLET VICE HOST:PORT CALLED,…}. Prints {@code {"vice":…}} once it accepts connections,
 * and {@code lies {…}} on stderr when it ends.
 */
final class FalseVoter {
    private FalseVoter() {}

    public static void main(String[] line) {
        NetworkSpec network = NetworkFiles.read(Path.of(line[0]));
        KeyPair key = WalletFile.read(Path.of(line[1]));
        FalseValidator.Vice fault = FalseValidator.Vice.valueOf(line[2]);
        Endpoint address = Endpoint.parse(line[3]);
        List<Endpoint> called =
                List.of(line[4].split(",", -1)).stream().map(Endpoint::parse).toList();
        Workers workers = Workers.ofCores();
        Context context =
                Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)).getOrCreateContext();
        FaultCounts faultCounts = new FaultCounts();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println("lies " + faultCounts.all())));
        context.runOnContext(_ -> {
            LabPeerProcess labPeerProcess = new LabPeerProcess(context, workers, network, address, key);
            Instant now = Instant.now();
            Peer inner = new Peer(labPeerProcess.setup(), heir(network.slotAt(now.toEpochMilli())), now);
            labPeerProcess
                    .begin(new FalseValidator(
                            inner, labPeerProcess.setup(), fault, new SplittableRandom(), faultCounts, now))
                    .onSuccess(port -> {
                        called.forEach(
                                peer -> labPeerProcess.handle(new Event.Instructed(new Instruction.Befriend(peer))));
                        System.out.println("{\"vice\":\"" + fault + "\"}");
                    })
                    .onFailure(failure -> {
                        System.err.println(failure);
                        System.exit(1);
                    });
        });
    }

    /** Treats all votes signed with its key so far as its own. */
    private static StoredState heir(Slot now) {
        return new StoredState(
                List.of(),
                Optional.empty(),
                List.of(),
                SavedAddressBook.nothing(),
                0,
                new LastSigned(now, now, false),
                Optional.empty());
    }
}
