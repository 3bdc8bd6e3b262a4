package org.kindling.peer.core;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.NoResult;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.consensus.pow.Miner;
import org.kindling.peer.core.consensus.pow.MiningOutcome;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.validation.CheckAnswer.AnswerChecked;
import org.kindling.peer.core.validation.CheckReceipt.ReceiptChecked;
import org.kindling.peer.core.validation.CheckRecords.RecordsChecked;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.core.validation.CheckVotes.VotesChecked;
import org.kindling.peer.core.voting.TimeWitness;
import org.kindling.protocol.Fault;

/** Passes one event to the handlers of its kind. */
record EventDispatcher(PeerComponents components, Handlers handlers, long nowMillis) implements Event.Cases {
    private static final String ADDRESS_LOST = "this machine no longer has the address that the link used";

    private void penalise(LinkId link, Optional<Fault> fault) {
        fault.ifPresent(known -> handlers.links.penalise(link, known, nowMillis));
    }

    // ------------------------------------------------------------------ time and operator

    @Override
    public void timerFired(Event.TimerFired event) {}

    @Override
    public void clockJumped(Event.ClockJumped event) {
        components.clock.jumped(event.byMillis(), nowMillis, components.out);
        handlers.ownVotes.clockJumped(nowMillis);
    }

    /**
     * A peer that keeps its links has not moved: the machine only got another address, such as that of a container
     * network.
     */
    @Override
    public void addressesChanged(Event.AddressesChanged event) {
        event.cut().forEach(link -> handlers.links.disconnected(link, ADDRESS_LOST, nowMillis));
        if (!event.cut().isEmpty() || components.sessions.established().isEmpty()) {
            components.localAddress.moved();
            components.discovery.moved(nowMillis);
            components.traversal.retrySoon(nowMillis);
        }
    }

    @Override
    public void fileNews(Event.FileNews event) {
        handlers.files.happened(event.news(), nowMillis);
    }

    @Override
    public void instructed(Event.Instructed event) {
        event.instruction().fold(new InstructionDispatcher());
    }

    private final class InstructionDispatcher implements Instruction.Cases<NoResult> {
        @Override
        public NoResult startMining(Instruction.StartMining instruction) {
            components.producer.start();
            return NoResult.DONE;
        }

        @Override
        public NoResult stopMining(Instruction.StopMining instruction) {
            components.producer.stop();
            return NoResult.DONE;
        }

        @Override
        public NoResult befriend(Instruction.Befriend instruction) {
            components.discovery.befriend(instruction.endpoint(), nowMillis);
            return NoResult.DONE;
        }

        @Override
        public NoResult unfriend(Instruction.Unfriend instruction) {
            components.discovery.unfriend(instruction.endpoint());
            return NoResult.DONE;
        }

        @Override
        public NoResult ban(Instruction.Ban instruction) {
            handlers.links.ban(instruction.from(nowMillis), nowMillis);
            return NoResult.DONE;
        }

        @Override
        public NoResult unban(Instruction.Unban instruction) {
            components.sessions.bans().remove(instruction.whom());
            components.discovery.bansChanged(List.of(), nowMillis);
            return NoResult.DONE;
        }

        @Override
        public NoResult serveWallets(Instruction.ServeWallets instruction) {
            handlers.walletUrls.serve(instruction.url());
            return NoResult.DONE;
        }

        @Override
        public NoResult confirmTime(Instruction.ConfirmTime instruction) {
            components.witness.confirm(instruction, nowMillis);
            if (components.sessions.established().isEmpty()
                    && handlers.ownVotes.isClockDisputed()
                    && TimeWitness.agrees(instruction.timeMillis().orElse(0) - nowMillis)) {
                // The peers that disputed the clock are gone.
                handlers.ownVotes.clockJumped(nowMillis);
            }
            return NoResult.DONE;
        }

        @Override
        public NoResult confirmFirstStart(Instruction.ConfirmFirstStart instruction) {
            handlers.ownVotes.confirmFirstStart();
            return NoResult.DONE;
        }

        @Override
        public NoResult propose(Instruction.Propose instruction) {
            components.rules.propose(instruction.change());
            return NoResult.DONE;
        }

        @Override
        public NoResult leave(Instruction.Leave instruction) {
            components.producer.stop();
            components.discovery.leave(nowMillis, components.discoveryContext(), components.out);
            handlers.links.leave(nowMillis);
            handlers.maintenance.leave();
            return NoResult.DONE;
        }
    }

    // ------------------------------------------------------------------ links

