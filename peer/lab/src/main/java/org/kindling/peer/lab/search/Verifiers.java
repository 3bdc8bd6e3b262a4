package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.trie.Masks;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ProofFromFounders;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.KnownRoles;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.ProofRequest;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;
import org.kindling.protocol.proof.WalletLink;

/**
 * Clients without blocks: a proof file, a wallet in daily use, and for each set of validators a link and a saved wallet
 * that are not opened before the end.
 */
final class Verifiers {

    private static final List<WalletUrl> URLS = List.of(new WalletUrl("http://club.example"));

    private final SmallClub club;
    private final MemberCommands commands;
    private final Charter charter;

    private final List<Wallet> wallets = new ArrayList<>();
    private final List<Wallet> replaced = new ArrayList<>();
    private final Map<Slot, LabPeer> shownBy = new HashMap<>();
    private Slot latest = Slot.GENESIS;
    private Hash electorate = Hash.ZERO;

    Verifiers(SmallClub club, MemberCommands commands) {
        this.club = club;
        this.commands = commands;
        this.charter = Charter.of(club.spec());
        wallets.add(new Wallet("a wallet in daily use", Optional.empty()));
        wallets.add(new Wallet("a proof file", Optional.empty()));
    }

    /** Uses the daily wallet at this peer, if that has a later certificate. */
    void visit(LabPeer machine) {
        Optional<LedgerProof> proof =
                proofOf(machine).filter(found -> finalityOf(found).slot().isAfter(latest));
        if (proof.isEmpty()) {
            return;
        }
        ValidatorStep.Certified finality = finalityOf(proof.get());
        List<ValidatorStep> steps = stepsOf(view(machine));
        latest = finality.slot();
        shownBy.put(latest, machine);
        expectMasked(view(machine));
        wallets.get(0).expectAccepted(proof.get(), steps);
        wallets.get(0).review(view(machine));
        if (!finality.certificate().electorate().root().equals(electorate)) {
            electorate = finality.certificate().electorate().root();
            Wallet saved = new Wallet("a wallet saved in slot " + latest, Optional.of(finality));
            saved.expectAccepted(proof.get(), steps);
            saved.review(view(machine));
            wallets.add(saved);
            wallets.add(new Wallet("a link of slot " + latest, Optional.of(finality)));
        }
    }

    /** Opens every wallet at this peer, and offers forgeries to a new one. */
    void finish(LabPeer machine) {
        Optional<LedgerProof> proof = proofOf(machine);
        if (proof.isEmpty()) {
            club.fail(ClubProperty.GENUINE_PROOFS, machine + " can prove nothing");
            return;
        }
        List<ValidatorStep> steps = stepsOf(view(machine));
        List.copyOf(wallets).forEach(wallet -> wallet.expectAccepted(proof.get(), steps));
        Wallet target = new Wallet("a new wallet", proof.get().finality());
        wallets.add(target);
        target.expectAccepted(proof.get(), steps);
        new ForgedProofs(club, target.served(proof.get(), steps)).all().forEach((how, forged) -> {
            club.count("forged-proof");
            if (target.refusal(forged).isEmpty()) {
                club.fail(ClubProperty.FORGED_PROOFS, "a wallet accepts " + how);
            }
        });
        target.review(view(machine));
        target.expectFormerAdministratorRefused(new ForgedProofs(club, target.served(proof.get(), steps)));
    }

    List<VerifierCase> cases() {
        return Stream.concat(wallets.stream(), replaced.stream())
                .filter(wallet -> !wallet.offers.isEmpty())
                .map(wallet -> new VerifierCase(
                        wallet.name, wallet.link, club.simulation().now().toEpochMilli(), wallet.offers))
                .toList();
    }

    /** Under private debts, no path ends in a foreign leaf. */
    private void expectMasked(PeerView view) {
        LedgerProof proof = view.prove(club.people().stream()
                        .map(person -> EntryKind.DEBT.at(Founding.addressOf(person), 0))
                        .toList())
                .orElseThrow();
        if (view.stateAfter(proof.header().id())
                .filter(state -> Masks.applyTo(state::account))
                .isPresent()) {
            club.count("masked-proof");
            for (AccountPath path : proof.accounts()) {
                if (path.verify(proof.header().stateRoot()).isEmpty()
                        || path.end().stream().anyMatch(leaf -> !leaf.address().equals(path.address()))) {
                    club.fail(ClubProperty.GENUINE_PROOFS, "a masked path is false, or shows a foreign leaf");
                }
            }
        }
    }

    private static Optional<LedgerProof> proofOf(LabPeer machine) {
        return view(machine)
                .prove(List.of(Founding.addressOf(Founding.ANNA)))
                .filter(proof ->
                        proof.finality().isPresent() && !view(machine).history().hasGap());
    }

    private static ValidatorStep.Certified finalityOf(LedgerProof proof) {
        return proof.finality().orElseThrow();
    }

    private static List<ValidatorStep> stepsOf(PeerView view) {
        return ProofFromFounders.steps(view).orElseThrow();
    }

