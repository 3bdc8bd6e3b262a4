package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.shell.diagnosis.NatProblem;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.net.ConnectionFailure;

/** {@code openapi.yaml} says the same as the descriptors and records of {@code org.kindling.api}. */
final class ApiContractTest {
    private static final ApiDescription DESCRIPTION = ApiDescription.ofResource();

    /** Fields that this release always sends, and an earlier one does not: required in the description only. */
    private static final Set<String> ADDED = Set.of(
            "problem.fault",
            "problem.reason",
            "/v1/status.storageWritable",
            "/v1/status.membership.access",
            "/v1/status.membership.key",
            "/v1/status.membership.countsAsValidator",
            "/v1/status.discovery.independence.reason",
            "/v1/status.discovery.refusals[].end",
            "/v1/discovery.independence.reason",
            "/v1/discovery.refusals[].end",
            "/v1/status.discovery.independence.cutPeers",
            "/v1/status.discovery.reachability",
            "/v1/discovery.independence.cutPeers",
            "/v1/discovery.reachability",
            "/v1/peers.peers[].origin",
            "/v1/peers/known.peers[].refusal.end",
            "/v1/network.blockIntervalMillis",
            "/v1/network.membership",
            "/v1/peers.peers[].receivedBytes",
            "/v1/peers.peers[].sentBytes",
            "/v1/accounts/{address}/history.lines[].time",
            "/v1/accounts/{address}/history.lines[].cursor",
            "/v1/stakes/{address}/{validator}.isGuilty",
            "/v1/stakes/{address}/{validator}.stakedByAll",
            "/v1/stakes/{address}/{validator}.exitSeconds",
            "/v1/members.invitations",
            "/v1/members.waiting",
            "/v1/members.members[].address",
            "/v1/members/{key}.address",
            "/v1/members/{key}/forecast.member.address",
            "/v1/members/{key}/forecast.absent[].address");

    /** The server's enumerations behind the codes that the records keep as text. */
    private static final Map<String, Class<?>> CODES = Map.of(
            ".storageFailure.reason",
            StorageFault.class,
            ".repairs.latest[].kind",
            DiskReport.Kind.class,
            ".discovery.sources[].fault",
            TrackerFault.Kind.class,
            ".discovery.sources[].cause",
            SourceReason.class,
            ".discovery.sources[].failure.reason",
            ConnectionFailure.Reason.class,
            ".discovery.refusals[].end",
            LinkEnd.Kind.class,
            ".discovery.reachability.mapping.protocol",
            PortMapping.Protocol.class,
            ".discovery.reachability.unlinked[].cause",
            Reachability.Cause.class,
            ".discovery.reachability.problems[].reason",
            NatProblem.Reason.class,
            ".discovery.independence.reason",
            PeerView.Independence.Reason.class);

    static Stream<ApiRoute<?, ?>> routes() {
        return ApiDescription.routes();
    }

    @Test
    void bothHaveTheSameOperations() {
        assertThat(routes().map(ApiRoute::toString).distinct())
                .containsExactlyInAnyOrderElementsOf(DESCRIPTION.operations());
    }

    @ParameterizedTest
    @MethodSource("routes")
    void anOperationHasTheSameParametersTokenAndMediaType(ApiRoute<?, ?> route) {
        JsonObject operation = operation(route);

        List<String> inPath = operation.getJsonArray("parameters", new JsonArray()).stream()
                .map(parameter -> DESCRIPTION.resolved((JsonObject) parameter))
                .filter(parameter -> parameter.getString("in").equals("path"))
                .map(parameter -> "{" + parameter.getString("name") + "}")
                .toList();

        assertThat(inPath)
                .isEqualTo(Stream.of(route.path().split("/"))
                        .filter(step -> step.startsWith("{"))
                        .toList());
        assertThat(DESCRIPTION.queryParameters(route.method().name(), route.path()))
                .containsExactlyInAnyOrderElementsOf(route.query());
        assertThat(operation.containsKey("security")).as("needs the token").isEqualTo(route.needsToken());
        assertThat(operation.containsKey("requestBody")).as("has a body").isEqualTo(route.request() != Void.class);
        assertThat(successes(route))
                .allSatisfy(content -> assertThat(content.fieldNames()).containsExactly(route.mediaType()));
    }

