package org.kindling.cli.tab;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.TabProof;
import org.kindling.client.tab.Till;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Cheque;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling tab accept}. */
@Command(
        name = "accept",
        description = {
            "Take a cheque or a tab proof into the till. This needs no peer; what it accepts is on disk.",
            "Without TEXT it reads one from each line of standard input, as a hand scanner types them."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling tab accept bar.wallet kindling-cheque:… --price 2.50", "  kindling tab accept bar.wallet"
        })
final class TabAcceptCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", description = "A cheque, or a tab proof.")
    private @Nullable String text;

    @Option(names = "--price", paramLabel = "AMOUNT", description = "Refuse a cheque for any other amount.")
    private @Nullable String price;

    @Option(
            names = "--min-notice",
            paramLabel = "DURATION",
            description = "Refuse tabs that leave less time to settle after their end (default: 7d).")
    private String noticeMin = "7d";

    @Option(names = "--qr", description = "Also print a cheque that is handed back as a QR code.")
    private boolean hasQr;

    @Mixin
    private Printer printer;

    /** @param earlier purchases that this till had not seen, which the cheque also pays */
    private record Accepted(boolean accepted, long amount, long earlier, TabLine tab) {}

    /** @param latest the till's cheque, from which the payer continues */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Refused(boolean accepted, String reason, String detail, Optional<String> latest) {}

    @Override
    public void run() {
        Till till = wallet.till().withNoticeMin(Durations.positive("--min-notice", noticeMin));
        TabWords words = new TabWords(till);
        OptionalLong wanted = price == null
                ? OptionalLong.empty()
                : OptionalLong.of(words.ledger().amount(price).units());
        warnOfEnds(till, words);
        if (text != null) {
            take(text, wanted, till, words).ifPresent(refusal -> {
                throw refusal;
            });
            return;
        }
        if (Terminal.isAttached()) {
            printer.message("scan or paste a cheque; Ctrl-C ends this");
        }
        long refused = 0;
        try {
            // A sale that cannot be confirmed must not be taken.
            for (Optional<String> line = TextFile.nextLine(System.in);
                    line.isPresent() && !printer.isClosed();
                    line = TextFile.nextLine(System.in)) {
                refused += !line.get().isBlank()
                                && take(line.get(), wanted, till, words).isPresent()
                        ? 1
                        : 0;
            }
        } catch (TextFile.NotText e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    e.getMessage()
                            + ", so it is no cheque; the till has stopped, and keeps what it has accepted; check what feeds it, and start it again",
                    e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "standard input cannot be read: " + FileFailure.reason(e), e);
        }
        if (refused > 0) {
            throw new CommandFailed(ExitCode.REFUSED, "the till has refused " + Count.of(refused, "line"));
        }
    }

    private void warnOfEnds(Till till, TabWords words) {
        TabWallet.stored(till::tabs).stream()
                .filter(tab -> tab.isOpen() && tab.unsettled() > 0)
                .filter(tab -> tab.terms().untilMillis() <= System.currentTimeMillis())
                .forEach(tab -> printer.message("warning: the tab of " + words.name(words.other(tab))
                        + " has ended, and "
                        + words.text(tab.unsettled()) + " may be lost after "
                        + TabWords.time(tab.terms().untilMillis() + tab.terms().noticeMillis())
                        + "; with a connection, run: kindling tab settle " + wallet.word()));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private Optional<CommandFailed> take(String given, OptionalLong wanted, Till till, TabWords words) {
        return TabWallet.stored(() -> {
            try {
                if (given.strip().startsWith(TabProof.PREFIX)) {
                    HeldTab tab = till.admit(TabProof.parse(given));
                    print(
                            new Accepted(true, 0, 0, TabLine.of(tab, words)),
                            "nothing is paid yet: the tab of " + words.name(words.other(tab)) + " is proven, with "
                                    + words.text(tab.left()) + " left");
                } else {
                    Cheque cheque = Cheque.parse(given);
                    print(
                            wallet.sell(
                                    till, cheque, wanted.orElse(cheque.amount().units())),
                            words);
                }
                return Optional.empty();
            } catch (MalformedException e) {
                return refuse(ChequeRefused.Reason.UNREADABLE, String.valueOf(e.getMessage()), Optional.empty());
            } catch (ChequeRefused e) {
                return refuse(e.reason(), e.getMessage() + "; " + remedy(e), e.latest());
            }
        });
    }

    private void print(Till.Sale sale, TabWords words) {
        print(
                new Accepted(true, sale.amount(), sale.earlier(), TabLine.of(sale.tab(), words)),
                "accepted " + words.text(sale.amount()) + " from " + words.name(words.other(sale.tab()))
                        + (sale.earlier() > 0
                                ? ", and " + words.text(sale.earlier()) + " for cheques that this till had not seen"
                                : "")
                        + "; " + words.text(sale.tab().left()) + " are left");
    }

    private void print(Record value, String line) {
        if (printer.isJson()) {
            printer.jsonLine(value);
        } else {
            printer.line(line);
        }
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private Optional<CommandFailed> refuse(ChequeRefused.Reason reason, String detail, Optional<Cheque> latest) {
        if (text == null || printer.isJson()) {
            print(new Refused(false, Slug.of(reason), detail, latest.map(Cheque::text)), "REFUSED: " + detail);
        }
        latest.filter(any -> !printer.isJson()).map(Cheque::text).ifPresent(cheque -> {
            printer.line(cheque);
            if (hasQr) {
                printer.qr(cheque);
            }
        });
        return Optional.of(new CommandFailed(ExitCode.REFUSED, detail).because(Slug.of(reason)));
    }

    private String remedy(ChequeRefused refused) {
        String settle = "kindling tab settle " + wallet.word();
        return switch (refused.reason()) {
            case STALE ->
                refused.latest().isPresent()
                        ? "for a new purchase, the payer gives the printed cheque to 'kindling tab resume', and pays again"
                        : "for a new purchase, the payer runs 'kindling tab take-back', then 'kindling tab list' with a"
                                + " connection, and pays again";
            case UNKNOWN_TAB ->
                "accept its proof from 'kindling tab proof' and then the same cheque, or with a connection run: "
                        + settle + "; if neither helps, the payer needs a new tab";
            case UNPROVEN -> "with a connection, run: " + settle;
            case SHORT_NOTICE -> "--min-notice allows it";
            case WRONG_PRICE -> "the payer runs 'kindling tab take-back', and pays again";
            case OVER ->
                "the payer needs a new tab, unless this computer's time is wrong: "
                        + TabWords.time(System.currentTimeMillis());
            case CLOSED, OVERDRAWN -> "the payer needs a new tab";
            case UNREADABLE, FORGED, OTHER_PAYEE, OTHER_SIGNER, NOT_LATEST -> "nothing is paid";
        };
    }
}
