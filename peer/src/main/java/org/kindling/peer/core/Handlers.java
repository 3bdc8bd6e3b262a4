package org.kindling.peer.core;

import org.kindling.peer.boundary.RecoveredState;

/** The message and event handlers of one peer, by topic. */
record Handlers(
        LinkLifecycle linkLifecycle,
        MemberHandler members,
        CarrierHandler carriers,
        RecordHandler records,
        ReceiptHandler receipts,
        TransactionHandler transactions,
        BlockHandler blocks,
        VoteHandler votes,
        CertificateHandler certificates,
        OwnVotes ownVotes,
        RequestHandler requests) {
    static Handlers of(PeerComponents components, RecoveredState recovered, long nowMillis) {
        RecordHandler records = new RecordHandler(components);
        MemberLedger ledger = new MemberLedger(components);
        CarrierHandler carriers = new CarrierHandler(components, ledger, nowMillis);
        Admission admission = new Admission(components, ledger, carriers);
        MemberHandler members = new MemberHandler(components, ledger, admission);
        LinkLifecycle linkLifecycle = new LinkLifecycle(components, admission, members, carriers, records);
        OwnVotes ownVotes = new OwnVotes(components, recovered, nowMillis);
        CertificateHandler certificates = new CertificateHandler(components);
        VoteHandler votes = new VoteHandler(components, ownVotes, certificates);
        return new Handlers(
                linkLifecycle,
                members,
                carriers,
                records,
                new ReceiptHandler(components, records),
                new TransactionHandler(components, nowMillis),
                new BlockHandler(components, linkLifecycle, votes),
                votes,
                certificates,
                ownVotes,
                new RequestHandler(components));
    }
}
