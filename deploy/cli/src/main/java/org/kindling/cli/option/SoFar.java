package org.kindling.cli.option;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;

/**
 * An answer that may lack what stands in blocks below a snapshot.
 *
 * @param missing the peer's refusal of the complete answer; empty if this one is complete
 */
public record SoFar<A>(A value, Optional<ProblemException> missing) {
    public static <A> SoFar<A> read(PeerClient peer, ApiRoute.Target<Void, A> target) throws IOException {
        return answer(peer, target).map(Answer::value);
    }

    /** They count as complete if the peer knows all names. */
    public static SoFar<Answer<MembersAnswer>> members(PeerClient peer) throws IOException {
        SoFar<Answer<MembersAnswer>> known = answer(peer, PeerRoutes.MEMBERS.at());
        return known.value().value().allNamed().orElse(false) ? new SoFar<>(known.value(), Optional.empty()) : known;
    }

    /** Asks for a part only after the refusal, because peers of earlier releases do not know that parameter. */
    private static <A> SoFar<Answer<A>> answer(PeerClient peer, ApiRoute.Target<Void, A> target) throws IOException {
        try {
            return new SoFar<>(peer.answer(target), Optional.empty());
        } catch (ProblemException refused) {
            if (!refused.code().equals("history-missing")) {
                throw refused;
            }
            try {
                return new SoFar<>(peer.answer(target.with("partial", "true")), Optional.of(refused));
            } catch (ProblemException tooOld) {
                throw refused;
            }
        }
    }

    <B> SoFar<B> map(Function<A, B> change) {
        return new SoFar<>(change.apply(value), missing);
    }
}
