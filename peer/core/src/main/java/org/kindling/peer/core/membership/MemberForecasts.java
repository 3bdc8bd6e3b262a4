package org.kindling.peer.core.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** Predicts what decisions about members would do, from the ledger, the waiting decisions and the peers that run. */
public final class MemberForecasts {
    private final NetworkSpec spec;
    private final MemberLedger ledger;
    private final MemberHandler members;
    private final MemberPresence presences;
    private final CarrierHandler carriers;
    private final Chain chain;
    private final Mempool mempool;

    public MemberForecasts(
            NetworkSpec spec,
            MemberLedger ledger,
            MemberHandler members,
            MemberPresence presences,
            CarrierHandler carriers,
            Chain chain,
            Mempool mempool) {
        this.spec = spec;
        this.ledger = ledger;
        this.members = members;
        this.presences = presences;
        this.carriers = carriers;
        this.chain = chain;
        this.mempool = mempool;
    }

    /** A validator runs if it votes. One that is new, or in a resting network, runs if its peer is ready to. */
    private boolean runs(PublicKey validator, long nowMillis) {
        Presence presence = presences.of(validator, nowMillis);
        boolean isNew = !chain.votesInBlocks().voters().before().contains(validator);
        return presence.isVoting()
                || (isNew || ledger.isAllFinal()) && unfitness(presence).isEmpty();
    }

    private static Optional<Forecast.Objection> unfitness(Presence candidate) {
        if (candidate.carries().isPresent() && candidate.carrier().isEmpty()) {
            return Optional.of(Forecast.Objection.CARRIES_ANOTHER_KEY);
        }
        return switch (candidate.contact()) {
            case NOT_LINKED -> Optional.of(Forecast.Objection.NOT_LINKED);
            case SYNCING -> Optional.of(Forecast.Objection.NOT_SYNCED);
            case SYNCED -> Optional.empty();
        };
    }

    public Forecast forecast(PublicKey key, Optional<MemberRole> role, long nowMillis) {
        Roles roles = new Roles(nowMillis);
        MemberEntry before = roles.status(key);
        boolean isWaiting = roles.changed.containsKey(key) && before.role().equals(role);
        boolean wasValidator = roles.validators.contains(key);
        roles.set(key, role, before.sequence() + 1);

        Electorate electorate = chain.votesInBlocks().voters();
        List<PublicKey> absent = Stream.concat(electorate.keys().stream(), roles.validators.stream())
                .distinct()
                .filter(validator -> !runs(validator, nowMillis))
                .toList();
        List<PublicKey> running = electorate.keys().stream()
                .filter(validator -> !absent.contains(validator))
                .toList();
        boolean changesValidators = wasValidator != roles.validators.contains(key);
        MemberEntry after = roles.status(key);
        boolean isAwaited = after.is(MemberRole.VALIDATOR) && !roles.validators.contains(key);
        Optional<Forecast.Objection> objection = isWaiting
                ? Optional.of(Forecast.Objection.ALREADY_WAITING)
                : ledgerObjection(key, before, role, roles)
                        .or(() -> changesValidators
                                ? validatorObjection(key, roles.validators, absent, nowMillis)
                                : Optional.empty())
                        .or(() -> isAwaited
                                ? unfitness(presences.of(key, nowMillis))
                                        .filter(why -> why == Forecast.Objection.CARRIES_ANOTHER_KEY
                                                || presences.overlooksItsClock(key))
                                : Optional.empty())
                        .or(() -> carrierObjection(key, role, roles));
        return new Forecast(
                before.role(),
                before.sequence(),
                changesValidators,
                List.copyOf(roles.validators),
                absent,
                !electorate.isSupermajority(running),
                objection,
                isAwaited,
                ledger.status(key).is(MemberRole.ADMIN) && !after.is(MemberRole.ADMIN) && ledger.needsNotice(key));
    }

    private Optional<Forecast.Objection> ledgerObjection(
            PublicKey key, MemberEntry before, Optional<MemberRole> role, Roles after) {
        if (ledger.isBehind() || members.isCutOff()) {
            return Optional.of(Forecast.Objection.LEDGER_BEHIND);
        }
        if (role.equals(Optional.of(MemberRole.VALIDATOR_ADMIN))
                && !chain.state().has(Feature.DUAL_ROLE)) {
            return Optional.of(Forecast.Objection.RULES_TOO_OLD);
        }
        boolean endsNotice = chain.state().noticeDueMillis(key) > 0;
        if (before.isKnown() && before.role().equals(role) && !endsNotice) {
            return Optional.of(role.isEmpty() ? Forecast.Objection.ALREADY_REMOVED : Forecast.Objection.SAME_ROLE);
        }
        if (!before.isKnown() && role.isEmpty() && chain.state().uses(key) == 0) {
            return Optional.of(Forecast.Objection.UNKNOWN_KEY);
        }
        boolean isTooFew =
                before.is(MemberRole.ADMIN) && after.admins < spec.membership().adminsNeeded();
        return isTooFew ? Optional.of(Forecast.Objection.ADMINS_TOO_FEW) : keyObjection(key, before, after.status(key));
    }