    @ParameterizedTest
    @MethodSource("routes")
    void requestsAndAnswersHaveTheSameFields(ApiRoute<?, ?> route) {
        List<ApiRoute<?, ?>> forms = routes().filter(other -> other.toString().equals(route.toString()))
                .toList();

        if (route.request().isRecord()) {
            assertSame(
                    JsonShape.anyOf(forms.stream().map(form -> JsonShape.of(form.request()))),
                    described(operation(route).getJsonObject("requestBody").getJsonObject("content")),
                    "request");
        }
        if (route.mediaType().equals(ApiRoute.JSON)) {
            assertSame(
                    JsonShape.anyOf(forms.stream().map(form -> JsonShape.of(form.answer()))),
                    answer(route),
                    route.path());
        }
    }

    @Test
    void aProblemHasTheSameFields() {
        assertSame(JsonShape.of(ProblemDetails.class), schema("Problem"), "problem");
    }

    @Test
    void anEventHasTheSameFields() {
        assertSame(JsonShape.of(PeerEvent.class), schema("Event"), "event");
    }

    @Test
    void theDescriptionListsEveryCodeOfTheServer() {
        Map<String, JsonShape> status = answer(PeerRoutes.STATUS).byPath("");

        CODES.forEach((path, codes) -> assertThat(status.get(path).values())
                .as(path)
                .containsExactlyInAnyOrderElementsOf(possible(JsonShape.slugs(codes), path)));
    }

    private static void assertSame(JsonShape records, JsonShape described, String name) {
        Map<String, JsonShape> documented = described.byPath(name);
        Map<String, JsonShape> declared = records.byPath(name);
        assertThat(documented.keySet()).as("the fields in openapi.yaml").containsExactlyElementsOf(declared.keySet());
        SoftAssertions.assertSoftly(softly -> declared.forEach((path, own) -> {
            JsonShape other = documented.get(path);
            softly.assertThat(other.types())
                    .as("the type of %s in openapi.yaml", path)
                    .isEqualTo(own.types());
            softly.assertThat(other.required())
                    .as("required in %s in openapi.yaml", path)
                    .containsExactlyElementsOf(own.parts().keySet().stream()
                            .filter(field -> own.required().contains(field) || ADDED.contains(path + field))
                            .toList());
            if (!own.values().isEmpty()) {
                softly.assertThat(other.values())
                        .as("the values of %s in openapi.yaml", path)
                        .containsAll(possible(own.values(), path))
                        .isSubsetOf(own.values());
            }
        }));
    }

    /** The values of a shared enumeration, without those that cannot occur in this field. */
    private static List<String> possible(Collection<String> values, String path) {
        Set<String> impossible = Set.of();
        if (path.endsWith(".status") && !path.startsWith(PeerRoutes.TRANSACTION.path())) {
            impossible = Set.of("pending", "dropped");
        } else if (path.endsWith(".joined.role") || path.endsWith(".invitations[].role")) {
            impossible = Set.of("none");
        } else if (path.equals("/v1/status.membership.access")) {
            impossible = Set.of("open");
        } else if (path.equals(".repairs.latest[].kind")) {
            impossible = Set.of("progress");
        }
        return values.stream().filter(Predicate.not(impossible::contains)).toList();
    }

    private static JsonObject operation(ApiRoute<?, ?> route) {
        return DESCRIPTION.operation(route.method().name(), route.path());
    }

    /** The content of each response with a status of 2xx. */
    private static Stream<JsonObject> successes(ApiRoute<?, ?> route) {
        JsonObject responses = operation(route).getJsonObject("responses");
        return responses.fieldNames().stream()
                .filter(status -> status.startsWith("2"))
                .map(status -> responses.getJsonObject(status).getJsonObject("content"));
    }

    private static JsonShape answer(ApiRoute<?, ?> route) {
        return JsonShape.anyOf(successes(route).map(ApiContractTest::described));
    }

    private static JsonShape described(JsonObject content) {
        return JsonShape.of(content.getJsonObject(ApiRoute.JSON).getJsonObject("schema"), DESCRIPTION);
    }

    private static JsonShape schema(String name) {
        return JsonShape.of(new JsonObject().put("$ref", "#/components/schemas/" + name), DESCRIPTION);
    }
}
