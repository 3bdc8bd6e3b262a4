package org.kindling.bench.network;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.PartnerClubs;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;

/** Finds the transactions of pledges in the chain of a local network. */
final class Pledgings {
    private Pledgings() {}

    static List<Transaction> of(LocalNetwork network, Predicate<PledgeAct> matches) {
        return PartnerClubs.ask(
                network,
                view -> LongStream.rangeClosed(1, view.head().height().value())
                        .mapToObj(height -> view.headerAt(Height.of(height))
                                .flatMap(header -> view.block(header.id()))
                                .orElseThrow())
                        .flatMap(block -> block.transactions().stream())
                        .filter(transaction -> transaction.body().payload() instanceof Payload.Pledging pledging
                                && matches.test(pledging.act()))
                        .toList());
    }
}
