package org.kindling.peer.shell.portmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/** The parsers of this package. No test opens a socket. */
final class RouterAnswersTest {
    private static final InetAddress ROUTER = InetAddress.getLoopbackAddress();
    private static final URI LOCATION = URI.create("http://127.0.0.1:5000/a/root.xml");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String NONCE = "0102030405060708090a0b0c";
    private static final byte[] PCP_REQUEST = new PcpClient(
                    new Gateway(ROUTER, ROUTER, 1, List.of()), 7000, Bytes.fromHex(NONCE), Timing.standard())
            .mapRequest(HOUR, 7001);
    private static final byte[] PMP_REQUEST = NatPmpClient.mapRequest(7000, 7001, HOUR);
    private static final String PCP_ANSWER = "02810000 00000078 00000009" + "00".repeat(12) + NONCE
            + "06000000 1b581b5a 00000000000000000000ffff3c000102";
    private static final String PMP_ANSWER = "00820000 00000009 1b581b5a 00000078";
    private static final String DESCRIPTION = "<?xml version=\"1.0\"?><root>" + StubRouter.service("ctl") + "</root>";
    private static final String CHUNKED =
            "HTTP/1.1 500 Error|Transfer-Encoding: chunked||e|<a><errorCode>|13|718</errorCode></a>|0||"
                    .replace("|", "\r\n");
    private static final String WITHOUT_CR = CHUNKED.replace("Error\r", "Error").replace("chunked\r\n\r", "chunked\n");
    private static final String WINDOWS = """
            Aktive Routen:
                 Netzwerkziel    Netzwerkmaske          Gateway    Schnittstelle Metrik
                      0.0.0.0          0.0.0.0         10.0.0.1        10.0.0.23     55
                      0.0.0.0          0.0.0.0      192.168.1.1     192.168.1.11     25
                    127.0.0.0        255.0.0.0   Auf Verbindung        127.0.0.1    331
            """;

    @Test
    void requestsHaveTheLayoutOfTheRfcs() {
        assertThat(PCP_REQUEST)
                .isEqualTo(hex("02010000 00000e10 00000000000000000000ffff7f000001" + NONCE
                        + "06000000 1b581b59 00000000000000000000ffff00000000"));
        assertThat(PMP_REQUEST).isEqualTo(hex("00020000 1b581b59 00000e10"));
    }

    @Test
    void grantsAreRead() throws IOException {
        MappingGrant grant = new MappingGrant(new Endpoint("60.0.1.2", 7002), Duration.ofMinutes(2));

        assertThat(pcp(hex(PCP_ANSWER))).contains(grant);
        assertThat(natPmp(hex(PMP_ANSWER))).contains(grant);
    }

    @Test
    void answersForAnotherMappingAreIgnored() throws IOException {
        assertThat(pcp(hex(PCP_ANSWER.replace(NONCE, "ff".repeat(12))))).isEmpty();
        assertThat(pcp(hex(PCP_ANSWER.replace("1b58", "1b57")))).isEmpty();
        assertThat(natPmp(hex(PMP_ANSWER.replace("1b58", "1b57")))).isEmpty();
    }

    @Test
    void aGrantWithoutAnAddressIsARefusal() {
        assertThatThrownBy(() -> pcp(hex(PCP_ANSWER.replace("3c000102", "00000000"))))
                .isInstanceOf(MappingRefusal.class)
                .hasMessageContaining("behind another router");
    }

    @Test
    void anEpochThatFallsBehindOrJumpsShowsALoss() {
        Epoch earlier = new Epoch(100, 0);
        long later = TimeUnit.SECONDS.toNanos(15);

        assertThat(new Epoch(114, later).continues(earlier)).isTrue();
        assertThat(new Epoch(3, later).continues(earlier)).isFalse();
        assertThat(new Epoch(105, later).continues(earlier)).isFalse();
        assertThat(new Epoch(4_000, later).continues(earlier)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.2:5000/x",
                "//127.0.0.2/x",
                "http://127.0.0.1@127.0.0.2/x",
                "http://127.0.0.1.example/x",
                "http://localhost/x",
                "https://127.0.0.1/x",
                "http://127.0.0.1:70000/x",
                "http://127.0.0.1/x y",
                "file:///x"
            })
    void urlsThatDoNotLeadToTheRouterAreIgnored(String url) throws IOException {
        assertThat(Ssdp.location(ROUTER, ("HTTP/1.1 200 OK\r\nLOCATION: " + url).getBytes(UTF_8)))
                .isEmpty();
        assertThat(Ssdp.services(ROUTER, LOCATION, StubRouter.service(url))).isEmpty();
    }

