package org.kindling.cli.transaction;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.KeysText;
import org.kindling.client.PeerClient;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Option;

/** {@code --signer} and {@code --needed}: the keys that are to sign for an account. */
public final class SignersOption {
    @Option(
            names = "--signer",
            paramLabel = AccountArgument.LABEL,
            description = "Who is to sign for the account, " + AccountArgument.FORMS
                    + "; repeated for up to 16. Others than" + " members tell their key with 'wallet address --key'.")
    private List<String> signers = List.of();

    @Option(
            names = "--needed",
            paramLabel = "N",
            converter = Count.FromOne.class,
            description = "How many of the signers must sign each transaction; required with more than one.")
    private @Nullable Integer needed;

    /** For a command that takes the signers as its parameters. */
    public static SignersOption of(List<String> signers, @Nullable Integer needed) {
        SignersOption option = new SignersOption();
        option.signers = signers;
        option.needed = needed;
        return option;
    }

    /** Whether there are signers; refuses a wrong number of them, without a peer. */
    public boolean areNamed() {
        if (signers.isEmpty() && needed == null) {
            return false;
        }
        if (signers.isEmpty() || signers.size() > Signers.KEYS_MAX) {
            throw usage("name 1 to " + Signers.KEYS_MAX + " keys with --signer");
        }
        if (needed == null ? signers.size() > 1 : needed > signers.size()) {
            throw usage("say with --needed how many of the signers must sign: 1 to " + signers.size());
        }
        return true;
    }

    /** Empty if no signer is named. */
    public Optional<Signers> signers(PeerClient peer) throws IOException {
        if (!areNamed()) {
            return Optional.empty();
        }
        AccountArgument accounts = LedgerWords.of(peer, peer.network()).accounts();
        SortedSet<PublicKey> keys = new TreeSet<>();
        for (String text : signers) {
            PublicKey key = accounts.isKey(text) ? accounts.key(text) : presentKey(text, accounts.key(text), peer);
            Optional<PublicKey> member = accounts.isKey(text) ? accounts.named(text) : Optional.empty();
            if (member.isPresent() && !presentKey(text, member.get(), peer).equals(key)) {
                throw usage("'" + text + "' is a file, and a member that signs with another key; write ./" + text
                        + " for the file, or the member's address");
            }
            if (!SignatureRule.isUsable(key)) {
                throw usage("no wallet has the key " + text + "; copy it again");
            }
            if (!keys.add(key)) {
                throw usage("one key is named twice as a signer");
            }
        }
        return Optional.of(new Signers(needed == null ? 1 : needed, List.copyOf(keys)));
    }

    /** What an account is to store for the {@link #signers}; see {@link Club#byMembers}. */
    public Signers byMembers(Club club, PublicKey account, Signers chosen) {
        AccountArgument accounts = club.words().accounts();
        return signers.isEmpty()
                ? chosen
                : club.byMembers(
                        account,
                        chosen,
                        signers.stream()
                                .filter(text -> !accounts.isKey(text))
                                .map(accounts::key)
                                .toList());
    }

    /** A member's first key may have been replaced, because it was stolen or lost. */
    private static PublicKey presentKey(String text, PublicKey first, PeerClient peer) throws IOException {
        Signers present = peer.account(Address.of(first))
                .keys()
                .map(keys -> keys.present().keys().signers())
                .orElse(Signers.of(first));
        if (present.keys().size() > 1) {
            throw usage("'" + text + "' belongs to " + KeysText.of(present) + "; name one of these keys with --signer");
        }
        return present.keys().get(0);
    }

    private static CommandFailed usage(String text) {
        return new CommandFailed(ExitCode.USAGE, text);
    }
}
