package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.rent.ChequeInbox;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.transaction.FinalHeight;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.NodeId;

/** Passes the events and messages of files to their parts. It does nothing until the chain has a file. */
public final class FileHandler {

    /** Free space is measured so often, and what has failed or found no room is tried again. */
    private static final long MEASURE_MILLIS = 60_000;

    /** New links and changes of membership are noticed within this time. */
    private static final long REVIEW_MILLIS = 250;

    private final boolean hasMembers;
    private final Outbox out;
    private final DiskQueue disk;
    private final Catalogue catalogue;
    private final Shelf shelf;
    private final Partners partners;
    private final DiskRoom room;
    private final Announcer announcer;
    private final Reads reads;
    private final Uploads uploads;
    private final Downloads downloads;
    private final UploadLimit uploadLimit = new UploadLimit();
    private final PieceServer server;
    private final Audits audits;
    private final Scrub scrub;
    private final ChequeInbox rent;

    /** Requests that came while the disk was read for the first time. */
    private final List<FileEvent.Asked> early = new ArrayList<>();

    private boolean hasBegun;
    private boolean isScanned;
    private long nowMillis;
    private long measureMillis = Long.MAX_VALUE;
    private long reviewedMillis;
    private boolean isReviewDue;

    /**
     * What files need of the ledger.
     *
     * @param isMember whether the remote end of a link may have files
     */
    public record Ledger(Chain chain, FinalHeight finalHeight, Finality finality, Predicate<Session> isMember) {}

    public FileHandler(PeerSetup setup, Ledger ledger, Sessions sessions, Outbox out, long nowMillis) {
        this.hasMembers = setup.spec().membership().isOn();
        this.out = out;
        this.nowMillis = nowMillis;
        disk = new DiskQueue(out);
        catalogue = new Catalogue(ledger.chain(), ledger.finalHeight(), ledger.finality());
        shelf = new Shelf(disk);
        partners = new Partners(sessions, ledger.isMember(), out);
        room = new DiskRoom(shelf, partners, catalogue, ledger.chain()::state, setup);
        announcer = new Announcer(shelf, partners);
        reads = new Reads(shelf, partners, out);
        uploads = new Uploads(shelf, room, disk, out);
        downloads = new Downloads(shelf, room, partners, reads, disk, setup.random());
        server = new PieceServer(
                shelf, partners, announcer, uploadLimit, NodeId.of(setup.key().publicKey()));
        audits = new Audits(shelf, partners, setup.random(), nowMillis);
        scrub = new Scrub(shelf, setup.random());
        rent = new ChequeInbox(out);
    }

    public FileStatus status() {
        return new CurrentFileStatus(
                catalogue,
                shelf,
                room,
                partners,
                disk.failure(nowMillis),
                () -> new FileStatus.Activity(
                        partners.all().size(),
                        server.sentBytes(),
                        downloads.receivedBytes(),
                        audits.passed(),
                        audits.failed(),
                        shelf.damaged(),
                        scrub.isHurried() || audits.isBusy()));
    }

    public void happened(FileEvent event, long millis) {
        nowMillis = millis;
        event.visit(new Events());
    }

    /** @return the fault of the link, if any */
    public Optional<Fault> received(LinkId link, FileStep step, long millis) {
        nowMillis = millis;
        if (!isScanned) {
            return Optional.empty();
        }
        if (step instanceof FileStep.Greet greet && !greet.isReply()) {
            lost(link);
        }
        Optional<Partner> partner = partners.find(link);
        if (partner.isPresent()) {
            return step.fold(new Steps(partner.get()));
        }
        if (step instanceof FileStep.Greet greet) {
            partners.greeted(link, greet).ifPresent(this::added);
        } else if (step instanceof FileStep.Get get) {
            partners.send(link, new FileStep.Refused(get.content(), get.slice(), FileStep.Refused.Reason.NOT_A_MEMBER));
        }
        return Optional.empty();
    }

