package org.kindling.peer.shell.api.submission;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.SubmitAllAnswer;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.answer.TransactionLookup;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.diagnosis.NoMember;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Transaction;

/** Handler of submitted transactions, one or many in a request. */
public final class SubmissionRoutes {

    private static final String ALL_NEW = "allNew";
    private static final String FORM = "{\"transaction\": \"...\"} with the canonical bytes in Base64";
    /** Allows for a slow disk. */
    private static final long SETTLING_MILLIS = 8_000;

    /**
     * Faults of a transaction that may already be in a block: its own inclusion used the nonce, or it has expired
     * since.
     */
    private static final Set<Fault> AFTER_INCLUSION = EnumSet.of(Fault.NONCE_USED, Fault.TRANSACTION_EXPIRED);

    /** How long the transactions of a request wait for room in a busy network. */
    private static final long ROOM_WAIT_NANOS = 2_000_000_000L;

    /** After these the transaction may be on disk, or in the hands of other peers. */
    private static final Set<String> INDEFINITE =
            Set.of("storage-failed", "stopped", "internal", "bad-request", "held-as-void");

    private final PeerAccess peer;
    private final Attempts attempts;
    private final @Nullable FirstSync firstSync;
    private final @Nullable Set<Address> undecided;
    private final TransactionLookup lookup;

    public SubmissionRoutes(PeerAccess peer, Attempts attempts) {
        this(peer, attempts, null);
    }

    /** Takes only the transactions that continue the nonces of their senders. One serves a whole listener. */
    public static SubmissionRoutes ofNextOnly(PeerAccess peer, Attempts attempts, FirstSync firstSync) {
        return new SubmissionRoutes(peer, attempts, firstSync);
    }

    private SubmissionRoutes(PeerAccess peer, Attempts attempts, @Nullable FirstSync firstSync) {
        this.firstSync = firstSync;
        this.attempts = attempts;
        this.peer = peer;
        this.undecided = firstSync != null ? new HashSet<>() : null;
        this.lookup = new TransactionLookup(peer, IndexAnswer.NEWEST_BLOCKS_MAX);
    }

    /** What becomes of one transaction. */
    private sealed interface Answer {
        record Taken(int status, SubmitAnswer answer) implements Answer {}

        record Refused(Problem problem) implements Answer {}
    }

    private record Submission(Hash id, Future<Answer> answer) {
        Answer answerSoFar(RoutingContext context) {
            if (!answer.isComplete()) {
                return new Answer.Refused(ApiError.UNDECIDED.problem(id.hex()));
            }
            return answer.succeeded() ? answer.result() : new Answer.Refused(ApiReply.problem(context, answer.cause()));
        }
    }

    /**
     * Responds once the transactions are on disk here and being sent (LOGGED), never before: with 202 to a single one,
     * with an array of answers to an array.
     */
    public void submit(RoutingContext context, Visibility visibility) {
        Object body = Parameters.json(context);
        if (body instanceof JsonArray items) {
            submitAll(context, items, visibility);
            return;
        }
        submit(context, List.of(body), visibility).onSuccess(answers -> {
            Answer answer = answers.get(0);
            if (answer instanceof Answer.Taken taken) {
                ApiReply.json(context, taken.status(), taken.answer());
            } else if (answer instanceof Answer.Refused refused) {
                refused.problem().answer(context);
            }
        });
    }

    private void submitAll(RoutingContext context, JsonArray items, Visibility visibility) {
        if (items.isEmpty() || items.size() > SubmitAllRequest.TRANSACTIONS_MAX) {
            throw Parameters.badBody("an array has from 1 to " + SubmitAllRequest.TRANSACTIONS_MAX + " elements: send ["
                    + FORM + ", ...]");
        }
        List<@Nullable Object> values = new ArrayList<>(items.size());
        items.forEach(values::add);
        submit(context, values, visibility)
                .onSuccess(answers -> ApiReply.json(
                        context,
                        200,
                        new SubmitAllAnswer(
                                answers.stream().map(SubmissionRoutes::result).toList())));
    }

    private static SubmitResult result(Answer answer) {
        return answer instanceof Answer.Taken taken
                ? new SubmitResult.Accepted(taken.answer(), taken.status())
                : new SubmitResult.Refused(ApiError.details(((Answer.Refused) answer).problem()));
    }

