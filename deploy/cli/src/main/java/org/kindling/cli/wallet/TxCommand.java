package org.kindling.cli.wallet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.option.file.FileLookup;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.option.file.TransactionArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling tx}: shows one transaction and its status. */
@Command(
        name = "tx",
        description = {
            "Show a transaction and its status.",
            "The status is pending, the assurance of the block that contains the transaction, or dropped with the reason."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tx 9f86…0a08 --data me",
            "  kindling tx 9f86…0a08 --data me --wait final",
            "  kindling tx minutes.pdf --data me"
        })
public final class TxCommand implements Runnable {
    /** The id of the tab follows, or the name of the other ledger. */
    private static final Map<String, String> PLEDGE_ACTS = Map.ofEntries(
            Map.entry("open-tab", "opens tab"),
            Map.entry("notice", "gives notice of tab"),
            Map.entry("settle", "settles tab"),
            Map.entry("close-tab", "closes tab"),
            Map.entry("open", "opens the partnership with"),
            Map.entry("locate", "changes the URLs of"),
            Map.entry("send", "sends a payment to"),
            Map.entry("follow", "follows the new validators of"),
            Map.entry("report", "enters a final state of"),
            Map.entry("end", "ends the partnership with"),
            Map.entry("return", "returns what has not arrived at"),
            Map.entry("exit", "pays balances of"),
            Map.entry("release", "releases what was reserved for"));

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Parameters(paramLabel = TransactionArgument.LABEL, description = TransactionArgument.DESCRIPTION)
    private String id;

    @Override
    public void run() {
        Hash transactionId = TransactionArgument.resolve(id, peer);
        waiting.requireReachable(peer);
        requireNoBlock(transactionId);
        Answer<TransactionAnswer> transaction = waiting.until(transactionId, peer, printer)
                .orElseGet(() -> peer.answer(PeerRoutes.TRANSACTION.at(transactionId.hex())));
        if (printer.isJson()) {
            printer.json(transaction);
            return;
        }
        print(transaction.value());
    }

    /** Rationale: the history of a wallet lists block ids beside transaction ids, because rewards belong to a block. */
    private void requireNoBlock(Hash transactionId) {
        if (peer.query(client -> client.block(transactionId)).isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this is the id of a block; show it with: kindling block " + transactionId.hex());
        }
    }

    private void print(TransactionAnswer answer) {
        printer.line("transaction " + answer.id().hex());
        if (answer.drop().isPresent()) {
            printer.line("  status   "
                    + (peer.query(client -> Sending.isContested(answer.drop().get(), client))
                            ? "replaced, but it may count until its rival is final: "
                            : "dropped: ")
                    + answer.drop().get().reason());
            return;
        }
        printer.line("  status   " + StatusText.ofTransaction(answer));
        StatusText.ofDelay(answer).ifPresent(delay -> printer.line("  delay    " + delay));
        answer.transaction().ifPresent(this::print);
        answer.transaction().ifPresent(transaction -> printReceipts(answer.id(), transaction));
    }

    private void printReceipts(Hash transactionId, TransactionSummary transaction) {
        List<Hash> ids = new ArrayList<>(List.of(transactionId));
        transaction.booking().flatMap(BookingSummary::request).ifPresent(ids::add);
        if (transaction.payload() instanceof PayloadSummary.Ask ask) {
            ask.asks().forEach(asked -> ids.add(asked.request()));
        }
        List<FileAnswer> receipts = new FileLookup(peer).attachedTo(ids);
        if (!receipts.isEmpty()) {
            LedgerWords words = LedgerWords.of(peer);
            receipts.forEach(file -> printer.line("  file     " + FileWords.shortId(file.id()) + "  '" + file.name()
                    + "', " + FileSizes.words(file.size()) + ", added by " + words.label(file.owner())));
        }
    }

    private void print(TransactionSummary transaction) {
        LedgerWords words = LedgerWords.of(peer);
        printer.line("  sender   " + words.label(transaction.sender()));
        transaction.signedBy().orElse(List.of()).forEach(key -> printer.line("  signer   " + key.hex()));
        printer.line("  nonce    " + transaction.nonce());
        printer.line("  fee      " + words.unit().text(transaction.fee()));
        transaction
                .payments()
                .forEach(payment -> printer.line(
                        "  pays     " + words.unit().text(payment.amount()) + " to " + words.label(payment.to())));
        String ofPayment = transaction.payload() instanceof PayloadSummary.Inscription stored
                ? stored.payment()
                        .map(payment -> ", of payment " + payment.hex())
                        .orElse("")
                : "";
        transaction.reference().ifPresent(text -> printer.line("  reference " + Printable.line(text) + ofPayment));
        transaction.booking().ifPresent(this::printBooking);
        print(transaction.payload(), words.isTreasury(transaction.sender()));
        printBooks(transaction.payload(), words);
        FileLookup.record(transaction)
                .map(FileWords::lines)
                .orElse(List.of())
                .forEach(line -> printer.line("  " + line));
    }

    private void printBooking(BookingSummary booking) {
        printer.line("  kind     " + Slug.of(booking.kind()));
        booking.category().ifPresent(text -> printer.line("  category " + Printable.line(text)));
        booking.corrects().ifPresent(mistake -> printer.line("  corrects " + mistake.hex()));
        booking.request().ifPresent(request -> printer.line("  request  " + request.hex()));
    }

