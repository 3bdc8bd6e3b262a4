package org.kindling.cli.member;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.link.CapsuleAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.SpecFile;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --admin-key}: the administrators who approve. */
public final class AdminOption {
    @Option(
            names = "--admin-key",
            required = true,
            paramLabel = "FILE|DIR",
            description =
                    "Wallet file of the administrator who approves, or the data directory of the peer that is one;"
                            + " repeated if several approve here.")
    private List<Path> files;

    @Mixin
    private PassphraseOption passphrase;

    private final List<KeyPair> keys = new ArrayList<>();
    private @Nullable Sender sender;
    private boolean hasWarned;
    private List<PublicKey> signers = List.of();
    private Function<Path, KeyPair> reader = file -> passphrase.readAny(file);

    /** For a command that has other options for the keys. */
    static AdminOption of(List<Path> files, Function<Path, KeyPair> reader) {
        AdminOption option = new AdminOption();
        option.files = files;
        option.reader = reader;
        return option;
    }

    /** The first of the wallets here that signs for the treasury. */
    Actor treasury(Club club, PeerOption peer) {
        List<PublicKey> present = club.signers(club.treasury().key()).keys();
        List<KeyPair> here = keys(peer);
        return IntStream.range(0, here.size())
                .filter(i -> present.contains(here.get(i).publicKey()))
                .mapToObj(i -> Actor.ofTreasury(club, files.get(i), here.get(i)))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "no --admin-key signs for the treasury; nothing was signed; leave out --write-off, and let a"
                                        + " signer run 'kindling treasury write-off'")
                        .because(Fault.WRONG_SIGNERS.slug()));
    }

    /** Lets the signers of the treasury approve, too, if this role needs them. It must precede {@link #keys}. */
    void grants(MemberRole role, PeerOption peer) {
        if (role.includes(MemberRole.VALIDATOR)) {
            signers = TreasuryGuard.overValidators(new Preview(Club.stateOf(peer)), adminsNeeded(peer))
                    .map(TreasuryGuard::able)
                    .orElse(List.of());
        }
    }

    /** The keys, after the peer has confirmed that their approvals count. */
    public List<KeyPair> keys(PeerOption peer) {
        if (keys.isEmpty()) {
            requireMembers(peer);
            for (Path file : files) {
                KeyPair key = reader.apply(file);
                if (!counts(key.publicKey(), peer) && !hasResigned(key.publicKey(), peer)) {
                    throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the key in '" + file + "' is "
                                    + (Club.stateOf(peer).isReplaced(key.publicKey()) ? "replaced, and so " : "")
                                    + "no administrator of this network; nothing was changed");
                }
                keys.add(key);
            }
        }
        return keys;
    }

    /** Whether an earlier run of this command has changed the role of the key. */
    private static boolean hasResigned(PublicKey key, PeerOption peer) {
        return Mixins.find(peer.command(), Continuation.class).stream()
                .flatMap(continuation -> continuation.earlier().stream())
                .flatMap(step -> Payloads.decision(step).stream())
                .anyMatch(change -> change.content().member().equals(key));
    }

    private boolean counts(PublicKey key, PeerOption peer) {
        return signers.contains(key) || isAdmin(key, peer);
    }

    private static int adminsNeeded(PeerOption peer) {
        return requireMembers(peer).membership().orElseThrow().adminsNeeded();
    }

    private static boolean isAdmin(PublicKey key, PeerOption peer) {
        return peer.answer(PeerRoutes.MEMBER.at(key.hex())).value().role().includes(MemberRole.ADMIN)
                && !Club.stateOf(peer).isReplaced(key);
    }

    static NetworkAnswer requireMembers(PeerOption peer) {
        NetworkAnswer network = peer.query(PeerClient::network);
        if (!Memberships.hasMembers(network)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network is open: everyone may join with a capsule, which 'kindling capsule' creates");
        }
        return network;
    }

    /**
     * The approvals of the administrators here and the earlier ones that still count, each once, in ascending order of
     * keys.
     */
    List<Recovery.Approval> approvals(
            List<Recovery.Approval> earlier, PeerOption peer, Function<KeyPair, Recovery.Approval> signature) {
        Map<PublicKey, Recovery.Approval> all = new TreeMap<>();
        earlier.stream()
                .filter(approval -> counts(approval.operator(), peer))
                .forEach(approval -> all.put(approval.operator(), approval));
        for (KeyPair key : keys(peer)) {
            all.putIfAbsent(key.publicKey(), signature.apply(key));
        }
        PublicKey admin = all.keySet().stream()
                .filter(key -> signers.isEmpty() || isAdmin(key, peer))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED,
                        "no administrator has approved this; nothing was changed; add one with --admin-key"));
        return all.values().stream()
                .sorted(Comparator.comparing(
                                (Recovery.Approval each) -> !each.operator().equals(admin))
                        .thenComparing(each -> !signers.contains(each.operator())))
                .limit(MembershipRules.NEEDED_MAX)
                .sorted(Comparator.comparing(Recovery.Approval::operator))
                .toList();
    }

    /**
     * What an invitation grants.
     *
     * @param name as it was typed; may be empty
     */
    public record Terms(MemberRole role, int uses, Duration lifetime, String name) {}

    /** The capsule of the peer with an invitation of the administrators here; it may be too long for a text. */
    Capsule invitation(NetworkSpec spec, KeyPair key, Terms terms, PeerOption peer) {
        return invitation(spec, key, content(spec, key.publicKey(), terms, peer.read(PeerRoutes.STATUS)), peer);
    }

    /** The same for a given content, such as that of an earlier invitation. */
    public Capsule invitation(NetworkSpec spec, KeyPair key, Grant.Content content, PeerOption peer) {
        warnOfCredit(peer);
        CapsuleAnswer answer = peer.read(PeerRoutes.CAPSULE);
        return capsule(answer)
                .with(new Invitation(
                        spec.membership().secret(),
                        key.seed(),
                        new Grant(content, approvals(List.of(), peer, content::sign)),
                        answer.renewedSecret().map(CapsuleAnswer.Secret::secret)));
    }

    /** Says once if the members that the keys here admit will lack the default credit. */
    void warnOfCredit(PeerOption peer) {
        StateView state = new Preview(Club.stateOf(peer));
        List<PublicKey> approvers = keys(peer).stream().map(KeyPair::publicKey).toList();
        if (!hasWarned
                && TreasuryGuard.of(state)
                        .filter(guard -> !guard.isBackedBy(approvers, adminsNeeded(peer)))
                        .isPresent()
                && (state.setting(Setting.CREDIT_LIMIT, Optional.empty()).orElse(0) > 0
                        || state.proposal(Setting.CREDIT_LIMIT, Optional.empty())
                                .isPresent())) {
            new Printer(peer.command())
                    .message(
                            "the treasury needs several signatures, so a new member has no credit until: kindling credit set default NAME --admin-key FILE");
        }
        hasWarned = true;
    }

    public static Grant.Content content(NetworkSpec spec, PublicKey invitation, Terms terms, StatusAnswer status) {
        boolean isByTime = status.rules()
                .filter(rules -> Feature.EXPIRY_BY_TIME.isIn(rules.version()))
                .isPresent();
        long millis = terms.lifetime().toMillis();
        Height last = Height.of(
                isByTime
                        ? Math.min(Amount.MAX_UNITS, System.currentTimeMillis() + millis)
                        : status.head().height() + 1 + millis / spec.blockIntervalMillis());
        try {
            return new Grant.Content(
                    spec.id(), invitation, terms.role(), terms.uses(), last, MemberName.stored(terms.name()));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--name: " + e.getMessage(), e);
        }
    }

    public static NetworkSpec spec(PeerOption peer) {
        if (peer.directory()
                .filter(data -> Files.exists(data.resolve(SpecFile.NAME)))
                .isEmpty()) {
            try {
                return LedgerReader.networkSpec(peer.read(PeerRoutes.SPEC));
            } catch (MalformedException e) {
                throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid spec: " + e.getMessage(), e);
            }
        }
        Path directory = peer.directory().orElseThrow();
        return SpecFile.read(directory)
                .orElseThrow(
                        () -> new CommandFailed(ExitCode.FAILED, "the network spec in '" + directory + "' is damaged"));
    }

    public static Capsule capsule(CapsuleAnswer answer) {
        try {
            return Capsule.parse(answer.capsule());
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid capsule: " + e.getMessage(), e);
        }
    }

    /** How many administrators must still approve. */
    static int missing(Roster roster, boolean isCritical, int approvals) {
        return Math.max(0, roster.needed(isCritical) - approvals);
    }

    /** How many signers of the treasury must still approve a new validator. */
    static int missingSigners(PeerOption peer, List<Recovery.Approval> approvals) {
        List<PublicKey> keys =
                approvals.stream().map(Recovery.Approval::operator).toList();
        return TreasuryGuard.missingForValidator(new Preview(Club.stateOf(peer)), adminsNeeded(peer), keys);
    }

    /** Ends a command whose result lacks them. Rationale: where one administrator decides, scripts expect no text. */
    static CommandFailed signersMissing() {
        return new CommandFailed(ExitCode.NOT_READY, "a new validator needs two signers of the treasury")
                .because(Fault.APPROVALS_MISSING.slug());
    }

    /** Who must still approve; a network asks for either. */
    static String words(int admins, int signers) {
        return signers > 0
                ? Count.of(signers, "more signer") + " of the treasury"
                : Count.of(admins, "more administrator");
    }

    /** The first key, which sends the decisions. */
    Sender sender(FeeOption price, PeerOption peer) {
        if (sender == null) {
            sender = price.sender(files.get(0), Wallet.of(keys(peer).get(0)), peer);
        }
        return sender;
    }

    /** The option as it was given, and the peer, for commands in messages. */
    String asTyped(PeerOption peer) {
        return files.stream().map(file -> " --admin-key " + ShellWord.of(file)).collect(Collectors.joining())
                + peer.asTyped();
    }
}
