package org.kindling.peer.core.chain.state;

import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Printable;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Remittance;

/**
 * References and categories that are valid, but that releases up to 0.4 refuse on a Java after 17, together with their
 * block or letter. Those releases judge by the Unicode of their Java, which has gained nine format characters.
 */
public final class DisputedTexts {
    /** Under later rules, no such release is left in the network. */
    private static final int LAST_RULES_OF_THOSE_RELEASES = 3;

    private DisputedTexts() {}

    /** Whether this payload brings such a text to a ledger in which those releases may run. */
    public static boolean maySplit(Payload payload, StateView state) {
        // The rules and releases of the other ledger are unknown here.
        if (Payloads.pledgeAct(payload).orElse(null) instanceof PledgeAct.Send send) {
            return isDisputed(send.payment().reference());
        }
        return maySplit(texts(payload), state) && !repeatsLedger(payload, state);
    }

    /** The same for payments of another ledger. */
    public static boolean maySplit(Remittance.Batch batch, StateView state) {
        return maySplit(batch.payments().stream().map(Remittance::reference), state);
    }

    private static boolean maySplit(Stream<String> texts, StateView state) {
        return texts.anyMatch(DisputedTexts::isDisputed) && state.rulesVersion() <= LAST_RULES_OF_THOSE_RELEASES;
    }

    private static Stream<String> texts(Payload payload) {
        return Stream.of(
                        Payloads.transfer(payload).flatMap(Payload.Transfer::reference).stream(),
                        payload.statedPurpose().stream()
                                .flatMap(purpose -> Stream.of(purpose.category(), purpose.reference())),
                        Payloads.pledgeAct(payload).stream()
                                .flatMap(act -> act.payouts().stream())
                                .map(PledgeAct.Payout::reference))
                .flatMap(some -> some);
    }

    /** All peers of a ledger have accepted the texts of its requests, and of the payments that it has sent. */
    private static boolean repeatsLedger(Payload payload, StateView state) {
        return PayloadKind.of(payload) == PayloadKind.COLLECT
                || Payloads.pledgeAct(payload).orElse(null) instanceof PledgeAct.Return
                || Payloads.answer(payload)
                        .filter(answer -> state.progress(answer.request()).stage() != Progress.Stage.NONE)
                        .isPresent();
    }

    /** The controls of hieroglyphs anywhere, or two Arabic signs of currencies without other text. */
    private static boolean isDisputed(String text) {
        String others = text.replace("\u0890", "").replace("\u0891", "");
        return text.codePoints().anyMatch(character -> character >= 0x13439 && character <= 0x1343F)
                || others.length() < text.length() && Printable.isOnlyFormat(others);
    }
}
