package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.BranchesAnswer;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.HeaderSummary;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.proof.Charter;

/** The network and its blocks. */
public final class ChainAnswers {
    private ChainAnswers() {}

    public static NetworkAnswer network(PeerView view, String epoch) {
        NetworkSpec spec = view.spec();
        return new NetworkAnswer(
                spec.id(),
                spec.name(),
                spec.addressPrefix(),
                spec.rulesId(),
                spec.blockReward().units(),
                spec.feePerKibMin().units(),
                Optional.of(spec.blockIntervalMillis()),
                Instant.ofEpochMilli(spec.genesisTimeMillis()),
                spec.genesisSupply().units(),
                Optional.of(MemberAnswers.rules(spec.membership())),
                Optional.of(view.rules().active().version()),
                spec.inheritance()
                        .map(inherited -> new NetworkAnswer.Fork(
                                inherited.network(),
                                inherited.height().value(),
                                inherited.block(),
                                inherited.parts()
                                        - view.account(Address.of(
                                                        inherited.executor().publicKey()))
                                                .nonce())),
                Optional.of(spec.unit()),
                Optional.of(Charter.of(spec).fingerprint()),
                Times.ifSet(view.unconfirmedTimeMillis()),
                Optional.of(epoch));
    }

    public static HeadAnswer head(PeerView view) {
        PeerView.Head head = view.head();
        return new HeadAnswer(
                head.height().value(),
                head.block(),
                head.stateRoot(),
                Instant.ofEpochMilli(head.timeMillis()),
                head.work().toString(),
                assessment(view, head.height(), head.block()));
    }

    /** Of a block of the best chain. A final one has no backing, because old votes are discarded. */
    public static Assessment assessment(PeerView view, Height height, Hash block) {
        PeerView.Finality finality = view.finality();
        Confirmation status = switch (finality.assuranceAt(height)) {
            case AVAILABLE -> Confirmation.AVAILABLE;
            case JUSTIFIED -> Confirmation.JUSTIFIED;
            case FINAL -> Confirmation.FINAL;
            case CONFLICT -> Confirmation.CONFLICT;
        };
        long depth = view.head().height().value() - height.value() + 1;
        boolean isBacked = finality.isOn() && status != Confirmation.FINAL;
        return new Assessment(status, depth, isBacked ? Optional.of(view.backing(block)) : Optional.empty());
    }

    public static BranchesAnswer branches(List<PeerView.Branch> branches) {
        return new BranchesAnswer(branches.stream()
                .map(branch -> new BranchesAnswer.Branch(
                        branch.height().value(),
                        branch.tip(),
                        branch.fork().value(),
                        Instant.ofEpochMilli(branch.timeMillis()),
                        branch.work().toString(),
                        branch.isApplied()))
                .toList());
    }

    public static HeaderSummary header(BlockHeader header, NetworkSpec spec) {
        SealFields seal = header.seal().fold(new Seal.Cases<SealFields>() {
            @Override
            public SealFields work(Seal.Work work) {
                return new SealFields(
                        Optional.of(Integer.toHexString(work.bits())),
                        Optional.of(Long.toUnsignedString(work.nonce())),
                        Optional.empty());
            }

            @Override
            public SealFields signed(Seal.Signed signed) {
                return new SealFields(Optional.empty(), Optional.empty(), Optional.of(signed.validator()));
            }
        });
        return new HeaderSummary(
                header.height().value(),
                header.id(),
                header.parent(),
                Instant.ofEpochMilli(header.timeMillis()),
                header.transactionCount(),
                header.transactionRoot(),
                header.stateRoot(),
                header.historyRoot(),
                header.producer().text(spec.addressPrefix()),
                seal.bits(),
                seal.nonce(),
                seal.validator());
    }

    private record SealFields(Optional<String> bits, Optional<String> nonce, Optional<PublicKey> validator) {}
}
