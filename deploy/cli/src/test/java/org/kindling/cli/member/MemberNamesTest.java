package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.member.MembersAnswer;
import org.kindling.cli.member.invitation.InvitationRecords;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.member.invitation.KnownInvitation.State;
import org.kindling.cli.support.CommandFailed;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.membership.MemberRole;

/** How members and invitations are named and remembered. */
final class MemberNamesTest {
    private static final long HEIGHT = 100;

    private final ObjectNode answer = JsonNodeFactory.instance.objectNode();
    private final ArrayNode members = answer.putArray("members");
    private final List<KnownInvitation> recorded = new ArrayList<>();
    private int keys;
    private final PublicKey admin = member("", "admin");

    @Test
    void aMemberIsNamedByNameKeyAddressOrNodeId() {
        PublicKey anna = member("Anna Müller", "member");
        member("Bob", "member");
        Roster roster = roster();

        assertThat(List.of(
                        "anna müller",
                        anna.hex().toUpperCase(Locale.ROOT),
                        roster.shortKey(anna),
                        roster.address(anna),
                        NodeId.of(anna).hex(),
                        NodeId.of(anna).shortHex()))
                .allSatisfy(text -> assertThat(names().resolve(text)).as(text).isEqualTo(anna));
    }

    @Test
    void anAmbiguousNameListsTheCandidates() {
        PublicKey first = member("Anna", "member");
        PublicKey second = member("Anna", "validator");
        KnownInvitation unused = invitation("Anna", 1, HEIGHT + 1);

        assertThatThrownBy(() -> names().resolve("Anna"))
                .hasMessageContainingAll(
                        roster().shortKey(first), roster().shortKey(second), roster().shortKey(unused.key()));
    }

    @Test
    void aNameThatWasGivenAgainMeansThePresentMember() {
        member("Anna", "none");
        invitation("Anna", 1, HEIGHT);
        PublicKey present = member("Anna", "member");

        assertThat(names().resolve("Anna")).isEqualTo(present);
    }

    @Test
    void anEmptyOrShortTextNamesNoMember() {
        for (String text : List.of("", " ", admin.hex().substring(0, 3), "\0")) {
            assertThatThrownBy(() -> names().resolve(text)).hasMessageContaining("names no member");
        }
    }

    @Test
    void oneTypingErrorNeverNamesAMemberButSuggestsIt() {
        SplittableRandom random = new SplittableRandom(7);
        List<PublicKey> all = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            all.add(member("", "member"));
        }
        MemberNames names = names();

        for (PublicKey meant : all) {
            String whole = List.of(meant.hex(), NodeId.of(meant).hex(), roster().address(meant))
                    .get(random.nextInt(3));
            int at = random.nextInt(whole.length() / 2);
            String typed =
                    whole.substring(0, at) + List.of("", "_", "__").get(random.nextInt(3)) + whole.substring(at + 1);

            assertThat(names.similar(typed)).as(typed).contains(meant);
            assertThatThrownBy(() -> names.resolve(typed))
                    .isInstanceOf(CommandFailed.class)
                    .hasMessageContaining("did you mean " + roster().label(meant));
        }
    }

    @Test
    void anInvitationEndsWithItsUsesItsLastBlockOrItsAdministrator() {
        KnownInvitation open = invitation("", 2, HEIGHT + 1);
        KnownInvitation used = invitation("", 1, HEIGHT + 1);
        KnownInvitation expired = invitation("", 1, HEIGHT);
        for (KnownInvitation invitation : List.of(open, used)) {
            member("", "member");
            ((ObjectNode) members.get(members.size() - 1))
                    .put("invitation", invitation.key().hex());
        }

        assertThat(List.of(open, used, expired))
                .map(roster()::state)
                .containsExactly(State.OPEN, State.USED_UP, State.EXPIRED);
        assertThat(roster().dependingOn(admin)).containsExactly(open);
        ((ObjectNode) members.get(0)).put("role", "none");
        assertThat(roster().state(open)).isEqualTo(State.APPROVALS_MISSING);
    }

    @Test
    void aDamagedRecordHidesNoOther(@TempDir Path data) throws Exception {
        SplittableRandom random = new SplittableRandom(7);
        InvitationRecords records = InvitationRecords.in(data);
        for (int i = 0; i < 20; i++) {
            KnownInvitation invitation = invitation("Zoë \"" + i + "\"", 1 + i, HEIGHT);
            records.add(invitation);
            byte[] damaged = ("\n" + Json.write(invitation.json())).getBytes(StandardCharsets.UTF_8);
            damaged[1 + random.nextInt(damaged.length - 1)] = (byte) random.nextInt(256);
            Files.write(
                    records.file(),
                    Arrays.copyOf(damaged, 1 + random.nextInt(damaged.length)),
                    StandardOpenOption.APPEND);
        }

        assertThat(records.read()).containsSubsequence(recorded);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(records.file())))
                .isEqualTo("rw-------");
    }

    private PublicKey member(String name, String role) {
        PublicKey key = DevKeys.key("names", keys++).publicKey();
        members.addObject()
                .put("key", key.hex())
                .put("node", NodeId.of(key).hex())
                .put("role", role)
                .put("name", name)
                .put("changes", 0)
                .put("admitted", 0)
                .put("withdrawn", false);
        return key;
    }

    private KnownInvitation invitation(String name, int uses, long lastHeight) {
        PublicKey key = DevKeys.key("names", keys++).publicKey();
        recorded.add(new KnownInvitation(key, MemberRole.MEMBER, uses, lastHeight, name, List.of(admin)));
        return recorded.get(recorded.size() - 1);
    }

    private Roster roster() {
        answer.putObject("rules").put("access", "private").put("adminsNeeded", 1);
        NetworkAnswer network = new NetworkAnswer(
                new NetworkId(Hash.ZERO),
                "club",
                "kd",
                0,
                0,
                0,
                Optional.empty(),
                Instant.EPOCH,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        try {
            return new Roster(
                    network,
                    Json.readAnswer(answer.toString(), MembersAnswer.class),
                    HEIGHT,
                    recorded,
                    any -> new Account(Amount.ZERO, 0));
        } catch (MalformedJsonException e) {
            throw new AssertionError(e);
        }
    }

    private MemberNames names() {
        return new MemberNames(roster(), /* areInvitationsMeant= */ true);
    }
}
