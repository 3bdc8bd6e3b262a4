package org.kindling.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.WalletLink;

/** The link for a phone in the place of an invitation. */
final class CapsuleArgumentTest {
    @TempDir
    private Path directory;

    private Capsule capsule;
    private String link;
    private List<String> forms;

    @BeforeEach
    void invite() throws Exception {
        Path club = directory.resolve("club");
        CommandOutput.by("network", "create", "club", "--profile", "private", "--out", club.toString());
        capsule = CapsuleArgument.read(club.resolve("founders.capsule").toString());
        link = new WalletLink(
                        Hash.ZERO,
                        List.of(new WalletUrl("http://kindling:8080")),
                        Slot.GENESIS,
                        Optional.empty(),
                        capsule.invitation())
                .text();
        Path mail = Files.writeString(directory.resolve("mail.txt"), "Welcome!\n" + link + "\n");
        forms = List.of(link, mail.toString());
    }

    @Test
    void aPeerCannotJoinByItAndSaysWhatToDo() {
        for (String form : forms) {
            assertThatThrownBy(() -> CapsuleArgument.read(form))
                    .hasMessageContainingAll("link for a wallet", "without --phone");
        }
    }

    @Test
    void itNamesItsInvitation() {
        for (String form : forms) {
            assertThat(CapsuleArgument.invitationIn(form).grant())
                    .isEqualTo(capsule.invitation().orElseThrow().grant());
        }
    }

    @Test
    void aCapsuleBesideItIsTaken() {
        assertThat(CapsuleArgument.read("Phone: " + link + "\n\nLaptop: " + capsule.text()))
                .isEqualTo(capsule);
    }
}
