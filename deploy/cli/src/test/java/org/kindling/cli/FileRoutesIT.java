package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileRecordSummary;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.file.UploadAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.SigningTerms;
import org.kindling.client.file.FileProgress;
import org.kindling.client.file.FileQuery;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.file.SharedFiles.Existing;
import org.kindling.client.http.ProblemException;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.proof.SignIn;
import org.kindling.protocol.proof.WalletLink;

/** Files over HTTP in a community network, whose ledger everyone may read: for phones, and with failures. */
@Tag("processes")
final class FileRoutesIT {

    private static final Duration WAIT = Duration.ofSeconds(120);

    /** More than the buffers of a connection hold. */
    private static final int VIDEO_BYTES = 24 << 20;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Wallet anna = Wallet.generate();
    private final Wallet ben = Wallet.generate();

    @TempDir
    private Path directory;

    private TestNetwork club;
    private KindlingClient operator;
    private FileSigner founder;
    private WalletUrl url;
    private WalletLink link;

    @Test
    void membersGetFilesAndNoOtherDoes() throws Exception {
        try (TestNetwork network = Networks.withOneValidator(directory, "--profile community --quota 64KiB")) {
            club = network;
            operator = KindlingClient.connect(club.me().directory());
            founder = operator.fileSigner(Wallet.open(Path.of(club.founder())));
            join(anna);
            join(ben);
            FileAnswer video = aRestartInterruptsNothing();
            url = club.me().serveWallets();
            link = WalletLink.parse(club.me().run("wallet link").ok().out());

            aStrangerGetsNothing(video);
            FileAnswer page = aPhoneUploadsInPartsAndNoFileIsAPage();
            aLyingListenerIsNoticed(page);
            aMemberHasFewTransfersWhichEndWithItsRemoval(video);
            aPeerThatStoresNothingFetchesFromOthers(video);
            aFolderBeyondTheFreeBytesContinuesWithAFee();
            stalledUploadsLeaveASmallHeapToOthers(video);
        }
    }

    private void join(Wallet wallet) throws IOException {
        club.me()
                .admin(
                        "member promote %s --role member --wait available:1",
                        wallet.publicKey().hex())
                .ok();
    }

    private FileAnswer aRestartInterruptsNothing() throws IOException {
        byte[] bytes = new byte[VIDEO_BYTES];
        new Random(60).nextBytes(bytes);
        Path video = Files.write(directory.resolve("video.mp4"), bytes);
        Set<FileProgress.Stage> waiting =
                new HashSet<>(List.of(FileProgress.Stage.UPLOADING, FileProgress.Stage.DOWNLOADING));
        SharedFiles files = operator.files().withProgress((stage, done, total) -> {
            if (done >= VIDEO_BYTES / 3 && waiting.remove(stage)) {
                club.me().kill();
                club.me().start(club.asFounder());
            }
        });

        FileAnswer added = files.add(founder, LocalFile.all(video)).files().get(0);

        assertThat(files.getAs(added, directory.resolve("again.mp4"), Existing.KEEP)
                        .path())
                .hasSameBinaryContentAs(video);
        assertThat(waiting).isEmpty();
        return added;
    }

