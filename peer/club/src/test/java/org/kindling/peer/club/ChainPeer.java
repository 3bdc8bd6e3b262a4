package org.kindling.peer.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Claim;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * A real peer that follows the chain of a {@link ClubFixture}, and signs nothing. Its one neighbour is the founder. It
 * restarts when a test changes its traits.
 */
public final class ChainPeer {
    public static final KeyPair NODE = ClubFixture.CLEO;

    private static final KeyPair NEIGHBOUR = ClubFixture.FOUNDER;
    private static final Endpoint NEIGHBOUR_AT = new Endpoint("192.0.2.2", 7_000);

    public final ClubFixture club;

    /** They are submitted to the peer, which must take them. */
    public final List<Transaction> waiting = new ArrayList<>();

    public final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    /** The address book of its next start. */
    public final List<SavedPeer> remembered = new ArrayList<>();

    /** The bans of its next start. */
    public final List<Ban> bans = new ArrayList<>();

    private Set<Trait> startedWith;
    private PeerFixture running;
    private LinkId link = PeerFixture.inbound(0);

    /** How it differs from a linked validator that is up to date. */
    public enum Trait {
        PLAIN,
        MEMBER,
        BEHIND,
        UNSURE_OF_TIME,
        STALLED,
        UNLINKED,
        UNPROVEN,
        CARRIES_BEN
    }

    public ChainPeer(ClubFixture club) {
        this.club = club;
    }

    /** The time of the next block. */
    public long now() {
        return club.state().clockMillis();
    }

    /** Makes a block, which must take all that waits. */
    public void include() {
        waiting.forEach(club.chain()::order);
        assertThat(club.grow().transactions()).containsExactlyInAnyOrderElementsOf(waiting);
        waiting.clear();
    }

    /** Brings the peer up to the present chain first. */
    public PeerView view() {
        if (!traits.equals(startedWith) || (!followsNeighbour() && !newBlocks().isEmpty())) {
            start();
        } else if (!newBlocks().isEmpty()) {
            follow();
        }
        PeerView view = running.peer.view();
        assertThat(view.head()).isEqualTo(club.chain().chain().head());
        for (Transaction transaction : waiting) {
            if (view.waiting(transaction.id()).isEmpty()) {
                running.step(new Event.Submitted(new Token(1), transaction));
                running.serve();
                assertThat(view.waiting(transaction.id()))
                        .as("after %s", running.facts())
                        .isPresent();
            }
        }
        running.actions.clear();
        return view;
    }

    /** The records with which it answers its neighbour's question for peers. */
    public List<PeerRecord> namedPeers() {
        view();
        hear(new Message.GetPeers(Message.RECORDS_MAX));
        return running.sent(link, Message.Peers.class).getLast().records();
    }

    /** Its neighbour answers a question for peers. */
    public void hearOf(List<PeerRecord> records) {
        view();
        running.pass(3_000);
        hear(new Message.Peers(records, new Message.Reach(1, 1)));
    }

    private boolean isLinked() {
        return !traits.contains(Trait.UNLINKED) && !traits.contains(Trait.UNSURE_OF_TIME);
    }

    /** Otherwise it restarts with new blocks on its disk. Rationale: the votes in a received block are a proof. */
    private boolean followsNeighbour() {
        return isLinked() && !traits.contains(Trait.UNPROVEN);
    }

    private List<Block> newBlocks() {
        List<Block> all = club.chain().blocks();
        return all.subList((int) running.peer.view().head().height().value(), all.size());
    }

    private long clockMillis() {
        boolean isLate = traits.contains(Trait.STALLED) || traits.contains(Trait.UNSURE_OF_TIME);
        return now() + (isLate ? Duration.ofDays(2).toMillis() : 0);
    }

    private Optional<Certificate> certificate() {
        return club.certified().map(ValidatorStep.Certified::certificate);
    }

    private KeyPair validator() {
        if (traits.contains(Trait.CARRIES_BEN)) {
            return ClubFixture.BEN;
        }
        return traits.contains(Trait.MEMBER) ? NODE : ClubFixture.VALIDATORS.get(0);
    }

    private void start() {
        List<Block> blocks = club.chain().blocks();
        Optional<Certificate> proof = certificate().filter(any -> !traits.contains(Trait.UNPROVEN));
        StoredState disk = new StoredState(
                blocks.stream().map(Block::header).toList(),
                Optional.empty(),
                List.of(),
                new SavedAddressBook(Bytes.EMPTY, remembered, bans),
                0,
                LastSigned.NOTHING,
                certificate().map(votes -> new LastFinal(votes.content().source(), proof)));
        startedWith = Set.copyOf(traits);
        running = new PeerFixture(
                club.spec(),
                clockMillis(),
                to -> {
                    to.key = NODE;
                    to.validator = validator();
                    to.archive = id -> blocks.stream()
                            .filter(block -> block.id().equals(id))
                            .findFirst();
                },
                disk);
        running.started();
        if (isLinked()) {
            connect();
        }
        if (traits.contains(Trait.BEHIND)) {
            StakeChainFixture ahead = club.chain().fork(ClubFixture.address(NEIGHBOUR));
            running.pass(2 * StakeChainFixture.SLOT_MILLIS);
            hear(new Message.Headers(List.of(ahead.grow().header(), ahead.grow().header())));
        }
    }

    private void follow() {
        running.pass(clockMillis() - running.now);
        if (running.links() == 0) {
            connect();
        }
        newBlocks().forEach(block -> hear(new Message.FullBlock(block)));
        certificate().ifPresent(votes -> hear(new Message.Final(votes)));
    }

    private void connect() {
        link = new LinkId(Direction.INBOUND, link.number() + 1);
        running.step(new Event.Connected(link, NEIGHBOUR.publicKey(), NEIGHBOUR_AT, running.now));
        Claim member = new Claim(Optional.empty(), Optional.empty(), /* isMember= */ true);
        hear(new Message.Knock(
                club.spec().secret().orElseThrow().proof(NEIGHBOUR.publicKey(), NODE.publicKey(), member)));
        PeerRecord record = new PeerRecord.Content(
                        club.spec().announcedId(),
                        NEIGHBOUR.publicKey(),
                        link.number(),
                        List.of(),
                        List.of(Role.FULL),
                        0,
                        running.now + 600_000)
                .sign(NEIGHBOUR);
        hear(new Message.Hello(
                Message.Hello.VERSION,
                club.spec().announcedId(),
                record,
                club.chain().chain().tip(),
                "other/1 rules/" + RuleSet.LATEST_VERSION,
                running.now,
                running.seenHost));
        assertThat(running.links()).as("links after %s", running.actions).isOne();
    }

    private void hear(Message message) {
        running.hear(link, message);
        running.serve();
    }
}
