package org.kindling.peer.core.chain.payload.account;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTopics;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;

/** Any bytes may be stored. Only a {@link PostBatch} and a {@link BankTransfer} of the treasury change the state. */
public record InscriptionRule(Payload.Inscription payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        // The list of files knows roles but no keys, and would take it for the record of an administrator.
        List<PublicKey> keys =
                context.transaction().body().signers().map(Signers::keys).orElse(List.of(context.sender()));
        return keys.size() == 1
                        && (Offices.isDormant(state, keys.get(0)) || mayJoinDormantVote(state, context, keys.get(0)))
                ? Optional.of(Fault.KEY_REPLACED)
                : Optional.empty();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        if (state.has(Feature.TOPICS)) {
            PostBatch.in(payload).ifPresent(batch -> StoredTopics.append(state, context.transaction(), batch));
        }
        BankTransfer.decode(payload.content())
                .filter(any -> state.has(Feature.BANK_TRANSFERS) && state.isTreasury(context.sender()))
                .filter(transfer -> isPartner(state.partner(transfer.pledge())))
                .ifPresent(transfer -> state.editPartner(transfer.pledge()).book(transfer));
    }

    /** That list counts an earlier vote to erase a file until the voter's role is ended. */
    private static boolean mayJoinDormantVote(StateView state, RuleContext context, PublicKey signer) {
        return context.spec().membership().adminsNeeded() > 1
                && state.hasKeyChanges()
                && state.isAdmin(signer)
                && FileRecord.in(context.transaction()).orElse(null) instanceof FileRecord.Change change
                && change.kind() == FileRecord.Change.Kind.ERASE
                && Offices.listed(state, context.spec()).anyMatch(key -> Offices.isDormant(state, key));
    }

    private static boolean isPartner(StoredPartner other) {
        return other.status().stage() != Partnership.Stage.UNKNOWN && other.role() == Partnership.Role.PARTNER;
    }
}
