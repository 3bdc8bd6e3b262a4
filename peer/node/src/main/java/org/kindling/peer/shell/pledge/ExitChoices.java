package org.kindling.peer.shell.pledge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.proof.Letter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choices of the accounts of a child that this peer has verified, the latest of each. Thread-safe; it blocks. */
final class ExitChoices {
    private static final Logger LOG = LoggerFactory.getLogger(ExitChoices.class);
    private static final int CHOICES_MAX = Letter.BALANCES_MAX;

    private final SmallFile file;

    /** The content of the file, as JSON. */
    public record Stored(List<ExitChoice> choices) {}

    ExitChoices(SmallFile file) {
        this.file = file;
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
    synchronized void put(ExitChoice choice) throws IOException {
        Map<PublicKey, ExitChoice> all = new LinkedHashMap<>();
        stored().forEach(kept -> all.put(kept.account(), kept));
        all.merge(choice.account(), choice, (old, fresh) -> fresh.approvals().isEmpty() ? old : fresh);
        if (all.size() > CHOICES_MAX) {
            throw new PostFailure(
                    PostFailure.Reason.CHOICE_REFUSED,
                    "this peer keeps " + CHOICES_MAX + " choices already; give it to another peer of this ledger");
        }
        file.write(Json.writeBytes(new Stored(List.copyOf(all.values()))));
    }

    synchronized List<PledgeAct.Choice> all(String prefix) {
        List<PledgeAct.Choice> all = new ArrayList<>();
        for (ExitChoice choice : stored()) {
            try {
                all.add(parse(choice, prefix));
            } catch (MalformedException e) {
                LOG.warn("a choice in {} is ignored: {}", file.path(), e.getMessage());
            }
        }
        return all;
    }

    private List<ExitChoice> stored() {
        Optional<byte[]> content = file.read();
        try {
            return content.isEmpty()
                    ? List.of()
                    : Json.read(content.get(), Stored.class).choices();
        } catch (MalformedJsonException e) {
            LOG.warn("{} is ignored: {}", file.path(), e.getMessage());
            return List.of();
        }
    }
}
