package org.kindling.bench.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.tracker.Patience;

/** A peer works from a snapshot, and gets only the first part of the history: its link has a damaged block. */
@Tag("processes")
final class CommandsAfterSnapshotIT {
    private static final int BLOCKS = 2_600;
    private static final KeyPair TREASURER = key(1);
    private static final KeyPair ANNA = key(2);
    private static final KeyPair BEN = key(3);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {RuleSet.SECOND_VERSION, RuleSet.LATEST_VERSION})
    void balancesAndNamesNeedNoWholeHistory(int version) throws Exception {
        NetworkSpec spec = VotedChain.spec(
                        BLOCKS,
                        System.currentTimeMillis(),
                        List.of(new NetworkSpec.Allocation(Address.of(TREASURER.publicKey()), Amount.of(1_000))))
                .with(new RuleSet(version, RuleSet.IDLE_MILLIS_MAX))
                .with(new MembershipRules(
                        MembershipRules.Access.COMMUNITY,
                        Bytes.EMPTY,
                        1,
                        Stream.of(TREASURER, ANNA, BEN)
                                .map(KeyPair::publicKey)
                                .sorted()
                                .toList()));
        VouchedBlock vouched = build(spec);
        damageBlockWith("Bert");
        String wallet = directory.resolve("treasurer.wallet").toString();
        WalletFile.create(Path.of(wallet), TREASURER);
        Facilities facilities = Facilities.open();
        try (RunningPeer server = start(
                        facilities, PeerOptions.in(directory.resolve("server")).of(spec));
                RunningPeer newcomer = start(
                        facilities,
                        PeerOptions.in(directory.resolve("newcomer"))
                                .of(spec)
                                .invitedBy(new Capsule(
                                        spec.id(),
                                        List.of(),
                                        List.of(new Door(
                                                server.node().node(),
                                                server.node().endpoint())),
                                        vouched)))) {
            Patience.until("the snapshot", () -> history(newcomer).hasGap());
            Patience.until("Anna's name", () -> run("wallet", "balance", "Anna").exitCode() == 0);

            assertThat(run("wallet", "balance", wallet).out()).startsWith("700");
            CommandOutput paid = run("wallet", "send", wallet, "--to", "Anna=1", "--wait", "logged", "--json");
            assertThat(paid.out()).contains(Address.of(ANNA.publicKey()).text(spec.addressPrefix()));
            CommandOutput outdated = run("wallet", "send", wallet, "--to", "Ben=1");
            CommandOutput list = run("member", "list");
            if (Feature.NAMES.isIn(version)) {
                assertThat(paid.err()).doesNotContain("still fetches the history");
                assertThat(outdated.exitCode()).isEqualTo(ExitCode.USAGE.code());
                assertThat(list.out()).contains("Anna", "Bert").doesNotContain("Ben");
                assertThat(run("wallet", "send", wallet, "--to", "bert=1", "--wait", "logged", "--json")
                                .out())
                        .contains(Address.of(BEN.publicKey()).text(spec.addressPrefix()));
            } else {
                assertThat(paid.err()).contains("still fetches the history");
                assertThat(outdated.exitCode()).isEqualTo(ExitCode.NOT_READY.code());
                assertThat(outdated.err()).contains("'Ben' is not among the names that this peer has so far");
                assertThat(list.exitCode()).isEqualTo(ExitCode.NOT_READY.code());
            }
            assertThat(run("wallet", "history", wallet).exitCode()).isEqualTo(ExitCode.NOT_READY.code());
            CommandOutput posts = run("topic", "read", "boats");
            assertThat(posts.exitCode()).isEqualTo(ExitCode.NOT_READY.code());
            assertThat(posts.err()).contains("has started from a snapshot", "ask another peer");

            Patience.until(
                    "the snapshot is stored", () -> Files.exists(directory.resolve("newcomer/snapshots/base.block")));
            server.kill();
            newcomer.kill();
            try (RunningPeer again = start(facilities, PeerOptions.in(directory.resolve("newcomer")))) {
                assertThat(history(again).hasGap()).isTrue();
                assertThat(run("wallet", "balance", wallet).out()).startsWith("700");
                assertThat(again.client().read("/v1/status").path("repairs").toString())
                        .doesNotContain("are gone");
            }
            Files.writeString(directory.resolve("newcomer/snapshots/base.state"), "damaged");
            try (RunningPeer again = start(facilities, PeerOptions.in(directory.resolve("newcomer")))) {
                assertThatThrownBy(() -> again.client().readBytes("/v1/books"))
                        .isInstanceOfSatisfying(
                                ApiException.class,
                                refusal -> assertThat(refusal.reason()).isEqualTo("ledger-behind"));
            }
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    /** Ben gets another name halfway. */
    private VouchedBlock build(NetworkSpec spec) throws IOException {
        try (PeerFiles files = PeerFiles.open(directory.resolve("server"), report -> {})) {
            files.apiToken(new SecureRandom());
            files.nodeKey(new SecureRandom());
            try (Store store = files.store(spec, Runnable::run)) {
                VotedChain chain = new VotedChain(spec, store);
                chain.include(rename(spec, 0, ANNA, "Anna"));
                chain.include(rename(spec, 1, BEN, "Ben"));
                chain.grow(BLOCKS / 2, /* isStalled= */ false);
                chain.include(rename(spec, 2, BEN, "Bert"));
                chain.grow(BLOCKS / 2, /* isStalled= */ false);
                return chain.certify();
            }
        }
    }

    private void damageBlockWith(String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("server"))) {
            for (Path file : files.filter(each -> each.endsWith("blocks.log")).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(file, content.replace(text, "?".repeat(text.length())), StandardCharsets.ISO_8859_1);
            }
        }
    }

    private static Transaction rename(NetworkSpec spec, int nonce, KeyPair member, String name) {
        Payload payload = new PayloadV2.Rename(member.publicKey(), name);
        return new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        TREASURER.publicKey(),
                        nonce,
                        Amount.of(100),
                        Height.of(BLOCKS),
                        payload)
                .sign(TREASURER);
    }

    private static RunningPeer start(Facilities facilities, PeerOptions options) {
        return RunningPeer.start(facilities, options, RunningPeer.ApiAddress.ANY_LOOPBACK_PORT);
    }

    private static HistoryStatus history(RunningPeer peer) {
        return Await.result(peer.node().ask(PeerView::history), "the peer does not answer");
    }

    private CommandOutput run(String... line) {
        return CommandOutput.by(Stream.concat(
                        Stream.of(line),
                        Stream.of("--data", directory.resolve("newcomer").toString()))
                .toArray(String[]::new));
    }

    private static KeyPair key(int number) {
        return KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes());
    }
}
