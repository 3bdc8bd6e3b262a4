package org.kindling.peer.club.partners.step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.proof.Letter;

/** The choices of the accounts of a child that this peer has verified, the latest of each. Thread-safe; it blocks. */
public final class ExitChoices {
    private static final int CHOICES_MAX = Letter.BALANCES_MAX;

    private final Store store;

    /** It outlives a restart. Only tasks on a worker thread use it. */
    public interface Store {
        List<ExitChoice> read();

        void write(List<ExitChoice> choices) throws Exception;

        /** A stored choice cannot be used. */
        default void ignored(MalformedException why) {}
    }

    ExitChoices(Store store) {
        this.store = store;
    }

    /** @param prefix that of the parent */
    static PledgeAct.Choice parse(ExitChoice choice, String prefix) throws MalformedException {
        try {
            return new PledgeAct.Choice(
                    choice.account(),
                    Address.parse(prefix, choice.payee()),
                    choice.approvals().stream()
                            .map(each -> new Recovery.Approval(each.key(), Signature.fromHex(each.signatureHex())))
                            .toList());
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Once it returns, the choice is on disk. One without signatures replaces none. */
    synchronized void put(ExitChoice choice) throws Exception {
        Map<PublicKey, ExitChoice> all = new LinkedHashMap<>();
        store.read().forEach(kept -> all.put(kept.account(), kept));
        all.merge(choice.account(), choice, (old, fresh) -> fresh.approvals().isEmpty() ? old : fresh);
        if (all.size() > CHOICES_MAX) {
            throw PostFailure.choiceRefused(
                    "this peer keeps " + CHOICES_MAX + " choices already; give it to another peer of this ledger");
        }
        store.write(List.copyOf(all.values()));
    }

    synchronized List<PledgeAct.Choice> all(String prefix) {
        List<PledgeAct.Choice> all = new ArrayList<>();
        for (ExitChoice choice : store.read()) {
            try {
                all.add(parse(choice, prefix));
            } catch (MalformedException e) {
                store.ignored(e);
            }
        }
        return all;
    }
}
