package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.KeptKey;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.network.ConsensusOption.Consensus;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.NodeKeyFile;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Options of a peer that makes blocks: as a miner or with the key of a validator. */
public final class ProductionOption {
    @Option(names = "--mine", description = "Mine blocks, in a network with proof of work.")
    private boolean isMining;

    @Option(
            names = "--validator",
            paramLabel = "FILE",
            description = "Vote with the key in this wallet file and, in a network with proof of stake, make blocks.")
    private @Nullable Path validator;

    @Mixin
    private PassphraseOption passphrase;

    @Option(
            names = "--take-over",
            description =
                    "For a validator: confirm that no other peer signs with the same key, and that no peer has later blocks than this one can find. Otherwise the key is punished or a second history begins.")
    private boolean isTakingOver;

    @Option(
            names = "--reward-to",
            paramLabel = "ADDRESS",
            description = "With --mine or --validator: address that receives rewards and fees (default: the validator's"
                    + " address, or the peer's own).")
    private @Nullable String rewardTo;

    /** The wallet of {@code --validator} or, if that was moved away, its copy; then all other copies. */
    private List<Path> wallets = List.of();

    private boolean isKeyKept;
    private boolean isCopyLost;
    private KeptKey.@Nullable Taken taken;

    void validateWith(Path wallet) {
        validator = wallet;
    }

    /** For a start whose options are remembered: later ones find the key, also if its wallet is moved away. */
    void keepKey() {
        isKeyKept = true;
    }