    /** A new link is greeted at the end of this step. */
    public void established() {
        reviewedMillis = 0;
    }

    public void lost(LinkId link) {
        partners.remove(link).ifPresent(partner -> {
            announcer.lost(partner);
            server.lost(partner);
            audits.lost(partner);
            downloads.lost(partner);
            rent.lost(link);
        });
    }

    /** @return the links that have sent forged pieces */
    public List<LinkId> wake(long millis) {
        nowMillis = millis;
        if (nowMillis >= measureMillis) {
            measure();
        }
        if (!isScanned) {
            return List.of();
        }
        List<LinkId> forgers = downloads.takeForgers();
        forgers.forEach(this::lost);
        catalogue.takeChange().ifPresent(shelf::list);
        if (nowMillis >= reviewedMillis + REVIEW_MILLIS) {
            reviewedMillis = nowMillis;
            isReviewDue = false;
            partners.review().forEach(this::lost);
        }
        early.forEach(this::answer);
        early.clear();
        spreadChanges();
        reads.wake(nowMillis);
        downloads.wake(nowMillis);
        spreadChanges();
        uploadLimit.wake(nowMillis);
        audits.wake(hasMembers || room.quotaBytes() > 0, nowMillis);
        scrub.wake(nowMillis);
        announcer.wake(nowMillis);
        return forgers;
    }

    public long nextDeadlineMillis(long millis) {
        if (!isScanned) {
            return measureMillis;
        }
        return LongStream.of(
                        measureMillis,
                        isReviewDue ? reviewedMillis + REVIEW_MILLIS : Long.MAX_VALUE,
                        reads.nextDeadlineMillis(millis),
                        downloads.nextDeadlineMillis(),
                        uploadLimit.nextDeadlineMillis(millis),
                        audits.nextDeadlineMillis(),
                        scrub.nextDeadlineMillis(),
                        announcer.nextDeadlineMillis())
                .min()
                .orElseThrow();
    }

    private void spreadChanges() {
        shelf.takeChanges((holding, isNew) -> {
            if (isNew || !holding.isListed()) {
                // Claims are ignored while a content is not listed, so the earlier ones may be outdated.
                partners.all().forEach(partner -> partner.forget(holding));
            }
            announcer.changed(holding, isNew);
            downloads.reconsider(holding);
            audits.reconsider(holding);
        });
    }

    private void added(Partner partner) {
        announcer.added(partner);
        server.added(partner);
        audits.added(partner, nowMillis);
        downloads.added(partner);
    }

    private void measure() {
        measureMillis = Long.MAX_VALUE;
        if (isScanned) {
            disk.run(store -> store.volume().freeBytes(), this::measured);
            return;
        }
        disk.run(ContentStore::scan, scan -> {
            scan.ifPresentOrElse(this::scanned, () -> {
                early.forEach(asked -> out.answerFiles(asked.number(), new FileReply.Refused(FileRefusal.DISK_FAILED)));
                early.clear();
            });
            measured(scan.map(ContentStore.Scan::freeBytes));
        });
    }

    private void scanned(ContentStore.Scan scan) {
        isScanned = true;
        disk.forgetFailure();
        shelf.scanned(scan);
        catalogue.takeChange().ifPresent(shelf::list);
        scrub.start(nowMillis);
    }

    private void measured(Optional<Long> freeBytes) {
        measureMillis = nowMillis + MEASURE_MILLIS;
        freeBytes.ifPresent(room::measured);
        shelf.retry();
        downloads.reconsiderAll();
    }

    private void answer(FileEvent.Asked asked) {
        if (asked.request() instanceof FileRequest.Read read) {
            reads.asked(asked.number(), read, nowMillis);
        } else if (asked.request() instanceof FileRequest.Upload upload) {
            uploads.asked(asked.number(), upload);
        } else {
            if (isScanned) {
                scrub.hurry(nowMillis);
                audits.renewAll();
                measureMillis = nowMillis;
            }
            out.answerFiles(asked.number(), new FileReply.Begun());
        }
    }

