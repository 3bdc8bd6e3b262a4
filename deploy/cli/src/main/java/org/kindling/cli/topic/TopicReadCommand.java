package org.kindling.cli.topic;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.api.topic.FinalPost;
import org.kindling.cli.lifecycle.ReaderWatch;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.topic.Topic;
import org.kindling.protocol.Printable;
import org.kindling.protocol.internal.PostBatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling topic read}. */
@Command(
        name = "read",
        description = {
            "Print the final posts of a topic, each once and in order.",
            "Each line begins with the number of its post; --after continues there, at any peer."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling topic read boats --last 10 --data me",
            "  kindling topic read boats --after 120 --follow --json --data me"
        })
final class TopicReadCommand implements Runnable {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(3);

    @Parameters(paramLabel = "TOPIC", description = TopicCommand.TOPIC)
    private String name;

    @Option(
            names = "--after",
            paramLabel = "CURSOR",
            converter = Count.FromZero.class,
            description = "Begin after the post with this number (default: 0).")
    private long after;

    @Option(
            names = "--last",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "Of the posts so far, print only the last N.")
    private @Nullable Long last;

    @Option(names = "--follow", description = "Go on with new posts until Ctrl-C, and wait while the peer restarts.")
    private boolean follows;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    @Override
    @SuppressWarnings("try") // the watch acts by itself
    public void run() {
        TopicCommand.valid(() -> PostBatch.requireName(name));
        try (ReaderWatch watch = ReaderWatch.exiting(ExitCode.OK)) {
            peer.query(this::read);
        }
    }

    private long read(PeerClient api) throws IOException {
        KindlingClient client = KindlingClient.connect(api).withRetryTimeout(RETRY_TIMEOUT);
        LedgerWords words = LedgerWords.of(api, client.network());
        Topic topic = client.topic(name);
        try {
            if (after > 0 && topic.count() < after) {
                printer.message("warning: this peer has no post " + after
                        + " yet; it lags, or the number is from before a fork or a restore: then read from 0");
            }
        } catch (IOException e) {
            // The reading reports it, or waits for the peer.
        }
        long start = last == null ? after : Math.max(after, topic.count() - last);
        return follows
                ? topic.follow(
                        start,
                        post -> print(post, words),
                        outage -> printer.message(
                                peer.failure(outage).getMessage() + "; waiting for it, nothing is lost"))
                : topic.read(start, post -> print(post, words));
    }

    private boolean print(FinalPost post, LedgerWords words) {
        if (printer.isJson()) {
            printer.jsonLine(post);
        } else {
            printer.line(post.number() + "  " + post.time().truncatedTo(ChronoUnit.SECONDS) + "  "
                    + words.label(post.sender()) + "  "
                    + Printable.line(post.text().replace("\n", "\\n")));
        }
        return !printer.isClosed();
    }
}
