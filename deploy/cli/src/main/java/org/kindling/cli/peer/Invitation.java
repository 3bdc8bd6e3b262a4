package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.cli.CommandFailed;
import org.kindling.cli.ExitCode;
import org.kindling.cli.node.Await;
import org.kindling.cli.option.InvalidOption;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.TextFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.IdentityReader;

/** Reads the value of {@code --join}: a capsule, or a file that contains a capsule or a capsule file. */
public final class Invitation {
    private static final String ONLY_HERE =
            "the invitation works on this machine only; to invite others, start the peer with --listen at an address they"
                    + " can reach, or add --advertise HOST:PORT";

    /** Programs that send mail break long lines. */
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    private Invitation() {}

    static PeerOptions accept(PeerOptions options, String text) {
        if (text.strip().startsWith(Capsule.SCHEME)) {
            return options.invitedBy(capsule(text, "invalid capsule"));
        }
        try {
            byte[] content = Files.readAllBytes(Path.of(text));
            Optional<String> capsule = text(content);
            return capsule.isPresent()
                    ? options.invitedBy(capsule(capsule.get(), "invalid capsule in '" + text + "'"))
                    : options.invitedBy(IdentityReader.capsuleFile(content));
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + text
                            + "' does not contain a capsule; create one on a running peer with: kindling capsule --data DIR"
                            + " or, in a private network, with: kindling invite create",
                    e);
        } catch (AccessDeniedException e) {
            throw new CommandFailed(ExitCode.USAGE, "'" + text + "' cannot be read: " + Await.reason(e), e);
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + text + "' is neither a capsule (which starts with '" + Capsule.SCHEME
                            + "') nor a readable file",
                    e);
        }
    }

    /** The capsule in this text, or in the file that it names. */
    public static Capsule read(String text) {
        return accept(PeerOptions.in(Path.of(".")), text).capsule().orElseThrow();
    }

    /** The part of a capsule that admits members; fails if there is none. */
    public static org.kindling.protocol.membership.Invitation invitationIn(String text) {
        return read(text)
                .invitation()
                .orElseThrow(() -> new CommandFailed(ExitCode.REFUSED, "this capsule contains no invitation"));
    }

    /** The capsule in a text file; empty if this is the content of a capsule file, which is binary. */
    private static Optional<String> text(byte[] content) {
        try {
            return Optional.of(TextFile.decode(content).strip()).filter(text -> text.startsWith(Capsule.SCHEME));
        } catch (TextFile.NotText e) {
            return Optional.empty();
        }
    }

    /** A warning if the capsule names nothing that another machine can reach, and is not empty. */
    public static Optional<String> warning(String capsule) {
        Capsule read = capsule(capsule, "invalid capsule");
        boolean isEmpty = read.doors().isEmpty() && read.trackers().isEmpty();
        boolean isOnlyHere =
                read.doors().stream().allMatch(door -> door.endpoint().isLoopback())
                        && read.trackers().stream().allMatch(TrackerUrl::isOnThisMachine);
        return isOnlyHere && !isEmpty ? Optional.of(ONLY_HERE) : Optional.empty();
    }

    private static Capsule capsule(String text, String problem) {
        try {
            return Capsule.parse(WHITE_SPACE.matcher(text).replaceAll(""));
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.REFUSED, problem + ": " + InvalidOption.message(e), e);
        }
    }
}
