package org.kindling.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Capsule;

class InvitationTest {
    private static final SignatureRule RULE = SignatureRule.best();

    @Test
    void anInvitationSurvivesARoundTripThroughText() throws Exception {
        Capsule capsule = MembershipSamples.invitation();

        assertThat(Capsule.parse(capsule.text())).isEqualTo(capsule);
    }

    @Test
    void anInvitationOfThreeAdministratorsFitsIntoAQrCode() {
        Grant.Content content = MembershipSamples.grant().content();
        Grant grant = new Grant(
                content,
                List.of(6, 7, 9).stream()
                        .map(Samples::key)
                        .map(content::sign)
                        .sorted(Comparator.comparing(approval -> approval.operator()))
                        .toList());
        Capsule capsule = Samples.capsule()
                .with(new Invitation(
                        Samples.hash(20).bytes(),
                        MembershipSamples.invitationKey().seed(),
                        grant));

        assertThat(capsule.cutToFit().text()).hasSizeLessThanOrEqualTo(Capsule.CHARACTERS_MAX);
        assertThat(capsule.cutToFit().doors()).isNotEmpty();
    }

    @Test
    void aCredentialAdmitsOneKeyOnly() {
        PublicKey member = Samples.key(1).publicKey();
        Credential credential =
                MembershipSamples.invitation().invitation().orElseThrow().credentialOf(member);

        assertThat(credential.isTrulySigned(member, RULE)).isTrue();
        assertThat(credential.isTrulySigned(Samples.key(2).publicKey(), RULE)).isFalse();
    }

    @Test
    void nothingPrintsASecret() {
        Capsule capsule = MembershipSamples.invitation();

        assertThat(capsule + " " + MembershipSamples.privateSpec())
                .doesNotContain(MembershipSamples.invitationKey().seed().hex())
                .doesNotContain(Samples.hash(20).hex());
    }

    @Test
    void aNameIsShortPlainText() {
        assertThatIllegalArgumentException().isThrownBy(() -> named("two\nlines"));
        assertThatIllegalArgumentException().isThrownBy(() -> named("x".repeat(65)));
        assertThat(named("").name()).isEmpty();
    }

    private static Grant.Content named(String name) {
        Grant.Content like = MembershipSamples.grant().content();
        return new Grant.Content(like.network(), like.invitation(), like.role(), 1, like.last(), name);
    }

    @Test
    void aDecisionSurvivesARoundTrip() throws Exception {
        MemberChange.Content content =
                new MemberChange.Content(Samples.spec().id(), Samples.key(2).publicKey(), Optional.empty(), 0);
        MemberChange change = new MemberChange(content, List.of(content.sign(Samples.key(6))));

        assertThat(MembershipCodec.change(MembershipCodec.encode(change))).isEqualTo(change);
        assertThat(change.isTrulySigned(RULE)).isTrue();
    }
}
