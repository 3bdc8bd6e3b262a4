package org.kindling.peer.core.chain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;

/**
 * What a new network takes from the state of another one, and what it leaves behind.
 *
 * @param block the block of the old network whose state it takes
 * @param timeMillis when it begins, Unix time
 * @param rules those that are active after that block
 * @param parts members, keys, balances and books; at least one
 * @param hasTreasury whether the balances include the stock of one
 * @param leftBehind the keys that each loss concerns; no list is empty
 * @param unfinal number of transactions in later blocks
 * @param unexplained number of entries of the state that belong to no known key; 0 unless {@link ForkState} has a gap
 */
public record Fork(
        NetworkSpec old,
        BlockHeader block,
        long timeMillis,
        RuleSet rules,
        List<Inheritance.Part> parts,
        boolean hasTreasury,
        Map<Loss, List<PublicKey>> leftBehind,
        long unfinal,
        long unexplained) {

    /** What a key has in the old network, and not in the fork. */
    public enum Loss {
        /** It becomes an ordinary member. */
        ADMIN_ROLE,
        /** It becomes an ordinary member. */
        VALIDATOR_ROLE,
        /** Its account keeps the present signers. */
        KEY_RECOVERY,
        /** The units return to its balance. */
        STAKE,
        /** It can be a validator again. */
        GUILT,

        /** Those of the treasury end. Payments that have not arrived come back, and children are paid out. */
        PARTNERSHIPS
    }

    public Inheritance inheritance() {
        return Inheritance.of(old.id(), block, parts);
    }

    /** The same with the passwords of its partnerships sealed for the secret of the new network. */
    public Fork sealedWith(Bytes secret) {
        List<Inheritance.Part> sealed = parts.stream()
                .map(part -> {
                    Inheritance.Books books = part.books();
                    List<PledgeAct> acts = books.pledges().stream()
                            .map(act -> act instanceof PledgeAct.Open open ? sealed(open, secret) : act)
                            .toList();
                    return new Inheritance.Part(
                            part.balances(),
                            part.members(),
                            part.keys(),
                            new Inheritance.Books(
                                    books.debts(), books.removed(), books.requests(), books.entries(), acts));
                })
                .toList();
        return new Fork(old, block, timeMillis, rules, sealed, hasTreasury, leftBehind, unfinal, unexplained);
    }

    private PledgeAct sealed(PledgeAct.Open open, Bytes secret) {
        PledgeAct.Open plain = SealedPasswords.unseal(old.membership().secret(), open);
        return SealedPasswords.isPlain(plain)
                ? open.withPassword(SealedPasswords.seal(secret, plain.password()))
                : open;
    }

    /** The sum of the inherited balances. */
    public Amount units() {
        return parts.stream().map(Inheritance.Part::units).reduce(Amount.ZERO, Amount::plus);
    }

    /**
     * The spec of the fork: that of the old network with other keys, and with its present rules in the latest version.
     *
     * @param secret as long as that of the old network
     * @throws IllegalArgumentException if no network can have this name or these keys
     */
    public NetworkSpec spec(
            String name, Bytes secret, List<PublicKey> validators, List<PublicKey> operators, List<PublicKey> admins) {
        return new NetworkSpec(
                        name,
                        timeMillis,
                        old.addressPrefix(),
                        old.rulesId(),
                        old.rules(),
                        old.blockReward(),
                        old.feePerKibMin(),
                        List.of(),
                        voting(validators, operators),
                        new MembershipRules(
                                old.membership().access(),
                                secret,
                                old.membership().adminsNeeded(),
                                admins.stream().sorted().toList()),
                        new RuleSet(RuleSet.LATEST_VERSION, rules.idleMillis(), rules.quotaBytes()),
                        Optional.empty(),
                        old.unit())
                .with(inheritance(), units());
    }

    private Voting voting(List<PublicKey> validators, List<PublicKey> operators) {
        Voting voting = old.voting();
        if (!voting.isOn()) {
            return voting;
        }
        Amount stake = voting.founders().get(0).stake();
        return new Voting(
                voting.slotMillis(),
                voting.checkpointSlots(),
                voting.stall(),
                voting.staking(),
                validators.stream()
                        .sorted()
                        .map(key -> new Voting.Founder(key, stake))
                        .toList(),
                new Voting.Operators(
                        voting.operators().needed(), operators.stream().sorted().toList()));
    }

    /** The first transactions of the network with this {@link #spec}. */
    public List<Transaction> transactions(NetworkSpec spec) {
        return inheritance().transactions(spec, parts);
    }
}