    private void printBooks(PayloadSummary payload, LedgerWords words) {
        Unit unit = words.unit();
        if (payload instanceof PayloadSummary.Ask ask) {
            ask.asks()
                    .forEach(asked -> printer.line("  asks     " + words.label(asked.payer()) + " for "
                            + unit.text(asked.amount()) + ", request " + Dispatch.shortId(asked.request())));
        } else if (payload instanceof PayloadSummary.Answer answer) {
            printer.line("  answer   " + answer.answer());
        } else if (payload instanceof PayloadSummary.Collect collect) {
            PayloadSummary.Collected due = collect.collects();
            printer.line("  collects " + unit.text(due.amount()) + " from " + words.label(due.from()) + " for "
                    + words.label(due.to())
                    + due.date()
                            .map(day -> ", " + Count.of(due.periods(), "period") + " from " + day)
                            .orElse(""));
        } else if (payload instanceof PayloadSummary.Cosign cosign) {
            printer.line("  co-signs " + cosign.act() + ", for " + words.label(cosign.signsFor()));
        } else if (payload instanceof PayloadSummary.Pledging act) {
            printPledge(act.pledge(), words);
        } else if (payload instanceof PayloadSummary.Configure vote) {
            boolean isAmount = vote.setting().equals(Slug.of(Setting.CREDIT_LIMIT));
            printer.line("  votes    " + vote.setting() + " "
                    + vote.value()
                            .map(value -> isAmount ? unit.text(value) : value.toString())
                            .orElse("default")
                    + vote.member()
                            .map(key -> ", for " + words.label(Address.of(key).text(words.prefix())))
                            .orElse(""));
        }
    }

    private void printPledge(PledgeSummary pledge, LedgerWords words) {
        Optional<PartnerAnswer> other = words.ledgers().stream()
                .filter(ledger -> ledger.id().equals(pledge.id()))
                .findFirst();
        String name = other.map(ledger -> "'" + ledger.name() + "'")
                .orElse(pledge.id().hex());
        printer.line("  act      " + PLEDGE_ACTS.getOrDefault(pledge.act(), Printable.line(pledge.act())) + " " + name);
        for (PledgeSummary.Move move : pledge.moves()) {
            boolean isDeposit = move.to().equals(pledge.address());
            String foreign = other.flatMap(ledger -> foreigner(move, ledger))
                    .map(account -> (isDeposit || pledge.act().equals("return") ? ", for " : ", from ") + account)
                    .orElse("");
            printer.line((isDeposit ? "  puts in  " : "  pays     ")
                    + words.unit().text(move.amount())
                    + (isDeposit ? "" : " to " + words.label(move.to()))
                    + foreign
                    + move.reference().map(text -> ": " + Printable.line(text)).orElse(""));
        }
    }

    private static Optional<String> foreigner(PledgeSummary.Move move, PartnerAnswer ledger) {
        return move.foreignHex()
                .map(hex -> new Address(Bytes.fromHex(hex)).text(ledger.addressPrefix()))
                .map(address -> address.equals(ledger.treasury())
                        ? People.TREASURY
                        : move.foreignName().map(Printable::line).orElse(address))
                .map(account -> account + "@" + ledger.name());
    }

    private void print(PayloadSummary payload, boolean isOfTreasury) {
        if (payload instanceof PayloadSummary.Inscription stored) {
            printer.line("  record   " + stored.recordHex().length() / 2 + " bytes");
            stored.fileRecord().ifPresent(record -> {
                printer.line("  files    " + Printable.line(record.act()) + " " + record.count()
                        + record.attachedTo()
                                .map(id -> ", attached to " + id.hex())
                                .orElse(""));
                record.files()
                        .forEach(file -> printer.line("  file     " + file.id().hex()
                                + file.name()
                                        .map(name -> " " + Printable.line(name))
                                        .orElse("")));
            });
        } else if (payload instanceof PayloadSummary.Stake stake) {
            printer.line("  staked   " + stake.staked() + ", validator "
                    + stake.validator().hex());
        } else if (payload instanceof PayloadSummary.Unstake stake) {
            printer.line("  unstaked " + stake.unstaked() + ", validator "
                    + stake.validator().hex());
        } else if (payload instanceof PayloadSummary.Withdrawal stake) {
            printer.line("  withdrawn " + stake.withdrawn() + ", validator "
                    + stake.validator().hex());
        } else if (payload instanceof PayloadSummary.Recovery recovery) {
            recovery.goesOnWithout().forEach(absent -> printer.line("  without  validator " + absent.hex()));
        } else if (payload instanceof PayloadSummary.Notarisation document) {
            printer.line("  notarises " + document.notarised().hex());
        } else if (payload instanceof PayloadSummary.SetKeys change) {
            KeysText.lines(change.newKeys().keys(), isOfTreasury).forEach(line -> printer.line("  " + line));
        } else if (payload instanceof PayloadSummary.RecoverKeys recovery) {
            printer.line("  recovers " + recovery.recovers().account() + ", for "
                    + KeysText.of(new Signers(
                            recovery.recovers().needed(), recovery.recovers().signers())));
        } else if (payload instanceof PayloadSummary.Rename rename) {
            printer.line("  renames  " + rename.renamed().hex() + " to " + Printable.line(rename.newName()));
        } else if (payload instanceof PayloadSummary.Inherit part) {
            printer.line("  inherits " + Count.of(part.inherited().balances(), "balance") + " and "
                    + Count.of(part.inherited().members(), "member"));
        }
    }
}
