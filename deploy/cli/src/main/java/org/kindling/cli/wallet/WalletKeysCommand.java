package org.kindling.cli.wallet;

import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.ledger.AccountKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet keys}: shows who controls an account. */
@Command(
        name = "keys",
        description = "Show which keys sign for an account, and whether it is being recovered.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet keys club.wallet --data me")
final class WalletKeysCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(paramLabel = AccountArgument.LABEL, description = "The account, " + AccountArgument.FORMS + ".")
    private String wallet;

    @Mixin
    private PeerOption peer;

    @Override
    public void run() {
        String address = LedgerWords.of(peer).address(wallet);
        Answer<AccountAnswer> account = peer.answer(PeerRoutes.ACCOUNT.at(address));
        KeysText.warning(account.value()).ifPresent(printer::message);
        if (printer.isJson()) {
            printer.json(account);
            return;
        }
        printer.line("account  " + address);
        Optional<Long> ofTreasury = Club.ifAny(peer)
                .flatMap(club -> club.totals().treasury())
                .filter(treasury -> treasury.address().equals(address))
                .map(BooksAnswer.Treasury::recoveryMillis);
        account.value()
                .keys()
                .map(keys -> keys.present().keys())
                .map(keys -> KeysText.lines(new AccountKeys(keys.signers(), ofTreasury.orElse(keys.recoveryMillis()))))
                .orElse(List.of("key      its first one, alone", KeysText.recovery(ofTreasury.orElse(0L))))
                .forEach(printer::line);
    }
}
