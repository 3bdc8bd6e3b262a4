package org.kindling.cli.option;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.Unit;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Signers;

/** The words of people for what the ledger counts: the names of members, and amounts in the network's unit. */
public final class LedgerWords {
    private static final SoFar<People> NO_MEMBERS = new SoFar<>(new People("", List.of()), Optional.empty());

    private final String prefix;
    private final Unit unit;
    private final @Nullable PeerClient peer;
    private final Supplier<SoFar<People>> source;
    private final Supplier<List<PartnerAnswer>> others;
    private @Nullable List<PartnerAnswer> ledgers;
    private @Nullable SoFar<People> known;
    private @Nullable Map<String, MemberAnswer> byAddress;

    private LedgerWords(
            @Nullable PeerClient peer,
            String prefix,
            Unit unit,
            Supplier<List<PartnerAnswer>> others,
            Supplier<SoFar<People>> source) {
        this.peer = peer;
        this.others = others;
        this.prefix = prefix;
        this.unit = unit;
        this.source = source;
    }

    /** Asks the peer for the members only when a name is needed. */
    public static LedgerWords of(PeerClient peer, NetworkAnswer network) {
        return new LedgerWords(peer, network.addressPrefix(), network.amounts(), () -> ledgers(peer, network), () -> {
            try {
                return Memberships.hasMembers(network)
                        ? SoFar.members(peer)
                                .map(answer -> new People(
                                        network.name(), answer.value().members()))
                        : NO_MEMBERS;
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
        return new LedgerWords(null, prefix, unit, List::of, () -> NO_MEMBERS);
    }

    public static LedgerWords offline(NetworkSpec spec) {
        return offline(spec.addressPrefix(), spec.unit());
    }

    /** A peer of an earlier release lacks the route. */
    private static List<PartnerAnswer> ledgers(PeerClient peer, NetworkAnswer network) {
        try {
            return Memberships.hasMembers(network) && Feature.PLEDGES.isIn(network.versionOfRules())
                    ? peer.find(PeerRoutes.PARTNERS.at())
                            .map(PartnersAnswer::partners)
                            .orElse(List.of())
                    : List.of();
        } catch (IOException e) {
            if (e instanceof ProblemException refused && refused.isUnknownPath()) {
                return List.of();
            }
            throw CommandFailed.ofRequest(e);
        }
    }

    /** The partners, the children and the parent, newest first; none without a peer. */
    public List<PartnerAnswer> ledgers() {
        if (ledgers == null) {
            ledgers = others.get();
        }
        return ledgers;
    }

    /** Whether an account has chosen these as its present signers; false without a peer. */
    public boolean hasSigners(String address, Signers signers) {
        try {
            return peer != null
                    && peer.account(address)
                            .keys()
                            .filter(keys -> keys.present().keys().signers().equals(signers))
                            .isPresent();
        } catch (IOException e) {
            throw CommandFailed.ofRequest(e);
        }
    }

    /** What this ledger and another one owe each other, as a clause. */
    public static String debt(PartnerAnswer other, Unit unit) {
        String amount = unit.text(Math.abs(other.owed()));
        return switch (other.relation()) {
            case CHILD ->
                "the accounts of " + other.name() + " have "
                        + (other.state() == PartnerAnswer.State.ENDED ? unit.text(0) : amount);
            case PARENT ->
                other.name() + (other.state() == PartnerAnswer.State.ENDING ? " held " : " holds ") + amount
                        + " for the accounts of this ledger";
            case PARTNER, UNKNOWN ->
                other.owed() == 0
                        ? "the club and " + other.name() + " owe each other nothing"
                        : other.owed() > 0
                                ? "the club owes " + other.name() + " " + amount
                                : other.name() + " owes the club " + amount;
        };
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

    /** Finds the accounts that arguments name. */
    public AccountArgument accounts() {
        return new AccountArgument(prefix, this::known);
    }

    /** The address of the account that an argument names. */
    public String address(String text) {
        return accounts().address(text).text(prefix);
    }

    public Amount amount(String text) {
        try {
            return Amount.of(unit.parse(text));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads {@code NAME=AMOUNT}. */
    public Payment payment(String text, Function<String, Address> recipient) {
        int equals = text.lastIndexOf('=');
        if (equals < 1 || !text.substring(equals + 1).matches(".*\\p{Nd}.*")) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + text + "' is not ADDRESS=UNITS or NAME=AMOUNT, such as " + prefix + "1…=25");
        }
        Amount amount = amount(text.substring(equals + 1));
        try {
            return new Payment(recipient.apply(text.substring(0, equals)), amount);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "invalid transaction: " + e.getMessage(), e);
        }
    }

    /** Whether the ledger names this account as its treasury; false without a peer. */
    public boolean isTreasury(String address) {
        return find(address).flatMap(MemberAnswer::treasury).orElse(false);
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

    /** A warning if a recipient was found among the first members only. */
    public Optional<String> doubt() {
        return Optional.ofNullable(known)
                .flatMap(SoFar::missing)
                .map(
                        missing ->
                                "warning: this peer still fetches the history, so it would not notice a later member of the same name");
    }

    private SoFar<People> known() {
        if (known == null) {
            known = source.get();
        }
        return known;
    }

    private People people() {
        return known().value();
    }

    private String address(MemberAnswer member) {
        return Address.of(member.key()).text(prefix);
    }

    /** What a checked child risks, and does about it. */
    public static String letterDue(PartnerAnswer parent, Instant due) {
        return "without a letter, '" + parent.name() + "' may end this ledger, at the earliest at "
                + due.truncatedTo(ChronoUnit.SECONDS)
                + ", which undoes the unreported payments; a connection or 'kindling partner carry' brings one";
    }
}
