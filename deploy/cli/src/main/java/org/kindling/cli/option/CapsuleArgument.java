package org.kindling.cli.option;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.InvalidOption;
import org.kindling.cli.support.Redaction;
import org.kindling.cli.support.SecretFile;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.WalletLink;

/** Reads the value of {@code --join}: a capsule, also within a mail, a file with such text, or a capsule file. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class CapsuleArgument {
    /** Holds the largest capsule file, and a mail with an invitation. */
    private static final int FILE_BYTES_MAX = 1 << 20;

    private CapsuleArgument() {}

    /** Whether an argument is meant as a capsule itself, and not as a file or a name. */
    public static boolean isText(String argument) {
        return new MailedText(argument).mentions(Capsule.SCHEME) && !isFile(argument);
    }

    /** Whether an argument, or its file, has a wallet link. A pipe is left unread for {@link #accept}. */
    public static boolean hasWalletLink(String argument) {
        return isFile(argument) && Files.isRegularFile(Path.of(argument))
                ? content(argument)
                        .map(TextFile::decodeLeniently)
                        .filter(WalletLink::isIn)
                        .isPresent()
                : WalletLink.isIn(argument);
    }

    /** Whether a text has a capsule that admits members, or one with the spec of its network. */
    public static boolean hasSecret(String text) {
        return capsules(text).stream().anyMatch(capsule -> capsule.invitation().isPresent())
                || !capsuleFiles(text).isEmpty();
    }

    public static PeerOptions accept(PeerOptions options, String text) {
        return accept(options, text, content(text));
    }

    private static PeerOptions accept(PeerOptions options, String text, Optional<byte[]> content) {
        if (link(text, content).isPresent()) {
            throw new CommandFailed(
                            content.isPresent() ? ExitCode.REFUSED : ExitCode.USAGE,
                            "this is a link for a wallet, which lacks what a peer needs; open it in the browser of a phone"
                                    + " or a computer. For a peer, an administrator runs 'kindling invite create' without"
                                    + " --phone; in an open network, any member runs 'kindling capsule'")
                    .because("wallet-link");
        }
        if (content.isPresent()) {
            return acceptFile(options, content.get(), text);
        }
        return isText(text)
                ? acceptText(options, text, "invalid capsule")
                : options.invitedBy(capsules(Capsule.SCHEME + text).get(0));
    }

    /** The text with a link for a wallet, unless it has a capsule too. */
    private static Optional<String> link(String argument, Optional<byte[]> content) {
        return Optional.of(content.map(TextFile::decodeLeniently).orElse(argument))
                .filter(text -> WalletLink.isIn(text)
                        && capsules(text).isEmpty()
                        && capsuleFiles(text).isEmpty());
    }

    /** The file that the argument names; empty if it is the capsule or link itself. */
    private static Optional<byte[]> content(String text) {
        // A double click selects a capsule without its scheme.
        if (isText(text) || capsules(Capsule.SCHEME + text).size() == 1 || (WalletLink.isIn(text) && !isFile(text))) {
            return Optional.empty();
        }
        try {
            return Optional.of(SecretFile.bytes(Path.of(text), FILE_BYTES_MAX));
        } catch (TextFile.NotText e) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "'" + text + "' does not contain a capsule: " + e.getMessage(), e);
        } catch (AccessDeniedException e) {
            throw new CommandFailed(ExitCode.USAGE, "'" + text + "' cannot be read: " + FileFailure.reason(e), e);
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + Redaction.of(text) + "' is neither a capsule (which starts with '" + Capsule.SCHEME
                            + "') nor a readable file");
        }
    }

    /** A capsule file as a text that {@link #accept} reads; empty if that would be too long. */
    public static Optional<String> text(CapsuleFile file) {
        return Optional.of(Base64.getUrlEncoder().withoutPadding().encodeToString(IdentityCodec.encode(file)))
                .filter(encoded -> encoded.length() <= MailedText.VALUE_CHARACTERS_MAX)
                .map(encoded -> Capsule.SCHEME + encoded);
    }

    private static PeerOptions acceptText(PeerOptions options, String text, String problem) {
        List<CapsuleFile> files = capsuleFiles(text);
        return files.size() == 1 ? options.invitedBy(files.get(0)) : options.invitedBy(capsule(text, problem));
    }

    private static List<CapsuleFile> capsuleFiles(String text) {
        return new MailedText(text).values(Capsule.SCHEME, candidate -> {
            try {
                return Optional.of(IdentityReader.capsuleFile(
                        Base64.getUrlDecoder().decode(candidate.substring(Capsule.SCHEME.length()))));
            } catch (MalformedException | IllegalArgumentException other) {
                return Optional.empty();
            }
        });
    }

    private static PeerOptions acceptFile(PeerOptions options, byte[] content, String name) {
        try {
            return options.invitedBy(IdentityReader.capsuleFile(content));
        } catch (MalformedException e) {
            // The other text of a mail may be in any encoding.
            String text = TextFile.decodeLeniently(content);
            if (new MailedText(text).mentions(Capsule.SCHEME)) {
                return acceptText(options, text, "invalid capsule in '" + name + "'");
            }
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + name
                            + "' does not contain a capsule; create one on a running peer with: kindling capsule --data DIR"
                            + " or, in a private network, with: kindling invite create",
                    e);
        }
    }

    private static boolean isFile(String text) {
        try {
            return Files.exists(Path.of(text));
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    /** The capsule in this text, or in the file that it names. */
    public static Capsule read(String text) {
        return accept(PeerOptions.in(Path.of(".")), text).capsule().orElseThrow();
    }

    /** The part of a capsule or of a link for a wallet that admits members; fails if there is none. */
    public static Invitation invitationIn(String text) {
        Optional<byte[]> content = content(text);
        Optional<String> link = link(text, content);
        if (link.isPresent()) {
            return WalletLinks.invitationIn(link.get());
        }
        return accept(PeerOptions.in(Path.of(".")), text, content)
                .capsule()
                .flatMap(Capsule::invitation)
                .orElseThrow(() -> new CommandFailed(ExitCode.REFUSED, "this capsule contains no invitation"));
    }

    private static Capsule capsule(String text, String problem) {
        List<Capsule> capsules = capsules(text);
        if (capsules.size() > 1) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    problem + ": the text has " + capsules.size() + " different ones; copy only one of them");
        }
        if (capsules.size() == 1) {
            return capsules.get(0);
        }
        // The parser says what is wrong with the longest candidate.
        String longest = new MailedText(text)
                .values(Capsule.SCHEME, Optional::of).stream()
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        try {
            return Capsule.parse(longest);
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.REFUSED, problem + ": " + InvalidOption.message(e), e);
        }
    }

    private static List<Capsule> capsules(String text) {
        return new MailedText(text).values(Capsule.SCHEME, candidate -> {
            try {
                return Optional.of(Capsule.parse(candidate));
            } catch (MalformedException incomplete) {
                return Optional.empty();
            }
        });
    }
}
