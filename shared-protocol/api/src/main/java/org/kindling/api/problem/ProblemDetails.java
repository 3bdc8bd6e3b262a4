package org.kindling.api.problem;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * Why a request has failed (RFC 9457). The values after {@code reason} belong to one reason each.
 *
 * @param status the HTTP status
 * @param detail what happened and what to do, for people
 * @param fault the kind of problem, such as {@code balance-too-low}; absent on the public port of a tracker
 * @param reason the exact reason, such as {@code syncing}; absent from earlier peers
 * @param parameter invalid-parameter: its name
 * @param height syncing, indexing: the height reached; block-damaged: the block
 * @param target syncing, indexing: the height at which that is done
 * @param known isolated: number of known peers
 * @param rival conflicting-transaction: the pending one with the same nonce
 * @param missingNonce nonce-gap: the nonce to send first
 * @param whom banned: the host
 * @param until banned, paused: the end
 * @param attempt of a refused submission, if the peer has not taken it and will take no copy of it
 */
public record ProblemDetails(
        String type,
        String title,
        int status,
        String detail,
        Optional<String> fault,
        Optional<String> reason,
        Optional<String> parameter,
        Optional<Long> height,
        Optional<Long> target,
        Optional<Integer> known,
        Optional<Hash> rival,
        Optional<Long> rivalFee,
        Optional<Long> rivalExpiry,
        Optional<Long> missingNonce,
        Optional<String> whom,
        Optional<Instant> until,
        Optional<String> attempt) {
    /** Without an attempt. */
    public ProblemDetails(
            String type,
            String title,
            int status,
            String detail,
            Optional<String> fault,
            Optional<String> reason,
            Optional<String> parameter,
            Optional<Long> height,
            Optional<Long> target,
            Optional<Integer> known,
            Optional<Hash> rival,
            Optional<Long> rivalFee,
            Optional<Long> rivalExpiry,
            Optional<Long> missingNonce,
            Optional<String> whom,
            Optional<Instant> until) {
        this(
                type,
                title,
                status,
                detail,
                fault,
                reason,
                parameter,
                height,
                target,
                known,
                rival,
                rivalFee,
                rivalExpiry,
                missingNonce,
                whom,
                until,
                Optional.empty());
    }

    /** The most exact code that the server has named. */
    public String code() {
        return reason.orElse(fault.orElse(type));
    }
}