    @Override
    public void connected(Event.Connected event) {
        if (!components.traversal.connected(event, nowMillis)) {
            handlers.handshakes.connected(event, nowMillis);
        }
        if (!components.sessions.isKnown(event.link())) {
            components.traversal.refused(event.link());
        }
    }

    @Override
    public void disconnected(Event.Disconnected event) {
        handlers.links.disconnected(event.link(), event.reason(), nowMillis);
    }

    @Override
    public void dialFailed(Event.DialFailed event) {
        handlers.links.dialFailed(event.link(), event.reason(), nowMillis);
        components.traversal.ended(event.link(), nowMillis);
    }

    @Override
    public void messageReceived(Event.MessageReceived event) {
        LinkId link = event.link();
        if (handlers.links.closeStranger(link, event.message(), nowMillis)) {
            return;
        }
        components.sessions.markAlive(link, nowMillis);
        Optional<Fault> refusal = components.sessions.refusalOf(link, event.message(), event.sizeBytes(), nowMillis);
        penalise(
                link,
                refusal.isPresent()
                        ? refusal
                        : handlers.links
                                .taken(link, event.message(), nowMillis)
                                .flatMap(message ->
                                        message.fold(new MessageDispatcher(components, handlers, link, nowMillis))));
    }

    @Override
    public void decodeFailed(Event.DecodeFailed event) {
        penalise(event.link(), Optional.of(event.fault()));
    }

    // ------------------------------------------------------------------ sources of peers

    @Override
    public void signalReceived(Event.SignalReceived event) {
        components.traversal.received(event.channel(), event.signal(), nowMillis);
    }

    @Override
    public void signallingClosed(Event.SignallingClosed event) {
        components.traversal.closed(event, nowMillis);
    }

    @Override
    public void portMapped(Event.PortMapped event) {
        components.traversal.mapped(event.mapping(), nowMillis);
    }

    @Override
    public void trackerAnswered(Event.TrackerAnswered event) {
        handlers.receipts.answered(event);
    }

    @Override
    public void swarmAnswered(Event.SwarmAnswered event) {
        components.discovery.peerSources().swarmAnswered(event, nowMillis, components.out);
    }

    @Override
    public void trackerSilent(Event.TrackerSilent event) {
        components.discovery.peerSources().trackerSilent(event, nowMillis, components.out);
        components.localAddress.trackerSilent(event.tracker());
        components.witness.silent(event);
    }

    @Override
    public void seedAnswered(Event.SeedAnswered event) {
        handlers.records.check(
                Optional.empty(),
                event.seed().toString(),
                components.discovery.peerSources().seedAnswered(event, nowMillis, components.out),
                nowMillis);
    }

    @Override
    public void seedSilent(Event.SeedSilent event) {
        components.discovery.peerSources().seedSilent(event, components.out);
    }

    // ------------------------------------------------------------------ submissions and disk writes

    @Override
    public void submitted(Event.Submitted event) {
        if (handlers.members.isCutOff()) {
            components.out.report(new Fact.SubmissionSettled(
                    event.token(), event.transaction().id(), new Verdict.Rejected(Fault.NOT_A_MEMBER)));
        } else {
            components.witness.submitted(event.transaction(), nowMillis);
            handlers.submissions.submitted(event, components.rules.mayBeOutdated(), nowMillis);
        }
    }

    @Override
    public void persisted(Event.Persisted event) {
        if (components.ownRecord.persisted(event.token(), nowMillis, components.out)) {
            handlers.handshakes.sendDelayedHellos(nowMillis);
        }
        components.operations.takeWrite(event.token()).ifPresent(write -> write.visit(new CompletedWrite()));
    }

    @Override
    public void persistFailed(Event.PersistFailed event) {
        components.storage.failed(event.cause(), event.reason(), nowMillis);
        components.ownRecord.persistFailed(event.token());
        components.operations.takeWrite(event.token()).ifPresent(write -> write.visit(new FailedWrite(event.reason())));
    }

    private final class CompletedWrite implements PendingOperation.WriteCases {
        @Override
        public void castVote(PendingOperation.CastVote write) {
            handlers.importer.apply(handlers.votes.cast(handlers.ownVotes.sign(write)), nowMillis);
        }

        @Override
        public void logSubmissions(PendingOperation.LogSubmissions write) {
            handlers.submissions.logged(write, nowMillis);
        }

        @Override
        public void logBlock(PendingOperation.LogBlock write) {
            handlers.importer.logged(write);
        }

