package org.kindling.peer.core.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.file.FileRecord.Change.Kind;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** Two of the administrators Alice and Bob must agree; Carol owns the file. */
final class FileRegisterTest {

    private static final KeyPair ALICE = BlockFixture.ALICE;
    private static final KeyPair BOB = BlockFixture.BOB;
    private static final KeyPair CAROL = BlockFixture.CAROL;
    private static final KeyPair DAVE = BlockFixture.key("dave");
    private static final BlockHeader GENESIS = new BlockFixture().genesis().header();
    private static final FileEntry ENTRY =
            new FileHasher().add(new byte[3], 0, 3).finish("minutes");
    private static final FileRecord.Add ADD = new FileRecord.Add(List.of(ENTRY), Optional.empty());
    private static final Hash ID = ADD.id(CAROL.publicKey(), ENTRY);

    private final FileRegister register = new FileRegister(StakeChainFixture.spec(
                    Voting.Stall.WAIT, StakeChainFixture.keys(1))
            .with(new MembershipRules(
                    MembershipRules.Access.COMMUNITY,
                    Bytes.EMPTY,
                    2,
                    Stream.of(ALICE, BOB).map(KeyPair::publicKey).sorted().toList())));

    private Height height = Height.GENESIS;
    private long millis = BlockFixture.GENESIS_MILLIS;

    private void send(KeyPair sender, Payload payload) {
        add(BlockFixture.order(sender, height.value(), 10, payload));
    }

    private void eraseFor(KeyPair account, KeyPair signer) {
        Payload payload = new FileRecord.Change(Kind.ERASE, List.of(ID)).inscription();
        add(new TransactionBody(
                        BlockFixture.SPEC.id(),
                        0,
                        account.publicKey(),
                        0,
                        Amount.ZERO,
                        height.next(),
                        payload,
                        Optional.of(Signers.of(signer.publicKey())))
                .sign(signer));
    }

    @Test
    void theRoleOfTheSigningKeyCountsAndNotThatOfItsAccount() {
        send(CAROL, ADD.inscription());

        eraseFor(ALICE, DAVE);
        assertThat(register.files().get(0).removal()).isEmpty();
        eraseFor(DAVE, ALICE);
        assertThat(register.files().get(0).removal().orElseThrow().votes()).containsExactly(ALICE.publicKey());
    }

    private void add(Transaction transaction) {
        height = height.next();
        BlockHeader header = new BlockHeader(GENESIS.fields().with(to -> {
            to.height = height;
            to.timeMillis = millis;
            to.transactionCount = 1;
        }));
        register.add(new Block(header, List.of(transaction)));
    }

    private void change(KeyPair sender, Kind kind) {
        send(sender, new FileRecord.Change(kind, List.of(Hash.ZERO, ID)).inscription());
    }

    private void assign(KeyPair member, MemberRole role) {
        MemberChange.Content content =
                new MemberChange.Content(BlockFixture.SPEC.id(), member.publicKey(), Optional.of(role), 0);
        send(ALICE, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(ALICE)))));
    }

    private String state() {
        ListedFile file = register.files().get(0);
        if (file.isErasedAt(height, millis)) {
            return "erased";
        }
        return file.removal().isPresent() ? "removed" : "present";
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            another member changes nothing              | dave:REMOVE dave:ERASE              | present
            nor does it restore                         | carol:REMOVE dave:RESTORE           | removed
            the owner takes back its removal            | carol:REMOVE carol:RESTORE          | present
            also by adding the file again               | carol:REMOVE carol:ADD              | present
            but not that of an administrator            | alice:REMOVE carol:RESTORE carol:ADD | removed
            nor after repeating it                      | alice:REMOVE carol:REMOVE carol:RESTORE | removed
            any administrator restores                  | alice:REMOVE bob:RESTORE            | present
            the owner has no vote to erase              | carol:ERASE alice:ERASE             | removed
            one administrator has one vote              | alice:ERASE alice:ERASE             | removed
            enough votes erase at once and for good     | alice:ERASE bob:ERASE alice:RESTORE | erased
            restoring ends the votes                    | alice:ERASE bob:RESTORE bob:ERASE   | removed
            an erased file can be listed anew           | alice:ERASE bob:ERASE carol:ADD     | present
            a new administrator votes                   | dave:ADMIN alice:ERASE dave:ERASE   | erased
            the vote of a former one lapses             | bob:ERASE bob:MEMBER alice:ERASE    | removed
            and it removes nothing more                 | bob:MEMBER bob:REMOVE               | present
            """)
    void recordsHaveTheEffectsThatTheirSendersMayHave(String promise, String acts, String state) {
        send(CAROL, ADD.inscription());
        for (String act : acts.split(" ", -1)) {
            KeyPair key = BlockFixture.key(act.substring(0, act.indexOf(':')));
            String word = act.substring(act.indexOf(':') + 1);
            switch (word) {
                case "ADD" -> send(key, ADD.inscription());
                case "ADMIN", "MEMBER" -> assign(key, MemberRole.valueOf(word));
                default -> change(key, Kind.valueOf(word));
            }
        }

        assertThat(state()).as(promise).isEqualTo(state);
        assertThat(register.files()).hasSize(1);
    }

    @Test
    void aRemovedFileCanBeRestoredForExactlyThirtyDaysFromItsFirstRemoval() {
        long days = Duration.ofDays(30).toMillis();
        send(CAROL, ADD.inscription());
        change(CAROL, Kind.REMOVE);
        millis += days - 1;
        change(CAROL, Kind.RESTORE);
        assertThat(state()).isEqualTo("present");

        change(CAROL, Kind.REMOVE);
        millis += days - 1;
        change(ALICE, Kind.REMOVE);
        assertThat(state()).isEqualTo("removed");
        millis++;
        change(ALICE, Kind.RESTORE);
        assertThat(state()).isEqualTo("erased");
    }

    @Test
    void theSameBytesOfAnotherOwnerAreAnotherFileAndRepeatsChangeNothing() {
        send(CAROL, ADD.inscription());
        send(DAVE, ADD.inscription());
        List<ListedFile> before = register.files();
        send(CAROL, ADD.inscription());
        send(CAROL, new Payload.Inscription(FileRecord.PREFIX));

        assertThat(before).map(ListedFile::owner).containsExactly(CAROL.publicKey(), DAVE.publicKey());
        assertThat(register.files()).isSameAs(before);
    }

    @Test
    void oneOwnerCannotFillTheList() {
        List<FileEntry> many = IntStream.range(0, FileRegister.OWN_FILES_MAX + 1)
                .mapToObj(number -> new FileEntry("f" + number, ENTRY.sha256(), ENTRY.content()))
                .toList();
        FileRecord.Add.all(many, Optional.empty()).forEach(add -> send(DAVE, add.inscription()));
        send(CAROL, ADD.inscription());

        assertThat(register.files().size()).isEqualTo(FileRegister.OWN_FILES_MAX + 1);
        assertThat(register.files().get(FileRegister.OWN_FILES_MAX).id()).isEqualTo(ID);
    }
}
