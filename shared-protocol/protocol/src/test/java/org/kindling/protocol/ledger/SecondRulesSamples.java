package org.kindling.protocol.ledger;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.Samples;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MembershipSamples;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.SnapshotStep;

/**
 * What version 2 of the rules adds to transactions, specs and messages. Keys 2, 3 and 4 sign for the account of key 1.
 */
public final class SecondRulesSamples {
    public static final Signers TWO_OF_THREE = new Signers(
            2,
            Stream.of(2, 3, 4)
                    .map(number -> Samples.key(number).publicKey())
                    .sorted()
                    .toList());
    private static final AccountKeys KEYS = new AccountKeys(TWO_OF_THREE, 14 * 86_400_000L);
    private static final List<Inheritance.Part> PARTS = List.of(
            new Inheritance.Part(
                    List.of(new Payment(Samples.address(2), Amount.of(70))),
                    List.of(new Inheritance.Member(Samples.key(2).publicKey(), "Zoë")),
                    List.of(new Inheritance.Keys(Samples.key(1).publicKey(), KEYS))),
            new Inheritance.Part(List.of(new Payment(Samples.address(3), Amount.of(30))), List.of(), List.of()));

    private SecondRulesSamples() {}

    /** A payment with a reference that expires by time, signed by key 2. */
    public static PartlySigned halfSigned() {
        TransactionBody body = new TransactionBody(
                Samples.spec().id(),
                Samples.spec().rulesId(),
                Samples.key(1).publicKey(),
                9,
                Amount.of(2),
                Height.of(Samples.NOW_MILLIS),
                new Payload.Transfer(List.of(new Payment(Samples.address(5), Amount.of(25))), Optional.of("Rent, May")),
                Optional.of(TWO_OF_THREE));
        return new PartlySigned(body, List.of()).signedBy(Samples.key(2));
    }

    public static KeyRecovery recovery() {
        KeyRecovery.Content content = new KeyRecovery.Content(
                Samples.spec().id(),
                Samples.key(1).publicKey(),
                1,
                Signers.of(Samples.key(5).publicKey()));
        return new KeyRecovery(content, List.of(content.sign(Samples.key(6))));
    }

    private static Inheritance inheritance() {
        return Inheritance.of(Samples.spec().id(), Samples.block().header(), PARTS);
    }

    public static NetworkSpec fork() {
        return MembershipSamples.privateSpec()
                .with(new RuleSet(2, 0, RuleSet.QUOTA_BYTES_MIN))
                .with(inheritance(), Amount.of(100));
    }

    /** One transaction of each new payload, by the name of its vector. */
    public static Map<String, Transaction> payloads() {
        Map<String, Transaction> all = new LinkedHashMap<>();
        all.put("set-keys", Samples.signed(10, new PayloadV2.SetKeys(KEYS)));
        all.put("recover-keys", Samples.signed(11, new PayloadV2.RecoverKeys(recovery())));
        all.put("ready", Samples.signed(12, new PayloadV2.Ready()));
        all.put(
                "new-secret",
                Samples.signed(
                        13,
                        new PayloadV2.RenewSecret(
                                new NetworkSecret(Samples.hash(22).bytes()))));
        all.put("rename", Samples.signed(14, new PayloadV2.Rename(Samples.key(2).publicKey(), "Änna")));
        all.put("inherit", inheritance().transactions(fork(), PARTS).get(0));
        return all;
    }

    /** Each step of a snapshot, by the name of its vector. */
    public static Map<String, SnapshotStep> steps() {
        SnapshotStep.GetChunk name = new SnapshotStep.GetChunk(Samples.hash(23), 5);
        Map<String, SnapshotStep> all = new LinkedHashMap<>();
        all.put("get-offer", new SnapshotStep.GetOffer(Samples.hash(24)));
        all.put(
                "offer",
                new SnapshotStep.Offer(
                        Samples.votingBlock().header(),
                        Samples.certificate(),
                        RuleSamples.block().header(),
                        List.of(Samples.hash(25)),
                        BigInteger.valueOf(900),
                        Samples.hash(26).bytes()));
        all.put("get-chunk", name);
        all.put("halves", new SnapshotStep.Chunk(name, List.of(Samples.hash(27), Samples.hash(28)), List.of()));
        all.put(
                "accounts",
                new SnapshotStep.Chunk(
                        name,
                        List.of(),
                        List.of(new SnapshotStep.Entry(Samples.address(2), new Account(Amount.of(70), 3)))));
        return all;
    }
}
