package org.kindling.cli.network;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The keys with which a network begins, and their files.
 *
 * @param admins the founder is the first one; none in an open network
 * @param foundingPeers how many peers the founders' invitation admits
 */
record NetworkKeys(
        KeyPair founder, List<KeyPair> validators, List<KeyPair> operators, List<KeyPair> admins, int foundingPeers) {
    static final String FOUNDER_FILE = "founder.wallet";

    NetworkKeys(KeyPair founder, List<KeyPair> validators, List<KeyPair> operators, List<KeyPair> admins) {
        this(founder, validators, operators, admins, ProfileOption.FOUNDING_PEERS);
    }

    /** Writes the keys, the invitation for the founders' peers, and the spec, to be moved to the destination. */
    void write(NetworkSpec network, List<String> trackers, Path directory, Path destination) {
        WalletFile.create(directory.resolve(FOUNDER_FILE), founder);
        for (int i = 1; i < admins.size(); i++) {
            WalletFile.create(ProfileOption.keyFile(directory, i + 1), admins.get(i));
        }
        writeWithoutAdmins(network, trackers, directory, destination);
    }

    void writeWithoutAdmins(NetworkSpec network, List<String> trackers, Path directory, Path destination) {
        StakeNetwork.writeKeys(directory, destination, validators);
        for (int i = 0; i < operators.size(); i++) {
            WalletFile.create(StakeNetwork.operatorFile(directory, i + 1), operators.get(i));
        }
        if (network.membership().isOn()) {
            String invitation = ProfileOption.foundersInvitation(network, founder, trackers, foundingPeers)
                            .text() + "\n";
            NewFile.write(
                    directory.resolve(NetworkFiles.FOUNDERS_FILE),
                    invitation.getBytes(StandardCharsets.US_ASCII),
                    NewFile.PRIVATE);
        }
        NetworkFiles.write(directory, network);
    }
}
