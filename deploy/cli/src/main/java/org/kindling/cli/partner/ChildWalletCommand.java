package org.kindling.cli.partner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.KindlingClient;
import org.kindling.client.WaitTarget;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.ChildKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling child wallet}: writes a {@link ChildKey} to a file. */
@Command(
        name = "wallet",
        description = {
            "Write a member's wallet for a child, and print its address there. It cannot sign for the member here.",
            "The same WALLET always gives the same key, so the file needs no backup.",
            "For a checked child, one transaction here makes the member the owner of that account."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling child wallet camp anna.wallet --save anna-camp.wallet --data me")
final class ChildWalletCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the child.")
    private String name;

    @Parameters(index = "1", paramLabel = "WALLET", description = "The member's wallet in this ledger.")
    private Path wallet;

    @Option(names = "--save", required = true, paramLabel = "FILE", description = "File for the new wallet.")
    private Path file;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    private record Output(String address, PublicKey key) {}

    @Override
    public void run() {
        Printer printer = dispatch.printer();
        Side parent = Side.of(dispatch.peer());
        PartnerAnswer child = parent.other(name);
        if (child.relation() != PartnerAnswer.Relation.CHILD) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + name + "' is no child of this ledger; name a peer of the parent with --data");
        }
        KeyPair own = passphrase.readAny(wallet);
        KeyPair key = ChildKey.of(own, child.fingerprint());
        boolean isNew =
                !Files.isRegularFile(file) || !WalletFile.publicKey(file).equals(key.publicKey());
        if (isNew) {
            NewFile.requireAbsent(file);
        }
        if (child.isChecked() && child.state() != PartnerAnswer.State.ENDED) {
            nameOwner(parent.state().partner(new Pledge(child.id())), own, key);
        }
        if (isNew) {
            WalletFile.create(file, key);
            printer.message("'" + file + "' has no passphrase; 'kindling wallet passphrase' sets one");
        }
        printer.message("take only this file to '" + child.name() + "', and run there: kindling wallet join "
                + ShellWord.of(file) + " INVITATION");
        String address = Address.of(key.publicKey()).text(child.addressPrefix());
        printer.result(new Output(address, key.publicKey()), address);
    }

    /** Rationale: without an owner, what the account receives would stay with a key that the member has replaced. */
    private void nameOwner(StoredPartner child, KeyPair own, KeyPair derived) {
        Club club = dispatch.club("a child");
        Optional<PublicKey> member =
                ChildLeaveCommand.ownAccount(own.publicKey(), club.signedBy(own.publicKey()), child);
        member.ifPresent(club::awaitBlock);
        CheckedAccount account = child.account(Address.of(derived.publicKey()));
        if (account.owner().isPresent()) {
            return;
        }
        PublicKey owner = member.orElseThrow(() -> new CommandFailed(
                ExitCode.REFUSED,
                "'" + wallet
                        + "' is not the wallet of one member here; a guest joins with that of 'kindling wallet new'"));
        PledgeAct act = new PledgeAct.Leave(
                child.pledge(), PledgeAct.Choice.signed(child.pledge(), derived, Address.of(owner)), 0);
        for (Actor.Sent sent : dispatch.send(Actor.of(club, wallet, own, owner), Payload.Pledging.of(act), club)) {
            dispatch.peer()
                    .query(client -> KindlingClient.connect(client)
                            .await(
                                    sent.id(),
                                    new WaitTarget.Final(),
                                    dispatch.waiting().timeout()));
        }
    }
}
