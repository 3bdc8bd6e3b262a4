package org.kindling.cli.member;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.cli.member.invitation.InvitationRecords;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WalletLinks;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileFailure;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Option;

/** Prints an invitation: as text, as a QR code, as JSON or to a file. */
final class InvitationOutput {
    @Option(names = "--qr", description = "Also print the invitation as a QR code.")
    private boolean isQr;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the invitation to this new file instead, readable by its owner only.")
    private @Nullable Path save;

    @Option(
            names = "--phone",
            description =
                    "Print it as a wallet link for a phone, whose wallet then becomes the member; it starts no peer.")
    private boolean isForWallet;

    private record Result(
            @JsonInline MembersAnswer.Invitation invitation,
            String capsule,
            int missingApprovals,
            long secondsLeft,
            Optional<Answer<ForecastAnswer>> forecast) {}

    boolean isForWallet() {
        return isForWallet;
    }

    /** Rejects an impossible combination before anything is signed. */
    void check(Printer printer) {
        checkQr(isQr, printer);
        if (save != null) {
            NewFile.requireAbsent(save);
        }
    }

    static void checkQr(boolean isQr, Printer printer) {
        if (isQr && printer.isJson()) {
            throw new CommandFailed(ExitCode.USAGE, "--qr and --json cannot be combined; leave one of them out");
        }
    }

    /** Also records the invitation in the data directory, for {@code invite list}. */
    void print(Capsule capsule, PeerOption peer, Printer printer) {
        Grant grant = capsule.invitation().orElseThrow().grant();
        Grant.Content content = grant.content();
        KnownInvitation invitation = KnownInvitation.of(grant);
        Roster roster = Roster.of(peer, printer);
        Duration left = roster.timeLeft(invitation);
        int signers =
                content.role().includes(MemberRole.VALIDATOR) ? AdminOption.missingSigners(peer, grant.approvals()) : 0;
        int missing = signers
                + AdminOption.missing(
                        roster,
                        content.role() != MemberRole.MEMBER,
                        grant.approvals().size());
        Optional<Prediction> prediction = content.role().includes(MemberRole.VALIDATOR)
                ? Prediction.ask(peer, content.invitation(), Optional.of(content.role()))
                : Optional.empty();
        if (isForWallet && content.role().includes(MemberRole.VALIDATOR)) {
            throw new CommandFailed(ExitCode.USAGE, "a phone cannot be a validator; leave out --phone or --role");
        }
        boolean isLink = isForWallet && missing == 0;
        String text = isLink ? text(capsule, peer, printer) : capsule.text();
        show(text, printer);
        record(invitation, peer, printer);
        if (printer.isJson()) {
            Optional<Answer<ForecastAnswer>> forecast =
                    prediction.map(known -> known.answer().without(List.of("objection", "canBeForced")));
            printer.json(new Result(invitation.json(), text, missing, left.toSeconds(), forecast));
        }
        String named = save == null ? "CAPSULE" : ShellWord.of(save);
        printer.message("admits " + Count.of(content.uses(), content.role().word())
                + invitation
                        .expiry()
                        .map(time -> " until " + time.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(" until block " + content.last() + ": about " + Durations.approximate(left)
                                + ", counted only while the network runs and makes blocks"));
        printer.message("it works for any holder, so send it as you would send a password");
        if (content.role().includes(MemberRole.VALIDATOR)) {
            printer.message(
                    "the holder becomes a validator only once its peer is linked and has all blocks; from then on"
                            + " that peer must keep running, with the right time");
            printer.message(prediction
                    .map(known -> new Effects(roster, known).ofInvitation(content.uses()))
                    .orElse(Effects.UNPREDICTED));
        }
        printer.message(
                missing == 0
                        ? (isLink
                                ? "to join with it: open it in the browser of the phone"
                                : "to join with it: kindling join " + named)
                        : "not valid yet: " + AdminOption.words(missing, signers)
                                + " must approve it with: kindling invite approve " + named
                                + " --admin-key FILE --data DIR" + (isForWallet ? " --phone" : ""));
        if (signers > 0) {
            printer.message("a phone cannot approve an invitation; for that, invite the peer without --role, and send"
                    + " the text of 'kindling member promote NAME --role "
                    + content.role().word() + "'");
            throw AdminOption.signersMissing();
        }
    }

    /** A wallet link or a capsule. */
    String text(Capsule capsule, PeerOption peer, Printer printer) {
        return isForWallet
                ? WalletLinks.of(peer, printer)
                        .with(capsule.invitation().orElseThrow())
                        .text()
                : capsule.cutToFit().text();
    }

    /** In all forms but JSON. */
    void show(String text, Printer printer) {
        if (save != null) {
            NewFile.write(save, (text + "\n").getBytes(StandardCharsets.US_ASCII), NewFile.PRIVATE);
        } else if (!printer.isJson()) {
            printer.line(text);
        }
        if (isQr) {
            printer.qr(text);
        }
    }

    /** For {@code invite list}. */
    static void record(KnownInvitation invitation, PeerOption peer, Printer printer) {
        peer.directory().map(InvitationRecords::in).ifPresent(records -> record(invitation, records, printer));
    }

    private static void record(KnownInvitation invitation, InvitationRecords records, Printer printer) {
        try {
            records.add(invitation);
        } catch (IOException e) {
            printer.message("warning: 'kindling invite list' shows this invitation only once it is used, because '"
                    + records.file() + "' cannot be written: " + FileFailure.reason(e));
        }
    }
}