    /** Earlier rules would accept a replaced key as an administrator, which no club wants. */
    private Optional<Forecast.Objection> keyObjection(PublicKey key, MemberEntry before, MemberEntry after) {
        StateView state = chain.stateNow();
        if (after.is(MemberRole.ADMIN)
                        && !before.is(MemberRole.ADMIN)
                        && !PresentKeys.lasts(Preview.under(RuleSet.LATEST_VERSION, state), key)
                || after.is(MemberRole.VALIDATOR)
                        && !before.is(MemberRole.VALIDATOR)
                        && !PresentKeys.lasts(state, key)) {
            return Optional.of(Forecast.Objection.KEY_REPLACED);
        }
        return TreasuryGuard.of(state)
                .filter(guard -> after.role().isEmpty() && spec.membership().adminsNeeded() == 1 && guard.needs(key))
                .map(guard -> Forecast.Objection.SIGNER_NEEDED);
    }

    /** To appoint a validator that runs, or to remove one that does not, never lowers the share of those that run. */
    private Optional<Forecast.Objection> validatorObjection(
            PublicKey key, Set<PublicKey> after, List<PublicKey> absent, long nowMillis) {
        if (after.contains(key)) {
            return unfitness(presences.of(key, nowMillis));
        }
        if (after.isEmpty()) {
            return Optional.of(Forecast.Objection.LAST_VALIDATOR);
        }
        long running =
                after.stream().filter(validator -> !absent.contains(validator)).count();
        boolean isTooFew = running < Forecast.needed(after.size());
        return isTooFew && (!absent.contains(key) || running == 0)
                ? Optional.of(Forecast.Objection.TOO_FEW_RUNNING)
                : Optional.empty();
    }

    private Optional<Forecast.Objection> carrierObjection(PublicKey key, Optional<MemberRole> role, Roles after) {
        return carriers.find(known -> known.node().equals(key) && after.validators.contains(known.validator()))
                .filter(carrier -> role.isEmpty() && spec.membership().isPrivate())
                .map(carrier -> Forecast.Objection.CARRIES_VALIDATOR);
    }

    /** The roles as they are once the waiting joins and decisions are in blocks. */
    private final class Roles {
        private final Map<PublicKey, MemberEntry> changed = new LinkedHashMap<>();
        private final Set<PublicKey> validators =
                new TreeSet<>(chain.votesInBlocks().successors());
        private long admins = chain.state().admins();

        private final long nowMillis;

        Roles(long nowMillis) {
            this.nowMillis = nowMillis;
            carriers.linkedValidators()
                    .filter(key -> ledger.isAwaited(key) && countsSoon(key))
                    .forEach(validators::add);
            for (Transaction waiting : mempool.list(mempool.size())) {
                PublicKey sender = waiting.body().sender();
                Payloads.credential(waiting.body().payload())
                        .filter(any -> !status(sender).isKnown())
                        .ifPresent(credential -> set(
                                sender, Optional.of(credential.grant().content().role()), 0));
            }
            for (Transaction waiting : mempool.decisions(chain.state(), ledger.nextHeight())) {
                Payloads.decision(waiting)
                        .map(MemberChange::content)
                        .ifPresent(decision -> set(decision.member(), decision.role(), decision.sequence() + 1));
            }
        }

        MemberEntry status(PublicKey key) {
            return changed.getOrDefault(key, ledger.status(key));
        }

        void set(PublicKey key, Optional<MemberRole> role, long sequence) {
            MemberEntry after = new MemberEntry(role, sequence);
            admins += (after.is(MemberRole.ADMIN) ? 1 : 0) - (status(key).is(MemberRole.ADMIN) ? 1 : 0);
            changed.put(key, after);
            if (!after.is(MemberRole.VALIDATOR)) {
                validators.remove(key);
            } else if (countsSoon(key)) {
                validators.add(key);
            }
        }

        /** An awaited validator counts only once its peer runs. */
        private boolean countsSoon(PublicKey key) {
            return !chain.state().has(Feature.AWAITED_VALIDATORS)
                    || unfitness(presences.of(key, nowMillis)).isEmpty();
        }
    }
}