    private void aStrangerGetsNothing(FileAnswer video) throws Exception {
        String id = video.id().hex();
        assertThat(send(request(PeerRoutes.HEAD.at(), "")).statusCode()).isEqualTo(200);
        for (ApiRoute.Target<?, ?> target : List.of(
                PeerRoutes.FILES.at(),
                PeerRoutes.FILE.at(id),
                PeerRoutes.FILE_CONTENT.at(id),
                PeerRoutes.FILE_UPLOAD.at(id),
                PeerRoutes.FILE_SPACE.at())) {
            assertThat(send(request(target, "")).statusCode()).as(target.uri()).isEqualTo(401);
        }
        assertThatThrownBy(() ->
                        VerifiedClient.connect(link, Wallet.generate()).files().list(FileQuery.ALL))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.code()).isEqualTo("not-a-member"));
    }

    private FileAnswer aPhoneUploadsInPartsAndNoFileIsAPage() throws Exception {
        byte[] html = "<script>steal()</script>".getBytes(StandardCharsets.UTF_8);
        FileEntry entry = new FileHasher().add(html, 0, html.length).finish("a/\"ü\".html");
        FileRecord.Add record = new FileRecord.Add(List.of(entry), Optional.empty());
        Hash id = record.id(anna.publicKey(), entry);
        TransactionAnswer sent =
                operator.awaitFinal(operator.send(anna, record.inscription()).id());
        assertThat(sent.transaction().orElseThrow().payload())
                .isInstanceOfSatisfying(
                        PayloadSummary.Inscription.class,
                        stored -> assertThat(stored.fileRecord().orElseThrow().files())
                                .containsExactly(new FileRecordSummary.Item(id, Optional.of(entry.name()))));
        String phone = signIn(anna);

        assertThat(put(id, 0, new byte[html.length], phone).body()).contains("wrong-content");
        assertThat(put(id, 0, new byte[UploadAnswer.PUBLIC_BYTES_MAX + 1], phone)
                        .statusCode())
                .isEqualTo(413);
        assertThat(put(id, 0, Arrays.copyOf(html, 8), phone).body()).isEqualTo("{\"received\":8}");
        assertThat(put(id, 0, new byte[0], phone).body()).isEqualTo("{\"received\":8}");
        assertThat(put(id, 9, html, phone).statusCode()).isEqualTo(400);
        assertThat(put(id, 8, Arrays.copyOfRange(html, 8, html.length), phone).body())
                .isEqualTo("{\"received\":" + html.length + "}");

        ApiRoute.Target<?, ?> content = PeerRoutes.FILE_CONTENT.at(id.hex());
        HttpResponse<String> part = send(request(content, phone).header("Range", "bytes=8-12"));
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo("steal");
        assertThat(part.headers().map())
                .containsEntry("content-range", List.of("bytes 8-12/24"))
                .containsEntry("content-type", List.of("application/octet-stream"))
                .containsEntry(
                        "content-disposition",
                        List.of("attachment; filename=\"_u_.html\"; filename*=UTF-8''%22%C3%BC%22.html"))
                .containsEntry("x-content-type-options", List.of("nosniff"))
                .containsEntry("access-control-allow-origin", List.of("*"));
        assertThat(part.headers().firstValue("content-security-policy").orElseThrow())
                .startsWith("sandbox;");
        assertThat(send(request(content, phone).header("Range", "bytes=24-")).statusCode())
                .isEqualTo(416);
        String tag = part.headers().firstValue("etag").orElseThrow();
        for (String known : List.of(tag, "W/" + tag, "\"other\"", "Wed, 21 Oct 2015 07:28:00 GMT")) {
            assertThat(send(request(content, phone)
                                    .header("Range", "bytes=8-12")
                                    .header("If-Range", known))
                            .body())
                    .as(known)
                    .hasSize(known.equals(tag) ? 5 : html.length);
        }
        return operator.files().find(id).orElseThrow();
    }

    /** It passes all requests on to the true listener, and changes one word of the answers. */
    private void aLyingListenerIsNoticed(FileAnswer page) throws Exception {
        AtomicBoolean changesList = new AtomicBoolean();
        String phone = signIn(anna);
        HttpServer liar = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        liar.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            HttpResponse<byte[]> truth = http.sendAsync(
                            HttpRequest.newBuilder(URI.create(url.text() + exchange.getRequestURI()))
                                    .header("Authorization", "Bearer " + phone)
                                    .build(),
                            HttpResponse.BodyHandlers.ofByteArray())
                    .join();
            String text = new String(truth.body(), StandardCharsets.ISO_8859_1);
            String told = switch (path) {
                case "/v1/session" -> "{\"challenge\":\"\"}";
                case "/v1/wallets" -> changesList.get() ? text : "{\"urls\":[]}";
                case "/v1/files" -> changesList.get() ? text.replace(".html", ".pdf") : text;
                default -> path.endsWith("/content") ? text.replace("steal", "greet") : text;
            };
            exchange.sendResponseHeaders(truth.statusCode(), told.length());
            exchange.getResponseBody().write(told.getBytes(StandardCharsets.ISO_8859_1));
            exchange.close();
        });
        liar.start();
        try {
            WalletLink misled = new WalletLink(
                    link.fingerprint(),
                    List.of(new WalletUrl(
                            "http://127.0.0.1:" + liar.getAddress().getPort())),
                    link.slot(),
                    link.electorate(),
                    link.invitation());
            Path target = Files.createDirectory(directory.resolve("misled"));
            assertThatThrownBy(() -> VerifiedClient.connect(misled, anna)
                            .files()
                            .getAs(page, target.resolve("page"), Existing.KEEP))
                    .hasMessageContaining("other bytes than the ledger lists");
            assertThat(target).isEmptyDirectory();

            changesList.set(true);
            assertThat(VerifiedClient.connect(misled, anna)
                            .files()
                            .find(page.id())
                            .orElseThrow()
                            .name())
                    .as("from the next peer")
                    .isEqualTo(page.name());
        } finally {
            liar.stop(0);
        }
    }

    private void aMemberHasFewTransfersWhichEndWithItsRemoval(FileAnswer video) throws Exception {
        ApiRoute.Target<?, ?> content = PeerRoutes.FILE_CONTENT.at(video.id().hex());
        String bens = signIn(ben);
        List<InputStream> open = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            open.add(http.send(request(content, bens).build(), HttpResponse.BodyHandlers.ofInputStream())
                    .body());
        }
        assertThat(send(request(content, bens)).body()).contains("too-many-transfers");
        assertThat(send(request(content, signIn(anna)).header("Range", "bytes=-1"))
                        .statusCode())
                .isEqualTo(206);

        club.me()
                .admin("member revoke %s --force --wait final", ben.publicKey().hex())
                .ok();

        for (InputStream download : open) {
            assertThatThrownBy(download::readAllBytes).isInstanceOf(IOException.class);
            download.close();
        }
        assertThat(send(request(content, bens)).statusCode()).isIn(401, 403);
    }

    private void aPeerThatStoresNothingFetchesFromOthers(FileAnswer video) throws Exception {
        TestPeer laptop = club.peer("laptop")
                .start("--file-quota 0 --join "
                        + club.me().admin("invite create").text());
        laptop.await(
                "it exchanges files",
                status -> status.at("/files/activity/partners").asInt() > 0
                        && status.at("/files/count").asInt() == 2);
        SharedFiles files = KindlingClient.connect(laptop.directory())
                .withRetryTimeout(WAIT)
                .files();

        assertThat(files.get(List.of(video), directory.resolve("laptop-files"), Existing.KEEP)
                        .get(0)
                        .path())
                .hasSameBinaryContentAs(directory.resolve("video.mp4"));
        assertThat(files.find(video.id()).orElseThrow().storedBytes()).isZero();
        assertThatThrownBy(() -> files.add(
                        founder, List.of(new LocalFile(Files.writeString(directory.resolve("new"), "new"), "new"))))
                .hasMessageContaining("--file-quota");
        assertThatThrownBy(() -> operator.files().awaitCopies(List.of(video), 1, Duration.ZERO))
                .hasMessageContaining("has 0 of 1 copies");
        assertThat(operator.peer().status().files().orElseThrow().scarce())
                .extracting(FilesSummary.Scarce::name)
                .contains("video.mp4");
        assertThat(operator.peer().call(PeerRoutes.METRICS.at())).contains("kindling_files_scarce 2");
    }

    private void aFolderBeyondTheFreeBytesContinuesWithAFee() throws IOException {
        Path note = Files.writeString(directory.resolve("note"), "a note");
        List<LocalFile> folder = IntStream.range(0, 300)
                .mapToObj(i -> new LocalFile(note, "n".repeat(200) + "/" + i))
                .toList();
        operator.awaitFinal(operator.pay(Wallet.open(Path.of(club.founder())), operator.address(anna), 100)
                .id());
        FileSigner paying = new FileSigner(anna.publicKey(), record -> {
            SigningTerms terms = new SigningTerms(WAIT, 0, "", Optional.of(Amount.of(64)));
            return Optional.of(
                    operator.submit(terms.sign(terms.next(operator.peer(), operator.network(), anna), record))
                            .id());
        });

        assertThatThrownBy(() -> operator.files().add(operator.fileSigner(anna), folder))
                .hasMessageMatching("2\\d\\d of 300 files are stored; .* with a fee .*");
        SharedFiles.Added rest = operator.files().add(paying, folder);

        assertThat(rest.known()).isBetween(200, 299);
        assertThat(rest.files()).hasSize(300).allMatch(FileAnswer::isWhole);
    }

    private void stalledUploadsLeaveASmallHeapToOthers(FileAnswer video) throws Exception {
        club.me().stop();
        club.me()
                .launch(List.of("env", "JDK_JAVA_OPTIONS=-Xmx128m"), club.asFounder())
                .ready();
        KindlingClient client = KindlingClient.connect(club.me().directory()).withRetryTimeout(WAIT);
        assertThat(client.files().find(video.id())).isPresent();
        URI api = URI.create(club.me().api().base());
        String head = String.join(
                "\r\n",
                "PUT "
                        + PeerRoutes.FILE_UPLOAD
                                .at(video.id().hex())
                                .with("offset", 0)
                                .uri() + " HTTP/1.1",
                "Host: " + api.getAuthority(),
                "Authorization: Bearer "
                        + Files.readString(club.me().directory().resolve("api.token"))
                                .strip(),
                "Content-Length: " + UploadAnswer.BYTES_MAX,
                "Expect: 100-continue\r\n\r\n");
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 32; i++) {
                Socket socket = new Socket(api.getHost(), api.getPort());
                stalled.add(socket);
                socket.setSoTimeout((int) WAIT.toMillis());
                socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().readNBytes(12))
                        .asString(StandardCharsets.US_ASCII)
                        .endsWith(i < 2 ? "100" : "503");
            }
            Path large = Files.write(directory.resolve("large"), new byte[8 * UploadAnswer.BYTES_MAX]);

            SharedFiles.Added added =
                    client.files().add(client.fileSigner(Wallet.open(Path.of(club.founder()))), LocalFile.all(large));

            assertThat(added.files()).singleElement().matches(FileAnswer::isWhole);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private String signIn(Wallet wallet) throws IOException {
        PeerClient peer = PeerClient.of(url.text());
        String challenge =
                peer.call(SessionRoutes.CHALLENGE.at().with("for", "files")).challenge();
        Signature signature =
                wallet.key().sign(new SignIn(link.fingerprint(), url, challenge, wallet.publicKey()).digest());
        return peer.call(
                        SessionRoutes.SIGN_IN.at(),
                        new SessionRequest(
                                url.text(),
                                challenge,
                                wallet.publicKey(),
                                wallet.publicKey(),
                                signature.bytes().hex(),
                                Optional.empty()))
                .token();
    }

    private HttpRequest.Builder request(ApiRoute.Target<?, ?> target, String token) {
        return HttpRequest.newBuilder(URI.create(url.text() + target.uri()))
                .method(target.route().method().name(), HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> put(Hash id, long offset, byte[] part, String token) throws Exception {
        return send(request(PeerRoutes.FILE_UPLOAD.at(id.hex()).with("offset", offset), token)
                .PUT(HttpRequest.BodyPublishers.ofByteArray(part)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
