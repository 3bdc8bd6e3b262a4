package org.kindling.peer.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ValidatorStep;

/** A peer on the real chain of a {@link ClubFixture}. A test sets what a peer would learn from its network. */
public final class ChainPeer {
    public static final KeyPair NODE = ClubFixture.CLEO;

    public final ClubFixture club;
    public final List<Transaction> waiting = new ArrayList<>();
    public final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    public final List<PeerView.KnownPeer> known = new ArrayList<>();
    public final List<Long> visitors = new ArrayList<>();
    private Hash certifiedHead = Hash.ZERO;
    private Optional<ValidatorStep.Certified> finality = Optional.empty();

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

    public PeerView view() {
        return (PeerView) Proxy.newProxyInstance(
                PeerView.class.getClassLoader(),
                new Class<?>[] {PeerView.class},
                (view, method, arguments) -> answer(method.getName(), arguments));
    }

    private Object answer(String question, Object[] arguments) {
        StateTrie state = club.chain().chain().state();
        BlockHeader head = club.chain().chain().headHeader();
        Height height = head.height();
        Checkpoint last = club.chain().chain().votesInBlocks().finalised();
        PublicKey key = NODE.publicKey();
        return switch (question) {
            case "spec" -> club.spec();
            case "network" -> club.spec().id();
            case "head" -> new PeerView.Head(height, head.id(), head.stateRoot(), head.timeMillis(), BigInteger.ONE);
            case "account" -> state.account((Address) arguments[0]);
            case "knownPeers" -> known;
            case "absentVisitorsMillis" -> visitors;
            case "headerAt" ->
                club.chain().blocks().stream()
                        .map(Block::header)
                        .filter(header -> header.height().equals(arguments[0]))
                        .findFirst();
            case "stateAfter" -> Optional.of(new Kept(state));
            case "prove" -> prove((List<?>) arguments[0]);
            case "waitingOf" ->
                waiting.stream()
                        .filter(each -> each.sender().equals(arguments[0]))
                        .toList();
            case "sync" -> new PeerView.Sync(height, height, !traits.contains(Trait.BEHIND));
            case "unconfirmedTimeMillis" -> traits.contains(Trait.UNSURE_OF_TIME) ? now() : 0;
            case "ownValidator" ->
                new PeerView.OwnValidator(
                        key, Amount.ZERO, Amount.ZERO, false, traits.contains(Trait.MEMBER) ? 0 : 1, false, false, 0);
            case "finality" ->
                new PeerView.Finality(true, last, height, last, height, traits.contains(Trait.STALLED), false, height);
            case "links" -> traits.contains(Trait.UNLINKED) ? List.of() : List.of(link());
            case "self" ->
                new PeerRecord.Content(club.spec().id(), key, 1, List.of(), List.of(Role.FULL), 0, 1).sign(NODE);
            case "presence" ->
                new Presence(
                        key,
                        true,
                        Optional.empty(),
                        Optional.of(ClubFixture.BEN.publicKey()).filter(any -> traits.contains(Trait.CARRIES_BEN)),
                        Presence.Contact.SYNCED,
                        true,
                        0,
                        Optional.empty());
            default -> throw new AssertionError("a service asks for " + question);
        };
    }

    private static PeerView.Link link() {
        return new PeerView.Link(
                new LinkId(Direction.INBOUND, 1),
                NodeId.of(NODE.publicKey()),
                Direction.INBOUND,
                new Endpoint("192.0.2.1", 1),
                "",
                Height.GENESIS,
                true,
                0,
                0,
                0);
    }

    private Optional<LedgerProof> prove(List<?> entries) {
        Chain chain = club.chain().chain();
        if (!chain.headHeader().id().equals(certifiedHead)) {
            certifiedHead = chain.headHeader().id();
            finality = club.certified();
        }
        BlockHeader header = chain.header(chain.headHeader().parent()).orElseThrow();
        StateTrie state = chain.stateAfter(header.id()).orElseThrow().accounts();
        List<AccountPath> paths = entries.stream()
                .map(Address.class::cast)
                .map(entry -> state.proof(entry).pathOf(entry))
                .toList();
        return finality.filter(any -> !traits.contains(Trait.UNPROVEN))
                .map(any -> new LedgerProof(Optional.empty(), List.of(), finality, header, paths, List.of()));
    }

    private record Kept(StateTrie state) implements PeerView.State {
        @Override
        public Account account(Address address) {
            return state.account(address);
        }

        @Override
        public void forEachAddress(Consumer<Address> visitor) {
            state.forEach((address, account) -> visitor.accept(address));
        }
    }
}