    /** Opens the key of the validator, if one is given; the caller closes it. */
    public Optional<ValidatorKey> openKey(Path data, CommandSpec command) {
        if (validator != null
                && (NodeKeyFile.isNamed(validator)
                        || Files.isDirectory(validator)
                                && Files.exists(NodeKeyFile.in(validator).path()))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--validator takes a wallet, and '" + validator
                            + "' is the key of a peer; leave --validator out: a peer that administrators have appointed votes with its own key");
        }
        if (validator == null) {
            return Optional.empty();
        }
        wallets = wallets(validator, data, command);
        return Optional.of(
                ValidatorKey.open(wallets.get(0), passphrase).alsoLocking(wallets.subList(1, wallets.size())));
    }

    /** After {@link #openKey}, also if that has failed, and after the key is closed. */
    void releaseCopy() {
        if (taken != null) {
            taken.release();
        }
    }

    private List<Path> wallets(Path named, Path data, CommandSpec command) {
        KeptKey kept = new KeptKey(data);
        boolean isStored = new StoredOptions(data)
                .value("validator")
                .filter(path -> Path.of(path)
                        .toAbsolutePath()
                        .normalize()
                        .equals(named.toAbsolutePath().normalize()))
                .isPresent();
        boolean isMovedAway = Files.notExists(named);
        Path first = isMovedAway ? kept.find().filter(copy -> isStored).orElseThrow(() -> missing(named, data)) : named;
        Consumer<String> messages = new Printer(command)::message;
        if (Files.isRegularFile(first)) {
            ValidatorKey.requireUnused(kept.withCopies(first));
        }
        isCopyLost = kept.isCopyLost(first);
        if (isCopyLost && !isTakingOver) {
            messages.accept("warning: a peer has kept a copy of this key in DIR.validator beside its data directory,"
                    + " and only that has the latest history; put it beside '" + data
                    + "'. Until then, or if the copy there has a file .copied, this peer counts as a restored backup");
        } else {
            taken = kept.take(first, isStored || isKeyKept, messages);
        }
        return Stream.concat(kept.withCopies(first).stream(), Stream.of(named).filter(gone -> isMovedAway))
                .toList();
    }

    private static CommandFailed missing(Path wallet, Path data) {
        return new CommandFailed(
                        ExitCode.USAGE,
                        "the wallet of --validator, '" + wallet + "', does not exist, and a new key would be no"
                                + " validator. If the data directory was renamed, rename its DIR.validator, too; otherwise put the wallet back together with the files beside it, or name its place: kindling"
                                + " peer --data " + ShellWord.of(data) + " --validator FILE --remember")
                .because("missing");
    }

    /** Adds the key that identifies the peer, if its file is encrypted. */
    public PeerOptions unlock(PeerOptions locked, CommandSpec command) {
        PeerOptions options =
                passphrase.unlock(locked.directory()).map(locked::unlockedWith).orElse(locked);
        if (!passphrase.hasReadFile()) {
            IgnoredOption.warn(
                    command, "--passphrase-file", "no key of this peer is encrypted; see 'kindling wallet passphrase'");
        }
        return options;
    }

    public PeerOptions addTo(PeerOptions plain, Optional<ValidatorKey> key) {
        PeerOptions options = isMining ? plain.mining() : plain;
        if (key.isPresent()) {
            options = options.validating(key.get().key());
        }
        if (!wallets.isEmpty()) {
            options = options.recordingSignaturesIn(Production.signerRecordOf(wallets.get(0)));
        }
        for (int i = 1; i < wallets.size(); i++) {
            options = options.alsoRecordingSignaturesIn(Production.signerRecordOf(wallets.get(i)));
        }
        if (isCopyLost) {
            options = options.lackingSignatures();
        }
        if (isTakingOver) {
            options = options.takingOver();
        }
        return rewardTo == null ? options : options.rewarding(rewardTo);
    }

    /** Rejects a way of making blocks that the network does not support, and names the one it does. */
    public void requireSupported(NetworkSpec rules) {
        boolean areAppointed = rules.membership().isOn();
        if (isTakingOver && validator == null && !areAppointed) {
            throw new CommandFailed(ExitCode.USAGE, "--take-over needs the key of a validator; add --validator FILE");
        }
        if (rewardTo != null && !isMining && validator == null && !areAppointed) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--reward-to needs a peer that makes blocks; add --mine or --validator FILE");
        }
        if (isMining && Consensus.of(rules) == Consensus.STAKE) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "network '" + rules.name() + "' uses proof of stake, which has no miners; leave out --mine"
                            + (areAppointed
                                    ? "; its administrators appoint the validators"
                                    : ", and make blocks with --validator FILE, a key with a stake"));
        }
        if (validator != null && !rules.voting().isOn()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "network '" + rules.name()
                            + "' uses proof of work without validators; leave out --validator,"
                            + " and make blocks with --mine");
        }
        if (rewardTo != null && !isMining && Consensus.of(rules) == Consensus.POW) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--reward-to needs a peer that makes blocks, and in network '" + rules.name()
                            + "' only miners do; leave it out, or add --mine");
        }
        if (rewardTo != null) {
            LedgerArguments.parse(rules.addressPrefix(), rewardTo);
        }
    }

    /**
     * Rejects a data directory that does not know what the validator has signed, if its votes alone decide and there is
     * no way to find other peers: nothing could ever complete it.
     */
    public void requireHistory(PeerView.OwnValidator status, boolean canFindPeers, Path data) {
        if (validator == null || canFindPeers || status.historyWait() != PeerView.HistoryWait.OPERATOR) {
            return;
        }
        throw new CommandFailed(
                ExitCode.REFUSED,
                missingHistory(lastDirectory(wallets.get(0)).orElse("another directory"), data) + ": going on from here"
                        + " would create a second history, and every other peer would report a conflict. Start the"
                        + " latest data directory again, or fetch the blocks from another peer with --join CAPSULE; if"
                        + " no later copy is left anywhere, add --take-over");
    }

    private static String missingHistory(String signer, Path data) {
        return signer.equals(data.toAbsolutePath().toString())
                ? "'" + data + "' is new or was restored from a backup, and may not know all votes of this key"
                : "the peer in '" + signer + "' has voted with this key, and '" + data + "' does not know all of it";
    }

    private static Optional<String> lastDirectory(Path wallet) {
        try {
            return SignerFile.read(Production.signerRecordOf(wallet))
                    .filter(record -> !FirstStartMark.isMark(record))
                    .map(SignerFile::directory);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Describes the peer's part in making blocks in one line, or in two where miners and validators differ.
     *
     * @param data the peer's data directory
     * @param isKeyMissing whether the directory has voted with a key that was not given at this start
     */
    public String describe(NetworkSpec rules, PeerView.OwnValidator status, Path data, boolean isKeyMissing) {
        String voting = isKeyMissing
                ? "validator no, its key is missing; see kindling status --data " + ShellWord.of(data)
                : describeValidator(rules, status, data);
        if (Consensus.of(rules) == Consensus.STAKE) {
            return voting;
        }
        String mining = "mining    " + (isMining ? "yes" : "no; enable it with --mine");
        return rules.voting().isOn() ? mining + System.lineSeparator() + voting : mining;
    }

    private String describeValidator(NetworkSpec rules, PeerView.OwnValidator status, Path data) {
        if (validator == null && rules.membership().isOn()) {
            return "validator "
                    + (status.stake().isZero()
                            ? "no, as far as this peer has the ledger; administrators appoint validators: kindling member promote"
                            : "yes, appointed by the administrators");
        }
        if (validator == null) {
            return "validator no; with --validator FILE this peer " + task(rules);
        }
        String line = "validator " + status.key().hex();
        if (!status.stake().isZero()) {
            return line + "  " + Count.percent(status.share())
                    + (rules.membership().isOn() ? " of the votes" : " of the stake")
                    + (status.historyWait() == PeerView.HistoryWait.NONE
                            ? ""
                            : "; signs nothing yet, see kindling status --data " + ShellWord.of(data));
        }
        return line + "  at this peer's height: "
                + whyIdle(rules, status, ShellWord.of(validator), " --data " + ShellWord.of(data));
    }

    private static String task(NetworkSpec rules) {
        return Consensus.of(rules) == Consensus.STAKE ? "makes blocks and votes" : "votes";
    }

    private static String idle(NetworkSpec rules) {
        return Consensus.of(rules) == Consensus.STAKE ? "makes no blocks" : "does not vote";
    }

    private String whyIdle(NetworkSpec rules, PeerView.OwnValidator status, String key, String peer) {
        if (rules.membership().isOn()) {
            return status.isGuilty()
                    ? "it was proven to have voted twice, so it " + idle(rules)
                            + " any more; an administrator can appoint another key"
                    : "it is not appointed, so it " + idle(rules) + otherNetwork(rules)
                            + "; an administrator appoints it with: kindling member promote "
                            + status.key().hex() + " --role validator --data DIR --admin-key FILE";
        }
        String unstake = "kindling wallet unstake " + key + " all" + peer;
        if (status.isGuilty()) {
            return "it was proven to have voted twice, so it " + idle(rules) + " any more"
                    + (status.tied().isZero() ? "" : "; to withdraw the rest of its stake: " + unstake);
        }
        String stake = "kindling wallet stake " + key + " UNITS" + peer;
        return status.tied().isZero()
                ? "it has no stake, so it " + idle(rules) + otherNetwork(rules) + "; to stake units: " + stake
                : "the network continued without it, so the " + status.tied().units()
                        + " units staked on it do not count and it " + idle(rules)
                        + "; to stake them again, first unstake them: " + unstake + ", then: " + stake;
    }

    /**
     * A hint if the key file lies next to the spec of another network, so that the data directory may be the wrong one.
     */
    private String otherNetwork(NetworkSpec rules) {
        Path beside = validator == null ? Path.of("") : validator.resolveSibling(NetworkFiles.SPEC_FILE);
        if (!Files.exists(beside)) {
            return "";
        }
        NetworkSpec other = NetworkFiles.read(beside);
        return other.id().equals(rules.id())
                ? ""
                : " (its key file belongs to another network, '" + other.name() + "')";
    }

    /**
     * The validator of a peer, for {@code --json}.
     *
     * @param share of all stake
     */
    public record Validator(PublicKey key, String address, long staked, double share) {}

    Validator validator(NetworkSpec rules, PeerView.OwnValidator status) {
        return new Validator(
                status.key(),
                Address.of(status.key()).text(rules.addressPrefix()),
                status.stake().units(),
                status.share());
    }

    public boolean isMining() {
        return isMining;
    }

    public boolean isValidating() {
        return validator != null;
    }
}
