package org.kindling.peer.shell;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.kindling.api.status.StatusAnswer;
import org.kindling.files.ShellQuoting;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Slot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validator key with which a data directory has voted, at a peer that was started without it.
 *
 * @param key empty if an older release has voted, which did not record the key
 * @param wallet where the key was at the last start, if that file still exists and has not got another key
 * @param lastVote target of the latest vote from this directory
 * @param data the data directory, as the operator has named it
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record AbsentKey(Optional<PublicKey> key, Optional<String> wallet, Slot lastVote, Path data) {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentKey.class);

    /** A key that has voted lately, more than this many checkpoints after its last vote here, votes elsewhere. */
    private static final long ELSEWHERE_CHECKPOINTS = 4;

    /**
     * Compares the key of a starting peer with that of its last start. Records the new one, unless the ledger still
     * counts the old one only. Blocks on the disk.
     */
    static Optional<AbsentKey> atStart(PeerOptions options, PeerView view) {
        if (!view.spec().voting().isOn()) {
            return Optional.empty();
        }
        Optional<SigningKeyFile> recorded = SigningKeyFile.in(options.directory());
        Optional<AbsentKey> absent = find(options, view);
        SigningKeyFile present = new SigningKeyFile(
                view.ownValidator().key(), options.production().wallet().map(Path::toString));
        if (absent.isEmpty() && !recorded.equals(Optional.of(present))) {
            try {
                present.writeTo(options.directory());
            } catch (IOException e) {
                LOG.debug("cannot record the signing key, which only makes advice more exact: {}", e.getMessage());
            }
        }
        return absent;
    }

    /** As {@link #atStart}, but records nothing. */
    static Optional<AbsentKey> find(PeerOptions options, PeerView view) {
        Optional<SigningKeyFile> recorded = SigningKeyFile.in(options.directory());
        PeerView.OwnValidator own = view.ownValidator();
        if (own.signed().equals(LastSigned.NOTHING) || isCounted(own.key(), view)) {
            return Optional.empty();
        }
        if (recorded.isPresent()) {
            return recorded.filter(last -> isCounted(last.key(), view))
                    .map(last -> new AbsentKey(
                            Optional.of(last.key()),
                            last.wallet()
                                    .filter(path -> new File(path).isFile())
                                    .filter(path ->
                                            !options.production().wallet().equals(Optional.of(Path.of(path)))),
                            own.signed().target(),
                            options.directory()));
        }
        boolean mayHaveVotedItself = options.production().validator().isPresent()
                || own.isGuilty()
                || view.memberKey(own.key()).changes() > 0;
        return mayHaveVotedItself
                ? Optional.empty()
                : Optional.of(new AbsentKey(
                        Optional.empty(), Optional.empty(), own.signed().target(), options.directory()));
    }

    private static boolean isCounted(PublicKey key, PeerView view) {
        return view.exit(key).stage() != PeerView.Exit.Stage.DONE;
    }

    /** Whether the ledger counts the key, and no other peer votes with it. */
    private boolean isMissed(PeerView view) {
        if (isCounted(view.ownValidator().key(), view)
                || key.filter(known -> !isCounted(known, view)).isPresent()) {
            return false;
        }
        Attendance attendance = view.attendance();
        Attendance.State state = key.map(attendance.validators()::get).orElse(Attendance.State.UNKNOWN);
        if (attendance.isSettled() && state != Attendance.State.UNKNOWN) {
            return state == Attendance.State.MISSING;
        }
        Slot quietFrom =
                lastVote.plus(ELSEWHERE_CHECKPOINTS * view.spec().voting().checkpointSlots());
        if (view.links().isEmpty()
                || !view.spec().slotAt(view.head().timeMillis()).isAfter(quietFrom)) {
            return true;
        }
        return view.turnout(Integer.MAX_VALUE).heaviest().stream()
                .filter(validator -> key.map(validator.key()::equals).orElse(true))
                .anyMatch(validator -> !validator.hasVotedLately());
    }

    /** The problem and its remedy; empty unless the network misses the votes of this key. */
    public Optional<StatusAnswer.MissingKey> report(PeerView view) {
        return isMissed(view) ? Optional.of(new StatusAnswer.MissingKey(words(), remedy(view), key)) : Optional.empty();
    }

    String words() {
        return "this peer has voted as "
                + key.map(known -> "validator " + known.hex()).orElse("a validator")
                + " and was started without that key, so it does not vote";
    }

    String remedy(PeerView view) {
        boolean isNodeKey = key.filter(view.self().content().key()::equals).isPresent();
        String command = "kindling peer --data " + ShellQuoting.word(data.toString())
                + (isNodeKey
                        ? ""
                        : " --validator " + wallet.map(ShellQuoting::word).orElse("FILE"));
        return "unless another peer runs with that key, stop this one and start it with its other options as before"
                + (isNodeKey ? ", but without --validator" : "") + ": " + command;
    }
}
