package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.PieceBeggar;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

public final class FilesForMembers extends FileScenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final double REFUSAL_SECONDS_MAX = 6;

    private final MembershipRules.Access access;

    private FilesForMembers(String name, MembershipRules.Access access, String sentence) {
        super(name, 5, 1, sentence);
        this.access = access;
    }

    public static FilesForMembers privately() {
        return new FilesForMembers(
                "files-for-members",
                MembershipRules.Access.PRIVATE,
                "A stranger gets no piece, nor does a member after its removal in the middle of a transfer, until it is admitted again; a file above its owner's share is refused at once, and no peer fetches it.");
    }

    public static FilesForMembers inACommunity() {
        return new FilesForMembers(
                "files-in-a-community",
                MembershipRules.Access.COMMUNITY,
                "The same in a community network, in which both keep their links.");
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        MembershipRules rules = usual.membership();
        return access == rules.access()
                ? usual
                : usual.with(new MembershipRules(access, Bytes.EMPTY, rules.adminsNeeded(), rules.admins()));
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(SLOW_BYTES_PER_SECOND);
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        LabPeer origin = club.peer(0);
        LabPeer removed = club.peer(run.founders() - 1);
        List<LabPeer> members = club.from(0).subList(0, removed.index());
        SimulatedFile file = club.file("minutes", 3 * MIB);
        club.addUntrusted(
                /* isStranger= */ true, inner -> new PieceBeggar(inner, file.content(), simulation.faultCounts()));

        club.add(origin, file);
        club.await("a first piece", MINUTE, () -> club.withTraces(file).contains(removed));
        run.untrustedPeers().add(removed);
        decide(run, club, removed.plan().key().publicKey(), Optional.empty());
        simulation.run(SLOT.multipliedBy(4));
        long received = FileClub.status(removed).activity().receivedBytes();
        club.awaitCopies(file, members, MINUTE);
        double seconds =
                club.expectRefused("reading after the removal", file.download(removed), FileRefusal.UNAVAILABLE);
        run.measure("refusalSeconds", seconds);
        run.expect(seconds <= REFUSAL_SECONDS_MAX, "the removed member waits for " + seconds + " s");
        run.expect(FileClub.status(removed).activity().receivedBytes() == received, "the removed member gets pieces");
        club.expectTrueCounts(file, MINUTE);

        exceedShare(run, club, members);
        run.expect(simulation.faultCounts().of("beggar-answered") == 0, "the stranger gets more than refusals");
        if (access == MembershipRules.Access.COMMUNITY) {
            run.expectFault("beggar-refused");
            run.expect(removed.isLinkedTo(origin), "the removed member has lost its link");
        }
        decide(run, club, removed.plan().key().publicKey(), Optional.of(MemberRole.MEMBER));
        club.awaitCopies(file, List.of(removed), MINUTE.multipliedBy(10));
    }

    /** The origin is more generous than the others. */
    private static void exceedShare(ScenarioRun run, FileClub club, List<LabPeer> members) {
        KeyPair owner = run.participants().owners().get(3);
        decide(run, club, owner.publicKey(), Optional.of(MemberRole.MEMBER));
        List<LabPeer> strict = members.subList(1, members.size());
        strict.forEach(peer -> peer.files().configure(new FileSettings(OptionalLong.empty(), OptionalLong.of(MIB), 0)));
        SimulatedFile large = club.file("film", MIB + 1);
        club.send(club.peer(0), owner, large.addition());
        double seconds =
                club.expectRefused("a file above the share", large.upload(strict.get(0)), FileRefusal.SHARE_FULL);
        run.expect(seconds <= 2, "a file above the share is refused after " + seconds + " s");
        club.expectDone("the upload to a generous peer", large.upload(club.peer(0)));
        run.simulation().run(Duration.ofSeconds(10));
        run.expect(club.withTraces(large).equals(List.of(club.peer(0))), "a peer stores more than the share");
        run.expect(large.copiesAt(club.peer(0)).orElseThrow().areTooFew(), "a single copy is not reported");
    }

    private static void decide(ScenarioRun run, FileClub club, PublicKey key, Optional<MemberRole> role) {
        MemberChange.Content content = new MemberChange.Content(
                run.participants().spec().id(),
                key,
                role,
                FileClub.view(club.peer(0)).forecast(key, role).sequence());
        club.send(
                club.peer(0),
                club.admin(),
                new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(club.admin())))));
    }
}
