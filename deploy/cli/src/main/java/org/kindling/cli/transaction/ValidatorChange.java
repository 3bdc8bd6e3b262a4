package org.kindling.cli.transaction;

import java.time.Duration;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.ValidatorExit;
import org.kindling.api.status.OwnMembership;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.Printer;
import org.kindling.peer.boundary.Voter;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/** Waits until a change of validators is complete, which takes some checkpoints after its decision is final. */
public final class ValidatorChange {
    /** Three times the usual number. */
    private static final int BLOCKS_MAX = 36;

    private ValidatorChange() {}

    /** Does nothing without {@code --wait final}. */
    public static void await(
            PublicKey key, boolean isEntering, PeerOption peer, WaitTargetOption waiting, Printer printer) {
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        Duration least =
                Duration.ofMillis(BLOCKS_MAX * network.blockIntervalMillis().orElse(0L));
        if (waiting.thenUntil(
                "the change of validators", least, () -> isEntering ? entry(key, peer) : exit(key, network, peer))) {
            printer.message(
                    isEntering
                            ? "the new validator counts from now on"
                            : "the validator has left: its machine may be switched off");
        }
    }

    /** Why an appointed validator does not count yet; empty once it does. Earlier peers do not tell it. */
    public static Optional<String> entry(PublicKey key, PeerOption peer) {
        return peer.answer(PeerRoutes.FINALITY.at().with("count", 1000))
                .value()
                .voters()
                .filter(voters -> voters.stream()
                        .noneMatch(voter ->
                                voter.validator().equals(key) && voter.part().equals(Slug.of(Voter.Part.PRESENT))))
                .map(voters -> "the new validator does not count yet; leave all validators switched on");
    }

    /**
     * Why a former validator is still needed; empty once it is not. A peer that has removed itself learns the end from
     * the refusal of the others.
     */
    public static Optional<String> exit(PublicKey key, NetworkAnswer network, PeerOption peer) {
        if (peer.read(PeerRoutes.STATUS)
                .membership()
                .flatMap(OwnMembership::refusal)
                .isPresent()) {
            return Optional.empty();
        }
        return peer.answer(PeerRoutes.STAKE.at(Address.of(key).text(network.addressPrefix()), key.hex()))
                .value()
                .exit()
                .filter(exit -> exit.state() != ValidatorExit.State.DONE)
                .map(exit -> "the validator " + exit.words());
    }
}
