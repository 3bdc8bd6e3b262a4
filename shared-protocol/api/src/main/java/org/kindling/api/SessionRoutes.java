package org.kindling.api;

import java.util.List;
import org.kindling.api.wallet.ChallengeAnswer;
import org.kindling.api.wallet.SessionAnswer;
import org.kindling.api.wallet.SessionRequest;

/** The routes that only the public listener has; it also serves some {@link PeerRoutes}. */
public final class SessionRoutes {
    /** With {@code for=files} there is a challenge in every network with members, otherwise in a private one. */
    public static final ApiRoute<Void, ChallengeAnswer> CHALLENGE =
            ApiRoute.get("/v1/session", ChallengeAnswer.class, "for");

    public static final ApiRoute<SessionRequest, SessionAnswer> SIGN_IN = new ApiRoute<>(
            ApiRoute.Method.POST,
            "/v1/session",
            List.of(),
            SessionRequest.class,
            SessionAnswer.class,
            ApiRoute.JSON,
            false);

    private SessionRoutes() {}
}
