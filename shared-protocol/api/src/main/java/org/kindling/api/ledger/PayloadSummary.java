package org.kindling.api.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.api.file.FileRecordSummary;
import org.kindling.api.member.JoinSummary;
import org.kindling.api.member.RoleChange;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/** What a transaction does. */
public sealed interface PayloadSummary {
    /** Pays one or more addresses. */
    record Transfer(List<Payment> payments) implements PayloadSummary {}

    /** One payment of a transfer. */
    record Payment(String to, long amount) {}

    /**
     * Stores data.
     *
     * @param payment if the data is a reference: the payment it belongs to
     * @param fileRecord if the data is a record of files
     */
    record Inscription(Optional<Hash> payment, String recordHex, Optional<FileRecordSummary> fileRecord)
            implements PayloadSummary {

        public Inscription(Optional<Hash> payment, String recordHex) {
            this(payment, recordHex, Optional.empty());
        }
    }

    /** Stores the hash of a document. */
    record Notarisation(Hash notarised) implements PayloadSummary {}

    /** Stakes units on a validator. */
    record Stake(long staked, PublicKey validator) implements PayloadSummary {}

    /** Takes units off a validator; they stay locked for a time. */
    record Unstake(long unstaked, PublicKey validator) implements PayloadSummary {}

    /**
     * Returns unstaked units to the account.
     *
     * @param unstakedAt a height
     */
    record Withdrawal(long withdrawn, long unstakedAt, PublicKey validator) implements PayloadSummary {}

    /** Declares validators permanently offline. */
    record Recovery(List<PublicKey> goesOnWithout) implements PayloadSummary {}

    /** Makes its sender a member. */
    record Join(JoinSummary joined) implements PayloadSummary {}

    /** Changes a role, removes a member or withdraws an invitation. */
    record ChangeMember(RoleChange memberChange) implements PayloadSummary {}

    /** Changes who controls the sender's account. */
    record SetKeys(KeysSummary newKeys) implements PayloadSummary {}

    /** Starts the recovery of an account by the administrators. */
    record RecoverKeys(RecoveredAccount recovers) implements PayloadSummary {}

    /** @param account an address */
    record RecoveredAccount(String account, int needed, List<PublicKey> signers, List<PublicKey> approvedBy) {}

    /** The first sign of life of an appointed validator. */
    record Ready(PublicKey validatorReady) implements PayloadSummary {}

    /** Replaces the secret by which trackers know a private network. */
    record RenewSecret(PublicKey secretRenewedBy) implements PayloadSummary {}

    /** An administrator gave a member another name. */
    record Rename(PublicKey renamed, String newName) implements PayloadSummary {}

    /** Brings one part of what a fork inherits. */
    record Inherit(InheritedPart inherited) implements PayloadSummary {}

    /** @param accountsWithKeys the number of those that have changed their keys */
    record InheritedPart(int balances, long units, int members, int accountsWithKeys) {}

    /** Opens requests; the sender is the payee. A booking and a paid request are a {@link Transfer}. */
    record Ask(List<Asked> asks) implements PayloadSummary {}

    /** @param amount for each period */
    record Asked(Hash request, String payer, long amount) {}

    /**
     * Consents to an order, or declines, withdraws or stops a request.
     *
     * @param answer {@code accept}, {@code decline}, {@code withdraw} or {@code stop}
     */
    record Answer(String answer) implements PayloadSummary {}

    /** Moves due periods of a standing order; its sender is neither payer nor payee. */
    record Collect(Collected collects) implements PayloadSummary {}

    /** @param date the first day of the first of these periods; absent for a single payment */
    record Collected(String from, String to, long amount, Optional<String> date, int periods) {}

    /**
     * One signer acts on requests for a shared account.
     *
     * @param act {@code ask}, or an answer
     */
    record Cosign(String signsFor, String act, List<Hash> requests) implements PayloadSummary {}

    /**
     * A vote for a setting.
     *
     * @param value absent for the default
     */
    record Configure(String setting, Optional<PublicKey> member, Optional<Long> value) implements PayloadSummary {}

    /** An act of a tab or a partnership. */
    record Pledging(PledgeSummary pledge) implements PayloadSummary {}

    /** A payload of a later release. */
    record Unknown() implements PayloadSummary {}
}
