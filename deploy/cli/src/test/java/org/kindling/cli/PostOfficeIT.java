package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.club.partners.PostDriver;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.peer.shell.pledge.IndexedPledges;
import org.kindling.peer.shell.pledge.OwnLedger;
import org.kindling.peer.shell.pledge.PostOffice;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;
import org.kindling.tracker.Patience;

/** A program of a34d8bc carries the letters of two clubs that have no URLs, with the deprecated types of the peer. */
@SuppressWarnings("deprecation")
final class PostOfficeIT {
    @TempDir
    private Path directory;

    @Test
    void thePostOfficeOfAPeerAndOneOfTheProgramOpenAPartnership() throws Exception {
        try (TestNetwork chess = found("chess");
                TestNetwork rowing = found("rowing")) {
            PeerNode ofChess = chess.startFounder().inJvm().node();
            PeerNode ofRowing = rowing.startFounder().inJvm().node();
            introduce(chess, rowing);
            PledgeRegister.Partner atChess = partner(ofChess);
            PledgeRegister.Partner atRowing = partner(ofRowing);
            Context loop = rowing.local().facilities().vertx().getOrCreateContext();
            PostOffice built = new PostOffice(
                    loop,
                    new Ledger(ofRowing, new IndexedPledges()),
                    WayOut.DIRECT,
                    name -> new SmallFile(directory.resolve(name), report -> {}),
                    System::currentTimeMillis);
            PostOffice running = ofChess.postOffice().orElseThrow();
            loop.runOnContext(here -> built.start());

            Patience.until("both ledgers have opened the partnership", () -> {
                byte[] answer = built.exchange(running.letter(atChess).await(), Optional.empty(), true)
                        .await();
                running.exchange(answer, Optional.empty(), true).await();
                return isOpen(ofChess, atChess) && isOpen(ofRowing, atRowing);
            });

            assertThat(running.contacts().await().get(atChess.pledge()).last()).isPresent();
            assertThat(built.contacts().await().get(atRowing.pledge()).last()).isPresent();
            assertThat(built.admit(Letter.decode(running.letter(atChess).await())
                                    .password())
                            .await())
                    .isEqualTo(atRowing.pledge());
            assertThatThrownBy(() -> running.admit(Hash.ZERO).await()).hasMessageContaining("another partnership");
            assertThat(PostOffice.CHOICES_FILE).isEqualTo(PostDriver.CHOICES_FILE);
            loop.runOnContext(here -> built.stop());
        }
    }

    private TestNetwork found(String name) throws IOException {
        return TestNetwork.found(
                Files.createDirectory(directory.resolve(name)),
                name,
                "--profile private --slot 500ms --idle 1h --unit EUR --decimals 2");
    }

    private static void introduce(TestNetwork chess, TestNetwork rowing) throws IOException {
        for (TestNetwork club : List.of(chess, rowing)) {
            Patience.until("a block is final", () -> club.me().finalHeight() > 0);
        }
        String offer = chess.me().run("partner offer --limit 50").text();
        String reply = rowing.me()
                .run("partner add chess %s %s --limit 50", rowing.founder(), offer)
                .text();
        chess.me()
                .run("partner add rowing %s %s --limit 50", chess.founder(), reply)
                .ok();
    }

    private static PledgeRegister.Partner partner(OwnLedger ledger) {
        List<PledgeRegister.Partner> found = new ArrayList<>();
        Patience.until(
                "the partnership is indexed",
                () -> found.addAll(ledger.askPledges(PledgeRegister::partners)
                        .otherwise(List.of())
                        .await()));
        return found.get(0);
    }

    private static boolean isOpen(PeerNode peer, PledgeRegister.Partner partner) {
        return peer.ask(view -> StateView.of(view::account)
                                .partner(partner.pledge())
                                .status()
                                .stage())
                        .await()
                == Partnership.Stage.OPEN;
    }

    /** The program's own implementation. */
    private record Ledger(PeerNode peer, IndexedPledges pledges) implements OwnLedger {
        @Override
        public NetworkSpec spec() {
            return peer.spec();
        }

        @Override
        public <T> Future<T> ask(Function<PeerView, T> question) {
            return peer.ask(question);
        }

        @Override
        public <T> Future<T> askIndex(Function<Index, T> question) {
            return peer.askIndex(question);
        }

        @Override
        public Future<Verdict> submit(Transaction transaction) {
            return peer.submit(transaction);
        }
    }
}