        @Override
        public void logOwnBlock(PendingOperation.LogOwnBlock write) {
            handlers.importer.logged(write, nowMillis);
        }

        @Override
        public void tryDiskAgain(PendingOperation.TryDiskAgain write) {
            components.storage.recovered(write).forEach(postponed -> postponed.visit(this));
        }

        @Override
        public void keepFinal(PendingOperation.KeepFinal write) {
            components.finality.persisted().written(write.last(), components.out);
        }

        @Override
        public void freeze(PendingOperation.Freeze write) {
            handlers.maintenance.logged(write);
        }

        @Override
        public void housekeeping(PendingOperation.Housekeeping write) {}
    }

    private final class FailedWrite implements PendingOperation.WriteCases {
        private final String reason;

        FailedWrite(String reason) {
            this.reason = reason;
        }

        /** The vote is never signed, because its record is not on disk. */
        @Override
        public void castVote(PendingOperation.CastVote write) {}

        @Override
        public void logSubmissions(PendingOperation.LogSubmissions write) {
            handlers.submissions.writeFailed(write, reason);
        }

        @Override
        public void logBlock(PendingOperation.LogBlock write) {
            components.chain.block(write.block()).ifPresent(block -> components.storage.postpone(block, write));
        }

        @Override
        public void logOwnBlock(PendingOperation.LogOwnBlock write) {
            components.storage.postpone(write.block(), write);
        }

        /** {@code StorageRetry.failed} has scheduled the next attempt. */
        @Override
        public void tryDiskAgain(PendingOperation.TryDiskAgain write) {}

        @Override
        public void keepFinal(PendingOperation.KeepFinal write) {
            components.finality.persisted().writeFailed();
        }

        @Override
        public void freeze(PendingOperation.Freeze write) {
            components.chain.freezer().writeFailed();
        }

        @Override
        public void housekeeping(PendingOperation.Housekeeping write) {}
    }

    // ------------------------------------------------------------------ computations

    @Override
    public void computed(Event.Computed event) {
        if (event.result() instanceof BlockOutcome outcome) {
            handlers.backfill.checked(outcome, nowMillis);
            handlers.blocks.checked(outcome, nowMillis);
        } else if (event.result() instanceof MiningOutcome outcome) {
            mined(outcome);
        } else {
            components.operations.takeCheck(event.token()).ifPresent(check -> check.visit(new CompletedCheck(event)));
        }
    }

    private void mined(MiningOutcome outcome) {
        if (components.producer instanceof Miner miner) {
            miner.computed(outcome).ifPresent(handlers.importer::produced);
        }
    }

    private final class CompletedCheck implements PendingOperation.CheckCases {
        private final Event.Computed event;

        CompletedCheck(Event.Computed event) {
            this.event = event;
        }

        @Override
        public void checkGossip(PendingOperation.CheckGossip check) {
            Optional<Fault> fault =
                    handlers.transactions.checked(check, (TransactionsChecked) event.result(), nowMillis);
            check.from().ifPresent(link -> penalise(link, fault));
        }

        @Override
        public void checkSubmissions(PendingOperation.CheckSubmissions check) {
            handlers.submissions.checked(check, (TransactionsChecked) event.result());
        }

        @Override
        public void checkRecords(PendingOperation.CheckRecords check) {
            Optional<Fault> fault = handlers.records.checked(check, (RecordsChecked) event.result(), nowMillis);
            check.from().ifPresent(link -> penalise(link, fault));
        }

        @Override
        public void checkAnswer(PendingOperation.CheckAnswer check) {
            AnswerChecked outcome = (AnswerChecked) event.result();
            if (outcome.flaw().isEmpty()) {
                components.witness.answered(check.answer(), nowMillis);
            }
            handlers.receipts.checked(check, outcome, nowMillis);
            components.traversal.review(nowMillis);
        }

        @Override
        public void checkReceipt(PendingOperation.CheckReceipt check) {
            penalise(check.from(), handlers.receipts.checked(check, (ReceiptChecked) event.result()));
        }

        @Override
        public void checkVotes(PendingOperation.CheckVotes check) {
            penalise(check.from(), handlers.importer.checked(check, (VotesChecked) event.result(), nowMillis));
        }

        @Override
        public void checkCertificate(PendingOperation.CheckCertificate check) {
            penalise(check.from(), handlers.certificates.checked(check, (VotesChecked) event.result()));
            handlers.importer.apply(handlers.certificates.evaluate(), nowMillis);
        }
    }
}
