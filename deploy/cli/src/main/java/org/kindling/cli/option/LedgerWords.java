package org.kindling.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.client.PeerClient;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.membership.MemberName;

/** The words of people for what the ledger counts: the names of members, and amounts in the network's unit. */
public final class LedgerWords {
    private final String prefix;
    private final Unit unit;
    private final Supplier<List<MemberAnswer>> source;
    private @Nullable List<MemberAnswer> named;

    private LedgerWords(String prefix, Unit unit, Supplier<List<MemberAnswer>> source) {
        this.prefix = prefix;
        this.unit = unit;
        this.source = source;
    }

    /** Asks the peer for the members only when a name is needed. */
    public static LedgerWords of(PeerClient peer, NetworkAnswer network) {
        return new LedgerWords(network.addressPrefix(), network.amounts(), () -> {
            try {
                return Memberships.hasMembers(network)
                        ? peer.call(PeerRoutes.MEMBERS.at()).members()
                        : List.of();
            } catch (IOException e) {
                throw CommandFailed.ofRequest(e);
            }
        });
    }

    public static LedgerWords of(PeerOption peer) {
        return peer.query(client -> of(client, client.network()));
    }

    /** Without a peer there are no names. */
    public static LedgerWords offline(String prefix, Unit unit) {
        return new LedgerWords(prefix, unit, List::of);
    }

    public String prefix() {
        return prefix;
    }

    public Unit unit() {
        return unit;
    }

    /** The name of the member with this address; empty text if it has none, or if the peer cannot tell now. */
    public String name(String address) {
        try {
            return named().stream()
                    .filter(member -> address(member).equals(address))
                    .map(LedgerWords::name)
                    .findFirst()
                    .orElse("");
        } catch (CommandFailed whileIndexing) {
            named = List.of();
            return "";
        }
    }

    /** The address, followed by the name if there is one. */
    public String label(String address) {
        return name(address).isEmpty() ? address : address + " (" + name(address) + ")";
    }

    /** An address, or the name of exactly one present member. */
    public Address recipient(String text) {
        return LedgerArguments.isAddress(prefix, text)
                ? LedgerArguments.parse(prefix, text)
                : member(text)
                        .map(Address::of)
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE,
                                "'" + text + "' is not an address of this network"
                                        + (named().isEmpty() ? "" : ", nor a name in 'kindling member list'")
                                        + "; addresses begin with " + prefix + "1 and contain a checksum"));
    }

    /** The key of a wallet file or a data directory, or else of the member with this name. */
    public PublicKey owner(String text) {
        Path file = Path.of(text);
        return (Files.exists(file) ? Optional.<PublicKey>empty() : member(text))
                .orElseGet(() -> LedgerArguments.publicKey(file));
    }

    /** The address as given, or that of {@link #owner}. */
    public String address(String text) {
        return (LedgerArguments.isAddress(prefix, text) ? LedgerArguments.parse(prefix, text) : Address.of(owner(text)))
                .text(prefix);
    }

    public Amount amount(String text) {
        try {
            return Amount.of(unit.parse(text));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private Optional<PublicKey> member(String name) {
        List<MemberAnswer> found = named().stream()
                .filter(member -> member.role() != RoleName.NONE && MemberName.isSame(name(member), name))
                .toList();
        if (found.size() > 1) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            "'" + name + "' is the name of " + found.size() + " members; use one of their addresses: "
                                    + found.stream().map(this::address).collect(Collectors.joining(", ")))
                    .because("ambiguous-member");
        }
        return found.stream().findFirst().map(MemberAnswer::key);
    }

    private List<MemberAnswer> named() {
        if (named == null) {
            named = source.get().stream()
                    .filter(member -> !name(member).isEmpty())
                    .toList();
        }
        return named;
    }

    private String address(MemberAnswer member) {
        return Address.of(member.key()).text(prefix);
    }

    private static String name(MemberAnswer member) {
        return MemberName.shown(member.provenance().name().orElse(""));
    }
}
