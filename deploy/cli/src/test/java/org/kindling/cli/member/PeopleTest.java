package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.membership.MemberName;

/** People, machines and names, by the examples that {@code members.test.js} reads too. */
final class PeopleTest {
    private static final Path EXAMPLES = Path.of("../../shared-protocol/web/src/test/resources/people.json");

    private final JsonNode examples;

    PeopleTest() throws IOException {
        examples = new ObjectMapper().readTree(EXAMPLES.toFile());
    }

    @Test
    void namesThatDifferInCaseAndAccentsAreSimilar() {
        assertThat(examples.get("similar"))
                .isNotEmpty()
                .allSatisfy(pair -> assertThat(MemberName.isSimilar(
                                pair.get(0).asText(), pair.get(1).asText()))
                        .isEqualTo(pair.get(2).asBoolean()));
    }

    @Test
    void machinesAreToldFromPeople() {
        assertThat(examples.get("clubs")).isNotEmpty().allSatisfy(club -> {
            People people = people(club);

            assertThat(people.members().stream().map(people::isMachine))
                    .containsExactlyElementsOf(club.findValues("machine").stream()
                            .map(JsonNode::asBoolean)
                            .toList());
        });
    }

    @Test
    void aNameMeansOneMember() {
        for (JsonNode club : examples.get("clubs")) {
            People people = people(club);
            for (Map.Entry<String, JsonNode> paid : club.get("paid").properties()) {
                assertThat(meaning(people, paid.getKey()))
                        .as(paid.getKey())
                        .isEqualTo(paid.getValue().asText());
            }
        }
    }

    @Test
    void aSearchFindsEachWordInAnyPlace() {
        JsonNode club = examples.at("/clubs/0");
        List<MemberAnswer> members = people(club).members();

        assertThat(club.get("found").properties())
                .isNotEmpty()
                .allSatisfy(search -> assertThat(IntStream.range(0, members.size())
                                .filter(place -> MemberName.matches(People.name(members.get(place)), search.getKey()))
                                .mapToObj(String::valueOf))
                        .containsExactlyElementsOf(
                                StreamSupport.stream(search.getValue().spliterator(), false)
                                        .map(JsonNode::asText)
                                        .toList()));
    }

    private static String meaning(People people, String name) {
        List<MemberAnswer> found = people.called(name);
        if (found.size() != 1) {
            return found.isEmpty() ? "unknown-member" : "ambiguous-member";
        }
        return found.get(0).role() == RoleName.NONE
                ? "former-member"
                : String.valueOf(people.members().indexOf(found.get(0)));
    }

    private People people(JsonNode club) {
        List<MemberAnswer> members = new ArrayList<>();
        for (JsonNode member : club.get("members")) {
            PublicKey key = KeyPair.generate(new SecureRandom()).publicKey();
            MemberAnswer.Origin origin = member.get("founding").asBoolean()
                    ? MemberAnswer.Origin.FOUNDING_ADMIN
                    : MemberAnswer.Origin.INVITATION;
            members.add(new MemberAnswer(
                    key,
                    NodeId.of(key),
                    Optional.empty(),
                    RoleName.valueOf(member.get("role").asText().toUpperCase(Locale.ROOT)),
                    0,
                    0,
                    false,
                    Optional.empty(),
                    new MemberAnswer.Provenance(
                            Optional.of(origin),
                            Optional.of(member.get("name").asText()),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(member.get("balance").asLong()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()));
        }
        return new People(examples.get("network").asText(), members);
    }
}
