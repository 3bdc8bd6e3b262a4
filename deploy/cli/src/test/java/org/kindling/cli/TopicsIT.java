package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.topic.FinalPost;
import org.kindling.client.KindlingClient;
import org.kindling.client.RefusedException;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.ClientThreads;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.topic.Topic;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** Topics at real peers, through the commands and both clients. */
final class TopicsIT {
    @TempDir
    private Path directory;

    @Test
    void allMembersReadTheSamePostsUnderPrivateDebtsAndPaymentsOutlastTheQuota() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private --quota 64KiB")) {
            club.me().serveWallets();
            club.play("""
                    $ wallet new ~/anna.wallet
                    admin@me$ invite create --name Anna --save ~/invitation
                    me$ wallet join ~/anna.wallet ~/invitation --wait final
                    admin@me$ network set --private-debts on --wait final
                    me$ topic post ~/anna.wallet Boats Swan
                    exit: 2
                    err: the name of a topic
                    me$ topic post ~/anna.wallet boats %s
                    exit: 2
                    err: at most 16384 bytes, not 16385
                    me$ topic post ~/club/founder.wallet boats %s --id a
                    me$ topic read boats
                    out: Swan?[2J
                    """, "x".repeat(16_385), "Swan\u001b[2J");
            KindlingClient client = KindlingClient.connect(club.me().directory());
            Wallet founder = Wallet.open(Path.of(club.founder()));
            VerifiedClient phone = VerifiedClient.connect(link(club), Wallet.open(directory.resolve("anna.wallet")));
            Topic boats = client.topic("boats", founder);
            Topic proven = phone.topic("boats");
            assertThat(phone.topic("unknown").count()).isZero();
            List<FinalPost> followed = new ArrayList<>();
            FutureTask<Long> follower =
                    new FutureTask<>(() -> proven.follow(0, post -> followed.add(post) && post.number() < 1_202));
            ClientThreads.SENDERS.execute(follower);

            List<CompletableFuture<Hash>> sent = IntStream.range(0, 1_200)
                    .mapToObj(i -> boats.postAsync("n" + i))
                    .toList();
            boats.post("a repetition", "a");
            proven.post("the same id of another member", "a");

            assertThat(sent.stream().map(CompletableFuture::join).distinct().count())
                    .isLessThan(600);
            assertThat(follower.get(2, TimeUnit.MINUTES))
                    .isEqualTo(proven.count())
                    .isEqualTo(boats.count());
            assertThat(followed).isEqualTo(read(boats, 0));
            assertThat(followed.subList(1, 1_201)).allMatch(post -> post.text().equals("n" + (post.number() - 2)));
            assertThat(read(proven, 1_192)).isEqualTo(followed.subList(1_192, 1_202));
            club.play("""
                    me$ topic read boats --last 1 --json
                    out: "number":1202
                    no out: "number":1201
                    me$ topic count boats
                    out: 1202
                    me$ topic list
                    out: boats … 1202
                    no out: _topics
                    $ network fork next --data ~/me --out ~/next
                    out: 1 topic;
                    no out: unknown value
                    """);

