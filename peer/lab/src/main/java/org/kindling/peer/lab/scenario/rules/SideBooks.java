package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.lab.engine.LabClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** Books beside the other events of a scenario, kept by four people whose keys nothing else uses. */
public final class SideBooks {

    private static final int PEOPLE = 4;
    private static final int DELAY_SLOTS = 8;
    private static final int REMOVAL_ONE_IN = 6;

    private final ScenarioRun run;
    private final SplittableRandom random;
    private final List<KeyPair> people = IntStream.range(0, PEOPLE)
            .mapToObj(i -> LabTreasurer.key("books " + i))
            .toList();
    private final List<KeyPair> admins = new ArrayList<>();
    private final LabTreasurer.Staff staff;

    public SideBooks(ScenarioRun run, BiConsumer<LabPeer, Transaction> submits) {
        Duration slot = Duration.ofMillis(run.participants().spec().voting().slotMillis());
        this.run = run;
        this.random = run.simulation().random().stream("books");
        this.staff = new LabTreasurer.Staff(
                        people.get(0),
                        admins,
                        people.subList(1, PEOPLE),
                        List::of,
                        DELAY_SLOTS * slot.toMillis(),
                        random)
                .using(submits, at -> run.simulation().run(slot.multipliedBy(3).dividedBy(2)));
        LabClaims.ofOrders(run.simulation());
        addresses().forEach(run::watch);
    }

    public List<Address> addresses() {
        return people.stream().map(key -> Address.of(key.publicKey())).toList();
    }

    /**
     * One operation at a running peer, if its rules have books. Now and then a member is removed or comes back.
     *
     * @param approvers as many administrators as must agree; none in an open network, which has only requests
     */
    public void keep(LabPeer place, List<KeyPair> approvers) {
        PeerView view = place.view().orElseThrow();
        StateView state = view::account;
        if (!state.has(Feature.BOOKS)) {
            return;
        }
        run.note("the books are kept at " + place);
        admins.clear();
        admins.addAll(approvers);
        LabTreasurer office = staff.at(place);
        if (!approvers.isEmpty()) {
            List<KeyPair> changing = people.stream()
                    .filter(key -> !state.member(key.publicKey()).isKnown()
                            || key.equals(people.get(2)) && random.nextInt(REMOVAL_ONE_IN) == 0)
                    .toList();
            changing.forEach(key -> office.sendAlone(key, toggled(view, key)));
            if (!changing.isEmpty()) {
                office.settle();
            }
        }
        office.any();
    }

    /** These administrators, and the signers of the treasury that a new validator needs. */
    public List<KeyPair> appointing(PeerView view, List<KeyPair> approvers) {
        Stream<PublicKey> signers = TreasuryGuard.overValidators(view::account, approvers.size()).stream()
                .flatMap(guard -> guard.able().stream().limit(2));
        return Stream.concat(approvers.stream(), signers.map(staff::keyOf)).toList();
    }

    private Payload toggled(PeerView view, KeyPair key) {
        MemberEntry now = StateView.of(view::account).member(key.publicKey());
        MemberChange.Content content = new MemberChange.Content(
                view.network(),
                key.publicKey(),
                Optional.of(MemberRole.MEMBER).filter(any -> now.role().isEmpty()),
                now.sequence());
        return new Payload.ChangeMember(new MemberChange(content, staff.approvals(content::sign)));
    }
}
