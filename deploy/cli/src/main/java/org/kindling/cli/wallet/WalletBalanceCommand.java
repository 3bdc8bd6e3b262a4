package org.kindling.cli.wallet;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.api.status.OwnValidatorStatus;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.SoFar;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet balance}. */
@Command(
        name = "balance",
        description = "Show the balance of a wallet or an address; for a wallet also its stake on its own key.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet balance alice.wallet --data me")
final class WalletBalanceCommand implements Runnable {
    @Parameters(paramLabel = AccountArgument.LABEL, description = "The account, " + AccountArgument.FORMS + ".")
    private String wallet;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private record Result(
            @JsonInline Answer<AccountAnswer> account,
            @JsonInline Optional<OwnStake> stake) {}

    /** @param isGuilty null if the peer is too old to tell */
    private record OwnStake(long staked, @Nullable Boolean isGuilty) {}

    @Override
    public void run() {
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        String prefix = network.addressPrefix();
        Optional<PublicKey> key =
                LedgerWords.of(peer.client(), network).accounts().keyUnlessAddress(wallet);
        String address = key.map(Address::of)
                .orElseGet(() -> LedgerArguments.parse(prefix, wallet))
                .text(prefix);
        Answer<AccountAnswer> account = peer.answer(PeerRoutes.ACCOUNT.at(address));
        KeysText.warning(account.value()).ifPresent(printer::message);
        // Empty in a network without validators, and for an address, whose public key is unknown.
        Optional<StakeAnswer> stake = key.flatMap(own -> peer.query(client -> stake(client, address, own)));
        if (printer.isJson()) {
            printer.json(new Result(
                    account,
                    stake.map(own -> new OwnStake(own.staked(), own.isGuilty().orElse(null)))));
            return;
        }
        Optional<Club> books = Memberships.hasMembers(network) ? Club.ifAny(peer) : Optional.empty();
        Optional<String> owed = books.filter(club -> isTreasury(club, address)).flatMap(Club::summary);
        // Scripts read the stock of a treasury, which tells a person nothing.
        if (owed.isPresent() && Terminal.isAttached()) {
            printer.line(owed.get());
        } else {
            printer.line(network.amounts().text(account.value().net()));
            owed.ifPresentOrElse(
                    summary ->
                            printer.message("this is the treasury, whose units are only a stock to issue: " + summary),
                    () -> books.ifPresent(club -> explainBooks(club, key)));
        }
        long reserved = HistoryNames.tabs(peer, network, address, /* isOnlyAlive= */ true).stream()
                .filter(tab -> tab.payer().equals(address))
                .mapToLong(tab -> tab.amount() - tab.paid())
                .sum();
        if (reserved > 0) {
            printer.message("and " + network.amounts().text(reserved)
                    + " in open tabs, less the cheques that are not settled yet; see 'kindling tab list'");
        }
        stake.ifPresent(own -> explain(own, Memberships.hasMembers(network)));
    }

    private static boolean isTreasury(Club club, String address) {
        return club.totals()
                .treasury()
                .filter(known ->
                        known.address().equals(address) && !club.state().isChild())
                .isPresent();
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private void explainBooks(Club club, Optional<PublicKey> key) {
        key.flatMap(own -> peer.answer(PeerRoutes.MEMBER.at(own.hex())).value().creditLimit())
                .ifPresent(limit -> printer.message("it may owe up to " + club.text(limit)));
        key.filter(any -> Feature.REVERSALS.isIn(club.network().versionOfRules())
                        && club.treasuryKey().isPresent())
                .flatMap(own -> club.charges(own, Optional.empty()).closingDue())
                .ifPresent(due -> printer.message("warning: the treasury wants to close this account, from "
                        + due.truncatedTo(ChronoUnit.SECONDS)
                        + " on; to object, find that in 'kindling request list', and run 'kindling request decline'"));
    }

    private static Optional<StakeAnswer> stake(PeerClient peer, String address, PublicKey key) throws IOException {
        try {
            return Optional.of(
                    SoFar.read(peer, PeerRoutes.STAKE.at(address, key.hex())).value());
        } catch (ProblemException refused) {
            if (refused.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private void explain(StakeAnswer stake, boolean areAppointed) {
        if (stake.staked() > 0 && !areAppointed) {
            printer.message("and " + stake.staked() + " units staked on its own key"
                    + (stake.isGuilty().orElse(false) ? ", of which only half can be withdrawn" : "")
                    + "; unstake them with 'kindling wallet unstake'");
        }
        Optional<OwnValidatorStatus> silent = peer.read(PeerRoutes.STATUS)
                .validator()
                .filter(running -> running.key().equals(stake.validator()) && !running.votes());
        if (silent.isPresent()) {
            printer.message("its validator " + silent.get().words() + "; "
                    + silent.get().remedy().orElse(""));
        } else if (stake.isGuilty().orElse(false)) {
            printer.message(
                    (areAppointed ? "its own key never votes again" : "half of the stake on its own key is lost")
                            + ": the key was proven to have signed two contradicting votes");
        }
    }
}