    /** The answers in the same order. Never fails. */
    private Future<List<Answer>> submit(RoutingContext context, List<@Nullable Object> items, Visibility visibility) {
        LookupTurns lookups = new LookupTurns(lookup, context.response());
        long startNanos = System.nanoTime();
        Intake intake = new Intake(
                context.vertx(),
                peer,
                undecided,
                () -> System.nanoTime() - startNanos < ROOM_WAIT_NANOS
                        && !context.response().closed());
        List<Submission> all = items.stream()
                .map(item -> submitOne(context, item, intake, lookups, visibility))
                .toList();
        if (firstSync == null) {
            intake.start();
        } else {
            firstSync.await().onSuccess(heard -> intake.start()).onFailure(intake::fail);
        }
        // Future.timeout would run on a thread of its own, because a join has no context.
        Promise<Void> ended = Promise.promise();
        long timer = context.vertx().setTimer(SETTLING_MILLIS, late -> ended.tryComplete());
        Future.join(all.stream().map(Submission::answer).toList()).onComplete(answered -> ended.tryComplete());
        return ended.future().map(done -> {
            context.vertx().cancelTimer(timer);
            List<Answer> answers =
                    all.stream().map(each -> each.answerSoFar(context)).toList();
            if (answers.stream().allMatch(answer -> answer instanceof Answer.Taken taken && taken.status() == 202)) {
                context.put(ALL_NEW, answers.size());
            }
            return answers;
        });
    }

    /** The transactions of an answered request; 0 if one was refused or known before. */
    public static int countIfAllNew(RoutingContext context) {
        return context.get(ALL_NEW, 0);
    }

    private Submission submitOne(
            RoutingContext context, @Nullable Object item, Intake intake, LookupTurns lookups, Visibility visibility) {
        try {
            SubmitRequest request = Parameters.request(item, SubmitRequest.class, FORM);
            Transaction transaction = transaction(request.transaction());
            if (!visibility.letsSubmit(transaction)) {
                throw ApiError.FOREIGN_TRANSACTION.rejection();
            }
            if (request.attempt().isEmpty()) {
                return new Submission(transaction.id(), judge(transaction, intake, lookups));
            }
            String attempt = request.attempt().get();
            Optional<Future<Optional<Problem>>> earlier = attempts.earlier(attempt, transaction.shortId());
            if (earlier.isPresent()) {
                return new Submission(
                        transaction.id(),
                        earlier.get()
                                .compose(refusal -> refusal.isPresent()
                                        ? Future.succeededFuture(new Answer.Refused(refusal.get()))
                                        : known(transaction, lookups)));
            }
            Future<Answer> answer = judge(transaction, intake, lookups)
                    .otherwise(failure -> new Answer.Refused(ApiReply.problem(context, failure)))
                    .compose(first -> bound(first, transaction, attempt));
            attempts.add(
                    attempt,
                    transaction.shortId(),
                    answer.map(first -> first instanceof Answer.Refused refused
                            ? Optional.of(refused.problem())
                            : Optional.empty()));
            return new Submission(transaction.id(), answer);
        } catch (RequestRejected rejected) {
            return new Submission(Hash.ZERO, Future.failedFuture(rejected));
        }
    }

    private Future<Answer> judge(Transaction transaction, Intake intake, LookupTurns lookups) {
        return intake.add(transaction)
                .compose(verdict -> verdict.equals(Verdict.ALREADY_KNOWN)
                        ? known(transaction, lookups)
                        : unlessInABlock(transaction, verdict, lookups).compose(last -> explained(transaction, last)));
    }

    /** Acknowledges a transaction again, unless it has become void. */
    private static Future<Answer> known(Transaction transaction, LookupTurns lookups) {
        return lookups.of(transaction.id())
                .otherwise(Optional.empty())
                .map(found -> found.filter(status -> status instanceof TransactionLookup.Status.Dropped
                                        || status instanceof TransactionLookup.Status.Pending pending
                                                && pending.delay().isVoid())
                                .isPresent()
                        ? new Answer.Refused(
                                ApiError.HELD_AS_VOID.problem(transaction.id().hex()))
                        : answer(transaction, Verdict.ALREADY_KNOWN));
    }

    /** Names the attempt in a refusal after which it can never take effect. */
    private Future<Answer> bound(Answer answer, Transaction transaction, String attempt) {
        if (answer instanceof Answer.Taken taken) {
            // Two programs with one key have signed the same bytes for two equal payments.
            boolean isTwin = undecided != null
                    && taken.answer().level() == SubmitAnswer.Level.KNOWN
                    && attempts.hasAccepted(transaction.shortId());
            return Future.succeededFuture(isTwin ? naming(attempt, ApiError.NOT_NEXT.problem()) : answer);
        }
        Problem problem = ((Answer.Refused) answer).problem();
        if (problem.status() != 422) {
            return Future.succeededFuture(INDEFINITE.contains(problem.reason()) ? answer : naming(attempt, problem));
        }
        // What was refused after it was written can return with a crash.
        return peer.ask(view -> view.dropReason(transaction.id())
                                .filter(drop -> !AFTER_INCLUSION.contains(drop.fault()))
                                .isPresent()
                        ? answer
                        : naming(attempt, problem))
                .otherwise(answer);
    }

    private static Answer naming(String attempt, Problem problem) {
        Map<String, Object> values = new LinkedHashMap<>(problem.values());
        values.put("attempt", attempt);
        return new Answer.Refused(problem.because(problem.reason(), values));
    }

