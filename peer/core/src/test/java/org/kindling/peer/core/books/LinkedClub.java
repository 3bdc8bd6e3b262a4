package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.peer.core.pledge.Letters;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;

/** One side of a partnership, with what its peers do. */
public final class LinkedClub {
    public static final long LIMIT = 500;

    public final ClubFixture club;
    private final List<ValidatorStep> steps = new ArrayList<>();
    private final Pledge pledge;

    public LinkedClub(ClubFixture club, Pledge pledge) {
        this.club = club;
        this.pledge = pledge;
        club.watch(this::noteValidators);
    }

    /** Two clubs that have seen each other open. Anna and Ben have 1,000 each in both. */
    public static List<LinkedClub> partners() {
        ClubFixture chess = funded("chess");
        ClubFixture rowing = funded("rowing");
        return opened(
                chess,
                introduction(rowing, LIMIT).accept(Charter.of(chess.spec()), "rowing"),
                rowing,
                introduction(chess, LIMIT).accept(Charter.of(rowing.spec()), "chess"));
    }

    /** A parent as above, and its child. */
    public static List<LinkedClub> family() {
        ClubFixture club = funded("club");
        ClubFixture camp = new ClubFixture("camp", THIRD, 1);
        return opened(club, kin(club, camp, Partnership.Role.PARENT), camp, kin(camp, club, Partnership.Role.CHILD));
    }

    public static PledgeAct.Open kin(ClubFixture own, ClubFixture other, Partnership.Role role) {
        return introduction(other, UNITS)
                .accept(Charter.of(own.spec()), other.spec().name(), role, Partnership.SILENCE_MILLIS);
    }

    public static ClubFixture funded(String name) {
        ClubFixture club = new ClubFixture(name, THIRD, 1);
        club.must(FOUNDER, transfer(ANNA, 1_000));
        club.must(FOUNDER, transfer(BEN, 1_000));
        return club;
    }

    public static Introduction introduction(ClubFixture club, long limit) {
        return new Introduction(
                Evidence.of(Charter.of(club.spec()), Optional.empty()),
                address(FOUNDER),
                new PledgeAct.Contact(List.of()),
                Amount.of(limit),
                Partnership.NOTICE_MILLIS,
                Hash.ZERO);
    }

    static List<LinkedClub> opened(ClubFixture one, PledgeAct first, ClubFixture other, PledgeAct second) {
        one.must(FOUNDER, Payload.Pledging.of(first));
        other.must(FOUNDER, Payload.Pledging.of(second));
        List<LinkedClub> both = List.of(new LinkedClub(one, first.pledge()), new LinkedClub(other, second.pledge()));
        both.get(0).exchange(both.get(1));
        return both;
    }

    /** Lets time pass in a network at rest, which has a block for each idle time. */
    public static void rest(ClubFixture club, Duration time) {
        for (long hours = 0; hours < time.toHours(); hours++) {
            club.settle();
            club.skip(Duration.ofHours(1));
            club.grow();
        }
    }

    public Pledge pledge() {
        return pledge;
    }

    public StoredPartner stored() {
        return club.state().partner(pledge);
    }

    public List<ValidatorStep> steps() {
        return steps;
    }

    public PledgeRegister.Partner partner() {
        return club.pledges().partner(pledge).orElseThrow();
    }

    public Optional<Fault> pay(KeyPair payer, KeyPair payee, long units) {
        return act(
                payer,
                new PledgeAct.Send(
                        pledge, new Remittance(address(payer), "", address(payee), Amount.of(units), "Regatta"), ""));
    }

    public Optional<Fault> act(KeyPair sender, PledgeAct act) {
        return club.send(sender, Payload.Pledging.of(act));
    }

    public Optional<Fault> end(KeyPair sender) {
        return act(sender, new PledgeAct.End(pledge));
    }

    public Optional<Fault> claim(PledgeAct claim) {
        return club.send(pledge.collector(), Payload.Pledging.free(claim));
    }

    private void noteValidators() {
        club.certified()
                .filter(step -> steps.isEmpty()
                        || !((ValidatorStep.Certified) steps.get(steps.size() - 1))
                                .certificate()
                                .electorate()
                                .equals(step.certificate().electorate()))
                .ifPresent(steps::add);
    }

    /** Makes everything final, and tells it to a ledger. */
    public Letter letter(LinkedClub receiver) {
        club.grow(3);
        Optional<Letter.Wish> wish = Optional.of(Letters.wish(receiver.club.state(), receiver.partner()));
        ValidatorStep.Certified finality = club.certified().orElseThrow();
        List<Block> blocks = club.chain().blocks();
        BlockHeader header = blocks.get(blocks.size() - 2).header();
        StateTrie state =
                club.chain().chain().stateAfter(header.id()).orElseThrow().accounts();
        Letters.Content content = Letters.content(
                partner(),
                wish,
                new LedgerProof(Optional.empty(), List.of(), Optional.of(finality), header, List.of(), List.of()),
                Letter.BATCHES_MAX);
        LedgerProof proof = new LedgerProof(
                Optional.empty(),
                Letters.steps(Charter.of(club.spec()), wish.get(), finality, () -> steps),
                Optional.of(finality),
                header,
                content.entries().stream()
                        .map(entry -> state.proof(entry).pathOf(entry))
                        .toList(),
                List.of());
        return Letters.of(content, Letters.wish(club.state(), partner()), proof);
    }

    /** The answer of a copy of this child to its decided parent. */
    public Letter exit(LinkedClub parent, List<PledgeAct.Choice> choices) {
        Letter.Wish wish = Letters.wish(parent.club.state(), parent.partner());
        StateReplay replay = StateReplay.atGenesis(club.spec());
        Iterator<Block> blocks = club.chain().blocks().iterator();
        while (!replay.accounts().root().equals(wish.decided().orElseThrow())) {
            assertThat(replay.apply(blocks.next())).isTrue();
        }
        return ChildExit.letter(
                partner(),
                club.pledges().sent(pledge),
                replay.accounts(),
                Height.of(replay.height()),
                wish,
                choices,
                List.of());
    }

    public Optional<PledgeAct> next(Letter letter) {
        return Courier.next(club.state(), partner(), letter, SignatureRule.best());
    }

    /** Makes all claims of a letter that the ledger accepts, and then those that need none. */
    public void take(Letter letter) {
        while (next(letter).filter(act -> claim(act).isEmpty()).isPresent()) {
            assertHeld();
        }
        collect();
    }

    public void collect() {
        while (PledgeClaims.due(club.state(), partner())
                .filter(act -> claim(act).isEmpty())
                .isPresent()) {
            assertHeld();
        }
    }

    private void assertHeld() {
        assertThat(club.state().account(pledge.address()).balance().units())
                .as("the units in the pledge")
                .isEqualTo(stored().held());
    }

    /** Until neither has news. */
    public void exchange(LinkedClub other) {
        for (int round = 0; round < 2; round++) {
            other.take(letter(other));
            take(other.letter(this));
        }
    }
}
