package org.kindling.peer.shell.api.route;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MemberAnswer.Origin;
import org.kindling.api.member.MemberAnswer.Provenance;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.People;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.peer.shell.api.answer.MemberAnswers;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;

/**
 * Where the members and the used invitations come from. The index names the transactions that have changed membership,
 * the state decides who is a member now. Below a snapshot, the state also adds the members that it lists.
 */
final class MemberHistory {
    private static final int PAGE_LINES = 1_000;

    /** The origin of each key, in the order of their first appearance. */
    private final Map<PublicKey, Provenance> origins = new LinkedHashMap<>();

    private final Map<PublicKey, Grant> invitations = new LinkedHashMap<>();
    private final GivenNames names = new GivenNames();

    MemberHistory(NetworkSpec spec, Index index) {
        if (spec.membership().isOn()) {
            spec.membership().admins().forEach(key -> found(key, Origin.FOUNDING_ADMIN));
            spec.voting().founders().forEach(founder -> found(founder.validator(), Origin.FOUNDING_VALIDATOR));
        }
        changes(index).forEach(this::add);
    }

    /** Oldest first. */
    private static List<HistoryLine> changes(Index index) {
        List<HistoryLine> lines = new ArrayList<>();
        ChainPosition before = ChainPosition.END;
        while (true) {
            HistoryPage page = index.page(EntryKind.REGISTRY.at(), HistoryFilter.ALL, PAGE_LINES, before, false);
            lines.addAll(page.lines());
            if (page.next().isEmpty()) {
                Collections.reverse(lines);
                return lines;
            }
            before = page.next().get();
        }
    }

    private void add(HistoryLine line) {
        Transaction transaction = line.transaction().orElseThrow();
        names.add(transaction);
        Payload payload = transaction.body().payload();
        Runnable note = switch (PayloadKind.of(payload)) {
            case JOIN ->
                () -> joined(
                        transaction.body().sender(),
                        ((Payload.Join) payload).credential().grant(),
                        line);
            case INHERIT -> () -> inherited(((PayloadV2.Inherit) payload).part(), line);
            case CHANGE_MEMBER ->
                () -> changed(((Payload.ChangeMember) payload).change().content(), line);
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> () -> {};
        };
        note.run();
    }

    private void joined(PublicKey member, Grant grant, HistoryLine line) {

        invitations.put(grant.content().invitation(), grant);

        Provenance earlier = origins.get(member);
        origins.put(
                member,
                new Provenance(
                        earlier == null ? Optional.of(Origin.INVITATION) : earlier.origin(),
                        Optional.empty(),
                        Optional.of(grant.content().invitation()),
                        Optional.of(line.time()),
                        Optional.empty()));
    }

    private void inherited(Inheritance.Part part, HistoryLine line) {
        for (Inheritance.Member member : part.named()) {
            origins.putIfAbsent(
                    member.key(),
                    new Provenance(
                            Optional.of(Origin.FORK),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(line.time()),
                            Optional.empty()));
        }
    }

    private void changed(MemberChange.Content content, HistoryLine line) {
        Provenance known = origins.computeIfAbsent(content.member(), withdrawn -> Provenance.NONE);
        if (known.equals(Provenance.NONE) && content.role().isPresent()) {
            origins.put(
                    content.member(),
                    new Provenance(
                            Optional.of(Origin.PROMOTION),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(line.time()),
                            Optional.empty()));
        }
    }

    private void found(PublicKey founder, Origin origin) {
        origins.putIfAbsent(
                founder,
                new Provenance(
                        Optional.of(origin), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()));
    }

    List<PublicKey> keys() {
        return List.copyOf(origins.keySet());
    }

    List<MemberAnswer> members(PeerView view) {
        Map<PublicKey, Provenance> all = new LinkedHashMap<>();
        origins.forEach((member, origin) -> all.put(member, named(view, member, origin)));
        if (view.history().hasGap()) {
            for (Inheritance.Member listed : StoredNames.all(view::account)) {
                Provenance known = all.getOrDefault(listed.key(), Provenance.NONE);
                String name = MemberName.shown(listed.name());
                all.put(
                        listed.key(),
                        name.isEmpty() || known.name().equals(Optional.of(name)) ? known : known.named(name));
            }
        }
        People people = new People(
                view.spec().name(),
                all.entrySet().stream()
                        .map(member -> MemberAnswers.member(view, member.getKey(), member.getValue()))
                        .toList());
        return people.members().stream()
                .map(member -> people.isMachine(member) ? member.asMachine() : member)
                .toList();
    }

    /** Below a snapshot, the transaction that has changed a name may not be here yet. */
    private Provenance named(PeerView view, PublicKey member, Provenance origin) {
        return names.of(member)
                .filter(name -> !view.history().hasGap()
                        || StateView.of(view::account).isLatestName(member, name.transaction()))
                .map(name -> origin.named(names.shown(member), name.transaction()))
                .orElse(origin);
    }

    List<MembersAnswer.Invitation> invitations() {
        return invitations.values().stream().map(MemberAnswers::invitation).toList();
    }
}
