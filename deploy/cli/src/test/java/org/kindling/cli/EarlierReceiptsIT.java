package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.file.FileAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.LocalFile;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

final class EarlierReceiptsIT {
    @Test
    void aCopyNeedsItsBytesAfterARestartButNotAfterAnUpdate(@TempDir Path directory) throws Exception {
        try (TestNetwork club = TestNetwork.found(
                directory, "club", "--profile private --rules 3 --slot 500ms --idle 1h --unit EUR --decimals 2")) {
            club.me().servingWalletsAt("127.0.0.1");
            Path data = club.startFounder().directory();
            KindlingClient client = KindlingClient.connect(data);
            Wallet founder = Wallet.open(Path.of(club.founder()));
            Wallet ben = Wallet.generate();
            Hash subject = client.awaitFinal(client.send(founder, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1))
                            .id())
                    .id();
            Invitation invitation = WalletLink.parse(
                            club.me().admin("invite create --phone --name Ben").text())
                    .invitation()
                    .orElseThrow();
            client.awaitFinal(client.send(ben, new Payload.Join(invitation.credentialOf(ben.publicKey())))
                    .id());
            List<LocalFile> bill = LocalFile.all(Files.writeString(directory.resolve("bill"), "bill"));
            FileEntry entry = client.files()
                    .attach(client.fileSigner(founder), bill, subject)
                    .files()
                    .get(0)
                    .entry();
            FileRecord.Add copy = new FileRecord.Add(List.of(entry), Optional.empty());
            client.awaitFinal(client.send(ben, copy.inscription()).id());

            for (boolean isUpdate : List.of(false, true)) {
                club.me().stop();
                if (isUpdate) {
                    new SmallFile(data.resolve("files.checked"), report -> {}).delete();
                }
                KindlingClient again =
                        KindlingClient.connect(club.startFounder().directory());
                Patience.until(
                        "the peer has found the bytes",
                        () -> again.files().list(FileQuery.ALL).stream().anyMatch(FileAnswer::isWhole));
                assertThat(again.files().list(FileQuery.ALL))
                        .extracting(FileAnswer::isWhole)
                        .containsExactly(true, isUpdate);
            }
        }
    }
}
