package org.kindling.cli.wallet.send;

import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.member.Appointment;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet join}: makes the owner of a wallet a member, who may write in a community network. */
@Command(
        name = "join",
        description = {
            "Use an invitation to a community network for this wallet, which may then pay and store records.",
            "Peers and phones do not need this: they become members with 'kindling join', or by opening their invitation."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet join my.wallet kindling:… --data me --wait final")
public final class WalletJoinCommand implements Runnable {
    @Mixin
    private WalletParameter wallet;

    @Parameters(index = "1", paramLabel = "CAPSULE|FILE", description = "The invitation, or a file that contains it.")
    private String invitation;

    @Mixin
    private Dispatch dispatch;

    @Option(
            names = "--force",
            description =
                    "Join as a validator although no peer is ready to vote with this wallet, even if finality may stop for good.")
    private boolean isForced;

    private record Result(Hash id) {}

    @Override
    public void run() {
        dispatch.requireReachable();
        KeyPair key = wallet.key();
        Invitation held = CapsuleArgument.invitationIn(invitation);
        Credential credential = held.credentialOf(key.publicKey());
        if (!credential
                .grant()
                .content()
                .network()
                .equals(dispatch.peer().query(PeerClient::network).id())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this invitation is for another network, or from before a fork; nothing was signed; ask an administrator of this one for a new one")
                    .because(Fault.NOT_A_MEMBER.slug());
        }
        Payload join = dispatch.continuation().plan(Payload.class, () -> {
            if (credential.grant().content().role().includes(MemberRole.VALIDATOR)) {
                Appointment.check(key.publicKey(), dispatch.peer(), dispatch.printer(), isForced);
            }
            return takeover(held, key.publicKey()).orElse(new Payload.Join(credential));
        });
        Hash id = dispatch.sender(wallet.file(), Wallet.of(key)).send(join).id();
        dispatch.printer().message("logged by the peer; the wallet may write once this is in a block");
        dispatch.finish(id, new Result(id));
    }

    /** Empty unless the invitation is for an account that the treasury keeps. */
    private Optional<Payload> takeover(Invitation held, PublicKey key) {
        NetworkAnswer network = dispatch.peer().query(PeerClient::network);
        KeyPair approver = KeyPair.fromSeed(held.seed());
        return Charging.kept(network, dispatch.peer())
                .offeredTo(approver.publicKey())
                .map(account -> {
                    dispatch.printer()
                            .message(
                                    "this takes over the account of "
                                            + MemberName.shown(
                                                    held.grant().content().name())
                                            + "; to pay from it, name it with --account. Its dues need your consent, see 'kindling request list'");
                    return new PayloadV2.RecoverKeys(KeyRecovery.ofKept(network.id(), account, key, approver));
                });
    }
}
