package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.message.Message;

/**
 * The links that exchange files. In a network with members, both ends must be members.
 *
 * <p>A link gets one greeting, and nothing more until it answers. Rationale: earlier releases ignore that message.
 */
final class Partners {

    /** A peer gives up its own copy only for so many others; a content with fewer is fetched and audited first. */
    static final int COPIES_KEPT = 3;

    private final Sessions sessions;
    private final Predicate<Session> isMember;
    private final Outbox out;
    private final Map<LinkId, Partner> partners = new LinkedHashMap<>();
    private final Set<LinkId> greeted = new LinkedHashSet<>();

    Partners(Sessions sessions, Predicate<Session> isMember, Outbox out) {
        this.sessions = sessions;
        this.isMember = isMember;
        this.out = out;
    }

    Collection<Partner> all() {
        return partners.values();
    }

    /** Empty also if its remote end is no member any more. */
    Optional<Partner> find(LinkId link) {
        return Optional.ofNullable(partners.get(link)).filter(this::isWelcome);
    }

    boolean isWelcome(Partner partner) {
        return !partner.isLost && isMember.test(partner.session);
    }

    /** Greets the links that may exchange files now, and returns those that no longer may. */
    List<LinkId> review() {
        List<LinkId> ended = new ArrayList<>();
        for (Session session : sessions.established()) {
            if (!isMember.test(session)) {
                ended.add(session.link());
            } else if (greeted.add(session.link())) {
                send(session.link(), new FileStep.Greet(/* isReply= */ false));
            }
        }
        return ended;
    }

    /** The new partner, unless the link is one already or may not be one. */
    Optional<Partner> greeted(LinkId link, FileStep.Greet greet) {
        Optional<Partner> partner = sessions.find(link)
                .filter(session -> !partners.containsKey(link) && isMember.test(session))
                .map(Partner::new);
        partner.ifPresent(added -> {
            partners.put(link, added);
            greeted.add(link);
            if (!greet.isReply()) {
                send(link, new FileStep.Greet(/* isReply= */ true));
            }
        });
        return partner;
    }

    Optional<Partner> remove(LinkId link) {
        greeted.remove(link);
        Optional<Partner> partner = Optional.ofNullable(partners.remove(link));
        partner.ifPresent(lost -> lost.isLost = true);
        return partner;
    }

    void send(LinkId link, FileStep step) {
        out.send(link, new Message.Files(step));
    }

    int count(Predicate<Partner> matches) {
        int count = 0;
        for (Partner partner : partners.values()) {
            count += matches.test(partner) ? 1 : 0;
        }
        return count;
    }

    /** Whether too few other peers seem to have it. */
    boolean isScarce(Holding holding) {
        return count(partner -> partner.seemsWhole(holding)) < COPIES_KEPT;
    }
}
