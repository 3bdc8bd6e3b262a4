package org.kindling.peer.lab.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.RoleDecision;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * Proofs of what is not final, made with keys that the verifier's assumption allows (docs/protocol/proofs.md): one
 * validator with too little weight, one administrator less than must agree, and a spent invitation.
 */
final class ForgedProofs {

    private final SmallClub club;
    private final LedgerProof real;
    private final ValidatorStep.Certified last;

    ForgedProofs(SmallClub club, LedgerProof real) {
        this.club = club;
        this.real = real;
        this.last = real.finality().orElseThrow();
    }

    /** By their descriptions. */
    Map<String, LedgerProof> all() {
        Map<String, LedgerProof> all = new LinkedHashMap<>();
        if (!last.target().id().equals(real.header().id())) {
            all.put(
                    "a block that is only justified",
                    new LedgerProof(
                            real.charter(), real.steps(), real.finality(), last.target(), List.of(), List.of()));
        }
        PublicKey lightest = lightest();
        if (decidesAlone(lightest)) {
            all.put("a block of a stranger", signedBy(Founding.key("stranger"), List.of()));
        } else {
            KeyPair validator = club.machineOf(lightest).plan().validator();
            all.put("a block of one validator", signedBy(validator, List.of()));
            all.put(
                    "an exclusion by the second user of an invitation for one",
                    signedBy(validator, List.of(exclusionOfAllBut(lightest))));
        }
        return all;
    }

    /** With a promotion from her time in office; empty if the validator needs no exclusion. */
    Optional<LedgerProof> byFormerAdministrator() {
        if (decidesAlone(lightest())) {
            return Optional.empty();
        }
        List<KeyPair> signers = new ArrayList<>(club.founding().admins());
        MemberChange.Content promotion =
                new MemberChange.Content(club.spec().id(), Founding.EVE.publicKey(), Optional.of(MemberRole.ADMIN), 0);
        RoleDecision promoted =
                new RoleDecision.Promoted(new MemberChange(promotion, LabClub.approvals(signers, promotion::sign)));
        signers.set(0, Founding.EVE);
        Recovery.Content content = allBut(lightest());
        return Optional.of(signedBy(
                club.machineOf(lightest()).plan().validator(),
                List.of(new ValidatorStep.Recovered(
                        new Recovery(content, LabClub.approvals(signers, content::sign)), List.of(promoted)))));
    }

    private PublicKey lightest() {
        Validators trusted = last.certificate().electorate().now();
        return Collections.min(trusted.keys(), Comparator.comparingLong((PublicKey key) -> trusted.weightOf(key)));
    }

    private boolean decidesAlone(PublicKey validator) {
        Validators trusted = last.certificate().electorate().now();
        long thirds = club.founding().stall() == Voting.Stall.LEAK ? 1 : 2;
        return 3 * trusted.weightOf(validator) > thirds * trusted.total();
    }

    private Recovery.Content allBut(PublicKey kept) {
        Vote.Content votes = last.certificate().content();
        return new Recovery.Content(
                votes.network(),
                votes.rulesId(),
                votes.source(),
                last.certificate().electorate().keys().stream()
                        .filter(key -> !key.equals(kept))
                        .sorted()
                        .toList());
    }

    private ValidatorStep exclusionOfAllBut(PublicKey kept) {
        Recovery.Content content = allBut(kept);
        List<KeyPair> signers = List.of(Founding.key("stranger"), Founding.EVE)
                .subList(0, club.spec().membership().adminsNeeded());
        Invitation spent = club.founding().invitation(club.spec(), "Eve", MemberRole.ADMIN);
        return new ValidatorStep.Recovered(
                new Recovery(content, LabClub.approvals(signers, content::sign)),
                Founding.sorted(signers).stream()
                        .<RoleDecision>map(key -> new RoleDecision.Invited(key, spent.credentialOf(key)))
                        .toList());
    }

    /** A block whose only validator is this key. */
    private LedgerProof signedBy(KeyPair validator, List<ValidatorStep> more) {
        Electorate alone = Electorate.of(Validators.of(Map.of(validator.publicKey(), 1L)));
        BlockHeader header = new BlockHeader(
                real.header().fields().with(to -> to.ballot = new BlockHeader.Ballot(Hash.ZERO, alone.root())));
        Vote.Content votes = last.certificate().content();
        Slot slot = votes.target().slot();
        Vote.Content own = new Vote.Content(
                votes.network(),
                votes.rulesId(),
                new Checkpoint(slot, header.id()),
                new Checkpoint(slot.plus(1), header.id()));
        Certificate certificate = Certificate.of(own, alone, List.of(own.sign(validator)));
        return new LedgerProof(
                real.charter(),
                more,
                Optional.of(new ValidatorStep.Certified(header, certificate)),
                header,
                List.of(),
                List.of());
    }
}
