package org.kindling.cli.transaction;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.kindling.api.internal.PayloadSummaries;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleChange;
import org.kindling.api.member.RoleName;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.transaction.journal.BareTransaction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;

/**
 * What a transaction does, for people: lines that begin with a verb or a label of nine columns.
 *
 * <p>It describes the {@link PayloadSummary}, because a peer answers with nothing else. Where the payload itself is at
 * hand, as it is for a signer, the terms that a summary lacks are added.
 */
public final class TransactionWords {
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
            Map.entry("leave", "claims an account of"),
            Map.entry("withdraw", "sends a balance to its owner in"),
            Map.entry("release", "releases what was reserved for"));

    private final TransactionSummary summary;
    private final Optional<TransactionBody> body;
    private final LedgerWords words;
    private final UnaryOperator<String> label;
    private final List<String> lines = new ArrayList<>();

    /** The lines that say what is done, without the details. */
    private final List<String> clauses = new ArrayList<>();

    private TransactionWords(
            TransactionSummary summary,
            Optional<TransactionBody> body,
            LedgerWords words,
            UnaryOperator<String> label) {
        this.summary = summary;
        this.body = body;
        this.words = words;
        this.label = label;
        payments(summary.payload());
        administration(summary.payload());
        body.ifPresent(this::terms);
        summary.reference().ifPresent(text -> detail("for", text));
        summary.booking().ifPresent(booking -> {
            detail("kind", Slug.of(booking.kind()));
            booking.category().ifPresent(text -> detail("category", text));
            booking.corrects().ifPresent(mistake -> detail("corrects", mistake.hex()));
            booking.request().ifPresent(request -> detail("request", request.hex()));
        });
    }

    /** As a peer reports it. */
    public static List<String> of(TransactionSummary summary, LedgerWords words) {
        return new TransactionWords(summary, Optional.empty(), words, words::label).lines;
    }

    /** The account, and everything that a signature for it allows, except the fee. */
    public static List<String> of(TransactionBody body, LedgerWords words) {
        TransactionWords all = ofBody(body, words, words::label);
        all.lines.add(0, "account  " + words.label(all.summary.sender()));
        return all.lines;
    }

    /**
     * One line for a list.
     *
     * @param label turns an address into what the list calls it
     */
    public static String sentence(PublicKey sender, Payload payload, LedgerWords words, UnaryOperator<String> label) {
        TransactionWords all = ofBody(BareTransaction.of(sender, payload).body(), words, label);
        return all.account(sender) + " " + String.join(", ", all.clauses);
    }

    private static TransactionWords ofBody(TransactionBody body, LedgerWords words, UnaryOperator<String> label) {
        Transaction bare = BareTransaction.of(body.sender(), body.payload());
        TransactionSummary summary = new PayloadSummaries(words.prefix(), bare).whole(Optional.empty());
        return new TransactionWords(summary, Optional.of(body), words, label);
    }

    private boolean isFailure() {
        return body.map(known -> known.isFailure() && !BareTransaction.isBare(known))
                .orElse(summary.expiry() == 0);
    }

    /** With {@link #administration} it covers every kind; a summary has no visitor, so a test checks that. */
    private void payments(PayloadSummary payload) {
        if (payload instanceof PayloadSummary.Transfer transfer) {
            transfer.payments().forEach(each -> deed("pays", amount(each.amount()) + " to " + label.apply(each.to())));
        } else if (payload instanceof PayloadSummary.Inscription stored) {
            inscription(stored);
        } else if (payload instanceof PayloadSummary.Notarisation failure && isFailure()) {
            deed("records", "that transaction " + failure.notarised().hex() + " has failed, and is not made");
        } else if (payload instanceof PayloadSummary.Notarisation document) {
            detail("notarises", document.notarised().hex());
            if (document.notarised().equals(Hash.ZERO)) {
                deed(
                        "fills",
                        "its nonce: that releases transactions that wait behind it, and cancels one with the same nonce");
            } else {
                clauses.add("notarises " + document.notarised().hex() + ", or cancels the transaction with that id");
                if (body.isPresent()) {
                    detail("or", "cancels the transaction with that id");
                }
            }
        } else if (payload instanceof PayloadSummary.Stake stake) {
            ofKey("stakes", amount(stake.staked()) + " on ", stake.validator());
        } else if (payload instanceof PayloadSummary.Unstake stake) {
            ofKey("unstakes", amount(stake.unstaked()) + " from ", stake.validator());
        } else if (payload instanceof PayloadSummary.Withdrawal stake) {
            ofKey("withdraws", amount(stake.withdrawn()) + " from ", stake.validator());
            detail("unstaked", "in block " + stake.unstakedAt());
        } else if (payload instanceof PayloadSummary.Ask ask) {
            ask.asks()
                    .forEach(asked -> deed(
                            "asks",
                            label.apply(asked.payer()) + " for " + amount(asked.amount()) + ", request "
                                    + Dispatch.shortId(asked.request())));
        } else if (payload instanceof PayloadSummary.Answer answer) {
            deed(answer.answer() + "s", requests());
        } else if (payload instanceof PayloadSummary.Cosign vote) {
            deed(vote.act() + "s", requests() + ", as a signer of " + label.apply(vote.signsFor()));
        } else if (payload instanceof PayloadSummary.Collect collect) {
            PayloadSummary.Collected due = collect.collects();
            String periods = due.date()
                    .map(day -> ", " + Count.of(due.periods(), "period") + " from " + day)
                    .orElse("");
            deed(
                    "collects",
                    amount(due.amount()) + " from " + label.apply(due.from()) + " for " + label.apply(due.to())
                            + periods);
        } else if (payload instanceof PayloadSummary.Pledging act) {
            pledge(act.pledge());
        } else if (payload instanceof PayloadSummary.Unknown) {
            deed("does", "what only a later release can show");
        }
    }

    private void administration(PayloadSummary payload) {
        if (payload instanceof PayloadSummary.Recovery recovery) {
            recovery.goesOnWithout().forEach(absent -> ofKey("excludes", "", absent));
        } else if (payload instanceof PayloadSummary.Join join) {
            deed("joins", "as " + Slug.of(join.joined().role()));
        } else if (payload instanceof PayloadSummary.ChangeMember decision) {
            RoleChange change = decision.memberChange();
            if (change.notice().orElse(false)) {
                ofKey("gives", "notice to ", change.member());
            } else if (change.role() == RoleName.NONE) {
                ofKey("revokes", "", change.member());
            } else {
                ofKey("gives", "the role " + Slug.of(change.role()) + " to ", change.member());
            }
        } else if (payload instanceof PayloadSummary.SetKeys change) {
            deed("changes", "who controls the account, and ends any recovery");
            lines.addAll(KeysText.lines(change.newKeys().keys(), words.isTreasury(summary.sender())));
        } else if (payload instanceof PayloadSummary.RecoverKeys recovery) {
            PayloadSummary.RecoveredAccount lost = recovery.recovers();
            Signers next = new Signers(lost.needed(), lost.signers());
            if (next.needed() > 1
                    && lost.approvedBy().stream().anyMatch(next.keys()::contains)
                    && words.isTreasury(lost.account())
                    && words.hasSigners(lost.account(), next)) {
                deed("confirms", "the present signers of the treasury, against any other recovery");
            } else {
                deed("starts", "to recover the keys of " + label.apply(lost.account()));
            }
            detail("for", KeysText.of(next));
        } else if (payload instanceof PayloadSummary.Ready) {
            deed("begins", "to validate");
        } else if (payload instanceof PayloadSummary.RenewSecret) {
            deed("renews", "the secret");
        } else if (payload instanceof PayloadSummary.Rename rename) {
            deed("names", Address.of(rename.renamed()).text(words.prefix()) + " '" + rename.newName() + "'");
        } else if (payload instanceof PayloadSummary.Inherit inherit) {
            PayloadSummary.InheritedPart part = inherit.inherited();
            deed("brings", "an inheritance of " + amount(part.units()));
            detail("with", Count.of(part.balances(), "balance") + " and " + Count.of(part.members(), "member"));
        } else if (payload instanceof PayloadSummary.Configure vote) {
            boolean isAmount = vote.setting().equals(Slug.of(Setting.CREDIT_LIMIT));
            Optional<String> value = vote.value().map(given -> isAmount ? amount(given) : given.toString());
            String member = vote.member().map(key -> ", for " + account(key)).orElse("");
            deed("votes", vote.setting() + " " + value.orElse("default") + member);
        }
    }

    private void inscription(PayloadSummary.Inscription stored) {
        Bytes content = Bytes.fromHex(stored.recordHex());
        Optional<FileRecord> record = FileRecord.decode(content);
        Optional<BankTransfer> transfer = BankTransfer.decode(content);
        if (record.isPresent()) {
            clauses.add(FileWords.summary(record.get()));
            lines.addAll(FileWords.lines(record.get()));
        } else if (transfer.isPresent()) {
            deed(
                    "books",
                    amount(transfer.get().units()) + " by bank "
                            + (transfer.get().isReceived() ? "from" : "to") + " the partner "
                            + transfer.get().pledge().id().hex() + ", if the treasury sends it");
        } else {
            deed("stores", Count.of(content.size(), "byte"));
            detail("SHA-256", Hash.sha256(content.toArray()).hex());
        }
        stored.fileRecord().stream()
                .flatMap(files -> files.files().stream())
                .forEach(file ->
                        file.name().ifPresent(name -> detail("file", file.id().hex() + " " + name)));
        stored.payment().ifPresent(payment -> detail("payment", payment.hex()));
    }

    private String requests() {
        return body.map(Payloads::requests)
                .map(all -> all.stream().map(this::request).collect(Collectors.joining(" and ")))
                .orElse("a request");
    }

    private String request(Request request) {
        return (request.schedule().isRecurring() ? "the order of " : "the request for ")
                + amount(request.amount().units()) + " from " + account(request.payer()) + " to "
                + account(request.payee());
    }

    private void pledge(PledgeSummary pledge) {
        Optional<PartnerAnswer> other = words.ledgers().stream()
                .filter(ledger -> ledger.id().equals(pledge.id()))
                .findFirst();
        String name = other.map(ledger -> "'" + ledger.name() + "'")
                .orElse(pledge.id().hex());
        String act = PLEDGE_ACTS.getOrDefault(pledge.act(), pledge.act()) + " " + name;
        detail("act", act);
        clauses.add(act);
        for (PledgeSummary.Move move : pledge.moves()) {
            boolean isDeposit = move.to().equals(pledge.address());
            String direction = isDeposit || pledge.act().equals("return") ? ", for " : ", from ";
            String rest = move.foreignHex()
                            .map(hex -> direction
                                    + other.map(ledger -> foreigner(hex, move, ledger))
                                            .orElse(hex))
                            .orElse("")
                    + move.reference().map(text -> ": " + text).orElse("");
            deed(
                    isDeposit && move.foreignHex().isEmpty() ? "reserves" : "pays",
                    amount(move.amount()) + (isDeposit ? "" : " to " + label.apply(move.to())) + rest);
        }
    }

    /** A signer gets no name: that is only the word of the first signer, and the address counts. */
    private String foreigner(String hex, PledgeSummary.Move move, PartnerAnswer ledger) {
        String address = new Address(Bytes.fromHex(hex)).text(ledger.addressPrefix());
        String shown = move.foreignName().filter(any -> body.isEmpty()).orElse(address);
        return (address.equals(ledger.treasury()) ? People.TREASURY : shown) + "@" + ledger.name();
    }

    /** What a summary lacks. */
    private void terms(TransactionBody whole) {
        Payloads.requests(whole).stream()
                .map(Request::schedule)
                .filter(Schedule::isRecurring)
                .distinct()
                .forEach(due -> detail(
                        "every",
                        Count.of(due.months(), "month") + ", " + Count.of(due.periods(), "time") + " from "
                                + due.day(0)));
        PledgeAct act = Payloads.pledgeAct(whole.payload()).orElse(null);
        if (act instanceof PledgeAct.OpenTab opened) {
            Tab tab = opened.tab();
            deed("with", account(tab.payee()) + " until " + Instant.ofEpochMilli(tab.untilMillis()));
            detail("cheques", "need only the key " + tab.signer().hex());
            detail("notice", Durations.approximate(Duration.ofMillis(tab.noticeMillis())));
        } else if (act instanceof PledgeAct.Open open) {
            opening(open);
        }
    }

    private void opening(PledgeAct.Open open) {
        Optional<Charter> other = Evidence.decode(open.evidence()).flatMap(Evidence::charter);
        String relation = switch (open.role()) {
            case PARTNER -> "partner";
            case PARENT -> Evidence.isChecked(open.evidence()) ? "checked child" : "child";
            case CHILD -> "parent";
        };
        String name = other.map(charter -> charter.rules().name()).orElse("");
        String fingerprint = other.map(charter -> charter.fingerprint().hex()).orElse("none");
        deed("adds", "the " + relation + " '" + name + "' under the name " + open.name());
        detail("trusts", "the validators of the ledger with the fingerprint " + fingerprint);
        detail(
                "risks",
                open.deposit().isZero()
                        ? "nothing: it holds only what members move into it"
                        : amount(open.deposit().units()) + ", the most that the other ledger can cost this one");
        detail("notice", Durations.approximate(Duration.ofMillis(open.terms().noticeMillis())));
    }

    private void ofKey(String verb, String text, PublicKey key) {
        deed(verb, text + account(key));
        detail("key", key.hex());
    }

    private void deed(String verb, String text) {
        clauses.add(verb + " " + text);
        detail(verb, text);
    }

    /** No text of a sender can begin a line of its own. */
    private void detail(String head, String text) {
        lines.add(Printable.line(head + " ".repeat(Math.max(1, 9 - head.length())) + text));
    }

    private String amount(long units) {
        return words.unit().text(units);
    }

    private String account(PublicKey key) {
        return account(Address.of(key));
    }

    private String account(Address address) {
        return label.apply(address.text(words.prefix()));
    }
}
