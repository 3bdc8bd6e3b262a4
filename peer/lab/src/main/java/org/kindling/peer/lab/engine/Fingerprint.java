package org.kindling.peer.lab.engine;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.RuleChangeCodec;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageCases;
import org.kindling.protocol.message.SnapshotCodec;
import org.kindling.protocol.traversal.SignalCodec;

/**
 * SHA-256 over every step of a run: virtual time, peer, event and actions.
 *
 * <p>Rationale: equal fingerprints mean equal runs. If two runs of one seed differ, some code depends on the real
 * clock, on an identity hash code or on the iteration order of an unordered collection.
 */
final class Fingerprint
        implements Event.Cases, Action.Cases, StoredEntry.Cases<Fingerprint>, MessageCases<Fingerprint> {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int PREFIX_BYTES = 8;
    private static final int SHOWN_BYTES = 16;

    private final MessageDigest digest;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    Fingerprint() {
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    void add(ObservedStep observedStep, long nanos) {
        number(nanos).number(observedStep.peer().index());
        observedStep.event().visit(this);
        for (Action action : observedStep.step().actions()) {
            action.visit(this);
        }
    }

    Fingerprint kind(int kind) {
        reserve(1).put((byte) kind);
        return this;
    }

    Fingerprint number(long number) {
        reserve(Long.BYTES).putLong(number);
        return this;
    }

    Fingerprint link(LinkId link) {
        return kind(link.direction() == Direction.OUTBOUND ? 1 : 0).number(link.number());
    }

    Fingerprint id(Hash hash) {
        return prefix(hash.bytes());
    }

    /** Hashes the first {@value #PREFIX_BYTES} bytes, which identify keys and hashes. */
    Fingerprint prefix(Bytes bytes) {
        reserve(PREFIX_BYTES);
        for (int i = 0; i < PREFIX_BYTES; i++) {
            buffer.put(bytes.at(i));
        }
        return this;
    }

    /**
     * Hashes a text by its hash code, which the Java language specification defines, so that it is the same in every
     * JVM.
     */
    Fingerprint text(String text) {
        return number(text.hashCode());
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            flush();
        }
        return buffer;
    }

    private void flush() {
        buffer.flip();
        digest.update(buffer);
        buffer.clear();
    }

    /** The fingerprint of all steps so far, in hexadecimal digits. */
    String hex() {
        flush();
        try {
            MessageDigest copy = (MessageDigest) digest.clone();
            return HexFormat.of().formatHex(copy.digest(), 0, SHOWN_BYTES);
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 implementation cannot be cloned", e);
        }
    }

    // ------------------------------------------------------------------ events

    @Override
    public void timerFired(Event.TimerFired event) {
        kind(1);
    }

    @Override
    public void connected(Event.Connected event) {
        kind(2).link(event.link())
                .prefix(event.key().bytes())
                .text(event.remote().host())
                .number(event.remote().port());
    }

    @Override
    public void disconnected(Event.Disconnected event) {
        kind(3).link(event.link()).text(event.reason());
    }

    @Override
    public void dialFailed(Event.DialFailed event) {
        kind(4).link(event.link()).text(event.reason());
    }

    @Override
    public void messageReceived(Event.MessageReceived event) {
        event.message().fold(kind(5).link(event.link()).kind(0));
    }

    @Override
    public void decodeFailed(Event.DecodeFailed event) {
        kind(6).link(event.link()).text(event.fault().name());
    }

    @Override
    public void trackerAnswered(Event.TrackerAnswered event) {
        kind(7).text(event.tracker());
        for (PeerRecord record : event.reply().records()) {
            prefix(record.content().key().bytes());
        }
    }

    @Override
    public void swarmAnswered(Event.SwarmAnswered event) {
        kind(17).text(event.tracker());
        event.reply().peers().forEach(peer -> text(peer.endpoint().toString()));
    }

    @Override
    public void trackerSilent(Event.TrackerSilent event) {
        kind(8).text(event.tracker()).text(event.fault().text());
    }

    @Override
    public void seedAnswered(Event.SeedAnswered event) {
        kind(15).text(event.seed().toString());
        event.hints().forEach(hint -> text(hint.toString()));
        for (PeerRecord record : event.records()) {
            prefix(record.content().key().bytes());
        }
        text(event.remark());
    }

    @Override
    public void seedSilent(Event.SeedSilent event) {
        kind(16).text(event.seed().toString()).text(event.reason());
    }

    @Override
    public void submitted(Event.Submitted event) {
        kind(9).number(event.token().value()).id(event.transaction().id());
    }

    @Override
    public void persisted(Event.Persisted event) {
        kind(10).number(event.token().value());
    }

    @Override
    public void persistFailed(Event.PersistFailed event) {
        kind(11).number(event.token().value());
    }

    @Override
    public void computed(Event.Computed event) {
        kind(12).number(event.token().value());
    }

    @Override
    public void clockJumped(Event.ClockJumped event) {
        kind(13).number(event.byMillis());
    }

    @Override
    public void addressesChanged(Event.AddressesChanged event) {
        kind(18).number(event.cut().size());
        event.cut().forEach(this::link);
    }

    @Override
    public void signalReceived(Event.SignalReceived event) {
        kind(44).number(SignalCodec.encode(event.signal()).size());
    }

    @Override
    public void signallingClosed(Event.SignallingClosed event) {
        kind(45).text(event.reason());
    }

    @Override
    public void portMapped(Event.PortMapped event) {
        kind(46).text(event.mapping().toString());
    }

    @Override
    public void fileNews(Event.FileNews event) {
        kind(61).text(event.news().getClass().getSimpleName());
    }

    @Override
    public void instructed(Event.Instructed event) {
        kind(14).text(event.instruction().getClass().getSimpleName());
    }

    // ------------------------------------------------------------------ actions and stored entries

    @Override
    public void persist(Action.Persist action) {
        kind(33).number(action.token().value());
        action.entries().forEach(entry -> entry.fold(this));
    }

    @Override
    public void send(Action.Send action) {
        action.message().fold(kind(34).link(action.link()).kind(0));
    }

    @Override
    public void dial(Action.Dial action) {
        kind(35).link(action.link())
                .text(action.endpoint().host())
                .number(action.endpoint().port());
    }

    @Override
    public void openHole(Action.OpenHole action) {
        kind(40).text(action.endpoint().toString());
    }

    @Override
    public void openSignalling(Action.OpenSignalling action) {
        kind(41).text(action.channel().toString());
    }

    @Override
    public void sendSignal(Action.SendSignal action) {
        kind(42).number(SignalCodec.encode(action.signal()).size());
    }

    @Override
    public void closeSignalling(Action.CloseSignalling action) {
        kind(43).text(action.channel().toString());
    }

    @Override
    public void close(Action.Close action) {
        kind(36).link(action.link()).text(action.reason().name());
    }

    @Override
    public void askTracker(Action.AskTracker action) {
        kind(37).text(action.tracker()).number(action.announce().record().sequence());
    }

    @Override
    public void askSwarm(Action.AskSwarm action) {
        kind(43).text(action.tracker())
                .number(action.announce().event().code())
                .number(action.announce().port());
    }

    @Override
    public void askSeed(Action.AskSeed action) {
        kind(40).text(action.seed().toString());
    }

    @Override
    public void serveTracker(Action.ServeTracker action) {
        kind(41).number(action.reached().size());
    }

    @Override
    public void stopTracker(Action.StopTracker action) {
        kind(42);
    }

    @Override
    public void compute(Action.Compute action) {
        kind(38).number(action.token().value());
    }

    @Override
    public void useFiles(Action.UseFiles action) {
        kind(62).number(action.task().number()).number(action.task().bytes());
    }

    @Override
    public void answerFiles(Action.AnswerFiles action) {
        kind(63).number(action.number()).text(action.reply().getClass().getSimpleName());
    }

    @Override
    public void report(Action.Report action) {
        kind(39).text(action.fact().verb());
        if (action.fact() instanceof Fact.TipChanged tip) {
            id(tip.block());
        }
    }

    @Override
    public Fingerprint checkedBlock(StoredEntry.CheckedBlock entry) {
        return kind(65).id(entry.block().id());
    }

    @Override
    public Fingerprint ownTransaction(StoredEntry.OwnTransaction entry) {
        return kind(66).id(entry.transaction().id());
    }

    @Override
    public Fingerprint recordSequence(StoredEntry.RecordSequence entry) {
        return kind(67).number(entry.sequence());
    }

    @Override
    public Fingerprint addressBook(StoredEntry.AddressBook entry) {
        kind(68);
        entry.book().peers().forEach(peer -> prefix(peer.node().bytes()));
        return this;
    }

    @Override
    public Fingerprint dropped(StoredEntry.Dropped entry) {
        return ids(73, entry.transactions().stream().map(DroppedTransaction::id).toList());
    }

    @Override
    public Fingerprint base(StoredEntry.Fetched entry) {
        return kind(69).id(entry.base().header().id());
    }

    @Override
    public Fingerprint stateSnapshot(StoredEntry.StateSnapshot entry) {
        return kind(69).id(entry.snapshot().block());
    }

    @Override
    public Fingerprint validatorSigned(StoredEntry.ValidatorSigned entry) {
        return kind(70).number(entry.signed().target().value());
    }

    @Override
    public Fingerprint finalCheckpoint(StoredEntry.FinalCheckpoint entry) {
        return kind(71).number(entry.last().checkpoint().slot().value())
                .id(entry.last().checkpoint().block());
    }

    @Override
    public Fingerprint oldBlocks(StoredEntry.OldBlocks entry) {
        return kind(72).number(entry.page().first());
    }

    // ------------------------------------------------------------------ messages

    private Fingerprint ids(int kind, List<Hash> ids) {
        kind(kind).number(ids.size());
        ids.forEach(this::id);
        return this;
    }

    private Fingerprint records(int kind, List<PeerRecord> records) {
        kind(kind).number(records.size());
        for (PeerRecord record : records) {
            prefix(record.content().key().bytes()).number(record.sequence());
        }
        return this;
    }

    private Fingerprint transactions(int kind, List<Transaction> transactions) {
        kind(kind).number(transactions.size());
        for (Transaction transaction : transactions) {
            id(transaction.id());
        }
        return this;
    }

    @Override
    public Fingerprint hello(Message.Hello hello) {
        return kind(1).number(hello.self().sequence()).id(hello.tip().block()).text(hello.seenHost());
    }

    @Override
    public Fingerprint goodbye(Message.Goodbye goodbye) {
        return records(2, goodbye.others()).text(goodbye.reason().name());
    }

    @Override
    public Fingerprint ping(Message.Ping ping) {
        return kind(3).number(ping.nonce());
    }

    @Override
    public Fingerprint pong(Message.Pong pong) {
        return kind(4).number(pong.nonce());
    }

    @Override
    public Fingerprint getPeers(Message.GetPeers getPeers) {
        return kind(5).number(getPeers.most());
    }

    @Override
    public Fingerprint peers(Message.Peers peers) {
        return records(6, peers.records())
                .number(peers.reach().links())
                .number(peers.reach().contacts());
    }

    @Override
    public Fingerprint receipt(Message.Receipt receipt) {
        return kind(24).number(receipt.head().content().timeMillis())
                .id(receipt.head().content().members());
    }

    @Override
    public Fingerprint getSpec(Message.GetSpec getSpec) {
        return kind(7);
    }

    @Override
    public Fingerprint spec(Message.Spec spec) {
        return kind(8).text(spec.spec().name());
    }

    @Override
    public Fingerprint transactions(Message.Transactions transactions) {
        return transactions(9, transactions.transactions());
    }

    @Override
    public Fingerprint iHave(Message.IHave iHave) {
        return ids(10, iHave.ids());
    }

    @Override
    public Fingerprint iWant(Message.IWant iWant) {
        return ids(11, iWant.ids());
    }

    @Override
    public Fingerprint iDontWant(Message.IDontWant iDontWant) {
        return ids(12, iDontWant.ids());
    }

    @Override
    public Fingerprint graft(Message.Graft graft) {
        return kind(13);
    }

    @Override
    public Fingerprint prune(Message.Prune prune) {
        return records(14, prune.others()).number(prune.backoffMillis());
    }

    @Override
    public Fingerprint compactBlock(Message.CompactBlock compactBlock) {
        kind(15).id(compactBlock.header().id());
        compactBlock.shortIds().forEach(this::number);
        return this;
    }

    @Override
    public Fingerprint votes(Message.Votes votes) {
        kind(25).number(votes.votes().size());
        for (Vote vote : votes.votes()) {
            prefix(vote.validator().bytes())
                    .number(vote.target().slot().value())
                    .id(vote.target().block());
        }
        return this;
    }

    @Override
    public Fingerprint finalised(Message.Final certified) {
        return kind(26).number(certified.certificate().content().source().slot().value())
                .id(certified.certificate().content().source().block());
    }

    @Override
    public Fingerprint getBlockTransactions(Message.GetBlockTransactions getBlockTransactions) {
        kind(16).id(getBlockTransactions.block());
        getBlockTransactions.positions().forEach(this::number);
        return this;
    }

    @Override
    public Fingerprint blockTransactions(Message.BlockTransactions blockTransactions) {
        return transactions(17, blockTransactions.transactions()).id(blockTransactions.block());
    }

    @Override
    public Fingerprint getHeaders(Message.GetHeaders getHeaders) {
        return ids(18, getHeaders.locator());
    }

    @Override
    public Fingerprint headers(Message.Headers headers) {
        kind(19).number(headers.headers().size());
        for (BlockHeader header : headers.headers()) {
            id(header.id());
        }
        return this;
    }

    @Override
    public Fingerprint getBlocks(Message.GetBlocks getBlocks) {
        return ids(20, getBlocks.ids());
    }

    @Override
    public Fingerprint fullBlock(Message.FullBlock fullBlock) {
        return kind(21).id(fullBlock.block().id());
    }

    @Override
    public Fingerprint notFound(Message.NotFound notFound) {
        return ids(22, notFound.ids());
    }

    @Override
    public Fingerprint knock(Message.Knock knock) {
        return kind(27).prefix(knock.proof());
    }

    @Override
    public Fingerprint neighbours(Message.Neighbours neighbours) {
        return kind(30).number(neighbours.report().neighbours().size());
    }

    @Override
    public Fingerprint introduce(Message.Introduce introduce) {
        return kind(31).prefix(introduce.offer().signature().bytes());
    }

    @Override
    public Fingerprint proposal(Message.Proposal proposal) {
        return kind(32).id(Hash.sha256(RuleChangeCodec.encode(proposal.change())));
    }

    @Override
    public Fingerprint snapshot(Message.Snapshot snapshot) {
        return kind(49).id(Hash.sha256(SnapshotCodec.encode(snapshot.step())));
    }

    @Override
    public Fingerprint proposals(StoredEntry.Proposals entry) {
        return kind(74).number(entry.changes().size());
    }

    @Override
    public Fingerprint shortGossip(Message.ShortGossip gossip) {
        kind(141).number(gossip.duplicates()).number(gossip.have().size());
        gossip.have().forEach(this::number);
        gossip.want().forEach(this::number);
        return this;
    }

    @Override
    public Fingerprint files(Message.Files files) {
        return kind(60).text(files.step().getClass().getSimpleName()).number(FileStepCodec.size(files.step()));
    }

    @Override
    public Fingerprint distances(Message.Distances message) {
        return kind(50).id(Hash.sha256(message.distances().encoded().toArray()));
    }

    @Override
    public Fingerprint servesWallets(Message.ServesWallets serves) {
        return kind(40);
    }

    @Override
    public Fingerprint carries(Message.Carries carries) {
        return kind(carries.isSynced() ? 28 : 29)
                .prefix(carries.carrier().signature().bytes());
    }

    @Override
    public Fingerprint unknown(Message.Unknown unknown) {
        return kind(23).number(unknown.kind()).number(unknown.content().size());
    }
}
