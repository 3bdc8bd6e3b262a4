package org.kindling.peer.core.mempool;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** A network without fees in which one of two administrators suffices, and transactions for it. */
public record ClubFixture(NetworkSpec spec) {
    public static final KeyPair ADMIN = BlockFixture.key("admin");
    public static final KeyPair DEPUTY = BlockFixture.key("deputy");
    public static final KeyPair VALIDATOR = BlockFixture.key("validator");
    public static final long EXPIRY = 10_000;

    /** With proof of work, which has no limits of load. */
    public static ClubFixture mined(MembershipRules.Access access) {
        return of(access, BlockFixture.SPEC.rules());
    }

    /** With one validator, and slots of a second. */
    public static ClubFixture voting(MembershipRules.Access access) {
        return of(access, new NetworkSpec.Rules.Stake());
    }

    private static ClubFixture of(MembershipRules.Access access, NetworkSpec.Rules rules) {
        List<Voting.Founder> founders = List.of(new Voting.Founder(VALIDATOR.publicKey(), Amount.of(1_000)));
        Voting voting = new Voting(1_000, 1, Voting.Stall.WAIT, Voting.Staking.SIMPLE, founders);
        NetworkSpec open = new NetworkSpec(
                "club", BlockFixture.GENESIS_MILLIS, "test", 1, rules, Amount.ZERO, Amount.ZERO, List.of(), voting);
        Bytes secret = access == MembershipRules.Access.PRIVATE ? Bytes.wrap(new byte[32]) : Bytes.EMPTY;
        return new ClubFixture(open.with(new MembershipRules(
                access,
                secret,
                1,
                Stream.of(ADMIN, DEPUTY).map(KeyPair::publicKey).sorted().toList())));
    }

    public Transaction record(KeyPair sender, long nonce, int bytes) {
        return record(sender, nonce, bytes, EXPIRY);
    }

    public Transaction record(KeyPair sender, long nonce, int bytes, long expiry) {
        return sign(sender, nonce, expiry, new Payload.Inscription(Bytes.wrap(new byte[bytes])));
    }

    public Transaction admit(KeyPair admin, long nonce, KeyPair member, long sequence) {
        return decide(admin, nonce, member, Optional.of(MemberRole.MEMBER), sequence);
    }

    public Transaction revoke(KeyPair admin, long nonce, KeyPair member, long sequence) {
        return decide(admin, nonce, member, Optional.empty(), sequence);
    }

    public Transaction decide(KeyPair admin, long nonce, KeyPair member, Optional<MemberRole> role, long sequence) {
        MemberChange.Content content = new MemberChange.Content(spec.id(), member.publicKey(), role, sequence);
        return sign(
                admin,
                nonce,
                EXPIRY,
                new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin)))));
    }

    public Transaction sign(KeyPair sender, long nonce, long expiry, Payload payload) {
        return new TransactionBody(
                        spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.ZERO, Height.of(expiry), payload)
                .sign(sender);
    }
}
