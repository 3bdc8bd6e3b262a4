package org.kindling.api;

import static org.kindling.api.ApiRoute.change;
import static org.kindling.api.ApiRoute.get;

import org.kindling.api.ApiRoute.Method;
import org.kindling.api.status.ProbeAnswer;
import org.kindling.api.tracker.AnnouncesAnswer;
import org.kindling.api.tracker.DroppedLeasesAnswer;
import org.kindling.api.tracker.ModeAnswer;
import org.kindling.api.tracker.ModeRequest;
import org.kindling.api.tracker.RecentNetworksAnswer;
import org.kindling.api.tracker.ServedNetworksAnswer;
import org.kindling.api.tracker.StatsAnswer;

/** The status routes on the public port of a tracker, and the routes of its admin API, which all need the token. */
public final class TrackerRoutes {
    public static final ApiRoute<Void, ProbeAnswer> LIVE = get("/livez", ProbeAnswer.class);

    public static final ApiRoute<Void, ProbeAnswer> READY = get("/readyz", ProbeAnswer.class);

    public static final ApiRoute<Void, StatsAnswer> STATS = get("/stats", StatsAnswer.class);

    public static final ApiRoute<Void, RecentNetworksAnswer> NETWORKS = get("/v1/networks", RecentNetworksAnswer.class);

    public static final ApiRoute<Void, AnnouncesAnswer> ACTIVITY = get("/v1/activity", AnnouncesAnswer.class);

    public static final ApiRoute<Void, ServedNetworksAnswer> ADMIN_NETWORKS =
            get("/v1/networks", ServedNetworksAnswer.class).withToken();

    /** Puts a network on the whitelist. */
    public static final ApiRoute<Void, ModeAnswer> ADMIN_ADD =
            change(Method.PUT, "/v1/networks/{id}", Void.class, ModeAnswer.class);

    /** Takes a network off the whitelist. */
    public static final ApiRoute<Void, ModeAnswer> ADMIN_REMOVE =
            change(Method.DELETE, "/v1/networks/{id}", Void.class, ModeAnswer.class);

    public static final ApiRoute<Void, DroppedLeasesAnswer> ADMIN_DROP =
            change(Method.DELETE, "/v1/networks/{id}/leases", Void.class, DroppedLeasesAnswer.class);

    public static final ApiRoute<ModeRequest, ModeAnswer> ADMIN_MODE =
            change(Method.PUT, "/v1/mode", ModeRequest.class, ModeAnswer.class);

    private TrackerRoutes() {}
}
