package org.kindling.protocol.internal;

import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;

/**
 * {@link Payload.Cases} without its defaults, which are for programs of earlier releases: a class that lacks a kind
 * does not compile. Where most kinds are treated alike, a switch over {@link PayloadKind} is shorter.
 */
public interface PayloadCases<R> extends Payload.Cases<R> {
    @Override
    R join(Payload.Join payload);

    @Override
    R changeMember(Payload.ChangeMember payload);

    @Override
    R setKeys(PayloadV2.SetKeys payload);

    @Override
    R recoverKeys(PayloadV2.RecoverKeys payload);

    @Override
    R ready(PayloadV2.Ready payload);

    @Override
    R renewSecret(PayloadV2.RenewSecret payload);

    @Override
    R rename(PayloadV2.Rename payload);

    @Override
    R inherit(PayloadV2.Inherit payload);

    @Override
    R booking(Payload.Booking payload);

    @Override
    R ask(Payload.Ask payload);

    @Override
    R answer(Payload.Answer payload);

    @Override
    R collect(Payload.Collect payload);

    @Override
    R configure(Payload.Configure payload);

    @Override
    R cosign(Payload.Cosign payload);

    @Override
    R pledging(Payload.Pledging payload);
}
