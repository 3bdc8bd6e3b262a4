package org.kindling.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

final class NetworkVerifyCommandTest {
    private static final KeyPair FOUNDER = DevKeys.key("verify", 1);
    private static final NetworkSpec SPEC = new NetworkSpec(
            "verify",
            0,
            "kl",
            0,
            new NetworkSpec.Rules.Stake(),
            Amount.ZERO,
            Amount.of(1),
            List.of(),
            new Voting(
                    1_000,
                    1,
                    Voting.Stall.WAIT,
                    Voting.Staking.SIMPLE,
                    List.of(new Voting.Founder(FOUNDER.publicKey(), Amount.of(1_000)))));

    @TempDir
    private Path directory;

    @BeforeEach
    void writeSpec() {
        NetworkFiles.write(directory, SPEC);
    }

    /** A certificate for slot 5 with one signature, by the only validator that the header names. */
    private Path proof(KeyPair validator) throws IOException {
        Electorate electorate = Electorate.of(new Voting(
                        1_000,
                        1,
                        Voting.Stall.WAIT,
                        Voting.Staking.SIMPLE,
                        List.of(new Voting.Founder(validator.publicKey(), Amount.of(1_000))))
                .validators());
        BlockHeader header = new BlockHeader(new BlockHeader.Fields(
                BlockHeader.VERSION,
                Height.of(6),
                Hash.ZERO,
                6_000,
                Hash.ZERO,
                0,
                Hash.ZERO,
                Hash.ZERO,
                Address.of(validator.publicKey()),
                new Seal.Work(0, 0),
                new BlockHeader.Ballot(Hash.ZERO, electorate.root())));
        Vote.Content content = new Vote.Content(
                SPEC.id(),
                SPEC.branch(),
                new Checkpoint(Slot.of(5), Hash.sha256()),
                new Checkpoint(Slot.of(6), header.id()));
        Certificate certificate = Certificate.of(content, electorate, List.of(content.sign(validator)));
        Path file = directory.resolve("final.json");
        Files.writeString(
                file,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("header", Bytes.wrap(LedgerCodec.encode(header)).hex())
                        .put(
                                "certificate",
                                Bytes.wrap(CertificateCodec.encode(certificate)).hex())
                        .toString());
        return file;
    }

    private CommandOutput verify(Path file) {
        return CommandOutput.by("network", "verify", "--network", directory.toString(), file.toString());
    }

    @Test
    void certificateOfTheFirstValidatorsIsValid() throws IOException {
        CommandOutput output = verify(proof(FOUNDER));

        assertThat(output.exitCode()).isZero();
        assertThat(output.out()).contains(Hash.sha256().hex(), "slot      5", "by 1 of 1 validator");
    }

    @Test
    void certificateOfAnotherValidatorIsRejected() throws IOException {
        CommandOutput output = verify(proof(DevKeys.key("verify", 2)));

        assertThat(output.exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED.code());
        assertThat(output.out()).isEmpty();
        assertThat(output.err())
                .contains("final.json", "too few of the trusted validators", "show an older certificate");
    }

    @Test
    void fileWithoutCertificateIsRejected() throws IOException {
        Path noise = Files.writeString(directory.resolve("noise"), "no JSON");
        Path empty = Files.writeString(directory.resolve("empty"), "{}");

        assertThat(verify(noise).exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(verify(directory.resolve("nowhere")).exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(verify(empty).exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED.code());
        assertThat(verify(empty).err()).contains("contains no certificate").doesNotContain("\tat ");
    }
}
