package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Check;

/**
 * What happens to every compared network, and when.
 *
 * @param title one line for readers
 * @param seconds length of a run
 * @param incidents in the order of their times
 * @param homes which members are behind routers
 */
public record FailurePlan(String name, String title, int seconds, List<Incident> incidents, HomeMix homes) {
    public static final int SECONDS_MAX = 3_600;

    /** A kind of incident. */
    public enum Kind {
        /** This many new members know only the address of the server or tracker, if there is one. */
        NEWCOMERS,
        /** This many new members have an invitation from a running member. */
        INVITED,
        /** The server and the tracker stop without any cleanup. */
        KILL_SERVERS,
        /** This share of the running members stops without any cleanup. */
        KILL_MEMBERS,
        /** This share of the members is cut off from all others, the server and the tracker. */
        SPLIT,
        /**
         * One account pays the same money to two members: the first and the last one that run, which a split separates.
         */
        DOUBLE_SPEND,
        /** From now on the tracker names only peers that do not exist. */
        LYING_TRACKER,
        /** From now on this share of the validators leaves one payer out of its blocks. A server is one validator. */
        CENSOR,
        /** From now on this share of the validators signs no votes. */
        WITHHOLD_VOTES,
        /** Everything that was stopped starts again from its own disk, a split ends, and all are honest. */
        RESTORE
    }

    /**
     * @param atSecond since the network runs
     * @param amount number of new members, or a share from 0 to 1; 0 if the kind has none
     */
    public record Incident(int atSecond, Kind kind, double amount) {
        /** Its share of so many validators, rounded up. */
        int ofValidators(int validators) {
            return (int) Math.ceil(Math.round(100 * amount) * validators / 100.0);
        }
    }

    /**
     * An incident in a network of a known size.
     *
     * @param members how many it adds, kills, cuts off or makes censors
     * @param among the running members before a kill, or the validators; otherwise all members before the incident
     */
    public record Effect(Incident incident, int members, int among) {}

    public FailurePlan {
        Check.argument(
                seconds >= 1 && seconds <= SECONDS_MAX, "a run lasts 1 to %s seconds, not %s", SECONDS_MAX, seconds);
        incidents = List.copyOf(incidents);
    }

    /** A plan for members with public addresses. */
    public FailurePlan(String name, String title, int seconds, List<Incident> incidents) {
        this(name, title, seconds, incidents, HomeMix.NONE);
    }

    public boolean has(Kind kind) {
        return incidents.stream().anyMatch(incident -> incident.kind() == kind);
    }

    public boolean hasCensors() {
        return has(Kind.CENSOR) || has(Kind.WITHHOLD_VOTES);
    }

    /** Seconds until the first incident, or all of them. */
    public int calmSeconds() {
        return incidents.stream().mapToInt(Incident::atSecond).min().orElse(seconds);
    }

    /** How many members each incident concerns, in a network that starts with this many. */
    public List<Effect> effects(int founders) {
        List<Effect> effects = new ArrayList<>();
        int all = founders;
        int running = founders;
        int validators = new DesignSetup(Design.HYBRID).validators(founders);
        for (Incident incident : incidents) {
            Effect effect = switch (incident.kind()) {
                case NEWCOMERS, INVITED -> new Effect(incident, (int) incident.amount(), all);
                case KILL_MEMBERS -> new Effect(incident, (int) Math.round(incident.amount() * running), running);
                case SPLIT -> new Effect(incident, all - (int) Math.round((1 - incident.amount()) * all), all);
                case CENSOR, WITHHOLD_VOTES -> new Effect(incident, incident.ofValidators(validators), validators);
                case KILL_SERVERS, DOUBLE_SPEND, LYING_TRACKER, RESTORE -> new Effect(incident, 0, all);
            };
            effects.add(effect);
            switch (incident.kind()) {
                case NEWCOMERS, INVITED -> {
                    all += effect.members();
                    running += effect.members();
                }
                case KILL_MEMBERS -> running -= effect.members();
                case RESTORE -> running = all;
                case KILL_SERVERS, SPLIT, DOUBLE_SPEND, LYING_TRACKER, CENSOR, WITHHOLD_VOTES -> {}
            }
        }
        return effects;
    }
}
