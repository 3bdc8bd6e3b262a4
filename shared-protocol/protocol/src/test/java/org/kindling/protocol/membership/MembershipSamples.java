package org.kindling.protocol.membership;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/** One fixed sample of each membership type: keys 6 and 7 are administrators, key 8 is an invitation. */
public final class MembershipSamples {
    private MembershipSamples() {}

    public static KeyPair invitationKey() {
        return Samples.key(8);
    }

    public static NetworkSpec privateSpec() {
        return Samples.stakeSpec()
                .with(new MembershipRules(
                        MembershipRules.Access.PRIVATE,
                        Samples.hash(20).bytes(),
                        1,
                        Stream.of(6, 7)
                                .map(number -> Samples.key(number).publicKey())
                                .sorted()
                                .toList()));
    }

    public static Grant grant() {
        Grant.Content content = new Grant.Content(
                Samples.spec().id(),
                invitationKey().publicKey(),
                MemberRole.MEMBER,
                /* uses= */ 2,
                Height.of(900),
                "Zoë");
        return new Grant(content, List.of(content.sign(Samples.key(6))));
    }

    public static Transaction join() {
        Credential credential =
                Credential.of(grant(), invitationKey(), Samples.key(1).publicKey());
        return Samples.signed(7, new Payload.Join(credential));
    }

    public static Transaction removal() {
        MemberChange.Content content = new MemberChange.Content(
                Samples.spec().id(), Samples.key(2).publicKey(), Optional.empty(), /* sequence= */ 3);
        return Samples.signed(
                8, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(Samples.key(6))))));
    }

    public static Capsule invitation() {
        return Samples.capsule()
                .with(new Invitation(Samples.hash(20).bytes(), invitationKey().seed(), grant()));
    }
}
