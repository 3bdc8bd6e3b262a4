package org.kindling.cli.member;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.status.OwnMembership;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.option.file.Replication;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.ValidatorChange;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.file.FileQuery;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kindling move}: invites a server, appoints it, and ends the appointment of this peer's validator.
 *
 * <p>No key is copied. Each step follows from the ledger, so the same command continues an interrupted move.
 */
@Command(
        name = "move",
        description = {
            "Move a club from this computer to a server that is always on.",
            "Prints one command for the server, and waits until the server is a validator in the place of this peer, and has its files."
                    + " Then this computer may be switched off. The keys of the administrators stay here."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling move club.example --admin-key club/founder.wallet",
            "  kindling move 192.168.1.20:7000 --admin-key club/founder.wallet --save invitation --data me",
            "",
            "The peer of this computer must run. The same command continues a move that was interrupted."
        })
public final class MoveCommand implements Runnable {
    private static final int PORT = 7000;
    private static final Duration INVITATION_VALID = Duration.ofDays(1);
    private static final int FILES_STALL_SECONDS = 60;
    private static final Duration DIAL_INTERVAL = Duration.ofSeconds(3);

    @Parameters(
            paramLabel = "HOST[:PORT]",
            description =
                    "Address at which this computer and other peers reach the server (default port: " + PORT + ").")
    private String address;

    @Mixin
    private Printer printer;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Mixin
    private FeeOption price;

    @Mixin
    @SuppressWarnings("UnusedVariable") // Continuation.of finds it
    private Continuation continuation;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the invitation of the server to this new file instead, readable by its owner only.")
    private @Nullable Path save;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "1800",
            converter = Count.Seconds.class,
            description = "Maximum time to wait for each step (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    private long nextDialNanos = System.nanoTime();

    /**
     * The output of {@code --json}.
     *
     * @param validators all of them after the move
     */
    private record Output(PublicKey server, List<PublicKey> validators) {}

    @Override
    public void run() {
        Endpoint endpoint = endpoint();
        Roster roster = Roster.of(peer, printer);
        admin.grants(MemberRole.VALIDATOR, peer);
        requireApprovals(roster);
        PublicKey node = peer.read(PeerRoutes.STATUS)
                .membership()
                .flatMap(OwnMembership::key)
                .orElseThrow(() -> new CommandFailed(ExitCode.REFUSED, "this peer is too old for a move; update it"));
        PublicKey own =
                member(node).presence().flatMap(MemberAnswer.Presence::carries).orElse(node);
        KeyPair invitation = invitationKey(roster, node);
        Optional<PublicKey> known = admitted(roster, invitation);
        if (known.isEmpty()) {
            requireValidator(roster, own);
            invite(roster, invitation, endpoint);
        }
        PublicKey server = known.orElseGet(() -> awaitJoin(invitation, endpoint));
        if (!hasLeft(own)) {
            handOver(own, own.equals(node), server, endpoint);
        }
        peer.directory().map(StoredOptions::new).ifPresent(stored -> stored.forget(List.of("validator")));
        awaitFiles(server);
        report(server, endpoint);
        if (LedgerWords.of(peer).ledgers().stream().anyMatch(other -> other.state() != PartnerAnswer.State.ENDED)) {
            printer.message("partners and children still call the old address; their administrators run: kindling"
                    + " partner locate NAME WALLET URL");
        }
    }