            // Midnight renews the quota once.
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 200; i++) {
                            client.send(
                                    founder,
                                    new PostBatch(
                                                    "filler",
                                                    List.of(new PostBatch.Entry("x".repeat(2_000), Optional.empty())))
                                            .payload());
                        }
                    })
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            refused -> assertThat(refused.fault()).isEqualTo("quota-used-up"));
            for (int i = 0; i < 20; i++) {
                client.pay(founder, client.address(Wallet.generate()), 1);
            }
            String single = club.me()
                    .run("topic post ~/club/founder.wallet filler %s --fee 49", "x".repeat(9_500))
                    .text();
            String piped = pipe(club, "Swan", "filler --lines --fee 49").text();
            assertThat(club.me().run("tx %s --json", single).json().findValuesAsText("fee"))
                    .containsOnly("10");
            assertThat(club.me().run("tx %s --json", piped).json().findValuesAsText("fee"))
                    .containsOnly("1");
        }
    }

    @Test
    void aPipeThatStopsSaysWhichPostsMayStillBecomeFinal() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile community --quota 64KiB")) {
            KindlingClient client = KindlingClient.connect(club.me().directory());

            CommandOutput late = pipe(club, "a\n".repeat(300), "late --lines --wait available:999999 --timeout 1");

            assertThat(late.exitCode()).as(late.err()).isEqualTo(3);
            Patience.until(
                    "the posts of this message are final: " + late.err(),
                    () -> late.err()
                            .contains("posts 1 to " + client.topic("late").count() + " were sent"));

            String printed = club.me().run("topic read late --last 1 --json").text() + "\n";
            CommandOutput refused =
                    pipe(club, printed + ("{\"text\":\"" + "x".repeat(16_000) + "\"}\n").repeat(9), "full");

            assertThat(refused.exitCode()).as(refused.err()).isEqualTo(4);
            assertThat(refused.err())
                    .contains("at post " + (client.topic("full").count() + 1), "are not made", "quota-used-up");
        }
    }

    @Test
    void aFollowerWaitsForALaggingPeerAndFailsAtAnotherHistory() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile community")) {
            KindlingClient client = KindlingClient.connect(club.me().directory());
            Wallet founder = Wallet.open(Path.of(club.founder()));
            post(client.topic("boats", founder), "a");
            post(client.topic("restored", founder), "b", "c");
            assertThat(club.me().run("topic read boats --after 1").ok().err()).doesNotContain("no post");
            assertThat(club.me().run("topic read boats --after 2").ok().err()).contains("no post 2 yet");
            AtomicInteger pages = new AtomicInteger();
            List<String> histories = List.of("boats", "lagging", "restored");
            try (ForwardingProxy proxy = new ForwardingProxy(
                    client.peer().url(),
                    path -> path.contains("/posts")
                            ? path.replace("boats", histories.get(Math.min(2, pages.getAndIncrement())))
                            : path)) {
                Topic boats = KindlingClient.connect(proxy.url(), "").topic("boats");
                assertThatThrownBy(() -> boats.follow(0, post -> post.number() == 1))
                        .hasMessageContaining("post 1 has changed");
                String id = client.network().id().hex();
                proxy.change("/v1/network", json -> json.replace(id, "1".repeat(id.length())));
                assertThatThrownBy(() -> boats.follow(0, post -> false))
                        .isInstanceOfSatisfying(
                                RefusedException.class,
                                refused ->
                                        assertThat(refused.reason()).isEqualTo(RefusedException.Reason.OTHER_NETWORK));
            }
        }
    }

    private static CommandOutput pipe(TestNetwork club, String input, String arguments) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            return club.me().run("topic post ~/club/founder.wallet " + arguments);
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void numbersAndIdsOutlastAnUpgradeAndEachLieLeadsToAnotherPeer() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile community --rules 3")) {
            WalletUrl honest = club.me().serveWallets();
            Wallet founder = Wallet.open(Path.of(club.founder()));
            KindlingClient client = KindlingClient.connect(club.me().directory());
            Topic old = client.topic("old", founder);
            Topic young = client.topic("young", founder);
            post(old, "a", "b", "a", "c");
            club.me().admin("network upgrade").ok();
            Patience.until(
                    "the upgrade",
                    () -> Feature.TOPICS.isIn(client.peer().network().versionOfRules()));
            post(old, "d", "b", "e");
            post(young, "a", "b", "c");
            assertThat(read(old, 0))
                    .extracting(post -> post.number() + post.text())
                    .containsExactly("1a", "2b", "3c", "4d", "6e");
            WalletLink link = link(club);
            assertThat(VerifiedClient.connect(link, founder).topic("old").follow(1, post -> post.number() < 6))
                    .isEqualTo(6);

            AtomicInteger denials = new AtomicInteger();
            // A refusal, as private debts have it for a topic without posts.
            UnaryOperator<String> denying =
                    path -> path.contains("topic=young") && denials.compareAndSet(0, 1) ? "/v1/statement/proof" : path;
            try (ForwardingProxy liar = new ForwardingProxy(honest.text(), denying)) {
                WalletLink both = new WalletLink(
                        link.fingerprint(),
                        List.of(new WalletUrl(liar.url()), honest),
                        link.slot(),
                        link.electorate(),
                        Optional.empty());
                assertTrueRead(
                        "denied",
                        denials,
                        () -> VerifiedClient.connect(both, founder).topic("young"),
                        young);
                for (String name : List.of("old", "young")) {
                    for (Map.Entry<String, Consumer<ObjectNode>> lie : lies().entrySet()) {
                        AtomicInteger told = new AtomicInteger();
                        liar.change("/v1/topics/" + name + "/posts", json -> {
                            told.incrementAndGet();
                            return changed(json, lie.getValue());
                        });

                        assertTrueRead(
                                lie.getKey(),
                                told,
                                () -> VerifiedClient.connect(both, founder).topic(name),
                                client.topic(name));
                    }
                }
            }
        }
    }

    /** A client that the liar finds too fast leaves before the lie, so it tries again. */
    private static void assertTrueRead(String lie, AtomicInteger told, Callable<Topic> proven, Topic trusted)
            throws Exception {
        Patience.until("the lie is told", () -> {
            assertThat(read(proven.call(), 1)).as(lie).isEqualTo(read(trusted, 1));
            return told.get() > 0;
        });
    }

    private static Map<String, Consumer<ObjectNode>> lies() {
        return Map.of(
                "withheld", page -> page.withArray("posts").removeAll(),
                "invented", page -> page.withObject("/posts/0").put("text", "other"),
                "reordered",
                        page -> {
                            page.withArray("posts").add(page.withArray("posts").remove(0));
                            page.withObject("/posts/0").put("number", 2);
                            page.withObject("/posts/1").put("number", 3);
                        },
                "repeated",
                        page -> page.withArray("posts")
                                .set(1, page.withObject("/posts/0").deepCopy().put("number", 3)),
                "called a repetition",
                        page -> page.withObject("/posts/0").set("repeats", page.at("/posts/0/transaction")));
    }

    private static String changed(String json, Consumer<ObjectNode> lie) {
        try {
            ObjectNode page = new ObjectMapper().readValue(json, ObjectNode.class);
            lie.accept(page);
            return page.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static WalletLink link(TestNetwork club) throws Exception {
        return WalletLink.parse(club.me().run("wallet link").ok().out());
    }

    private static void post(Topic topic, String... ids) {
        Stream.of(ids).map(id -> topic.postAsync(id, id)).toList().forEach(CompletableFuture::join);
    }

    private static List<FinalPost> read(Topic topic, long after) throws IOException {
        List<FinalPost> posts = new ArrayList<>();
        topic.read(after, posts::add);
        return posts;
    }
}