    private FileReply pay(FileRequest.Pay pay) {
        Optional<Partner> holder = partners.all().stream()
                .filter(partner -> partner.node().equals(pay.holder()) && partners.isWelcome(partner))
                .findFirst();
        holder.ifPresent(partner -> partners.send(partner.link(), pay.rent()));
        return holder.isPresent() ? new FileReply.Begun() : new FileReply.Refused(FileRefusal.UNAVAILABLE);
    }

    private final class Events implements FileEvent.Cases {

        @Override
        public void configured(FileEvent.Configured event) {
            room.configure(event.settings());
            uploadLimit.configure(event.settings().uploadBytesPerSecond(), nowMillis);
        }

        @Override
        public void listed(FileEvent.Listed event) {
            if (!hasBegun) {
                hasBegun = true;
                measureMillis = nowMillis;
            }
            catalogue.listed(event);
            isReviewDue = true;
        }

        @Override
        public void asked(FileEvent.Asked event) {
            if (event.request() instanceof FileRequest.Collect) {
                rent.collect(event.number());
            } else if (event.request() instanceof FileRequest.Pay pay) {
                out.answerFiles(event.number(), pay(pay));
            } else if (isScanned || !hasBegun) {
                answer(event);
            } else {
                early.add(event);
                // After a failure, a client does not wait for the next try.
                measureMillis = measureMillis == Long.MAX_VALUE ? measureMillis : nowMillis;
            }
        }

        @Override
        public void done(FileEvent.Done event) {
            disk.done(event);
        }

        @Override
        public void failed(FileEvent.Failed event) {
            disk.failed(event, nowMillis);
        }
    }

    private final class Steps implements FileStep.Cases<Optional<Fault>> {

        private final Partner from;

        Steps(Partner from) {
            this.from = from;
        }

        @Override
        public Optional<Fault> greet(FileStep.Greet step) {
            return Optional.empty();
        }

        @Override
        public Optional<Fault> have(FileStep.Have step) {
            for (FileStep.Claim claim : step.claims()) {
                shelf.listed(claim.content()).ifPresent(holding -> {
                    from.claimed(holding, claim);
                    downloads.reconsider(holding);
                    audits.reconsider(holding);
                    if (claim.isQuestion()) {
                        announcer.repeat(from, holding);
                    }
                });
            }
            return Optional.empty();
        }

        @Override
        public Optional<Fault> get(FileStep.Get step) {
            server.asked(from, step, nowMillis);
            return Optional.empty();
        }

        @Override
        public Optional<Fault> data(FileStep.Delivery step) {
            return audits.answered(from, step.content(), step.slice(), Optional.of(step), nowMillis)
                    ? Optional.empty()
                    : downloads.received(from, step, nowMillis);
        }

        @Override
        public Optional<Fault> refused(FileStep.Refused step) {
            boolean isAnswer = audits.answered(from, step.content(), step.slice(), Optional.empty(), nowMillis)
                    || downloads.refused(from, step, nowMillis);
            if (step.reason() == FileStep.Refused.Reason.LACKING) {
                shelf.listed(step.content()).ifPresent(from::forget);
            } else if (step.reason() == FileStep.Refused.Reason.NOT_A_MEMBER && isAnswer) {
                lost(from.link());
            }
            return Optional.empty();
        }

        @Override
        public Optional<Fault> challenge(FileStep.Challenge step) {
            server.challenged(from, step);
            return Optional.empty();
        }

        @Override
        public Optional<Fault> response(FileStep.Response step) {
            audits.responded(from, step, nowMillis);
            return Optional.empty();
        }

        @Override
        public Optional<Fault> rent(FileStep.Rent step) {
            rent.received(from.link(), step);
            return Optional.empty();
        }
    }
}
