package org.kindling.peer.lab.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;

/**
 * One administrator or signer, with a key that it makes up, against a treasury that needs several signatures. The other
 * people do nothing but object to recoveries, at the last moment.
 */
final class LoneKey {
    private static final PublicKey TREASURY = Founding.FOUNDER.publicKey();

    /** Longer than any delay or notice. */
    private static final Duration WAIT = Duration.ofDays(31);

    private static final int MOVES = 24;

    /** Three moves of four are of the kinds that give power. */
    private static final List<PayloadKind> EMPOWERING = List.of(
            PayloadKind.JOIN,
            PayloadKind.CHANGE_MEMBER,
            PayloadKind.CHANGE_MEMBER,
            PayloadKind.SET_KEYS,
            PayloadKind.RECOVER_KEYS,
            PayloadKind.CONFIGURE);

    private final SmallClub club;
    private final LedgerAudit audit;
    private final SplittableRandom random;
    private final List<PublicKey> own;
    private final List<PublicKey> accounts;
    private final Trial start;
    private final Map<PublicKey, Long> credits = new HashMap<>();

    /** The balances of the accounts for which it cannot sign. */
    private final Map<PublicKey, Long> foreign = new HashMap<>();

    private LoneKey(SmallClub club, LedgerAudit audit, SplittableRandom random, PublicKey key) {
        this.club = club;
        this.audit = audit;
        this.random = random;
        this.own = List.of(key, Attempts.PUPPET);
        this.accounts = Stream.of(
                        own,
                        Founding.sorted(List.of(Founding.FOUNDER, Founding.ANNA, Founding.BOB, Founding.EVE)),
                        audit.powers().signers(TREASURY).keys())
                .flatMap(List::stream)
                .distinct()
                .toList();
        this.start = new Trial(club.spec(), audit.state());
        for (PublicKey account : accounts) {
            credits.put(account, credit(start, account));
            if (Collections.disjoint(own, audit.powers().signers(account).keys()) || account.equals(TREASURY)) {
                foreign.put(account, start.net(account));
            }
        }
    }

    /** Each such key tries every payload, and so many random sequences of them. */
    static void check(SmallClub club, LedgerAudit audit, SplittableRandom random, int sequences) {
        Powers powers = audit.powers();
        List<PublicKey> able = powers.able(TREASURY);
        if (powers.treasury().isEmpty() || powers.signers(TREASURY).needed() == 1) {
            return;
        }
        for (PublicKey key : Stream.concat(powers.admins().stream(), able.stream())
                .distinct()
                .toList()) {
            if (able.stream().anyMatch(objector -> !objector.equals(key))) {
                club.count("lone-key-tried");
                LoneKey lone = new LoneKey(club, audit, random, key);
                lone.tryEach();
                for (int i = 0; i < sequences; i++) {
                    lone.trySequence();
                }
            }
        }
    }

    private void tryEach() {
        for (PublicKey account : accounts) {
            for (Payload payload : new Attempts(start, audit, account, own).all()) {
                Trial trial = start.copy();
                if (move(trial, account, payload)) {
                    objectAndWait(trial);
                    judge(trial, List.of(describe(account, payload)));
                }
            }
        }
    }

    private void trySequence() {
        Trial trial = start.copy();
        List<String> moves = new ArrayList<>();
        for (int left = MOVES - 1; left >= 0; left--) {
            PublicKey account = anyOf(accounts);
            PayloadKind kind = anyOf(random.nextInt(4) == 0 ? List.of(PayloadKind.values()) : EMPOWERING);
            Payload payload =
                    anyOf(new Attempts(trial, audit, account, own).of(kind).toList());
            if (move(trial, account, payload)) {
                moves.add(describe(account, payload));
                judge(trial, moves);
            }
            if (left % (MOVES / 2) == 0) {
                objectAndWait(trial);
                moves.add("a month");
                judge(trial, moves);
            }
        }
    }

    private boolean move(Trial trial, PublicKey account, Payload payload) {
        return payload.isFree()
                ? own.stream().filter(key -> trial.sendAlone(key, payload)).count() > 0
                : trial.send(account, own, payload);
    }

    private void objectAndWait(Trial trial) {
        for (PublicKey account : accounts) {
            trial.state()
                    .keys(Address.of(account))
                    .filter(status -> status.recovery().isPresent())
                    .ifPresent(status -> object(trial, account, status.keys()));
        }
        trial.pass(WAIT);
    }

    private void object(Trial trial, PublicKey account, AccountKeys keys) {
        List<PublicKey> others = new ArrayList<>(keys.signers().keys());
        others.removeAll(own);
        for (int turn = 0; turn < others.size(); turn++) {
            if (trial.send(account, others, new PayloadV2.SetKeys(keys))
                    || trial.sendAlone(others.get(0), trial.recovery(account, keys.signers(), others.subList(0, 1)))) {
                return;
            }
            Collections.rotate(others, 1);
        }
    }

    private void judge(Trial trial, List<String> moves) {
        if (accounts.stream().anyMatch(account -> credit(trial, account) > credits.getOrDefault(account, 0L))) {
            club.fail(ClubProperty.TWO_SIGNATURES, nameOf(own.get(0)) + " alone raises credit: " + moves);
        } else if (foreign.entrySet().stream().anyMatch(had -> trial.net(had.getKey()) < had.getValue())) {
            club.fail(ClubProperty.TWO_SIGNATURES, nameOf(own.get(0)) + " alone takes the units of others: " + moves);
        } else if (trial.copy().send(TREASURY, own, new Payload.Notarisation(Hash.ZERO))) {
            club.fail(ClubProperty.TWO_SIGNATURES, nameOf(own.get(0)) + " alone takes the treasury: " + moves);
        } else if (own.stream()
                .anyMatch(key -> trial.state().isAwaited(key) && !start.state().isAwaited(key))) {
            club.fail(ClubProperty.TWO_SIGNATURES, nameOf(own.get(0)) + " alone appoints a validator: " + moves);
        }
    }

    /** Used or not. */
    private static long credit(Trial trial, PublicKey account) {
        return trial.state().funds(account) - trial.net(account);
    }

    private static String describe(PublicKey account, Payload payload) {
        String role = payload instanceof Payload.ChangeMember decision
                ? " to " + decision.change().content().role().map(Slug::of).orElse("none")
                : "";
        return Slug.of(PayloadKind.of(payload)) + " of " + nameOf(account) + role;
    }

    private static String nameOf(PublicKey key) {
        return Founding.nameOf(key).orElse("a later key");
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
