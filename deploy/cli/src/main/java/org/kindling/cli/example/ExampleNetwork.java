package org.kindling.cli.example;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.kindling.api.PeerRoutes;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.GenesisInvitation;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.Invitation;

/** Runs a program beside a private network with four funded members, whose tracker is gone. */
public final class ExampleNetwork {
    /** Their accounts are counted from 1, after the administrator. */
    public static final List<String> MEMBERS = List.of("Anna", "Ben", "Cleo", "Dora");

    private static final int PEERS = 2;
    private static final Height LAST_JOIN = Height.of(1_000_000_000);

    private ExampleNetwork() {}

    /** @param arguments the directory of the network, and the command of the program */
    public static void main(String[] arguments) throws InterruptedException {
        int exitCode = 1;
        System.out.println("Starting a tracker and " + PEERS + " peers.");
        try (LocalNetwork network = start(Path.of(arguments[0]), PEERS)) {
            ProcessBuilder command = new ProcessBuilder(List.of(arguments).subList(1, arguments.length));
            command.environment().putAll(admitMembers(network));
            network.tracker().orElseThrow().kill();
            System.out.println("The tracker is killed. " + String.join(", ", MEMBERS) + " go on without it.\n");
            Process program = command.inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(program::destroy));
            exitCode = program.waitFor();
        } catch (IOException | StartFailed e) {
            System.err.println("The example cannot run in '" + arguments[0] + "': " + e.getMessage());
        }
        System.exit(exitCode);
    }

    /** Continues the network that the directory has. */
    public static LocalNetwork start(Path directory, int peers) {
        return LocalNetwork.builder(directory)
                .name("examples")
                .peers(peers)
                .accounts(1 + MEMBERS.size())
                .membersOnly(true)
                .onExit(System.err::println)
                .start();
    }

    /** Opens the public listeners, lets the missing members join, and returns the variables that an example reads. */
    public static Map<String, String> admitMembers(LocalNetwork network) throws IOException {
        for (LocalPeer peer : network.peers()) {
            peer.inJvm().orElseThrow().serveWallets(network.facilities(), PublicOptions.plain("127.0.0.1", 0));
        }
        KindlingClient client = network.peer(0).client();
        List<Hash> joins = new ArrayList<>();
        StringJoiner members = new StringJoiner(" ");
        for (String name : MEMBERS) {
            Wallet wallet = network.wallet(1 + MEMBERS.indexOf(name));
            members.add(name + "=" + wallet.key().seed().hex());
            if (client.peer().account(wallet.address()).nextNonce() == 0) {
                Invitation invitation = new GenesisInvitation(1, LAST_JOIN, name)
                        .of(network.spec(), network.wallet(0).key(), List.of())
                        .invitation()
                        .orElseThrow();
                joins.add(client.send(wallet, new Payload.Join(invitation.credentialOf(wallet.publicKey())))
                        .id());
            }
        }
        // A continued network has no joins to wait for, but clients need a recent final block there too.
        joins.add(client.send(network.wallet(0), new Payload.Notarisation(Hash.ZERO))
                .id());
        for (Hash join : joins) {
            client.awaitFinal(join);
        }
        String link = client.peer().call(PeerRoutes.WALLETS.at()).link().orElseThrow();
        return Map.of("LINK", link, "MEMBERS", members.toString());
    }
}