    @Test
    void controlUrlsAreResolvedOnTheRouter() throws IOException {
        String based =
                "\uFEFF<root><URLBase>http://127.0.0.1:49000</URLBase>" + StubRouter.service("ctl") + "</root>\0";

        assertThat(control(DESCRIPTION)).hasToString("http://127.0.0.1:5000/a/ctl");
        assertThat(control(based)).hasToString("http://127.0.0.1:49000/ctl");
        assertThat(control(based.replace("127.0.0.1", "127.0.0.2"))).hasToString("http://127.0.0.1:5000/a/ctl");
    }

    @Test
    void entitiesOfADtdAreNotExpandedAndDeepNestingIsRefused() throws IOException {
        assertThat(Xml.records("<!DOCTYPE a [<!ENTITY e \"x\">]><a><b>&e;</b></a>"))
                .containsExactly(Map.of("b", "&e;"));
        assertThatThrownBy(() -> Xml.records("<a>".repeat(99) + "</a>".repeat(99)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void referencesSectionsCommentsAndAttributesAreRead() throws IOException {
        assertThat(Xml.records("<s:a x='1'><!-- <f>1</f> --><b>&lt;&#65;&#x42;$ & &amp;amp;</b><c />"
                        + "<u:d><![CDATA[<&lt;]]></u:d ></x><e>60.0.1"))
                .containsExactly(Map.of("b", "<AB$ & &amp;", "c", "", "d", "<&lt;"));
    }

    @Test
    void anUnescapedNameDoesNotHideTheOtherFields() {
        Random random = new Random(1);
        List<String> parts = List.of("&", "<", ">", "/", " ", "x", ";", "#", "!", "?", "\1", "<x>", "</x>", "&#9");
        for (int round = 0; round < 1_000; round++) {
            checkName(random.ints(random.nextInt(12), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining()));
        }
    }

    /** Holds for each name that neither nests deeply nor has the tags around it, a comment or a section. */
    static void checkName(String name) {
        if (name.length() < 60 && Stream.of("<!--", "<![", "root", "name").noneMatch(name::contains)) {
            assertThatCode(() -> assertThat(Xml.records("<root><a>1</a><name>" + name + "</name><b>2</b></root>"))
                            .last(InstanceOfAssertFactories.MAP)
                            .containsEntry("a", "1")
                            .containsEntry("b", "2"))
                    .as(name)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aChunkedFaultIsReadAlsoIfItsHeaderLinesLackTheCarriageReturn() throws IOException {
        for (String answer : List.of(CHUNKED, WITHOUT_CR)) {
            assertThat(SoapAnswer.of(http(answer.getBytes(UTF_8))).error()).isEqualTo(718);
        }
    }

    @Test
    void anEndlessAnswerIsRefused() {
        for (String start : List.of("", "HTTP/1.1 200 OK\r\n\r\n")) {
            InputStream first = new ByteArrayInputStream(start.getBytes(UTF_8));
            assertThatThrownBy(
                            () -> RouterHttp.read(buffer -> first.available() > 0 ? first.read(buffer) : buffer.length))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void textOfTheRouterIsMadePrintable() {
        assertThat(new MappingRefusal("a\u001b[2J\n" + "b".repeat(999)).getMessage())
                .startsWith("a?[2J?b")
                .hasSize(200);
    }

    @Test
    void theDefaultGatewayIsFoundOnEachSystem() {
        String gateway = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? "0101A8C0" : "C0A80101";
        String zeros = "0".repeat(32);

        assertThat(route("Iface\tDestination\tGateway\nwlan0\t00000000\t0100000A\t0003\t0\t0\t600\t00000000\t0\t0\t0\n"
                        + "tun0\t00000000\t0108080A\t0003\t0\t0\t0\t00000080\t0\t0\t0\n"
                        + "eth0\t00000000\t" + gateway + "\t0003\t0\t0\t100\t00000000\t0\t0\t0   \n"))
                .isEqualTo("192.168.1.1 ");
        assertThat(route("%1$s 00 %1$s 00 %1$s ffffffff 00000001 00000000 00200200       lo\n".formatted(zeros)
                        + "%1$s 00 %1$s 00 fe80%2$s1 00000400 00000001 00000000 00000003     eth0\n"
                                .formatted(zeros, "0".repeat(27))))
                .isEqualTo("fe80::1 eth0");
        assertThat(route("   route to: default\n    gateway: 192.168.1.1\n  interface: en0\n"))
                .isEqualTo("192.168.1.1 ");
        assertThat(route("    gateway: fe80::1%en0\n")).isEqualTo("fe80::1 en0");
        assertThat(route(WINDOWS)).isEqualTo("192.168.1.1 ");
        assertThat(route("  1    331 ::1/128    On-link\r\n 12    281 ::/0      fe80::1\r\n"))
                .isEqualTo("fe80::1 12");
    }

    @Test
    void aDefaultRouteIntoATunnelHasNoGateway() {
        assertThat(route(WINDOWS + "0.0.0.0   0.0.0.0   Auf Verbindung   10.8.0.2   5\n"))
                .isEqualTo("none");
        assertThat(route("route: writing to routing socket: not in table\n")).isEqualTo("none");
    }

    @Test
    void changedAnswersAreRefusedOrStayWithinTheRules() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            checkDatagram(changed(hex(PCP_ANSWER), random));
            checkDatagram(changed(hex(PMP_ANSWER), random));
            checkDatagram(changed(("HTTP/1.1 200 OK\r\nLOCATION: " + LOCATION).getBytes(UTF_8), random));
            checkHttp(changed(CHUNKED.getBytes(UTF_8), random));
            checkHttp(changed(WITHOUT_CR.getBytes(UTF_8), random));
            checkDescription(changed(DESCRIPTION.getBytes(UTF_8), random));
            checkRoutes(changed(WINDOWS.getBytes(UTF_8), random));
        }
    }

    static void checkDatagram(byte[] datagram) {
        refusedOr(() -> pcp(datagram)
                .ifPresent(
                        grant -> assertThat(HexFormat.of().formatHex(datagram)).contains(NONCE)));
        refusedOr(() ->
                natPmp(datagram).ifPresent(grant -> assertThat(grant.lifetime()).isPositive()));
        Ssdp.location(ROUTER, datagram).ifPresent(RouterAnswersTest::assertOnRouter);
    }

    static void checkHttp(byte[] response) {
        refusedOr(() -> assertThat(SoapAnswer.of(http(response)).error()).isNotNegative());
    }

    static void checkDescription(byte[] description) {
        refusedOr(() -> Ssdp.services(ROUTER, LOCATION, new String(description, UTF_8))
                .forEach(service -> assertOnRouter(service.control())));
    }

    static void checkRoutes(byte[] table) {
        DefaultRoute.preferred(new String(table, ISO_8859_1))
                .ifPresent(route -> assertThat(route.metric()).isNotNegative());
    }

    private interface Reading {
        void run() throws IOException;
    }

    private static void refusedOr(Reading reading) {
        try {
            reading.run();
        } catch (IOException refused) {
            assertThat(Printable.isPrintable(refused.getMessage()))
                    .as(refused.getMessage())
                    .isTrue();
        }
    }

    private static void assertOnRouter(URI url) {
        assertThat(url.toString()).matches("(?i)http://127\\.0\\.0\\.1(:\\d*)?/[!-~]*");
    }

    private static byte[] changed(byte[] valid, Random random) {
        byte[] bytes = Arrays.copyOf(valid, random.nextInt(4) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        return bytes;
    }

    private static Optional<MappingGrant> pcp(byte[] datagram) throws IOException {
        Optional<ByteBuffer> answer = PcpClient.answer(PCP_REQUEST, datagram);
        return answer.isEmpty() ? Optional.empty() : Optional.of(PcpClient.grant(answer.get()));
    }

    private static Optional<MappingGrant> natPmp(byte[] datagram) throws IOException {
        Optional<ByteBuffer> answer = NatPmpClient.answer(PMP_REQUEST, datagram);
        IpAddress external = IpAddress.parse("60.0.1.2").orElseThrow();
        return answer.isEmpty() ? Optional.empty() : Optional.of(NatPmpClient.grant(external, answer.get()));
    }

    private static RouterHttp.Answer http(byte[] response) throws IOException {
        return RouterHttp.read(new ByteArrayInputStream(response)::read);
    }

    private static URI control(String description) throws IOException {
        return Ssdp.services(ROUTER, LOCATION, description).get(0).control();
    }

    private static String route(String table) {
        return DefaultRoute.preferred(table)
                .flatMap(route -> route.gateway().map(gateway -> gateway + " " + route.zone()))
                .orElse("none");
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}
