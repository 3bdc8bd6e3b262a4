package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import org.kindling.api.json.Json;
import org.kindling.cli.member.invitation.InvitationRecords;
import org.kindling.cli.member.invitation.KnownInvitation;

/** Any line is skipped, or read as an invitation whose own line is read again. */
class InvitationRecordsFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void line(byte[] bytes) {
        InvitationRecords.parse(new String(bytes, StandardCharsets.UTF_8))
                .ifPresent(invitation -> assertThat(InvitationRecords.parse(Json.write(invitation.json()))
                                .map(KnownInvitation::key))
                        .contains(invitation.key()));
    }
}
