package org.kindling.peer.shell;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * How a peer takes part in block production and finality.
 *
 * @param isMining whether it mines from the start
 * @param validator the key with which it votes and, under proof of stake, makes blocks; if empty, the node's own
 * @param isTakingOver whether it votes although another copy of that key was seen in use
 * @param rewardTo address, with the network's prefix, that receives rewards; if empty, the one of the key above
 * @param signerRecord file outside the data directory that records what the key has signed ({@link SignerRecord})
 * @param otherRecords are written and read like that file, so that each copy of a wallet has the history
 * @param lacksSignatures whether the key may have signed more than all these files say
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Production(
        boolean isMining,
        Optional<KeyPair> validator,
        boolean isTakingOver,
        Optional<String> rewardTo,
        Optional<Path> signerRecord,
        List<Path> otherRecords,
        boolean lacksSignatures) {
    static final Production NONE = new Production(false, Optional.empty(), false, Optional.empty(), Optional.empty());

    /** Logged when the data directory does not know what the validator key has signed. */
    static final String HISTORY_MISSING =
            "signs nothing until other peers have told it what its validator key has signed"
                    + " before; kindling status says what it waits for";

    private static final String RECORD_SUFFIX = ".peer";

    /** Without a signing history outside the data directory. */
    public Production(boolean isMining, Optional<KeyPair> validator, boolean isTakingOver, Optional<String> rewardTo) {
        this(isMining, validator, isTakingOver, rewardTo, Optional.empty());
    }

    /** With at most one signing history. */
    public Production(
            boolean isMining,
            Optional<KeyPair> validator,
            boolean isTakingOver,
            Optional<String> rewardTo,
            Optional<Path> signerRecord) {
        this(isMining, validator, isTakingOver, rewardTo, signerRecord, List.of(), false);
    }

    List<Path> signerRecords() {
        return Stream.concat(signerRecord.stream(), otherRecords.stream()).toList();
    }

    /** The file beside a wallet that records what its key has signed. */
    public static Path signerRecordOf(Path wallet) {
        return wallet.resolveSibling(wallet.getFileName() + RECORD_SUFFIX);
    }

    /** The absolute path of the wallet with the validator key, if that has a signing history beside it. */
    Optional<Path> wallet() {
        return signerRecord
                .map(file -> file.toAbsolutePath().toString())
                .filter(file -> file.endsWith(RECORD_SUFFIX))
                .map(file -> Path.of(file.substring(0, file.length() - RECORD_SUFFIX.length())));
    }

    /** Logged when another copy of the validator key is in use. */
    static String doppelganger(NetworkSpec spec) {
        return "stopped voting: another process votes with the same validator key, and two votes that contradict each other "
                + penalty(spec) + ". Stop the other copy for good, then start this peer again with --take-over."
                + " If there is none, the vote is a forgotten one, and this clock is behind or was ahead: check it first";
    }

    static String takenOver(NetworkSpec spec) {
        return "takes over its validator key; if another copy of the key is still in use, contradicting votes "
                + penalty(spec);
    }

    private static String penalty(NetworkSpec spec) {
        return spec.membership().isOn() ? "end the appointment of this key for good" : "cost half of the stake";
    }

    boolean isOn() {
        return isMining || validator.isPresent();
    }

    /** Whether it makes blocks from the start in a network with these rules. */
    boolean makesBlocks(NetworkSpec.Rules rules) {
        return switch (ConsensusKind.of(rules)) {
            case STAKE -> isOn();
            case PROOF_OF_WORK -> isMining;
        };
    }

    Production mining() {
        return new Production(true, validator, isTakingOver, rewardTo, signerRecord, otherRecords, lacksSignatures);
    }

    Production with(KeyPair key) {
        return new Production(
                isMining, Optional.of(key), isTakingOver, rewardTo, signerRecord, otherRecords, lacksSignatures);
    }

    Production takingOver() {
        return new Production(isMining, validator, true, rewardTo, signerRecord, otherRecords, lacksSignatures);
    }

    Production rewarding(String address) {
        return new Production(
                isMining, validator, isTakingOver, Optional.of(address), signerRecord, otherRecords, lacksSignatures);
    }

    Production recordedIn(Path file) {
        return new Production(
                isMining, validator, isTakingOver, rewardTo, Optional.of(file), otherRecords, lacksSignatures);
    }

    Production alsoRecordedIn(Path file) {
        return new Production(
                isMining,
                validator,
                isTakingOver,
                rewardTo,
                signerRecord,
                Stream.concat(otherRecords.stream(), Stream.of(file)).toList(),
                lacksSignatures);
    }

    Production lackingSignatures() {
        return new Production(isMining, validator, isTakingOver, rewardTo, signerRecord, otherRecords, true);
    }
}