    /** Waits for the files of this peer; for one that the server has no room for, any other copy will do. */
    private void awaitFiles(PublicKey server) {
        if (peer.query(PeerClient::status).files().isEmpty()) {
            return;
        }
        List<FileAnswer> stored =
                peer.query(client -> KindlingClient.connect(client).files().list(FileQuery.ALL)).stream()
                        .filter(file -> file.isWhole() && file.state() != FileAnswer.State.ERASED)
                        .toList();
        if (stored.isEmpty()) {
            return;
        }
        printer.message("waiting for the server to store the files");
        Duration stall = Duration.ofSeconds(Math.min(timeoutSeconds, FILES_STALL_SECONDS));
        List<FileAnswer> lacking =
                Replication.await(peer, stored, file -> file.holders().contains(NodeId.of(server)), stall, done -> {});
        List<FileAnswer> onlyHere =
                lacking.stream().filter(file -> file.otherCopies() == 0).toList();
        String remedy = "; run 'kindling doctor' on the server, and update it or raise its --file-quota";
        if (!onlyHere.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "payments have moved, but only this computer has " + FileWords.allNames(onlyHere) + remedy
                                    + ". Keep this computer on, and repeat the command")
                    .because("move-incomplete");
        }
        if (!lacking.isEmpty()) {
            printer.message(
                    "warning: other peers have " + FileWords.allNames(lacking) + ", but not the server" + remedy);
        }
    }

    private Endpoint endpoint() {
        return HostPort.endpoint(HostPort.withPort(address, PORT))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE, "'" + address + "' is not HOST or HOST:PORT, such as club.example:" + PORT));
    }

    private void requireApprovals(Roster roster) {
        int approvals = (int)
                admin.keys(peer).stream().map(KeyPair::publicKey).distinct().count();
        int missing = AdminOption.missing(roster, /* isCritical= */ true, approvals);
        if (missing > 0) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "a change of validators needs " + Count.of(missing, "more administrator")
                                    + "; nothing was signed; repeat --admin-key for each")
                    .because("approvals-missing");
        }
    }

    private static void requireValidator(Roster roster, PublicKey own) {
        if (roster.entry(own).filter(MoveCommand::isValidator).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this peer is no validator, so payments do not depend on it; nothing was signed; run the"
                                    + " command on a computer that 'kindling member list' shows as one")
                    .because("not-a-validator");
        }
    }

    /** The same at each run, until that invitation is withdrawn or its server is removed. */
    private KeyPair invitationKey(Roster roster, PublicKey node) {
        KeyPair first = admin.keys(peer).stream()
                .filter(key -> member(key.publicKey()).role().includes(MemberRole.ADMIN))
                .findFirst()
                .orElse(admin.keys(peer).get(0));
        String secret = HexFormat.of().formatHex(first.seed().toArray());
        for (int attempt = 0; ; attempt++) {
            String source =
                    String.join(" ", "kindling move", secret, roster.network().hex(), node.hex(), "" + attempt);
            KeyPair key = KeyPair.fromSeed(
                    Hash.sha256(source.getBytes(StandardCharsets.US_ASCII)).bytes());
            if (!roster.isWithdrawn(key.publicKey())
                    && roster.admittedBy(key.publicKey()).stream()
                            .allMatch(server -> roster.role(server).isPresent())) {
                return key;
            }
        }
    }

    /**
     * The invitation contains the network spec, because a server cannot dial a computer behind a router. It names no
     * peer, so that the link shows that the server can be reached. It admits an ordinary member, so that using it
     * changes nothing while this command does not run.
     */
    private void invite(Roster roster, KeyPair invitation, Endpoint endpoint) {
        String name = roster.namesakes(People.SERVER).isEmpty()
                ? People.SERVER
                : People.SERVER + "-" + invitation.publicKey().hex().substring(0, 4);
        NetworkSpec spec = AdminOption.spec(peer);
        Capsule whole = admin.invitation(
                spec, invitation, new AdminOption.Terms(MemberRole.MEMBER, 1, INVITATION_VALID, name), peer);
        CapsuleFile file = new CapsuleFile(
                new Capsule(whole.network(), whole.trackers(), List.of(), whole.vouched(), whole.invitation()),
                spec,
                List.of());
        String argument = save == null ? text(file) : saved(file, invitation.publicKey(), save);
        InvitationOutput.record(
                KnownInvitation.of(whole.invitation().orElseThrow().grant()), peer, printer);
        String listen = endpoint.isLoopback()
                ? endpoint.toString()
                : (endpoint.toString().startsWith("[") ? "[::]:" : "0.0.0.0:") + endpoint.port();
        String command = "kindling join " + argument + " --listen " + ShellWord.of(listen) + " --advertise "
                + ShellWord.of(endpoint.toString());
        printer.message("Run this on the server, and keep it running. Treat the invitation as a password.");
        if (printer.isJson()) {
            printer.message(command);
        } else {
            printer.line(command);
        }
        printer.message("For members with phones, add --https NAME --accept-terms, or in a local network"
                + " --public-listen 0.0.0.0:8080.");
    }

    private static String text(CapsuleFile file) {
        return CapsuleArgument.text(file)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE, "the invitation to this network is too long for a text; add --save FILE"));
    }

    /** Replaces the file of an earlier run. */
    private String saved(CapsuleFile file, PublicKey invitation, Path path) {
        if (hasInvitation(path, invitation)) {
            try {
                Files.delete(path);
            } catch (IOException e) {
                throw new CommandFailed(
                        ExitCode.FAILED, "'" + path + "' cannot be replaced: " + FileFailure.reason(e), e);
            }
        }
        NewFile.write(path, IdentityCodec.encode(file), NewFile.PRIVATE);
        printer.message("Copy '" + path + "' to the server.");
        return ShellWord.of(path.getFileName());
    }

    private static boolean hasInvitation(Path path, PublicKey invitation) {
        try {
            return Files.isRegularFile(path)
                    && CapsuleArgument.invitationIn(path.toString())
                            .grant()
                            .content()
                            .invitation()
                            .equals(invitation);
        } catch (CommandFailed otherContent) {
            return false;
        }
    }

    private PublicKey awaitJoin(KeyPair invitation, Endpoint endpoint) {
        List<PublicKey> joined = new ArrayList<>();
        await("the server to join", endpoint, () -> {
            admitted(Roster.of(peer, printer), invitation).ifPresent(joined::add);
            return joined.isEmpty()
                    ? Optional.of("its peer must run, and its firewall must admit TCP port " + endpoint.port())
                    : Optional.empty();
        });
        return joined.get(0);
    }

    private static Optional<PublicKey> admitted(Roster roster, KeyPair invitation) {
        return roster.admittedBy(invitation.publicKey()).stream().findFirst();
    }

    /** An own key that has another use stays a member. */
    private void handOver(PublicKey own, boolean isNodeKey, PublicKey server, Endpoint endpoint) {
        MemberAnswer before = member(own);
        Optional<MemberRole> left = before.role().includes(MemberRole.ADMIN)
                ? Optional.of(MemberRole.ADMIN)
                : Optional.of(MemberRole.MEMBER)
                        .filter(role -> isNodeKey || before.balance().orElse(0L) > 0);
        await("the server to vote", endpoint, () -> {
            if (isValidator(member(server))) {
                return ValidatorChange.entry(server, peer);
            }
            return isSynced(server)
                    ? decide(server, Optional.of(MemberRole.VALIDATOR))
                    : Optional.of(
                            "its peer is not linked, lacks blocks, or has another time than this computer; correct a wrong"
                                    + " clock and restart that peer; if its data are lost, first remove it with"
                                    + " 'kindling member revoke "
                                    + server.hex().substring(0, Roster.SHORT_DIGITS) + "'");
        });
        await("the change of validators to be final", endpoint, () -> {
            if (isValidator(member(own))) {
                return decide(own, left);
            }
            return ValidatorChange.exit(own, peer.read(PeerRoutes.NETWORK), peer)
                    .or(() -> hasLeft(own) ? Optional.empty() : Optional.of("the old validator still counts"));
        });
    }

    /** Signs a decision unless it waits already or the peer objects, and tells why it has no effect yet. */
    private Optional<String> decide(PublicKey key, Optional<MemberRole> role) {
        Roster roster = Roster.of(peer, printer);
        return admin.sender(price, peer).exclusively(() -> {
            Prediction prediction = Prediction.afterContact(peer, key, role);
            Optional<String> objection = new Objections(roster, prediction, admin.asTyped(peer)).words();
            if (objection.isPresent()) {
                return objection;
            }
            MemberChange.Content content = new MemberChange.Content(roster.network(), key, role, prediction.sequence());
            MemberChange change = new MemberChange(content, admin.approvals(List.of(), peer, content::sign));
            if (role.equals(Optional.of(MemberRole.VALIDATOR))
                    && AdminOption.missingSigners(peer, change.approvals()) > 0) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "two signers of the treasury must approve the server; append their wallets with --admin-key, or send them the text of 'kindling member promote "
                                + key.hex() + " --role validator" + admin.asTyped(peer) + "'");
            }
            admin.sender(price, peer).send(new Payload.ChangeMember(change));
            return Optional.of("the decision waits for a block");
        });
    }

    private void await(String what, Endpoint endpoint, Supplier<Optional<String>> missing) {
        printer.message("waiting for " + what);
        try {
            WaitOption.untilNothingMissing(what, Duration.ofSeconds(timeoutSeconds), () -> {
                dial(endpoint);
                return missing.get();
            });
        } catch (CommandFailed e) {
            throw new CommandFailed(
                            e.exitCode(),
                            e.getMessage()
                                    + ". The move is not complete: keep this computer on, and repeat the command",
                            e)
                    .because("move-incomplete");
        }
    }

    /** Again and again, because the peer dials a silent address ever more rarely, and forgets it at a restart. */
    private void dial(Endpoint endpoint) {
        if (System.nanoTime() - nextDialNanos >= 0) {
            nextDialNanos = System.nanoTime() + DIAL_INTERVAL.toNanos();
            peer.query(client -> {
                client.addPeer(endpoint.toString());
                return endpoint;
            });
        }
    }

    private void report(PublicKey server, Endpoint endpoint) {
        Roster roster = Roster.of(peer, printer);
        List<PublicKey> validators = roster.answer().value().members().stream()
                .filter(MoveCommand::isValidator)
                .map(MemberAnswer::key)
                .toList();
        printer.result(
                new Output(server, validators),
                "The club has moved: this computer may be switched off. Payments become final while "
                        + (validators.size() == 1
                                ? roster.label(validators.get(0)) + " runs."
                                : (2 * validators.size() / 3 + 1) + " of these run: "
                                        + String.join(
                                                ", ",
                                                validators.stream()
                                                        .map(roster::label)
                                                        .toList())));
        // This peer cannot know who runs a peer, nor whether a linked one has learnt the address.
        printer.message("Other computers may not find the server. Ask every member who runs a peer to run:"
                + " kindling peers add " + ShellWord.of(endpoint.toString()));
        String data =
                peer.directory().map(own -> " --data " + ShellWord.of(own)).orElse("");
        printer.message("The keys of the administrators are still only here. For commands that need them, start this"
                + " peer again: kindling peer" + data);
        WalletsAnswer wallets = peer.read(PeerRoutes.WALLETS);
        if (!wallets.urls().isEmpty()) {
            printer.message("Wallets are served at " + String.join(", ", wallets.urls())
                    + ". A page of this computer opens only while it is on, so members move their wallets: More, Move"
                    + " this wallet. Afterwards, to end that page with the next start of this peer: kindling options --forget public-listen"
                    + data);
        }
    }

    private MemberAnswer member(PublicKey key) {
        return peer.answer(PeerRoutes.MEMBER.at(key.hex())).value();
    }

    /** From one answer, because a block that is not final may be replaced between two. */
    private boolean hasLeft(PublicKey key) {
        MemberAnswer member = member(key);
        return !isValidator(member)
                && member.presence()
                        .filter(MemberAnswer.Presence::countsAsValidator)
                        .isEmpty();
    }

    private boolean isSynced(PublicKey key) {
        return Roster.hasContact(member(key), MemberAnswer.Contact.SYNCED);
    }

    private static boolean isValidator(MemberAnswer member) {
        return member.role().includes(MemberRole.VALIDATOR);
    }
}