    /** Rationale: a user who is told that a payment is invalid, when it was in fact made, pays a second time. */
    private static Future<Verdict> unlessInABlock(Transaction transaction, Verdict verdict, LookupTurns lookups) {
        if (verdict.refusal().filter(AFTER_INCLUSION::contains).isEmpty()) {
            return Future.succeededFuture(verdict);
        }
        return lookups.of(transaction.id())
                .map(found -> found.filter(where -> !(where instanceof TransactionLookup.Status.Dropped))
                        .<Verdict>map(where -> Verdict.ALREADY_KNOWN)
                        .orElse(verdict));
    }

    /** Names the waiting transaction, the missing nonce or the removal that a refusal is due to. */
    private Future<Answer> explained(Transaction transaction, Verdict verdict) {
        Optional<Fault> fault = verdict.refusal();
        if (fault.equals(Optional.of(Fault.CONFLICTING_TRANSACTION))) {
            return peer.ask(view -> new Answer.Refused(conflict(transaction, view)));
        }
        if (fault.equals(Optional.of(Fault.NONCE_GAP))) {
            return peer.ask(
                    view -> new Answer.Refused(ApiError.NONCE_GAP.problem(view.nextNonce(transaction.sender()))));
        }
        if (fault.equals(Optional.of(Fault.NOT_A_MEMBER))) {
            return peer.ask(view -> new Answer.Refused(new Problem(
                    422,
                    Fault.NOT_A_MEMBER.slug(),
                    "Refused",
                    NoMember.refusalOf(transaction.body().sender(), view))));
        }
        return Future.succeededFuture(answer(transaction, verdict));
    }

    private static Problem conflict(Transaction transaction, PeerView view) {
        return view.waitingOf(transaction.sender()).stream()
                .filter(rival -> rival.body().nonce() == transaction.body().nonce())
                .findFirst()
                .map(rival -> ApiError.CONFLICTING_TRANSACTION.problem(
                        rival.id().hex(),
                        rival.body().fee().units(),
                        rival.body().validUntil()))
                .orElseGet(() -> Problem.refused(Fault.CONFLICTING_TRANSACTION));
    }

    private static Transaction transaction(String base64) {
        try {
            return LedgerReader.transaction(Base64.getDecoder().decode(base64));
        } catch (MalformedException e) {
            String detail = String.valueOf(e.getMessage());
            throw new RequestRejected(new Problem(422, e.fault().slug(), "This is not a transaction", detail));
        } catch (IllegalArgumentException e) {
            throw Parameters.badBody("the transaction is not Base64: send " + FORM);
        }
    }

    private static Answer answer(Transaction transaction, Verdict verdict) {
        return verdict.fold(new Verdict.Cases<Answer>() {
            @Override
            public Answer accepted(Verdict.Accepted accepted) {
                return new Answer.Taken(202, new SubmitAnswer(transaction.id(), SubmitAnswer.Level.LOGGED));
            }

            @Override
            public Answer alreadyKnown(Verdict.AlreadyKnown known) {
                return new Answer.Taken(200, new SubmitAnswer(transaction.id(), SubmitAnswer.Level.KNOWN));
            }

            @Override
            public Answer waiting(Verdict.Waiting waiting) {
                ApiError error = waiting.obstacle() == Verdict.Waiting.Obstacle.UPDATE_NEEDED
                        ? ApiError.UPDATE_NEEDED
                        : ApiError.STORAGE_FAILED;
                return new Answer.Refused(error.problem(waiting.reason()));
            }

            @Override
            public Answer rejected(Verdict.Rejected rejected) {
                return new Answer.Refused(refused(rejected.fault()));
            }
        });
    }

    /** Too many submissions at once are no fault of the transaction. */
    private static Problem refused(Fault fault) {
        String withRemedy = fault.text() + "; " + fault.remedy();
        return switch (fault) {
            case TOO_FAST ->
                new Problem(
                        503,
                        fault.slug(),
                        "The peer is busy",
                        "the network is at its limit; send it again in a second, or with a higher fee than all others");
            case TOO_MANY_UNSETTLED -> new Problem(503, fault.slug(), "The peer is busy", withRemedy);
            case REPLACED_TOO_OFTEN,
                    DECISION_WAITS,
                    DECISION_CONTRADICTED,
                    RULES_TOO_OLD,
                    DISPUTED_TEXT,
                    WRONG_SIGNERS,
                    SIGNER_REMOVED,
                    KEY_REPLACED,
                    KEY_VALIDATES,
                    SIGNER_NEEDED,
                    ACCOUNT_KEPT,
                    TAKEOVER_UNSIGNED,
                    QUOTA_USED_UP,
                    INHERITANCE_OPEN -> new Problem(422, fault.slug(), "Refused", withRemedy);
            default -> Problem.refused(fault);
        };
    }
}
