package org.kindling.peer.core.books;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** Payloads about keys, roles and limits, for the present state of a club. */
final class KeyActs {
    static final RuleSet FOURTH = new RuleSet(4, ClubFixture.THIRD.idleMillis());
    static final KeyPair PHONE = BlockFixture.key("phone");
    static final KeyPair TABLET = BlockFixture.key("tablet");
    static final Payload NOTE = new Payload.Notarisation(Hash.ZERO);

    private KeyActs() {}

    /** A recovery of the account then takes ten blocks. */
    static Payload keys(int needed, KeyPair... keys) {
        return new PayloadV2.SetKeys(new AccountKeys(new Signers(needed, ClubFixture.keysOf(keys)), 10_000));
    }

    static Payload limit(long units) {
        return Payload.Configure.of(Setting.CREDIT_LIMIT, units);
    }

    static Payload limit(KeyPair member, OptionalLong units) {
        return new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(member.publicKey()), units);
    }

    static Payload role(ClubFixture club, KeyPair key, Optional<MemberRole> role, KeyPair... approvers) {
        MemberChange.Content content = new MemberChange.Content(
                club.spec().id(),
                key.publicKey(),
                role,
                club.state().member(key.publicKey()).sequence());
        return new Payload.ChangeMember(new MemberChange(
                content,
                Stream.of(approvers)
                        .sorted(Comparator.comparing(KeyPair::publicKey))
                        .map(content::sign)
                        .toList()));
    }

    static Payload recovery(ClubFixture club, KeyPair account, Signers next, KeyPair approver) {
        long sequence =
                club.state().keys(ClubFixture.address(account)).orElseThrow().sequence();
        KeyRecovery.Content content = new KeyRecovery.Content(club.spec().id(), account.publicKey(), sequence, next);
        return new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(approver))));
    }

    static Payload join(ClubFixture club, KeyPair key, KeyPair admin) {
        return join(club, key, admin, MemberRole.MEMBER);
    }

    static Payload join(ClubFixture club, KeyPair key, KeyPair admin, MemberRole role) {
        KeyPair invitation = BlockFixture.key("a further invitation");
        Grant.Content grant =
                new Grant.Content(club.spec().id(), invitation.publicKey(), role, 9, Height.of(1_000), "Dora");
        return new Payload.Join(
                Credential.of(new Grant(grant, List.of(grant.sign(admin))), invitation, key.publicKey()));
    }
}
