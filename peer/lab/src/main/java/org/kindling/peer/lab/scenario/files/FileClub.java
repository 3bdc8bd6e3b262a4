package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** What the members of a simulated club do with files, and what they expect. */
final class FileClub {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Height EXPIRY = Height.of(100_000);

    private final ScenarioRun run;
    private final Simulation simulation;

    /** Starts all peers, and waits until each counts all as members. */
    FileClub(ScenarioRun run) {
        this.run = run;
        this.simulation = run.simulation();
        run.startPeers(simulation.peers(), Duration.ofSeconds(2));
        awaitMembers(simulation.peers());
    }

    void awaitMembers(List<LabPeer> peers) {
        await(
                "the admission of all peers",
                MINUTE.multipliedBy(3),
                () -> run.honest().stream()
                        .map(FileClub::view)
                        .allMatch(view -> peers.stream()
                                .allMatch(
                                        peer -> view.memberKey(peer.plan().key().publicKey())
                                                .role()
                                                .isPresent())));
    }

    static PeerView view(LabPeer running) {
        return running.view().orElseThrow();
    }

    static FileStatus status(LabPeer running) {
        return running.files().status().orElseThrow();
    }

    LabPeer peer(int index) {
        return simulation.peers().get(index);
    }

    /** The founders from this one on. */
    List<LabPeer> from(int index) {
        return List.copyOf(simulation.peers().subList(index, run.founders()));
    }

    KeyPair admin() {
        return run.participants().owners().get(0);
    }

    SimulatedFile file(String name, int size) {
        return SimulatedFile.of(simulation, name, size);
    }

    /** Adds and starts a peer that has an invitation unless it is a stranger. */
    LabPeer addUntrusted(boolean isStranger, UnaryOperator<Actor> disguise) {
        PeerPlan plan = run.participants()
                .newcomer(
                        simulation.peers().size(),
                        List.of(new Door(peer(0).node(), peer(0).plan().endpoint())));
        LabPeer peer = run.addUntrusted(
                isStranger ? plan.with(to -> to.credential = Optional.empty()) : plan,
                (setup, stored, now) -> disguise.apply(new Peer(setup, stored, now)));
        simulation.start(peer);
        return peer;
    }

    /** The two never link again. */
    void separate(LabPeer one, LabPeer other) {
        simulation.instruct(one, new Instruction.Ban(other.node().hex(), "no link", 3_600_000));
        simulation.instruct(other, new Instruction.Ban(one.node().hex(), "no link", 3_600_000));
    }

    void restart(LabPeer peer) {
        simulation.crash(peer);
        simulation.start(peer);
    }

    // ------------------------------------------------------------------ records and uploads

    /** Signs with the nonce that follows at this peer, and waits until its best chain has the transaction. */
    void send(LabPeer at, KeyPair sender, Payload payload) {
        Address account = Address.of(sender.publicKey());
        long nonce = view(at).nextNonce(account);
        NetworkSpec spec = run.participants().spec();
        Transaction transaction = new TransactionBody(
                        spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.of(10), EXPIRY, payload)
                .sign(sender);
        simulation.submit(at, transaction);
        await(
                "a block with a transaction",
                MINUTE,
                () -> view(at).account(account).nonce() > nonce);
    }

    /** The administrator lists the file. */
    SimulatedFile list(LabPeer at, SimulatedFile file) {
        send(at, admin(), file.addition());
        return file;
    }

    /** Lists and uploads it. */
    SimulatedFile add(LabPeer at, SimulatedFile file) {
        expectDone("the upload of " + file.entry().name(), list(at, file).upload(at));
        return file;
    }

    void change(LabPeer at, SimulatedFile file, FileRecord.Change.Kind kind) {
        send(at, admin(), file.change(kind, admin().publicKey()));
    }

    /** Has these peers verify their disks and audit their links, as {@code file check} does. */
    static void check(List<LabPeer> peers) {
        peers.forEach(peer -> peer.files().ask(new FileRequest.Check(), begun -> {}));
    }

    // ------------------------------------------------------------------ expectations

    /** @return the seconds until the condition held */
    double await(String what, Duration limit, BooleanSupplier condition) {
        Duration from = simulation.elapsed();
        run.expect(
                simulation.runUntil(condition, POLL, limit),
                what + " takes more than " + limit.toSeconds() + " s, from " + from.toSeconds() + " s");
        return ScenarioRun.seconds(simulation.elapsed().minus(from));
    }

    void expectDone(String what, SimulatedFile.Transfer transfer) {
        await(what, MINUTE.multipliedBy(2), transfer::isOver);
        transfer.refusal().ifPresent(reason -> run.expect(false, what + " is refused: " + reason));
    }

    /** @return the seconds until the refusal */
    double expectRefused(String what, SimulatedFile.Transfer transfer, FileRefusal reason) {
        double seconds = await(what, MINUTE.multipliedBy(2), transfer::isOver);
        run.expect(transfer.refusal().equals(Optional.of(reason)), what + " ends with " + transfer.refusal());
        return seconds;
    }

    /** @return the seconds until all these peers had the right bytes */
    double awaitCopies(SimulatedFile file, List<LabPeer> peers, Duration limit) {
        return await(
                "copying " + file.entry().name(),
                limit,
                () -> peers.stream().allMatch(file::isWholeAt) && peers.stream().allMatch(file::isOnDiskOf));
    }

    /** Expects that each honest peer comes to count exactly the copies that it and its links have. */
    void expectTrueCounts(SimulatedFile file, Duration limit) {
        Supplier<Optional<String>> miscount = () -> run.honest().stream()
                .flatMap(peer -> file.miscountAt(peer, run.honest()).stream())
                .findFirst();
        simulation.runUntil(() -> miscount.get().isEmpty(), Duration.ofSeconds(2), limit);
        miscount.get()
                .ifPresent(how ->
                        run.expect(false, how + " at " + simulation.elapsed().toSeconds() + " s"));
    }

    /** The running peers whose disks have anything of the file. */
    List<LabPeer> withTraces(SimulatedFile file) {
        return simulation.living().stream()
                .filter(peer -> !peer.files().volume().namesOf(file.content()).isEmpty())
                .toList();
    }
}
