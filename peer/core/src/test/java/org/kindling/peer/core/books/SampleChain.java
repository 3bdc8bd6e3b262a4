package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.VALIDATORS;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.chain.StakeStateFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/** A valid chain. {@link #all} have every kind of payload and every act of a pledge, with fees and rewards. */
public record SampleChain(NetworkSpec spec, List<Block> blocks) {
    public static List<SampleChain> all() {
        ClubFixture books = BooksHistoryTest.history();
        Stream<ClubFixture> linked = Stream.of(checkedFamily(), partners(), family())
                .flatMap(List::stream)
                .map(side -> side.club);
        return Stream.concat(
                        Stream.concat(Stream.of(books, books.fork(), administered()), linked)
                                .map(club -> new SampleChain(
                                        club.spec(), club.chain().blocks())),
                        Stream.of(stakes()))
                .toList();
    }

    private static List<LinkedClub> partners() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        Tab tab = new Tab(ANNA.publicKey(), address(BEN), ANNA.publicKey(), Amount.of(40), 0, 1_000, 0);
        Cheque cheque = Cheque.sign(tab.id(), Amount.of(9), Amount.of(4), ANNA);
        Remittance other = new Remittance(address(BEN), "", address(ANNA), Amount.of(7), "Oars");
        chess.club.must(ANNA, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
        chess.club.must(ANNA, Payload.Pledging.of(new PledgeAct.Notice(tab)));
        chess.club.must(BEN, Payload.Pledging.of(new PledgeAct.Settle(tab, 0, Optional.of(cheque), true)));
        chess.club.must(
                EVE, Payload.Pledging.of(new PledgeAct.Locate(chess.pledge(), new PledgeAct.Contact(List.of()))));
        chess.club.remove(VALIDATORS.get(1));
        chess.club.grow(8);
        chess.club.must(BEN, Payload.Pledging.of(new PledgeAct.Send(chess.pledge(), other, "")));
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        chess.exchange(both.get(1));
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();
        assertThat(chess.end(EVE)).isEmpty();
        chess.exchange(both.get(1));
        return both;
    }

    private static List<LinkedClub> family() {
        List<LinkedClub> both = LinkedClub.family();
        LinkedClub club = both.get(0);
        LinkedClub camp = both.get(1);
        assertThat(club.pay(ANNA, BEN, 300)).isEmpty();
        club.exchange(camp);
        assertThat(camp.end(EVE)).isEmpty();
        club.exchange(camp);
        club.take(camp.exit(club, List.of(PledgeAct.Choice.same(BEN.publicKey()))));
        return both;
    }

    /** A parent with two reports that pay Ben. The second also has a payment within the child. */
    public static SampleChain withReports() {
        List<LinkedClub> both = CheckedChildTest.family();
        LinkedClub club = both.get(0);
        LinkedClub camp = both.get(1);
        assertThat(club.pay(ANNA, ANNA, 300)).isEmpty();
        club.exchange(camp);
        assertThat(camp.pay(ANNA, BEN, 5)).isEmpty();
        club.exchange(camp);
        camp.club.must(ANNA, ClubFixture.transfer(CLEO, 7));
        assertThat(camp.pay(ANNA, BEN, 6)).isEmpty();
        club.exchange(camp);
        return new SampleChain(club.club.spec(), club.club.chain().blocks());
    }

    private static List<LinkedClub> checkedFamily() {
        List<LinkedClub> both = CheckedChildTest.family();
        LinkedClub club = both.get(0);
        assertThat(club.pay(ANNA, ANNA, 300)).isEmpty();
        assertThat(club.act(ANNA, new PledgeAct.Leave(club.pledge(), PledgeAct.Choice.same(ANNA.publicKey()), 300)))
                .isEmpty();
        club.exchange(both.get(1));
        return both;
    }

    private static ClubFixture administered() {
        ClubFixture club = new ClubFixture();
        List<Payment> payments = Stream.of(ANNA, BEN, ANNA, FOUNDER)
                .map(key -> new Payment(address(key), Amount.of(500)))
                .toList();
        club.must(FOUNDER, new Payload.Transfer(payments, Optional.of("Prizes")));
        club.must(ANNA, new Payload.Answer(ClubFixture.dues(ANNA), Payload.Answer.Action.ACCEPT));
        club.skip(Duration.ofDays(32));
        club.grow();
        assertThat(club.collect(ClubFixture.dues(ANNA), 0, 2)).isEmpty();
        club.must(
                FOUNDER,
                new PayloadV2.RenewSecret(new NetworkSecret(ANNA.publicKey().bytes())));
        Recovery.Content exclusion = new Recovery.Content(
                club.spec().id(),
                club.spec().rulesId(),
                club.chain().chain().votesInBlocks().finalised(),
                List.of(VALIDATORS.get(1).publicKey()));
        club.must(FOUNDER, new Payload.GoOn(new Recovery(exclusion, List.of(exclusion.sign(FOUNDER)))));
        assertThat(club.decide(BEN, Optional.of(MemberRole.VALIDATOR), /* isNotice= */ false))
                .isEmpty();
        club.must(BEN, new PayloadV2.Ready());
        return club;
    }

    private static SampleChain stakes() {
        KeyPair alice = BlockFixture.ALICE;
        KeyPair bob = BlockFixture.BOB;
        StakeChainFixture chain = new StakeChainFixture(StakeStateFixture.SPEC, List.of(alice, bob), address(alice), 0);
        chain.order(BlockFixture.CAROL, new Payload.Stake(bob.publicKey(), Amount.of(500)));
        chain.order(alice, new Payload.Inscription(Bytes.wrap(new byte[1])));
        chain.order(alice, ClubFixture.transfer(bob, 3));
        chain.grow(alice, bob);
        chain.order(BlockFixture.CAROL, new Payload.Unstake(bob.publicKey(), Amount.of(400)));
        Height unstaked = chain.grow(alice, bob).height();
        for (int i = 0; i < StakeStateFixture.LOCKED; i++) {
            chain.grow(alice, bob);
        }
        chain.order(BlockFixture.CAROL, new Payload.Withdrawal(bob.publicKey(), unstaked, Amount.of(400)));
        chain.grow(alice, bob);
        return new SampleChain(StakeStateFixture.SPEC, chain.blocks());
    }
}
