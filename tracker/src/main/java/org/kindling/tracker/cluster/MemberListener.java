package org.kindling.tracker.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.kindling.http.SystemResolver;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/**
 * The address where this member accepts connections of the other members.
 *
 * @param ip a private or loopback address. Rationale: members communicate unencrypted, and any host that reaches the
 *     port can try to join
 */
record MemberListener(IpAddress ip, int port) {
    /** The first candidate that is an address of this machine and free; blocks while names are resolved. */
    static MemberListener of(ClusterOptions options) throws IOException {
        return firstFree(candidates(options, MemberAddresses.resolve(options.members())));
    }

    /** No name leads to this machine now, which may change. */
    static final class NotNamedYet extends IOException {
        private static final long serialVersionUID = 1L;

        NotNamedYet(String message) {
            super(message);
        }
    }

    /** The addresses of this machine at which the others look for it, at least one; blocks. */
    static List<MemberListener> candidates(ClusterOptions options, MemberAddresses members) throws IOException {
        boolean isExplicit = !options.seats().isEmpty();
        MemberAddresses named = isExplicit ? MemberAddresses.resolve(options.seats()) : members;
        List<MemberListener> local =
                named.all().stream().filter(one -> SystemResolver.isOwn(one.ip)).toList();
        if (local.isEmpty()) {
            String message = isExplicit
                    ? options.seats().get(0) + " is no address of this machine, so no member can be there"
                    : "none of " + joined(options.members())
                            + " is an address of this machine; the members must name it, or say which it is";
            boolean hasName = named.byMember().keySet().stream()
                    .anyMatch(member -> member.ip().isEmpty());
            throw hasName ? new NotNamedYet(message) : new IOException(message);
        }
        List<MemberListener> reachable = members.areLoopback() ? local : reachableByMembers(local);
        List<MemberListener> shared =
                reachable.stream().filter(members::shareFamilyOf).toList();
        return shared.isEmpty() ? reachable : shared;
    }

    /**
     * Keeps the addresses that the other members can reach. Rationale: on Debian the machine's own name resolves to a
     * loopback address on that machine, and to another address elsewhere.
     */
    private static List<MemberListener> reachableByMembers(List<MemberListener> local) throws IOException {
        List<MemberListener> reachable = local.stream()
                .filter(memberListener -> !memberListener.isLoopback())
                .toList();
        if (reachable.isEmpty()) {
            throw new IOException("the name of this machine means " + joined(local)
                    + " here, so members on other machines cannot reach it; use its address in the private network"
                    + " in the list of members, or correct /etc/hosts");
        }
        return reachable;
    }

    /** Chooses among addresses of this machine. */
    static MemberListener firstFree(List<MemberListener> local) throws IOException {
        List<MemberListener> notPublic = local.stream()
                .filter(memberListener -> !memberListener.ip.isPublic())
                .toList();
        if (notPublic.isEmpty()) {
            throw new IOException(
                    joined(local) + " can be reached from the internet, and members of a cluster talk unencrypted;"
                            + " use addresses of a private network or tunnel");
        }
        for (MemberListener memberListener : notPublic) {
            if (memberListener.isFree()) {
                return memberListener;
            }
        }
        throw new IOException(joined(notPublic) + " is taken by another program; choose another port for the cluster");
    }

    boolean isLoopback() {
        return ip.isLoopback();
    }

    boolean isIpv4() {
        return ip.isIpv4();
    }

    private boolean isFree() throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(
                    new InetSocketAddress(InetAddress.getByAddress(ip.bytes().toArray()), port));
            return true;
        } catch (BindException taken) {
            return false;
        }
    }

    private static String joined(List<?> endpoints) {
        return endpoints.stream()
                .map(Object::toString)
                .reduce((some, next) -> some + ", " + next)
                .orElse("nothing");
    }

    @Override
    public String toString() {
        return new Endpoint(ip.text(), port).toString();
    }
}
