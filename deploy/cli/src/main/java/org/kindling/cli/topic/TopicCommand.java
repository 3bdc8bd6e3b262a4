package org.kindling.cli.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.topic.TopicAnswer;
import org.kindling.api.topic.TopicsAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.internal.PostBatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling topic}, with the subcommands that only count. */
@Command(
        name = "topic",
        description = "Post to topics and read them: signed logs in one final order, for your own programs.",
        mixinStandardHelpOptions = true,
        subcommands = {TopicPostCommand.class, TopicReadCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling topic post anna.wallet boats Swan --data me",
            "  kindling topic read boats --follow --data me"
        })
public final class TopicCommand {
    static final String TOPIC = "Name of the topic: up to 64 of a-z, 0-9, '.', '_' and '-'.";

    @Command(
            name = "count",
            description = "Print the number of the last final post of a topic.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling topic count boats --data me")
    void count(
            @Parameters(paramLabel = "TOPIC", description = TOPIC) String name,
            @Mixin PeerOption peer,
            @Mixin Printer printer) {
        Answer<TopicAnswer> topic = peer.answer(PeerRoutes.TOPIC.at(valid(() -> PostBatch.requireName(name))));
        printer.result(topic, Long.toString(topic.value().count()));
    }

    @Command(
            name = "list",
            description = "List the topics with their numbers of final posts.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling topic list --data me")
    void list(@Mixin PeerOption peer, @Mixin Printer printer) {
        TopicsAnswer page = peer.read(PeerRoutes.TOPICS);
        List<TopicAnswer> all = new ArrayList<>(page.topics());
        while (page.next().isPresent()) {
            page = peer.answer(PeerRoutes.TOPICS.at().with("after", page.next().get()))
                    .value();
            all.addAll(page.topics());
        }
        if (printer.isJson()) {
            printer.json(new TopicsAnswer(all, Optional.empty()));
        } else if (all.isEmpty()) {
            printer.message("no topic has a final post; begin one with: kindling topic post WALLET TOPIC TEXT");
        } else {
            printer.table(
                    List.of("TOPIC", "POSTS"),
                    all.stream()
                            .map(topic -> List.of(topic.name(), Long.toString(topic.count())))
                            .toList());
        }
    }

    /** Turns the refusal of an argument into an error of usage. */
    static <T> T valid(Supplier<T> checked) {
        try {
            return checked.get();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
