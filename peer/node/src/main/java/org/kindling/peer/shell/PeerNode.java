package org.kindling.peer.shell;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.PendingSubmissions.Submission;
import org.kindling.peer.shell.diagnosis.DuplicateNode;
import org.kindling.peer.shell.diagnosis.EventName;
import org.kindling.peer.shell.diagnosis.LoneMinerWarning;
import org.kindling.peer.shell.diagnosis.NatWarning;
import org.kindling.peer.shell.diagnosis.NoMember;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.Registers;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.disk.store.OpenDirectory;
import org.kindling.peer.shell.net.AddressWatch;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.pledge.IndexedPledges;
import org.kindling.peer.shell.pledge.PostCarrier;
import org.kindling.peer.shell.pledge.PostOffice;
import org.kindling.peer.shell.portmap.PortMapper;
import org.kindling.peer.shell.seed.SeedClient;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.peer.shell.tracker.SignallingClient;
import org.kindling.peer.shell.tracker.StandInTracker;
import org.kindling.peer.shell.workers.EventWaits;
import org.kindling.peer.shell.workers.MonotonicClock;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running peer: a core on one event loop, with its sockets, disk, worker threads, trackers and services.
 *
 * <p>It runs until {@link #close}, or until a step of the core throws. That is a bug: it is logged with the step's name
 * and stops this peer only. Files are closed cleanly in both cases.
 */
public final class PeerNode implements PeerAccess {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNode.class);
    private static final long INDEX_RETRY_MILLIS = 5_000;
    /** Its signature is the secret that tells a router the mappings of this peer from those of others. */
    private static final String PORT_MAPPING_LABEL = "kindling port mapping";

    private static final Endpoint UNBOUND = new Endpoint("0.0.0.0", 1);

    /** Time for a new block to reach other peers before this one indexes it; a query does not wait. */
    private static final long INDEX_PAUSE_MILLIS = 250;

    private final Facilities facilities;
    private final Context context;
    private final ShellLimits limits;
    private final OpenDirectory openDirectory;
    private final Path directory;
    private final NodeId node;
    private final MonotonicClock clock;
    private final FactPublisher publisher;
    private final PendingSubmissions pendingSubmissions;
    private final Transport transport;
    private final SignallingClient signalling;
    private final SeedClient seeds;
    private final StandInTracker standIn;
    private final DiskWriter disk;
    private final Services services;
    private final ActionExecutor actionExecutor;
    private final EventWaits waits;
    private final CoreLoop loop;
    private final AddressWatch addressWatch;

    @SuppressWarnings("deprecation")
    private final IndexedPledges pledges = new IndexedPledges();

    private final DuplicateNode duplicateNode = new DuplicateNode();
    private volatile Optional<AbsentKey> absentKey = Optional.empty();
    private volatile Optional<WalletsAnswer.Listener> publicListener = Optional.empty();
    private final LoneMinerWarning loneMinerWarning = new LoneMinerWarning();
    private final NatWarning natWarning = new NatWarning();
    private final Promise<Void> filesClosed = Promise.promise();
    private final Promise<Void> stopped = Promise.promise();
    private volatile Endpoint bound = UNBOUND;
    private volatile boolean isListening;
    private volatile Optional<SignerRecorder> signerRecorder = Optional.empty();
    private Optional<PortMapper> portMapper = Optional.empty();
    private boolean isEnding;
    private boolean isClosingDown;
    private volatile @Nullable PeerStopped stepFailure;
    private volatile Fact.@Nullable StorageFailed storageFailure;
    private volatile boolean isMining;

    /** Must be called on the event loop of that context. */
    PeerNode(
            Facilities facilities,
            Context context,
            ShellLimits limits,
            OpenDirectory openDirectory,
            Path directory,
            SeedOptions seedOptions) {
        this.facilities = facilities;
        this.context = context;
        this.limits = limits;
        this.clock = MonotonicClock.of(facilities.clock(), facilities.delays());
        this.openDirectory = openDirectory;
        this.directory = directory;
        this.node = openDirectory.node();
        this.publisher = new FactPublisher(node);
        this.pendingSubmissions = new PendingSubmissions(limits.submissionsMax());
        this.transport = transport();
        this.signalling = new SignallingClient(
                context, transport.port(), facilities.wayOut().names(), this::receive);
        this.disk = new DiskWriter(
                openDirectory.store(),
                facilities.workers().disks(),
                task -> facilities.vertx().setTimer(INDEX_PAUSE_MILLIS, over -> task.run()),
                limits.questionsMax(),
                signed -> signerRecorder.ifPresent(recorder -> recorder.beforeVote(signed)),
                this::post,
                this::workThrew);
        this.seeds = new SeedClient(
                facilities.vertx(),
                context,
                openDirectory.spec().announcedId(),
                node,
                seedOptions,
                facilities.wayOut());
        this.standIn = new StandInTracker(
                facilities.vertx(), transport, openDirectory.spec().announcedId(), openDirectory.key());
        this.services = new Services(serviceHost());
        this.actionExecutor = new ActionExecutor(
                facilities,
                transport,
                signalling,
                seeds,
                standIn,
                disk,
                services,
                this::isIdle,
                this::post,
                this::handle,
                this::workThrew);
        this.waits = new EventWaits(openDirectory.spec().blockIntervalMillis());
        this.loop = new CoreLoop(context, limits, clock, actionExecutor, this::breakDown, waits, this::flush);
        this.addressWatch = new AddressWatch(facilities.vertx(), AddressWatch::ofThisMachine, this::addressesChanged);
        transport.onSameKey(this::sameKeyProven);
    }

    private void flush() {
        pendingSubmissions.flush();
        transport.flush();
    }

    private ServiceHost serviceHost() {
        return new ServiceHost(
                this,
                context,
                new ServiceTimers(facilities.vertx(), () -> clock.now().toEpochMilli(), facilities.delays()),
                new Registers(),
                facilities.wayOut(),
                name -> new SmallFile(directory.resolve(name), openDirectory.reports()));
    }

    private Transport transport() {
        return new Transport(
                facilities.vertx(),
                context,
                openDirectory.key(),
                openDirectory.spec().announcedId().magic(),
                limits.net(),
                facilities.workers().urgent(),
                facilities.wayOut(),
                clock::now,
                this::receive);
    }

    /** Opens the data directory, listens and starts the peer; if it fails, the message says what to do. */
    public static Future<PeerNode> start(Facilities facilities, PeerOptions options) {
        return new PeerStart(facilities, options, Services.installed()).start();
    }

    @Override
    public NodeId node() {
        return node;
    }

    @Override
    public NetworkSpec spec() {
        return openDirectory.spec();
    }

    /** Whether other peers can connect to it. */
    public boolean isListening() {
        return isListening;
    }

    /** The endpoint it listens on for peers; a wildcard address if it listens on all, or does not listen. */
    public Endpoint endpoint() {
        return bound;
    }

    /** The bearer token that authorises changes through the API. */
    public String apiToken() {
        return openDirectory.apiToken();
    }

    /** Completes when the peer has stopped; fails if it stopped because of an error. */
    public Future<Void> stopped() {
        return stopped.future();
    }

    @Override
    public <T> Future<T> ask(Function<PeerView, T> question) {
        Promise<T> answer = promise();
        context.runOnContext(here -> {
            try {
                loop.ask(question).onComplete(answer);
            } catch (RuntimeException failure) {
                answer.tryFail(failure);
            }
        });
        return answer.future();
    }

    @Override
    public <T> Future<T> askIndex(Function<Index, T> question) {
        Promise<T> answer = promise();
        disk.ask(question, answer);
        return answer.future();
    }

    @Override
    public Future<Verdict> submit(Transaction transaction) {
        return submitAll(List.of(transaction), /* mayReplace= */ true).get(0);
    }

    @Override
    public Future<Verdict> submitWithoutReplacing(Transaction transaction) {
        return submitAll(List.of(transaction), /* mayReplace= */ false).get(0);
    }

    @Override
    public List<Future<Verdict>> submitAll(List<Transaction> transactions, boolean mayReplace) {
        Context caller = Objects.requireNonNullElse(Vertx.currentContext(), context);
        List<Submission> all = transactions.stream()
                .map(transaction -> new Submission(transaction, promise(), caller))
                .toList();
        context.runOnContext(here -> all.forEach(submission -> {
            if (isEnding) {
                submission.verdict().fail(new PeerStopped("the peer is leaving"));
            } else if (pendingSubmissions.isFull()) {
                submission.verdict().complete(new Verdict.Rejected(Fault.TOO_FAST));
            } else {
                loop.mailbox().put(pendingSubmissions.add(submission, mayReplace));
            }
        }));
        return all.stream().map(submission -> submission.verdict().future()).toList();
    }

    /** @deprecated as in {@link PeerAccess} */
    @Deprecated
    @Override
    public IndexedPledges pledges() {
        return pledges;
    }

    /** @deprecated as in {@link PeerAccess} */
    @Deprecated
    @Override
    @SuppressWarnings("InlineMeSuggester")
    public Optional<PostOffice> postOffice() {
        return PostCarrier.officeOf(this);
    }

    @Override
    public Future<FileReply> files(FileRequest request) {
        Promise<FileReply> reply = promise();
        context.runOnContext(here -> services.find(FileActions.class)
                .ifPresentOrElse(
                        files -> files.ask(request, reply),
                        () -> PeerAccess.super.files(request).onComplete(reply)));
        return reply.future();
    }

    @Override
    public Future<Void> instruct(Instruction instruction) {
        if (instruction instanceof Instruction.Leave) {
            return close();
        }
        Promise<Void> taken = promise();
        context.runOnContext(here -> {
            isMining = instruction instanceof Instruction.StartMining
                    || isMining && !(instruction instanceof Instruction.StopMining);
            loop.put(new Event.Instructed(instruction), taken);
        });
        return taken.future();
    }

    @Override
    public Subscription listen(Consumer<Fact> listener) {
        return publisher.listen(listener);
    }

    @Override
    public Vitals vitals() {
        return new Vitals(
                Optional.ofNullable(storageFailure),
                isMining,
                loop.steps(),
                loop.mailbox().size(),
                loop.mailbox().dropped(),
                transport.strangersRefused(),
                transport.slowReadersClosed(),
                waits.lateMillis(System.nanoTime()));
    }

    @Override
    public Map<String, ConnectionFailure> connectionFailures() {
        return transport.recentFailures().all();
    }

    @Override
    public long sentBytes(LinkId link) {
        return transport.sentBytes(link);
    }

    @Override
    public Optional<Path> directory() {
        return Optional.of(directory);
    }

    @Override
    public Optional<DiskHealth> diskHealth() {
        return Optional.of(new DiskHealth(
                openDirectory.store().index().progress(),
                openDirectory.reports().summary()));
    }

    @Override
    public Optional<Instant> duplicateNodeSeen() {
        return duplicateNode.lastSeen(clock.now());
    }

    @Override
    public Optional<AbsentKey> absentKey() {
        return absentKey;
    }

    @Override
    public Optional<WalletsAnswer.Listener> publicListener() {
        return publicListener;
    }

    @Override
    public void publicListener(WalletsAnswer.Listener state) {
        publicListener = Optional.of(state);
    }

    /** Leaves the network: sends what is queued, writes what must be kept and closes the files. */
    public Future<Void> close() {
        leave();
        return stopped.future();
    }

    /**
     * As {@link #close}, but completes once the files are closed: the verticle of the peer waits for that, and
     * {@link #stopped} for the verticle.
     */
    Future<Void> leave() {
        context.runOnContext(here -> {
            if (!isEnding) {
                isEnding = true;
                Promise<Void> left = Promise.promise();
                left.future()
                        .transform(
                                said -> signerRecorder.map(SignerRecorder::stop).orElse(Future.succeededFuture()))
                        .onComplete(said -> end());
                loop.leave(left);
            }
        });
        return filesClosed.future();
    }

    /**
     * Stops as a kill of the process would: without a goodbye, without writing what is pending, without marking files
     * as cleanly closed. For drills.
     *
     * <p>A write under way is finished, and nothing handed to the operating system is lost: this does not simulate a
     * power cut. Rationale: the process goes on, and the next one to open the directory must be its only writer.
     *
     * @return completes when no write is under way any more and the directory can be opened again
     */
    public Future<Void> kill() {
        context.runOnContext(here -> {
            if (!isEnding) {
                isEnding = true;
                isClosingDown = true;
                addressWatch.stop();
                Future<?> idle = services.stop();
                signerRecorder.ifPresent(SignerRecorder::cancel);
                loop.stop();
                pendingSubmissions.end();
                signalling.close();
                transport.drop();
                seeds.close();
                unmapPort();
                standIn.close();
                disk.kill()
                        .eventually(() -> idle)
                        .transform(closed -> unlock())
                        .onComplete(ended -> context.runOnContext(now -> finish(ended)));
            }
        });
        return stopped.future();
    }

    Future<Endpoint> listen(String host, int port) {
        return transport
                .listen(host, port)
                .recover(failure -> Future.failedFuture(new IOException(
                        "cannot listen on " + host + ":" + port + " (" + failure.getMessage()
                                + "); choose another port, or 0 for any free one",
                        failure)))
                .map(actual -> {
                    bound = new Endpoint(host, actual);
                    isListening = true;
                    seeds.open(bound);
                    return bound;
                });
    }

    void simulateRouter() {
        transport.simulateRouter();
    }

    /** @return whether this system can punch holes from the listening port */
    boolean preparePunching() {
        boolean isShared = transport.port().share();
        if (isShared) {
            seeds.allowLan(bound);
        }
        return isShared;
    }

    Instant now() {
        return clock.now();
    }

    Services services() {
        return services;
    }

    void start(Peer core, PeerOptions options, List<PeerService> installed, Optional<AbsentKey> absent) {
        absentKey = absent;
        isMining = options.production().makesBlocks(openDirectory.spec().rules());
        loop.start(core);
        signerRecorder = Optional.of(SignerRecorder.start(facilities, options, core.view()));
        if (options.production().isTakingOver()) {
            LOG.warn("{} {}", node.shortHex(), Production.takenOver(spec()));
        } else if ((options.production().isOn() || spec().membership().isOn())
                && core.view().ownValidator().hasTwin()) {
            LOG.error("{} {}", node.shortHex(), Production.doppelganger(spec()));
        }
        disk.follow(core.view().head().block());
        services.start(installed, new PeerService.Core(options, facilities.workers(), this::receive, this::workThrew));
        facilities.vertx().setPeriodic(INDEX_RETRY_MILLIS, this::retryIndex);
        facilities.vertx().setPeriodic(NatWarning.CHECK_MILLIS, this::warnOfNat);
        addressWatch.start();
    }

    /** Asks the router to forward the listening port, until the peer ends. */
    void mapPort() {
        byte[] secret = openDirectory
                .key()
                .sign(PORT_MAPPING_LABEL.getBytes(StandardCharsets.US_ASCII))
                .bytes()
                .toArray();
        portMapper = Optional.of(
                PortMapper.start(transport.port().address(), secret, mapping -> post(new Event.PortMapped(mapping))));
    }

    /** Takes two seconds at most. */
    private Future<?> unmapPort() {
        return portMapper
                .<Future<?>>map(mapper -> facilities
                        .vertx()
                        .executeBlocking(
                                () -> {
                                    mapper.close();
                                    return mapper;
                                },
                                false))
                .orElseGet(Future::succeededFuture);
    }

    private void addressesChanged(Set<InetAddress> lost) {
        portMapper.ifPresent(PortMapper::addressesChanged);
        seeds.reopen();
        signalling.cut(lost);
        receive(new Event.AddressesChanged(transport.cut(lost)));
    }

    /** Rationale: after a failure the index must recover even if no new block arrives. */
    private void retryIndex(long timer) {
        if (isEnding) {
            facilities.vertx().cancelTimer(timer);
        } else if (openDirectory.store().index().progress().phase() != IndexProgress.Phase.FOLLOWING) {
            disk.follow(loop.view().head().block());
        }
    }

    private void warnOfNat(long timer) {
        if (isEnding) {
            facilities.vertx().cancelTimer(timer);
        } else {
            natWarning.check(loop.view()).ifPresent(line -> LOG.warn("{} {}", node.shortHex(), line));
        }
    }

    private boolean isIdle() {
        return loop.mailbox().isEmpty();
    }

    void post(Event event) {
        loop.mailbox().post(event);
    }

    void receive(Event event) {
        loop.mailbox().put(event);
    }

    private void handle(Fact fact) {
        if (fact instanceof Fact.SubmissionSettled settled) {
            pendingSubmissions.settled(settled);
        } else if (fact instanceof Fact.StorageFailed failed) {
            storageFailure = failed;
        } else if (fact instanceof Fact.StorageRecovered) {
            storageFailure = null;
        } else if (fact instanceof Fact.TipChanged changed) {
            disk.follow(changed.block());
        } else if (fact instanceof VotingFact.TwinHeard) {
            LOG.error("{} {}", node.shortHex(), Production.doppelganger(spec()));
        } else if (fact instanceof VotingFact.HistoryMissing history && history.isMissing()) {
            LOG.warn("{} {}", node.shortHex(), Production.HISTORY_MISSING);
        } else if (fact instanceof VotingFact.HistoryMissing) {
            signerRecorder.ifPresent(SignerRecorder::update);
        } else if (fact instanceof MemberFact.NotAdmitted) {
            NoMember.of(loop.view()).ifPresent(refused -> LOG.warn("{} {}", node.shortHex(), refused.text()));
        }
        if (duplicateNode.isNewlySeen(fact, clock.now(), this::isLinked)) {
            warnOfDuplicate();
        }
        if (openDirectory.spec().rules() instanceof NetworkSpec.Rules.ProofOfWork) {
            loneMinerWarning
                    .warning(fact, () -> loop.view().neighbourhood())
                    .ifPresent(line -> LOG.warn("{} {}", node.shortHex(), line));
        }
        services.hear(fact);
        publisher.post(fact);
    }

    private void sameKeyProven() {
        if (duplicateNode.isNewlySeen(clock.now())) {
            warnOfDuplicate();
        }
    }

    private void warnOfDuplicate() {
        LOG.error("{} {}; {}", node.shortHex(), DuplicateNode.WORDS, DuplicateNode.REMEDY);
    }

    private boolean isLinked(NodeId other) {
        return loop.view().links().stream().anyMatch(link -> link.node().equals(other));
    }

    private void workThrew(Throwable bug) {
        context.runOnContext(here -> breakDown(new Event.TimerFired(), bug));
    }

    private void breakDown(Event event, Throwable bug) {
        LOG.error("{} stops because of a bug in step {} ({})", node, loop.steps() + 1, EventName.of(event), bug);
        isEnding = true;
        stepFailure = new PeerStopped("a step of the peer failed: " + bug);
        loop.stop();
        end();
    }

    /** Runs once only: a peer that breaks down while it leaves would come here twice. */
    private void end() {
        if (isClosingDown) {
            return;
        }
        isClosingDown = true;
        addressWatch.stop();
        Future<?> idle = services.stop();
        signerRecorder.ifPresent(SignerRecorder::cancel);
        signalling.close();
        Future<?> withdrawn = Future.join(seeds.close(), unmapPort(), idle);
        standIn.close()
                .transform(closed -> transport.shutdown())
                .transform(down -> Future.join(actionExecutor.unanswered())
                        .timeout(limits.leaveMillis(), TimeUnit.MILLISECONDS)
                        .otherwiseEmpty())
                .transform(done -> withdrawn)
                .transform(done -> disk.close())
                .transform(written -> unlock().transform(unlocked -> firstFailure(written, unlocked)))
                .onComplete(ended -> context.runOnContext(here -> finish(ended)));
    }

    private Future<Void> unlock() {
        return facilities
                .vertx()
                .executeBlocking(
                        () -> {
                            openDirectory.directory().close();
                            return null;
                        },
                        false);
    }

    private Future<Void> firstFailure(AsyncResult<Void> written, AsyncResult<Void> unlocked) {
        if (stepFailure != null) {
            return Future.failedFuture(stepFailure);
        }
        AsyncResult<Void> first = written.failed() ? written : unlocked;
        return first.failed() ? Future.failedFuture(first.cause()) : Future.succeededFuture();
    }

    private void finish(AsyncResult<Void> ended) {
        loop.stop();
        pendingSubmissions.end();
        filesClosed.handle(ended);
        String deployment = context.deploymentID();
        Future<Void> undeployed = deployment == null
                ? Future.succeededFuture()
                : facilities.vertx().undeploy(deployment).otherwiseEmpty();
        undeployed.onComplete(left -> stopped.handle(ended));
    }

    /** Completes on the context of the caller, if it has one. */
    static <T> Promise<T> promise() {
        Context caller = Vertx.currentContext();
        return caller == null ? Promise.promise() : ((ContextInternal) caller).promise();
    }
}
