package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.api.ledger.ValidatorExit;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.StakingRules;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ExitAnswers;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** What an address has staked on a validator, and what it has unstaked and not withdrawn yet. */
public final class Stakes {
    /** Transactions between the two that are searched, newest first; each costs reading a block. */
    private static final int LINES_MAX = 1_000;

    private final PeerAccess peer;
    private final NetworkSpec spec;
    private final StakingRules rules;

    public Stakes(PeerAccess peer) {
        this.peer = peer;
        this.spec = peer.spec();
        this.rules = new StakingRules(spec);
    }

    private record Leaving(Height unstaked, Amount units, Amount due) {}

    /** @param shownExit progress of the validator's exit; empty while it has a stake */
    private record Holding(
            Height head,
            Amount staked,
            List<Leaving> leaving,
            boolean isGuilty,
            PeerView.Exit exit,
            Optional<ValidatorExit> shownExit) {}

    /** The stake of the address on the validator in the path. */
    public Future<StakeAnswer> stake(RoutingContext context) {
        if (!spec.voting().isOn()) {
            throw ApiError.NO_VALIDATORS.rejection();
        }
        Address owner = Parameters.address(context, spec.addressPrefix());
        PublicKey validator = new PublicKey(
                Parameters.hash(context, "validator", "the key of a validator").bytes());
        return IndexAnswer.completeUnlessPartial(
                        context,
                        peer,
                        index -> index.history(Bond.of(owner, validator), LINES_MAX, ChainPosition.END),
                        (view, lines) -> holding(view, owner, validator, lines))
                .map(holding -> answer(owner, validator, holding));
    }

    private static Holding holding(
            PeerView view, Address owner, PublicKey validator, IndexAnswer<List<HistoryLine>> lines) {
        Stream<Height> newerThanIndex = LongStream.iterate(
                        view.head().height().value(),
                        height -> height > lines.height().value(),
                        height -> height - 1)
                .limit(IndexAnswer.NEWEST_BLOCKS_MAX)
                .mapToObj(Height::of);
        Stream<Height> indexed = lines.value().stream()
                .filter(line -> !line.sent().isZero())
                .map(line -> line.position().height());
        List<Height> unstaked =
                Stream.concat(newerThanIndex, indexed).distinct().toList();
        StateView state = view::account;
        List<Leaving> leaving = new ArrayList<>();
        for (Height height : unstaked) {
            Amount units = state.bonded(Bond.leaving(owner, validator, height));
            if (!units.isZero()) {
                leaving.add(new Leaving(height, units, StakingRules.due(state, validator, units)));
            }
        }
        PeerView.Exit exit = view.exit(validator);
        return new Holding(
                view.head().height(),
                state.bonded(Bond.of(owner, validator)),
                leaving,
                state.isGuilty(validator),
                exit,
                ExitAnswers.of(view, exit));
    }

    private StakeAnswer answer(Address owner, PublicKey validator, Holding holding) {
        List<StakeAnswer.Leaving> leaving = new ArrayList<>();
        for (Leaving part : holding.leaving()) {
            Height free = rules.firstFree(part.unstaked());
            long blocks = Math.max(0, free.value() - holding.head().value() - 1);
            leaving.add(new StakeAnswer.Leaving(
                    part.unstaked().value(), part.units().units(), part.due().units(), free.value(), seconds(blocks)));
        }
        return new StakeAnswer(
                owner.text(spec.addressPrefix()),
                validator,
                holding.staked().units(),
                spec.voting().staking().least().units(),
                seconds(spec.voting().staking().lockedBlocks()),
                leaving,
                Optional.of(holding.isGuilty()),
                /* stakedByAll= */ Optional.of(holding.exit().stake().units()),
                Optional.of(ExitAnswers.seconds(holding.exit())),
                holding.shownExit());
    }

    private long seconds(long blocks) {
        return (blocks * spec.blockIntervalMillis() + 999) / 1_000;
    }
}