    /** Whether so much weight has leaked that no client can tell the remaining signers from liars. */
    private boolean hasLeakedAway(List<ValidatorStep> steps, LedgerProof proof) {
        List<Certificate> all = Stream.concat(steps.stream(), proof.finality().stream())
                .flatMap(step -> step instanceof ValidatorStep.Certified certified
                        ? Stream.of(certified.certificate())
                        : Stream.empty())
                .toList();
        Validators before = club.spec().voting().validators();
        for (Certificate next : all) {
            // Those that an exclusion has removed do not count.
            if (3 * before.weightOf(next.signers())
                    <= before.weightOf(next.electorate().keys())) {
                return club.founding().stall() == Voting.Stall.LEAK;
            }
            before = next.electorate().now();
        }
        return false;
    }

    /**
     * Whether an exclusion was made without knowing this checkpoint, whose certificate came from a machine that is lost
     * or excluded. A client cannot tell that from an exclusion that the validators' return has made void.
     */
    private boolean wasUnknownAtExclusion(Slot seen, List<ValidatorStep> steps) {
        PublicKey source = Optional.ofNullable(shownBy.get(seen))
                .map(SmallClub::validatorOf)
                .orElse(null);
        List<ValidatorStep> earlier =
                steps.stream().filter(step -> !step.slot().isAfter(seen)).toList();
        return source != null
                && !earlier.isEmpty()
                && earlier.getLast() instanceof ValidatorStep.Recovered exclusion
                && commands.wasUnknown(seen, exclusion.recovery())
                && (club.isLost(source)
                        || exclusion.recovery().content().absent().contains(source));
    }

    private final class Wallet {

        private final String name;
        private final WalletLink link;
        private final List<VerifierCase.Offer> offers = new ArrayList<>();
        private @Nullable Trust trust;

        Wallet(String name, Optional<ValidatorStep.Certified> linked) {
            this.name = name;
            this.link = WalletLink.of(charter, URLS, linked);
        }

        void expectAccepted(LedgerProof proof, List<ValidatorStep> steps) {
            club.count("genuine-proof");
            refusal(served(proof, steps)).ifPresent(reason -> {
                boolean isUntrusted = reason == ProofRefused.Reason.UNTRUSTED;
                Slot seen = trust == null ? link.slot() : trust.slot();
                if (isUntrusted && finalityOf(proof).slot().isAfter(seen) && wasUnknownAtExclusion(seen, steps)) {
                    club.count("new-wallet-link");
                    Wallet renewed = new Wallet(name + ", with a new link,", proof.finality());
                    wallets.replaceAll(wallet -> wallet.equals(this) ? renewed : wallet);
                    replaced.add(this);
                    renewed.expectAccepted(proof, steps);
                } else if (!isUntrusted || !hasLeakedAway(steps, proof)) {
                    club.fail(
                            ClubProperty.GENUINE_PROOFS,
                            name + " refuses the final block " + proof.header().height() + " as " + Slug.of(reason));
                }
            });
        }

        /** Lists the members, as of the proof that it has just accepted. */
        void review(PeerView view) {
            LedgerProof proof = view.prove(club.people().stream()
                            .map(person -> EntryKind.MEMBER.at(person.publicKey()))
                            .toList())
                    .orElseThrow();
            if (trust != null && !finalityOf(proof).slot().isAfter(trust.slot())) {
                Map<Address, Account> entries = new HashMap<>();
                proof.accounts()
                        .forEach(path -> entries.put(
                                path.address(),
                                path.verify(proof.header().stateRoot()).orElseThrow()));
                trust = trust.knowing(KnownRoles.NONE.with(Founding.sorted(club.people()), entries));
            }
        }

        /** It counts as tried only if a wallet that has seen no role is misled. */
        void expectFormerAdministratorRefused(ForgedProofs forger) {
            Trust known = trust;
            Optional<LedgerProof> forged = forger.byFormerAdministrator();
            if (known != null
                    && forged.isPresent()
                    && known.roles().entries().containsKey(Founding.EVE.publicKey())
                    && !known.roles().administrators().contains(Founding.EVE.publicKey())
                    && accepts(
                            new Trust(charter, known.electorate(), known.validators(), known.slot()), forged.get())) {
                club.count("former-administrator");
                if (accepts(known, forged.get())) {
                    club.fail(ClubProperty.FORGED_PROOFS, "a wallet accepts an exclusion by a former administrator");
                }
            }
        }

        private boolean accepts(Trust by, LedgerProof proof) {
            try {
                return by.verify(proof, SignatureRule.best()).isFinal();
            } catch (ProofRefused e) {
                return false;
            }
        }

        /** The proof with the steps that a peer chooses. Pages of earlier releases open a link by its slot alone. */
        LedgerProof served(LedgerProof proof, List<ValidatorStep> steps) {
            ProofRequest request = trust == null
                    ? new ProofRequest(link.slot(), Optional.empty(), /* readsEvidence= */ true)
                    : ProofRequest.of(trust);
            return proof.with(
                    Optional.of(charter), StepSelection.of(charter, request, steps, finalityOf(proof)), List.of());
        }

        Optional<ProofRefused.Reason> refusal(LedgerProof proof) {
            try {
                trust = (trust == null ? link.trust(proof) : trust)
                        .verify(proof, SignatureRule.best())
                        .next();
                offers.add(new VerifierCase.Offer(proof, /* isAccepted= */ true));
                return Optional.empty();
            } catch (ProofRefused e) {
                offers.add(new VerifierCase.Offer(proof, /* isAccepted= */ false));
                return Optional.of(e.reason());
            }
        }
    }
}
