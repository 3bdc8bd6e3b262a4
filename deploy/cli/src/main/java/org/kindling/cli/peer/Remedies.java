package org.kindling.cli.peer;

import java.util.List;
import java.util.Optional;
import org.kindling.api.link.ConnectError;
import org.kindling.api.link.ReachabilityAnswer;
import org.kindling.cli.peer.DoctorReport.Way;

/**
 * What to advise a peer without company, by what it was given already.
 *
 * @param proxy through which it calls, if what came back tells of one
 * @param isProxied whether it hides behind one; then nothing may be advised that would show its address
 * @param isProxyTrouble whether every call went wrong at the proxy itself, as far as one can tell
 * @param trackers those it was given that do not work, each with what came back
 * @param isTracked whether a tracker answers, which then knows nobody either
 * @param isNear whether it looks in the local network
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record Remedies(
        Optional<String> proxy,
        boolean isProxied,
        boolean isProxyTrouble,
        List<String> trackers,
        boolean isTracked,
        boolean isNear) {
    Remedies {
        trackers = List.copyOf(trackers);
    }

    static Remedies of(List<Way> ways, List<ConnectError> failures) {
        List<ConnectError> proxied =
                failures.stream().filter(failure -> failure.proxy().isPresent()).toList();
        Optional<String> proxy =
                proxied.stream().flatMap(failure -> failure.proxy().stream()).findFirst();
        boolean isProxied = proxy.isPresent()
                || failures.stream().anyMatch(failure -> failure.reason().equals("bypasses-proxy"));
        boolean isTrouble = proxied.stream().allMatch(failure -> failure.proxy().equals(Optional.of(failure.host())));
        List<String> trackers = ways.stream()
                .filter(way -> way.kind().equals("tracker") && !way.works())
                .map(way -> way.name() + " (" + way.state() + ")")
                .toList();
        return new Remedies(
                proxy,
                isProxied,
                proxy.isPresent() && isTrouble,
                trackers,
                ways.stream().anyMatch(way -> way.kind().equals("tracker") && way.works()),
                ways.stream().anyMatch(way -> way.kind().equals("local-network")));
    }

    /** For a peer whose offers get no answer. */
    static String whileOthersAreOff(ReachabilityAnswer own) {
        return "they seem to be off; it links as soon as one of them runs"
                + own.lanAddress()
                        .map(address ->
                                "\nif they run, but with an earlier release or --no-punch: in the router (NAT), forward TCP port "
                                        + own.port() + " to " + address)
                        .orElse("");
    }

    /** @param known how many others it knows of */
    String againstSolitude(int known, boolean isPrivate) {
        if (isProxyTrouble) {
            return "the proxy " + proxy.orElseThrow() + " does not answer; see that it runs and that --proxy names it";
        }
        if (!trackers.isEmpty()) {
            return "no help comes from the tracker " + String.join(", ", trackers)
                    + "; check its URL, or bring a fresh invitation: --join CAPSULE";
        }
        if (known > 0) {
            return "it keeps trying; if no peer comes back, ask " + (isPrivate ? "an administrator" : "a member")
                    + " for a fresh invitation: --join CAPSULE, or for a peer's address: kindling peers add HOST:PORT";
        }
        if (isPrivate) {
            return "if it is the first, invite others: kindling invite create --data DIR --admin-key FILE; if not, bring an invitation of an administrator: --join INVITATION";
        }
        if (isTracked) {
            return "if it is the first, invite others: kindling capsule --data DIR; if not, bring an invitation: --join CAPSULE";
        }
        if (isNear) {
            return "in the local network it finds those who were started with --lan too; or give it another way in: --join CAPSULE,"
                    + " --tracker URL or --dns-seed NAME";
        }
        return isProxied
                ? "give it a way in: --join CAPSULE or --tracker URL"
                : "give it a way in: --join CAPSULE, --tracker URL, --dns-seed NAME or --lan";
    }
}
