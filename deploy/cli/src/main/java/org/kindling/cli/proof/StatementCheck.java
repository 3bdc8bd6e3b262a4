package org.kindling.cli.proof;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.TextFile;
import org.kindling.peer.club.books.statement.AuditReader;
import org.kindling.peer.club.books.statement.TooLarge;
import org.kindling.peer.club.books.statement.format.StatementFile;
import org.kindling.peer.club.books.statement.format.StatementWords;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/** The part of {@code kindling verify} that checks a statement against its proof. */
final class StatementCheck {
    /** What the comparison needs at least. */
    private static final int HEAP_BYTES_PER_LINE = 256;

    /**
     * @param complete whether it is proven that no account without rows is left out
     * @param provenUntil the time of the proof's last block
     */
    private record Result(
            String network,
            Hash fingerprint,
            Optional<StatementAnswer.Party> account,
            String since,
            String until,
            String zone,
            Optional<Instant> asOf,
            long opening,
            long closing,
            int rows,
            boolean complete,
            Instant provenUntil,
            boolean trustExpired) {}

    private StatementCheck() {}

    /** False also if it cannot be read. */
    static boolean isProof(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return AuditReader.begins(in);
        } catch (IOException e) {
            return false;
        }
    }

    static void run(Path proof, @Nullable Path document, Hash fingerprint, Printer printer) {
        if (document == null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + proof + "' is the proof of a statement; name the statement's file after it");
        }
        StatementFile file = read(document);
        StatementWords.Subject subject = file.subject()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.VERIFICATION_FAILED,
                                "'" + document
                                        + "' is no statement in csv, journal or html, or its last line is changed;"
                                        + " ask for the file as 'kindling statement' wrote it")
                        .because("no-statement"));
        Optional<Long> cut = subject.asOf().map(Instant::toEpochMilli);
        AuditReader.Audit audit = audit(proof, "'" + proof + "'", fingerprint, cut.orElse(Long.MAX_VALUE));
        long bankMillis = subject.bankDatesAsOf().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
        long latest =
                cut.orElse(Math.max(subject.query().endMillis(), audit.daybook().timeMillis()));
        StatementAnswer truth =
                statement(audit, subject.query(), cut.orElse(subject.query().endMillis()), bankMillis);
        List<String> differences = file.differences(truth);
        if (!differences.isEmpty() && cut.isEmpty()) {
            // Receipts may have been added after the period.
            truth = statement(audit, subject.query(), latest, bankMillis);
            differences = file.differences(truth);
        }
        if (!differences.isEmpty()) {
            differences.forEach(printer::message);
            printer.message("by the ledger: " + Count.of(truth.rows().size(), "row") + ". " + balances(truth));
            throw new CommandFailed(
                            ExitCode.VERIFICATION_FAILED,
                            "'" + document + "' differs from the ledger in " + Count.of(differences.size(), "place")
                                    + ", first: " + differences.get(0)
                                    + "; ask for a new statement with its proof, and do not save it with a spreadsheet")
                    .because("statement-differs");
        }
        report(audit, truth, printer);
        StatementAnswer dated = statement(audit, subject.query().withBankDates(true), latest, latest);
        if (dated.opening() != truth.opening() || dated.closing() != truth.closing()) {
            printer.message("note: with all bookings of the proof on the bank's dates, the balances differ. "
                    + balances(dated));
        }
    }

    private static void report(AuditReader.Audit audit, StatementAnswer truth, Printer printer) {
        Instant provenUntil = Instant.ofEpochMilli(audit.daybook().timeMillis());
        boolean isExpired = Trust.inFounders(audit.charter()).isExpired(System.currentTimeMillis());
        printer.result(
                new Result(
                        truth.network(),
                        audit.charter().fingerprint(),
                        truth.account(),
                        truth.since(),
                        truth.until(),
                        truth.zone(),
                        truth.asOf(),
                        truth.opening(),
                        truth.closing(),
                        truth.rows().size(),
                        audit.isComplete(),
                        provenUntil,
                        isExpired),
                "verified: " + StatementWords.title(truth) + "\n" + StatementWords.period(truth) + "\n"
                        + Count.of(truth.rows().size(), "row") + ", none missing\n" + balances(truth));
        if (truth.asOf().isPresent()) {
            printer.message("note: the period was not over; transactions after "
                    + truth.asOf().get() + " are not in this statement");
        }
        if (!audit.isComplete() && truth.scope() != StatementAnswer.Scope.ACCOUNT) {
            printer.message(
                    "note: the balance of an account without any row since " + truth.since() + " could be left out;"
                            + " only a network with members and version 3 of the rules proves the sum of all balances");
        }
        if (isExpired) {
            printer.message("note: the network is older than the trusting period of " + Trust.PERIOD.toDays()
                    + " days. Former validators that have kept their keys could forge a proof together; if that matters,"
                    + " compare the closing balance with a present member's peer");
        }
    }

    static String balances(StatementAnswer statement) {
        return StatementWords.balance(statement) + ": opening "
                + statement.unit().text(statement.opening()) + ", closing "
                + statement.unit().text(statement.closing());
    }

    /** @param called how messages name the file */
    static AuditReader.Audit audit(Path proof, String called, Hash fingerprint, long cutMillis) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(proof))) {
            return AuditReader.read(in, fingerprint, cutMillis);
        } catch (IOException | MalformedException e) {
            throw new CommandFailed(
                            ExitCode.VERIFICATION_FAILED,
                            called + " is damaged, or comes from a later release ("
                                    + Objects.requireNonNullElse(e.getMessage(), "it ends early")
                                    + "); ask for a new copy",
                            e)
                    .because("unreadable");
        } catch (ProofRefused e) {
            throw new CommandFailed(ExitCode.VERIFICATION_FAILED, String.valueOf(e.getMessage()), e)
                    .because(Slug.of(e.reason()));
        }
    }

    static StatementAnswer statement(AuditReader.Audit audit, StatementQuery query, long asOfMillis, long bankMillis) {
        try {
            return audit.statement(query, asOfMillis, bankMillis)
                    .orElseThrow(() -> new CommandFailed(
                                    ExitCode.VERIFICATION_FAILED,
                                    "the proof begins after the statement, ends before it, or lacks its account; make both"
                                            + " together with 'kindling statement --with-proof'")
                            .because("other-period"));
        } catch (TooLarge | ArithmeticException e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e).because("statement-too-large");
        }
    }

    private static StatementFile read(Path document) {
        try {
            byte[] content = TextFile.bytes(document, StatementFile.BYTES_MAX);
            long lines = IntStream.range(0, content.length)
                    .filter(at -> content[at] == '\n')
                    .count();
            if (lines > Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LINE) {
                throw new CommandFailed(
                                ExitCode.VERIFICATION_FAILED,
                                "'" + document + "' has " + lines
                                        + " lines; if it is the statement, allow a larger heap: JDK_JAVA_OPTIONS=-Xmx<size>")
                        .because("no-statement");
            }
            return new StatementFile(content);
        } catch (TextFile.NotText e) {
            throw new CommandFailed(
                            ExitCode.VERIFICATION_FAILED, "'" + document + "' was not checked: " + e.getMessage(), e)
                    .because("no-statement");
        } catch (IOException e) {
            throw CommandFailed.unreadable(document, e);
        }
    }
}
