package org.kindling.peer.core.transaction;

import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.Printable;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * References and categories that are valid, but that releases up to 0.4 refuse on a Java after 17, together with their
 * block. Those releases judge by the Unicode of their Java, which has gained nine format characters.
 */
final class DisputedTexts {
    /** Under later rules, no such release is left in the network. */
    private static final int LAST_RULES_OF_THOSE_RELEASES = 3;

    private DisputedTexts() {}

    /** Whether a block with this payload could split a network with these rules. */
    static boolean maySplit(Payload payload, long rulesVersion) {
        return rulesVersion <= LAST_RULES_OF_THOSE_RELEASES && newTexts(payload).anyMatch(DisputedTexts::isDisputed);
    }

    /** Without the texts of a request that is answered or collected. */
    private static Stream<String> newTexts(Payload payload) {
        return switch (PayloadKind.of(payload)) {
            case TRANSFER -> ((Payload.Transfer) payload).reference().stream();
            case BOOKING, ASK ->
                payload.statedPurpose().stream().flatMap(purpose -> Stream.of(purpose.category(), purpose.reference()));
            case COSIGN -> newTexts(((Payload.Cosign) payload).act());
            case PLEDGING ->
                Payloads.pledgeAct(payload)
                        .flatMap(act -> act instanceof PledgeAct.Send send
                                ? Optional.of(send.payment().reference())
                                : Optional.empty())
                        .stream();
            case INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    ANSWER,
                    COLLECT,
                    CONFIGURE -> Stream.empty();
        };
    }

    /** The controls of hieroglyphs anywhere, or two Arabic signs of currencies without other text. */
    private static boolean isDisputed(String text) {
        String others = text.replace("\u0890", "").replace("\u0891", "");
        return text.codePoints().anyMatch(character -> character >= 0x13439 && character <= 0x1343F)
                || others.length() < text.length() && Printable.isOnlyFormat(others);
    }
}
