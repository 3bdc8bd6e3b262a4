package org.kindling.cli.option;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberName;

/**
 * Finds the account that an argument names. Every such argument has the {@link #LABEL}, by which the build knows
 * that it must take all {@link #FORMS}. The peer is asked for the members only where the text needs them.
 */
public final class AccountArgument {
    public static final String LABEL = "ACCOUNT";
    public static final String FORMS = "by name, address, key, wallet file or data directory";

    /** As many digits as {@code member list} shows. */
    private static final String SHORT_KEY = "[0-9a-fA-F]{8,64}";

    private final String prefix;
    private final Supplier<SoFar<People>> members;

    AccountArgument(String prefix, Supplier<SoFar<People>> members) {
        this.prefix = prefix;
        this.members = members;
    }

    public Address address(String text) {
        return isAddress(text) ? LedgerArguments.parse(prefix, text) : Address.of(key(text));
    }

    /** Empty for an address, which does not tell its key. */
    public Optional<PublicKey> keyUnlessAddress(String text) {
        return isAddress(text) ? Optional.empty() : Optional.of(key(text));
    }

    /** Here a name counts before a file, and a key only if it is a member's: it has no checksum. */
    public Address recipient(String text) {
        if (isAddress(text)) {
            return LedgerArguments.parse(prefix, text);
        }
        Optional<MemberAnswer> member = member(text);
        if (member.isEmpty()) {
            // Without all names, a bare word may be that of a member, whatever directory has it too.
            SoFar<People> known = members.get();
            boolean mayBeFile = isPath(text)
                    || known.missing().isEmpty() && !known.value().members().isEmpty();
            PublicKey key = inFile(text).filter(any -> mayBeFile).orElseThrow(() -> unknown(text));
            member = listed(each -> each.key().equals(key)).stream().findFirst();
            if (member.isEmpty()) {
                return stranger(text, key);
            }
        }
        if (member.get().role() == RoleName.NONE && member.get().treasury().isEmpty()) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            People.name(member.get())
                                    + " is no longer a member; to pay that account nevertheless, use its address: "
                                    + addressOf(member.get()))
                    .because("former-member");
        }
        if (MemberName.isSimilar(People.FOUNDER, text)
                && member.get().provenance().origin().equals(Optional.of(MemberAnswer.Origin.FORK))) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            "'" + text
                                    + "' was a computer of the network before the fork; pay the treasury by its name in"
                                    + " 'kindling member list', or that key by its address: " + addressOf(member.get()))
                    .because("former-machine");
        }
        return Address.of(member.get().key());
    }

    /** The wallet of a member that has changed its keys has an address of its own, which is not the member's. */
    private Address stranger(String text, PublicKey key) {
        if (members.get().value().members().isEmpty()) {
            return Address.of(key);
        }
        requireAllNames(text);
        throw new CommandFailed(
                        ExitCode.USAGE,
                        "'" + text
                                + "' is not the first key of a member; pay a member by name, or this key by its address: "
                                + Address.of(key).text(prefix))
                .because("unknown-member");
    }

    /** The first key of the account; an address must be that of a member. */
    public PublicKey key(String text) {
        if (LedgerArguments.isHash(text)) {
            return PublicKey.fromHex(text.toLowerCase(Locale.ROOT));
        }
        if (isAddress(text)) {
            Address address = LedgerArguments.parse(prefix, text);
            return listed(member -> Address.of(member.key()).equals(address)).stream()
                    .findFirst()
                    .map(MemberAnswer::key)
                    .orElseThrow(
                            () -> new CommandFailed(
                                    ExitCode.USAGE,
                                    "'" + text
                                            + "' is an address; its owner prints the key with: kindling wallet address FILE --key"));
        }
        return inFile(text).or(() -> member(text).map(MemberAnswer::key)).orElseGet(() -> {
            requireAllNames(text);
            if (members.get().value().members().isEmpty() || isPath(text)) {
                return LedgerArguments.publicKey(Path.of(text));
            }
            throw unknown(text);
        });
    }

    /** Whether the text names a key itself, and not an account, whose keys may have changed. */
    public boolean isKey(String text) {
        return LedgerArguments.isHash(text) || inFile(text).isPresent();
    }

    /** The first key of the member with this name, also if a file has the same one. */
    public Optional<PublicKey> named(String text) {
        return text.contains("/") || LedgerArguments.isHash(text)
                ? Optional.empty()
                : member(text).map(MemberAnswer::key);
    }

    /** The key that votes there: a peer may carry another one than its own. Here {@code founder} is the first peer. */
    public PublicKey validator(String text) {
        if (LedgerArguments.isHash(text) || Files.isRegularFile(Path.of(text))) {
            return key(text);
        }
        List<MemberAnswer> named = inFile(text).isPresent()
                ? List.of()
                : listed(member -> member.role() != RoleName.NONE && MemberName.isSame(People.name(member), text));
        PublicKey key = only(text, named).map(MemberAnswer::key).orElseGet(() -> key(text));
        return listed(member -> member.key().equals(key)).stream()
                .flatMap(member -> member.presence().flatMap(MemberAnswer.Presence::carries).stream())
                .findFirst()
                .orElse(key);
    }

    private static boolean isPath(String text) {
        return text.matches(".*[./\\\\].*");
    }

    private boolean isAddress(String text) {
        return LedgerArguments.isAddress(prefix, text) && inFile(text).isEmpty();
    }

    /** Empty also for a directory without a node key: the treasury has the name of the directory with its keys. */
    private static Optional<PublicKey> inFile(String text) {
        try {
            Path path = Path.of(text);
            return Files.exists(Files.isDirectory(path) ? NodeKeyFile.in(path).path() : path)
                    ? Optional.of(LedgerArguments.publicKey(path))
                    : Optional.empty();
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    /** While names are missing, a similar one does not count: the exact one may follow. */
    private Optional<MemberAnswer> member(String text) {
        SoFar<People> known = members.get();
        List<MemberAnswer> called = known.value().called(text).stream()
                .filter(member -> known.missing().isEmpty()
                        || MemberName.isSame(People.name(member), text)
                        || MemberName.isSame(People.FOUNDER, text))
                .toList();
        return only(
                text,
                called.isEmpty() && text.matches(SHORT_KEY)
                        ? listed(member -> member.key().hex().startsWith(text.toLowerCase(Locale.ROOT)))
                        : called);
    }

    private List<MemberAnswer> listed(Predicate<MemberAnswer> isMeant) {
        return members.get().value().members().stream().filter(isMeant).toList();
    }

    private Optional<MemberAnswer> only(String text, List<MemberAnswer> found) {
        if (found.size() > 1) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            "'" + text + "' is the name of " + found.size()
                                    + (found.get(0).role() == RoleName.NONE ? " former" : "")
                                    + " members; use one of their addresses: "
                                    + found.stream().map(this::addressOf).collect(Collectors.joining(", ")))
                    .because("ambiguous-member");
        }
        return found.stream().findFirst();
    }

    private void requireAllNames(String text) {
        members.get().missing().ifPresent(missing -> {
            throw new CommandFailed(
                    ExitCode.NOT_READY,
                    "'" + text + "' is not among the names that this peer has so far: " + missing.getMessage()
                            + ". An address works at once",
                    missing);
        });
    }

    private CommandFailed unknown(String text) {
        requireAllNames(text);
        boolean hasMembers = !members.get().value().members().isEmpty();
        return new CommandFailed(
                ExitCode.USAGE,
                "'" + text + "' is not an address of this network"
                        + (hasMembers ? ", nor a name in 'kindling member list'" : "")
                        + ", nor a path such as ./me; addresses begin with " + prefix + "1 and contain a checksum"
                        + (hasMembers ? "; an invited person has a name only after joining" : ""));
    }

    private String addressOf(MemberAnswer member) {
        return Address.of(member.key()).text(prefix);
    }
}
