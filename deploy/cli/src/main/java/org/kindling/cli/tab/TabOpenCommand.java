package org.kindling.cli.tab;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Tabs;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code kindling tab open}. */
@Command(
        name = "open",
        description = {
            "Reserve an amount for one payee, and wait until that is final.",
            "It comes from the balance and the credit. What is not spent returns when the tab is closed."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab open anna.wallet --with Bar=40 --until 2030-08-31 --data me")
final class TabOpenCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Option(
            names = "--with",
            required = true,
            paramLabel = AccountArgument.LABEL + "=AMOUNT",
            description = "Payee, " + AccountArgument.FORMS + ", and the amount to reserve.")
    private String with;

    @Option(
            names = "--until",
            required = true,
            paramLabel = "DATE",
            converter = End.class,
            description = "Last day of purchases, such as 2030-08-31, or an exact end, such as 2030-08-31T18:00:00Z.")
    private Instant until;

    @Option(
            names = "--notice",
            paramLabel = "TIME",
            description = "Time that the payee has to settle after the end; tills refuse less than the default"
                    + " (default: 7d).")
    private String notice = "7d";

    @Mixin
    private TabAccount account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private CosignOption cosign;

    @Mixin
    @SuppressWarnings("UnusedVariable") // Dispatch finds it.
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private WaitOption waiting;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    /** @param transaction the one that has opened it */
    private record Output(@JsonInline TabLine tab, Hash transaction) {}

    private record Opened(Hash id, Hash transaction) {}

    @Override
    public void run() {
        long noticeMillis = Durations.positive("--notice", notice).toMillis();
        Club club = TabAccount.club(peer);
        if (!until.isAfter(Instant.now())) {
            throw new CommandFailed(ExitCode.USAGE, "--until has passed; name a later day");
        }
        PublicKey payer = account.firstKey(club, wallet, wallet.existingBook());
        Actor actor = Actor.of(club, wallet.file(), passphrase.readAny(wallet.file()), payer);
        Payment payment = club.words().payment(with, club.words().accounts()::recipient);
        Sending.confirmRecipients(List.of(payment), club.words(), printer);
        Tab typed = Sending.checked(() -> new Tab(
                payer,
                payment.to(),
                actor.key().publicKey(),
                payment.amount(),
                until.toEpochMilli(),
                noticeMillis,
                Tabs.newSerial()));
        Payload opening = continuation.plan(Payload.class, () -> Payload.Pledging.of(new PledgeAct.OpenTab(typed)));
        Tab wanted = ((PledgeAct.OpenTab) Payloads.pledgeAct(opening).orElseThrow()).tab();
        ChequeBook book = wallet.book(Address.of(payer));
        TabWords.refresh(book, club, peer);
        wallet.whileOpening(() -> openOnce(wanted, actor, book, club))
                .ifPresent(opened -> finish(opened.id(), opened.transaction(), book, club));
    }

    /** Empty while others must sign. */
    private Optional<Opened> openOnce(Tab wanted, Actor actor, ChequeBook book, Club club) {
        Optional<TabAnswer> equal =
                continuation.isAnother() || continuation.continues() ? Optional.empty() : equal(wanted, book, club);
        if (equal.isPresent()) {
            printer.message("an equal tab is open and unused, so nothing was signed; for a second one, add --another");
            return Optional.of(new Opened(equal.get().id(), equal.get().transaction()));
        }
        Dispatch dispatch = Dispatch.of(peer);
        if (cosign.send(actor, Payload.Pledging.of(new PledgeAct.OpenTab(wanted)), club, dispatch)) {
            return Optional.of(new Opened(wanted.id(), dispatch.transactions().get(0)));
        }
        printer.message("this wallet alone signs the cheques; once the others have signed, fetch the tab: kindling"
                + " tab list " + wallet.word());
        return Optional.empty();
    }

    /** Rationale: the repetition of an interrupted command must not reserve twice. */
    private Optional<TabAnswer> equal(Tab wanted, ChequeBook book, Club club) {
        club.awaitBlock(wanted.payer());
        return peer.query(client -> {
            for (TabAnswer tab : TabAccount.tabs(peer).list(club.address(wanted.payer()), /* isOnlyAlive= */ true)) {
                if (tab.paid() == 0
                        && book.tab(tab.id()).map(HeldTab::total).orElse(0L) == 0
                        && withSerial(TabAccount.terms(tab), wanted.serial()).equals(wanted)) {
                    return Optional.of(tab);
                }
            }
            return Optional.empty();
        });
    }

    private static Tab withSerial(Tab tab, long serial) {
        return new Tab(
                tab.payer(), tab.payee(), tab.signer(), tab.amount(), tab.untilMillis(), tab.noticeMillis(), serial);
    }

    private void finish(Hash id, Hash transaction, ChequeBook book, Club club) {
        waiting.until(
                "the tab to be final",
                () -> TabWords.refresh(book, club, peer).stream()
                                .anyMatch(tab -> tab.id().equals(id))
                        ? Optional.empty()
                        : Optional.of("wait with 'kindling tx " + transaction.hex() + " --wait final', and then fetch"
                                + " it: kindling tab list " + wallet.word()));
        HeldTab tab = TabWallet.stored(() -> book.tab(id)).orElseThrow();
        TabWords words = new TabWords(book);
        printer.message("tab " + Dispatch.shortId(id) + " holds " + words.text(tab.left()) + " for "
                + words.name(tab.terms().payee()) + " until "
                + TabWords.time(tab.terms().untilMillis()));
        printer.result(new Output(TabLine.of(tab, words), transaction), id.hex());
    }

    /** A day ends in the local time zone. */
    static final class End implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return text.contains("T")
                        ? OffsetDateTime.parse(text).toInstant()
                        : LocalDate.parse(text)
                                .plusDays(1)
                                .atStartOfDay(ZoneId.systemDefault())
                                .toInstant()
                                .minusMillis(1);
            } catch (DateTimeException e) {
                throw new TypeConversionException(
                        "'" + text + "' is not a day such as 2030-08-31, or a time such as 2030-08-31T18:00:00Z");
            }
        }
    }
}
