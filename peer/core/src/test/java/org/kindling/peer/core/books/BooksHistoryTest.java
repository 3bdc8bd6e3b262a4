package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.ask;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.keysOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Progress.Stage;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;

/** A short history with everything that version 3 of the rules adds. */
final class BooksHistoryTest {
    private static final Path VECTOR = Path.of("../../shared-protocol/protocol/src/test/resources/vectors/history.txt");
    private static final Payload.Booking DEPOSIT =
            booking(BEN, 500, Kind.DEPOSIT).onlyOnce(Hash.ZERO);
    private static final Request DINNER =
            new Request(CLEO.publicKey(), address(BEN), Amount.of(40), Purpose.NONE, Schedule.ONCE, 0);
    private static final Request EXPENSE = new Request(
            FOUNDER.publicKey(), address(EVE), Amount.of(70), Purpose.of(Kind.EXPENSE, "Oars"), Schedule.ONCE, 0);
    private static final Payload VOTE =
            new Payload.Cosign(FOUNDER.publicKey(), new Payload.Answer(EXPENSE, Action.ACCEPT));

    /** Anna is removed with a debt and arrears, Cleo pays dues, an expense lacks a vote, and a recovery runs. */
    static ClubFixture history() {
        ClubFixture club = new ClubFixture(new RuleSet(2, THIRD.idleMillis()), 1);
        club.upgrade();
        club.must(FOUNDER, Payload.Configure.treasury(FOUNDER.publicKey()));
        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 150));
        club.must(FOUNDER, Payload.Configure.of(Setting.STALL, 60_000));
        club.must(FOUNDER, DEPOSIT);
        club.must(BEN, ask(DINNER));
        club.must(CLEO, new Payload.Answer(DINNER, Action.ACCEPT));
        club.must(CLEO, new Payload.Answer(dues(CLEO), Action.ACCEPT));
        club.must(ANNA, new Payload.Answer(dues(ANNA), Action.ACCEPT));
        club.must(dues(ANNA).collector(), new Payload.Collect(dues(ANNA), 0, 1));
        club.must(FOUNDER, new PayloadV2.Rename(ANNA.publicKey(), "Änna"));
        club.must(FOUNDER, new PayloadV2.Rename(BEN.publicKey(), "Ben"));
        KeyPair phone = BlockFixture.key("phone");
        club.setKeys(ANNA, Signers.of(phone.publicKey()), Duration.ZERO);
        assertThat(club.sendFor(ANNA, new Payload.Notarisation(Hash.ZERO), phone))
                .isEmpty();
        club.setKeys(FOUNDER, new Signers(2, keysOf(BEN, CLEO)), Duration.ZERO);
        club.must(BEN, VOTE);
        assertThat(club.recover(FOUNDER, EVE)).isEmpty();
        club.grow(3);
        club.skip(Duration.ofDays(31));
        club.remove(ANNA);
        return club;
    }

    @Test
    void aForkOfAForkHasTheSameBooks() {
        ClubFixture fork = history().fork().fork();

        assertThat(Stream.of(FOUNDER, ANNA, BEN, CLEO).map(fork::shown))
                .containsExactly(UNITS - 400, -100L, 540L, -40L);
        assertThat(fork.state().supply()).isEqualTo(UNITS + 2 * 1_000);
        assertThat(fork.state().stallMillis()).isEqualTo(60_000);
        assertThat(fork.state().member(ANNA.publicKey()).isRemoved()).isTrue();
        assertThat(fork.state().progress(dues(ANNA))).isEqualTo(new Progress(Stage.STOPPED, 1, 2, 0));
        assertThat(fork.sendFor(FOUNDER, DEPOSIT, BEN, CLEO)).contains(Fault.ALREADY_BOOKED);
        assertThat(fork.answer(CLEO, DINNER, Action.ACCEPT)).contains(Fault.REQUEST_CLOSED);
        assertThat(fork.collect(dues(CLEO), 0, 2)).contains(Fault.BALANCE_TOO_LOW);
        assertThat(fork.collect(dues(CLEO), 0, 1)).isEmpty();
        assertThat(fork.send(CLEO, VOTE)).isEmpty();
        assertThat(fork.collect(EXPENSE, 0, 1)).isEmpty();
    }

    /** {@code -Dkindling.record=true} writes the file, which must not change once version 3 is released. */
    @Test
    void theStoredBlocksLeadToTheStoredRoots() throws IOException, MalformedException {
        if (Boolean.getBoolean("kindling.record")) {
            record();
        }
        List<String[]> lines = Files.readAllLines(VECTOR).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", -1))
                .toList();
        StateReplay replay =
                StateReplay.atGenesis(LedgerReader.networkSpec(HexFormat.of().parseHex(lines.get(0)[2])));

        for (String[] line : lines) {
            if (line[0].equals("block")) {
                assertThat(replay.apply(LedgerReader.block(HexFormat.of().parseHex(line[2]))))
                        .as("whether the block with the root %s is valid", line[1])
                        .isTrue();
            }
            assertThat(StateTrie.of(replay.snapshot().state()).root().hex()).isEqualTo(line[1]);
        }
        assertThat(StateTrie.of(replay.snapshot().state()).debts()).isEqualTo(140);
    }

    private static void record() throws IOException {
        ClubFixture club = history();
        List<String> lines = new ArrayList<>(List.of(
                "# A network and its blocks: the root of the state after each, then the encoding",
                "spec " + Genesis.of(club.spec()).state().root().hex() + " "
                        + HexFormat.of().formatHex(LedgerCodec.encode(club.spec()))));
        for (Block block : club.chain().blocks()) {
            lines.add("block " + block.header().stateRoot().hex() + " "
                    + HexFormat.of().formatHex(LedgerCodec.encode(block)));
        }
        Files.write(VECTOR, lines);
    }
}
