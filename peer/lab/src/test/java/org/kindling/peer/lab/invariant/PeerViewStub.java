package org.kindling.peer.lab.invariant;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;

/** A peer view whose content a test sets. */
final class PeerViewStub implements PeerView {
    private final NetworkSpec spec;
    private final Map<Address, Account> accounts = new LinkedHashMap<>();
    private final Map<Hash, Block> blocks = new LinkedHashMap<>();
    private Head head = new Head(Height.GENESIS, Hash.ZERO, Hash.ZERO, 0, BigInteger.ZERO);
    int mempoolSize;
    int known;
    int worthACall;
    Slot finalSlot = Slot.GENESIS;
    List<Link> links = List.of();

    PeerViewStub(NetworkSpec spec) {
        this.spec = spec;
    }

    /** Sets the tip to this block, with the state that its header names. */
    void standOn(Block block) {
        standOn(block, block.header().stateRoot());
    }

    void standOn(Block block, Hash stateRoot) {
        blocks.put(block.id(), block);
        head = new Head(block.height(), block.id(), stateRoot, block.header().timeMillis(), BigInteger.ONE);
    }

    void hold(Address address, long units) {
        accounts.put(address, new Account(Amount.of(units), 0));
    }

    @Override
    public Membership membership() {
        return new Membership(Optional.empty(), false, Optional.empty());
    }

    @Override
    public MemberKey memberKey(PublicKey key) {
        return new MemberKey(Optional.empty(), 0, 0, false);
    }

    @Override
    public NodeId node() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public NetworkId network() {
        return spec.id();
    }

    @Override
    public NetworkSpec spec() {
        return spec;
    }

    @Override
    public PeerRecord self() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public List<String> trackers(int most) {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public Amount supply() {
        return Amount.of(accounts.values().stream()
                .mapToLong(account -> account.balance().units())
                .sum());
    }

    @Override
    public Finality finality() {
        Checkpoint last = new Checkpoint(finalSlot, Hash.ZERO);
        return new Finality(true, last, Height.GENESIS, last, Height.GENESIS, false, false, Height.GENESIS);
    }

    @Override
    public Checkpoint finalInBlocks() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public Optional<Certificate> certificate() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public Turnout turnout(int most) {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public int blockBytesMax() {
        return 0;
    }

    @Override
    public Punctuality punctuality() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public Exit exit(PublicKey validator) {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public boolean hasBeenValidator() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public OwnValidator ownValidator() {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public double backing(Hash block) {
        throw new UnsupportedOperationException("not stubbed");
    }

    @Override
    public Head head() {
        return head;
    }

    @Override
    public Optional<BlockHeader> headerAt(Height height) {
        return Optional.empty();
    }

    @Override
    public Optional<BlockHeader> header(Hash block) {
        return block(block).map(Block::header);
    }

    @Override
    public Optional<Block> block(Hash block) {
        return Optional.ofNullable(blocks.get(block));
    }

    @Override
    public boolean isOnBestChain(Hash block) {
        return head.block().equals(block);
    }

    @Override
    public Account account(Address address) {
        return accounts.getOrDefault(address, Account.EMPTY);
    }

    @Override
    public long nextNonce(Address address) {
        return account(address).nonce();
    }

    @Override
    public Optional<Transaction> waiting(Hash transaction) {
        return Optional.empty();
    }

    @Override
    public List<Transaction> waitingOf(Address sender) {
        return List.of();
    }

    @Override
    public Optional<DropReason> dropReason(Hash transaction) {
        return Optional.empty();
    }

    @Override
    public MempoolPage mempool(Optional<MempoolPage.Position> after, int most) {
        return new MempoolPage(List.of(), Optional.empty());
    }

    @Override
    public long pausedUntilMillis() {
        return 0;
    }

    @Override
    public int mempoolSize() {
        return mempoolSize;
    }

    @Override
    public List<Link> links() {
        return links;
    }

    @Override
    public List<Ban> bans() {
        return List.of();
    }

    @Override
    public Independence independence() {
        return new Independence(false, "", List.of(), 1, 0, 0, 0, Independence.Reason.NO_PEER_ANSWERED);
    }

    @Override
    public Neighbourhood neighbourhood() {
        return new Neighbourhood(List.of(), known, 0, worthACall, 0, 0, 0, List.of());
    }

    @Override
    public List<PeerRecord> records(int most) {
        return List.of();
    }

    @Override
    public Sync sync() {
        return new Sync(head.height(), head.height(), true);
    }
}
