package org.kindling.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.client.PeerClient;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;

/** The words of people for what the ledger counts: the names of members, and amounts in the network's unit. */
public final class LedgerWords {
    private final String prefix;
    private final Unit unit;
    private final Supplier<People> source;
    private @Nullable People people;
    private @Nullable Map<String, MemberAnswer> byAddress;

    private LedgerWords(String prefix, Unit unit, Supplier<People> source) {
        this.prefix = prefix;
        this.unit = unit;
        this.source = source;
    }

    /** Asks the peer for the members only when a name is needed. */
    public static LedgerWords of(PeerClient peer, NetworkAnswer network) {
        return new LedgerWords(network.addressPrefix(), network.amounts(), () -> {
            try {
                return new People(
                        network.name(),
                        Memberships.hasMembers(network)
                                ? peer.call(PeerRoutes.MEMBERS.at()).members()
                                : List.of());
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
        return new LedgerWords(prefix, unit, () -> new People("", List.of()));
    }

    public String prefix() {
        return prefix;
    }

    public Unit unit() {
        return unit;
    }

    /** The name of the member with this address; empty text if it has none, or if the peer cannot tell now. */
    public String name(String address) {
        return find(address).map(People::name).orElse("");
    }

    /** The address, followed by the name if there is one. */
    public String label(String address) {
        return name(address).isEmpty() ? address : address + " (" + name(address) + ")";
    }

    /** An address, or the name of exactly one present member. */
    public Address recipient(String text) {
        if (LedgerArguments.isAddress(prefix, text)) {
            return LedgerArguments.parse(prefix, text);
        }
        MemberAnswer member = member(text)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "'" + text + "' is not an address of this network"
                                + (people().members().isEmpty() ? "" : ", nor a name in 'kindling member list'")
                                + "; addresses begin with " + prefix + "1 and contain a checksum"));
        if (member.role() == RoleName.NONE) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            People.name(member)
                                    + " is no longer a member; to pay that account nevertheless, use its address: "
                                    + address(member))
                    .because("former-member");
        }
        return Address.of(member.key());
    }

    /** The key of a wallet file or a data directory, or else of the present or former member with this name. */
    public PublicKey owner(String text) {
        Path file = Path.of(text);
        // The treasury has the name of the directory with its keys.
        boolean hasKey =
                Files.exists(Files.isDirectory(file) ? NodeKeyFile.in(file).path() : file);
        return (hasKey ? Optional.<PublicKey>empty() : member(text).map(MemberAnswer::key))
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

    /** A warning if this is the account of a machine; none if the peer cannot tell now. */
    public Optional<String> warning(Address recipient) {
        return find(recipient.text(prefix))
                .filter(member -> people().isMachine(member))
                .map(member -> "warning: " + (People.name(member).isEmpty() ? address(member) : People.name(member))
                        + " is the key of a computer or a spare key, not a person or the treasury; 'kindling member"
                        + " list' shows both kinds");
    }

    private Optional<MemberAnswer> find(String address) {
        try {
            if (byAddress == null) {
                byAddress = people().members().stream()
                        .collect(Collectors.toMap(this::address, member -> member, (first, again) -> first));
            }
        } catch (CommandFailed whileIndexing) {
            byAddress = Map.of();
        }
        return Optional.ofNullable(byAddress.get(address));
    }

    private Optional<MemberAnswer> member(String name) {
        List<MemberAnswer> found = people().called(name);
        if (found.size() > 1) {
            throw new CommandFailed(
                            ExitCode.USAGE,
                            "'" + name + "' is the name of " + found.size()
                                    + (found.get(0).role() == RoleName.NONE ? " former" : "")
                                    + " members; use one of their addresses: "
                                    + found.stream().map(this::address).collect(Collectors.joining(", ")))
                    .because("ambiguous-member");
        }
        return found.stream().findFirst();
    }

    private People people() {
        if (people == null) {
            people = source.get();
        }
        return people;
    }

    private String address(MemberAnswer member) {
        return Address.of(member.key()).text(prefix);
    }
}
