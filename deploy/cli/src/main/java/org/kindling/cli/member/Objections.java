package org.kindling.cli.member;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.boundary.Forecast.Objection;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/**
 * Why a decision should not be signed, and the safe order, in words for an administrator.
 *
 * @param options name the administrators and the peer in suggested commands
 */
record Objections(Roster roster, Prediction prediction, String options) {
    /** Empty if nothing speaks against the decision. An unknown key is left to {@link MemberNames}. */
    Optional<String> words() {
        return prediction
                .objection()
                .filter(slug -> !prediction.is(Objection.UNKNOWN_KEY))
                .map(slug -> known().map(this::reason).orElse("the peer objects: " + slug));
    }

    /** The failure of a command, with the safe order. */
    CommandFailed refusal(String words) {
        String remedy = prediction.isStillLeaving()
                ? "its votes are still needed, so keep its peer running; with --wait final this command waits for the end"
                : known().map(this::remedy).orElse("");
        // Programs know this reason from the ledger, which refuses both.
        boolean isNoChange = prediction.is(Objection.ALREADY_REMOVED) || prediction.is(Objection.SAME_ROLE);
        return new CommandFailed(
                        ExitCode.REFUSED,
                        words + "; nothing was signed" + (prediction.canBeForced() ? " (--force overrides this)" : "")
                                + (remedy.isEmpty() ? "" : "; " + remedy))
                .because(
                        isNoChange
                                ? Fault.MEMBER_CHANGED_SINCE.slug()
                                : prediction.objection().orElseThrow());
    }

    /** Rejects a decision that was made before or after another one about the same key. */
    void requireSequence(long sequence) {
        if (sequence != prediction.sequence()) {
            String why = sequence < prediction.sequence()
                    ? "the role of " + label() + " was changed after this decision was made; nothing was signed; make"
                            + " it again with 'kindling member promote' or 'kindling member revoke'"
                    : "this decision follows another one about " + label() + " that this peer does not know yet;"
                            + " nothing was signed; try again after the next block";
            throw new CommandFailed(ExitCode.REFUSED, why).because(Fault.MEMBER_CHANGED_SINCE.slug());
        }
    }

    private Optional<Objection> known() {
        return Arrays.stream(Objection.values()).filter(prediction::is).findFirst();
    }

    private String reason(Objection objection) {
        return switch (objection) {
            case LEDGER_BEHIND -> "this peer lacks the latest blocks, so it cannot know the members";
            case UNKNOWN_KEY -> label() + " is no member";
            case ALREADY_REMOVED ->
                label() + " is already " + (roster.isWithdrawn(prediction.key()) ? "withdrawn" : "removed");
            case SAME_ROLE ->
                label() + " is already " + Effects.noun(prediction.role().orElseThrow());
            case ALREADY_WAITING -> "the same change of " + label() + " is already on its way into the ledger";
            case RULES_TOO_OLD -> "a key can have both roles only from version 2 of the rules on";
            case KEY_REPLACED -> label() + " names a key that is replaced, or is being recovered";
            case SIGNER_NEEDED ->
                "the treasury needs the signature of " + label() + ", to pay or to object to a recovery";
            case ADMINS_TOO_FEW -> "fewer administrators would remain than must approve a change";
            case CARRIES_VALIDATOR ->
                "the peer of " + label() + " carries " + validator(carried())
                        + ", and keeps its links as long as that counts";
            case LAST_VALIDATOR -> label() + " is the last validator, and blocks need one";
            case TOO_FEW_RUNNING -> "too few of the remaining validators run, so blocks would no longer become final";
            case NOT_LINKED ->
                label() + " has no peer that is linked to this one, and a validator that does not run can"
                        + " stop finality for good";
            case NOT_SYNCED -> "the peer of " + label() + " is not ready to vote";
            case CARRIES_ANOTHER_KEY ->
                "the peer of " + label() + " runs with another key as --validator, and would never vote with its own";
        };
    }

    private String remedy(Objection objection) {
        return switch (objection) {
            case LEDGER_BEHIND -> "wait until 'kindling status' shows that it has caught up, or use another peer";
            case UNKNOWN_KEY, SAME_ROLE, ALREADY_WAITING -> "";
            case ALREADY_REMOVED ->
                new Effects(roster, prediction).openInvitation().orElse("");
            case RULES_TOO_OLD -> Fault.RULES_TOO_OLD.remedy();
            case KEY_REPLACED -> "appoint a key that 'kindling wallet keys' shows for the member";
            case SIGNER_NEEDED -> Fault.SIGNER_NEEDED.remedy();
            case ADMINS_TOO_FEW -> "first appoint another one:" + promote("MEMBER", MemberRole.ADMIN);
            case CARRIES_VALIDATOR ->
                (prediction.validators().size() == 1 ? appointAnother() + "\nthen" : "first")
                        + " remove that validator:" + line("revoke " + roster.shortKey(carried()));
            case LAST_VALIDATOR -> appointAnother();
            case TOO_FEW_RUNNING -> withoutAbsent();
            case NOT_LINKED ->
                "first start its peer (for a wallet: a member's peer with --validator FILE); if it runs and cannot be"
                        + " dialled, link it to this one with 'kindling peers add' on its machine";
            case NOT_SYNCED ->
                "try again when 'kindling status' there shows all blocks and no problem, and both machines have the same time";
            case CARRIES_ANOTHER_KEY ->
                prediction.validators().contains(carried())
                        ? "it already votes as " + validator(carried())
                        : "appoint that key instead:" + promote(roster.shortKey(carried()), MemberRole.VALIDATOR);
        };
    }

    /** Names a member that could be appointed now, if there is one. */
    private String appointAnother() {
        String candidate = roster.members().stream()
                .filter(key -> !key.equals(prediction.key())
                        && roster.role(key).equals(Optional.of(MemberRole.MEMBER))
                        && roster.entry(key)
                                .flatMap(MemberAnswer::presence)
                                .filter(presence -> presence.contact() == MemberAnswer.Contact.SYNCED
                                        && presence.carries().isEmpty())
                                .isPresent())
                .filter(roster::lasts)
                .map(roster::shortKey)
                .findFirst()
                .orElse("MEMBER");
        return "first appoint another validator whose peer runs:" + promote(candidate, MemberRole.VALIDATOR);
    }

    private String withoutAbsent() {
        if (prediction.isFinalityStalled()) {
            return "first start the peers of the absent validators; if they are lost, see docs/validators.md";
        }
        return "first start the peers of the absent validators, or end their appointments:"
                + prediction.absent().stream()
                        .map(MemberAnswer::key)
                        .filter(prediction.validators()::contains)
                        .map(key -> promote(roster.shortKey(key), MemberRole.MEMBER))
                        .collect(Collectors.joining());
    }

    private String promote(String member, MemberRole role) {
        return line("promote " + member + " --role " + role.word());
    }

    /** A command on a line of its own, so that it can be pasted. */
    private String line(String arguments) {
        return "\n  kindling member " + arguments + options;
    }

    private PublicKey carried() {
        return prediction.presence().flatMap(MemberAnswer.Presence::carries).orElse(prediction.key());
    }

    private String validator(PublicKey key) {
        return "the validator " + roster.shortKey(key);
    }

    private String label() {
        return roster.label(prediction.key());
    }
}
