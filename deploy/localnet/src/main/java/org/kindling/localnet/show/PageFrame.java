package org.kindling.localnet.show;

import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.lab.compare.DoubleSpends;

/**
 * What the page receives twice a second; {@code figures.js} describes the same types. The lists of transfers and
 * payments have one entry for each network.
 *
 * @param firstAtHome the members from this number on are behind simulated routers; empty if none is
 * @param transfers since the last frame
 * @param payments the seconds whose counts have changed since the last frame
 */
record PageFrame(
        @JsonInline Still still,
        boolean started,
        int founders,
        Optional<Integer> firstAtHome,
        boolean isRepeatable,
        String notice,
        List<Event> events,
        List<List<Transfers.Transfer>> transfers,
        List<List<Payments.Second>> payments) {

    /** All networks at one time. */
    record Still(double seconds, List<Network> networks) {}

    /** What a page needs when it is opened. */
    record History(List<Event> events, List<List<Payments.Second>> payments, List<Still> frames) {}

    /**
     * An action of a viewer.
     *
     * @param members how many it adds, kills, cuts off or makes censors
     * @param running members before it
     */
    record Event(String action, int members, int running, double seconds) {}

    /**
     * The state of one network.
     *
     * @param suspecting members whose peer has reported the tracker as false
     * @param withoutFinality seconds since a block became final; empty without validators
     * @param server whether the server or tracker runs; empty if there is none
     * @param file the last one that was sent to all members
     */
    record Network(
            String kind,
            List<MemberState> members,
            List<Link> links,
            List<Integer> cutOff,
            int suspecting,
            boolean overloaded,
            int promptSeconds,
            List<List<DoubleSpends.Fate>> doubleSpends,
            Optional<Integer> withoutFinality,
            Optional<Integer> longestWithoutFinality,
            @JsonInline Optional<Peers> peers,
            Optional<Boolean> server,
            Optional<Delivery.State> file,
            ClubBar.State bar,
            CensoredPayer.State censorship) {}

    /** @param branch 0 for that of most members; empty if the member knows no tip */
    record MemberState(int number, Member.State state, boolean hasJoined, Optional<Integer> branch) {}

    /** @param from the end that has dialled, or has begun the hole punch */
    record Link(int from, int to, LinkOrigin origin) {}

    /**
     * What only a network of peers has.
     *
     * @param linkedValidators in the linked group with the most stake
     * @param hasQuorum whether that group can make blocks final
     * @param misled members that have received false addresses
     */
    record Peers(int validators, long linkedValidators, boolean hasQuorum, boolean lying, List<Integer> misled) {}
}
