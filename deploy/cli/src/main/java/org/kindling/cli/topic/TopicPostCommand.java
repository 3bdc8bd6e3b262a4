package org.kindling.cli.topic;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.client.KindlingClient;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
import org.kindling.client.SigningTerms;
import org.kindling.client.TransactionSigner;
import org.kindling.client.internal.ClientThreads;
import org.kindling.client.topic.internal.PostQueue;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.TextFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling topic post}. */
@Command(
        name = "post",
        description = {
            "Post a text to a topic, or each line of stdin. Posts are permanent, and all members can read them.",
            "Prints the transaction of each post once that is final, or as --wait says."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling topic post anna.wallet boats Swan --id booking-17 --data me",
            "  kindling topic post anna.wallet boats --json --data me  < posts.jsonl"
        })
final class TopicPostCommand implements Runnable {
    private static final int UNPRINTED_MAX = 16_384;
    private static final long KIB = 1_024;

    @Mixin
    private ActorOption actor;

    @Parameters(index = "1", paramLabel = "TOPIC", description = TopicCommand.TOPIC)
    private String name;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "TEXT",
            description = "At most 16 KiB. Without it, or with -, each line of stdin is " + PostLine.FORM + ".")
    private String text = "-";

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Makes the command safe to repeat: only the first post of the account with this id is read.")
    private @Nullable String id;

    @Option(names = "--lines", description = "Post each line of stdin as it is.")
    private boolean isPlain;

    @Option(
            names = "--fee",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description =
                    "Pay a unit for each started KiB instead of using the quota, up to this for each transaction.")
    private @Nullable Long fee;

    @Mixin
    private Dispatch dispatch;

    /** The posts that the peer has, or may have. */
    private long sentPosts;

    private boolean isStopped;

    /** @param post counts the posts of this run from 1 */
    private record Posted(long post, Hash transaction) {}

    @Override
    public void run() {
        TopicCommand.valid(() -> PostBatch.requireName(name));
        boolean isPiped = text.equals("-");
        if (isPiped ? id != null : isPlain) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--id needs TEXT, and --lines needs none; a JSON line has its own \"id\"");
        }
        PostBatch.Entry post = TopicCommand.valid(() -> new PostBatch.Entry(text, Optional.ofNullable(id)));
        PeerOption peer = dispatch.peer();
        if (peer.query(PeerClient::finality).state() == FinalitySummary.State.OFF) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this network has no validators, so no post would become final and be read");
        }
        dispatch.waiting().finalByDefault();
        Wallet wallet = actor.signer(peer);
        if (isPiped) {
            dispatch.continuation().writesOutside();
            postLines(peer.query(KindlingClient::connect), wallet);
        } else {
            Payload batch = dispatch.continuation().plan(Payload.class, new PostBatch(name, List.of(post))::payload);
            Sender sender = dispatch.price().sender(actor.wallet().file(), wallet, fee(wallet, batch), peer);
            Hash sent = sender.send(batch).id();
            dispatch.finish(sent, new Posted(1, sent));
        }
    }

    /** What the size needs, up to {@code --fee}. A part of that would spare no quota, so it is not paid. */
    private @Nullable Long fee(Wallet wallet, Payload batch) {
        if (fee == null) {
            return null;
        }
        long most = fee;
        SigningTerms terms = dispatch.price().terms(most);
        return dispatch.peer().query(client -> {
            TransactionSigner next = terms.next(client, client.network(), wallet);
            long kibs = (terms.sign(next, batch).sizeBytes() + KIB - 1) / KIB;
            return Math.min(most, Math.max(next.lowestFee(batch), kibs <= most ? kibs : 0));
        });
    }

    /** An endless input has no journal; ids make it safe to repeat. */
    private void postLines(KindlingClient client, Wallet wallet) {
        PostQueue queue = new PostQueue(
                name,
                batch -> send(client, wallet, batch),
                sent -> dispatch.waiting().until(sent, dispatch.peer(), dispatch.printer()));
        BlockingQueue<Optional<CompletableFuture<Hash>>> results = new ArrayBlockingQueue<>(UNPRINTED_MAX);
        // On a thread of its own, so that results and failures show while the input is silent.
        ClientThreads.SENDERS.execute(new FutureTask<>(() -> readLines(queue, results)));
        long done = 0;
        try {
            for (Optional<CompletableFuture<Hash>> next = results.take(); next.isPresent(); next = results.take()) {
                Posted posted = new Posted(done + 1, PostQueue.await(next.get()));
                if (dispatch.printer().isJson()) {
                    dispatch.printer().jsonLine(posted);
                } else {
                    dispatch.printer().line(posted.transaction().hex());
                }
                done++;
            }
        } catch (IOException e) {
            throw after(done, dispatch.peer().failure(e));
        } catch (CommandFailed e) {
            throw after(done, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw after(done, new CommandFailed(ExitCode.FAILED, "interrupted", e));
        }
    }

    /** Ends the sending, so that what it says stays true. */
    private synchronized CommandFailed after(long done, CommandFailed failure) {
        isStopped = true;
        String stop =
                "stopped at post " + (done + 1) + " of the input; " + (done == 0 ? "" : "those before it are made; ");
        if (sentPosts == done) {
            dispatch.printer().message(stop + "it and the later ones are not made");
            return failure;
        }
        String open = "posts " + (done + 1) + " to " + sentPosts + " were sent and may still become final";
        dispatch.printer().message(stop + open + ", so repeat them only if they have ids; no later one was sent");
        return failure.exitCode() == ExitCode.NOT_READY
                ? failure
                : new CommandFailed(ExitCode.NOT_READY, String.valueOf(failure.getMessage()), failure);
    }

    private boolean readLines(PostQueue queue, BlockingQueue<Optional<CompletableFuture<Hash>>> results)
            throws InterruptedException {
        try {
            for (Optional<byte[]> line = TextFile.nextLineBytes(System.in);
                    line.isPresent();
                    line = TextFile.nextLineBytes(System.in)) {
                results.put(Optional.of(queue.add(PostLine.parse(line.get(), isPlain))));
            }
            results.put(Optional.empty());
            return true;
        } catch (IOException | RuntimeException e) {
            CommandFailed failure = new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
            results.put(Optional.of(CompletableFuture.failedFuture(failure)));
            return false;
        }
    }

    private Hash send(KindlingClient client, Wallet wallet, Payload batch) throws IOException {
        int posts = PostBatch.in(batch).orElseThrow().posts().size();
        PeerOption.Query<Hash> sending = any -> {
            KindlingClient paying = client.withTerms(dispatch.price().terms(fee(wallet, batch)));
            countSent(posts);
            try {
                return paying.send(wallet, batch).id();
            } catch (IOException e) {
                countSent(e instanceof OutcomeUnknownException ? 0 : -posts);
                throw e;
            }
        };
        return dispatch.sender(actor.wallet().file(), wallet)
                .exclusively(() -> dispatch.peer().query(sending));
    }

    private synchronized void countSent(int posts) throws IOException {
        if (isStopped) {
            throw new IOException("an earlier post has failed");
        }
        sentPosts += posts;
    }
}
