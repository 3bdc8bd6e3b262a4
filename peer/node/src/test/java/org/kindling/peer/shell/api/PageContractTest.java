package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.protocol.membership.MemberRole;

/** The scripts of the status page use the routes and fields of {@code org.kindling.api}. */
final class PageContractTest {
    private static final String PAGE = Stream.of("status.html", "explorer.js", "charts.js", "peers.js", "topics.js")
            .map(ApiDescription::resource)
            .collect(Collectors.joining("\n"));

    @Test
    void everyPathThatItRequestsIsARoute() {
        List<String> beginnings = ApiDescription.routes()
                .map(route -> route.path().replaceAll("\\{.*", ""))
                .toList();

        assertThat(found("'(/v1/[a-z/]+)")).isNotEmpty().isSubsetOf(beginnings);
    }

    @Test
    void everyFieldThatItReadsFromTheStatusExists() {
        Set<String> fields = JsonShape.of(StatusAnswer.class).byPath("").keySet();

        Stream<String> read = found("(?<![.\\w/])status((?:\\??\\.\\w+)+)")
                .map(path -> path.replace("?", "").replaceAll("\\.(map|filter|length)$", ""));

        assertThat(read).isNotEmpty().isSubsetOf(fields);
    }

    @Test
    void itDescribesEveryKindOfPayload() {
        String description = found("(?s)const deed = (.*?)'unknown to this page'")
                .findFirst()
                .orElseThrow();

        Stream<Class<?>> kinds = Stream.of(PayloadSummary.class.getPermittedSubclasses())
                .filter(kind -> kind != PayloadSummary.Unknown.class);

        assertThat(kinds)
                .allSatisfy(kind -> assertThat(JsonShape.of(kind).required())
                        .as("the fields that mark %s", kind)
                        .anyMatch(field -> description.contains("one" + field + " ?")));
    }

    @Test
    void itHasWordsForEveryStatusAndRole() {
        assertThat(keysOf("ASSURANCES")).containsAll(JsonShape.slugs(Confirmation.class));
        assertThat(keysOf("ROLES")).containsAll(JsonShape.slugs(MemberRole.class));
    }

    @Test
    void itHasWordsForEveryOriginOfALink() {
        assertThat(found("'([a-z-]+)': \\['")).containsAll(JsonShape.slugs(PeersAnswer.Origin.class));
    }

    private static Stream<String> keysOf(String constant) {
        String object =
                found("(?s)const " + constant + " = \\{(.*?)};").findFirst().orElseThrow();
        return Pattern.compile("([\\w-]+)'?: '").matcher(object).results().map(match -> match.group(1));
    }

    private static Stream<String> found(String regex) {
        return Pattern.compile(regex).matcher(PAGE).results().map(match -> match.group(1));
    }
}
