package org.kindling.peer.shell.api.request;

/**
 * Who may use a route at the public listener. The operator may use every route at its own.
 *
 * @param points the price of a request, which limits the requests of each client
 */
public record Readers(Circle circle, double points) {
    public static final double FROM_MEMORY = 1;
    public static final double FROM_DISK = 4;
    public static final double COSTLY = 16;

    /** The public listener does not have the route. */
    public static final Readers OPERATOR = new Readers(Circle.OPERATOR, 0);

    /** From the narrowest to the widest. */
    public enum Circle {
        OPERATOR,
        BOOKKEEPERS,
        UNRESTRICTED,
        WALLETS,
        ADMITTED,
        ANYONE
    }

    /** Administrators and the signers of the treasury. */
    public static Readers bookkeepers(double points) {
        return new Readers(Circle.BOOKKEEPERS, points);
    }

    /** Wallets, but no plain members while debts are private. */
    public static Readers unrestricted(double points) {
        return new Readers(Circle.UNRESTRICTED, points);
    }

    /** In a private network, those with a session. The handler must respect {@link Requester#visibility}. */
    public static Readers wallets(double points) {
        return new Readers(Circle.WALLETS, points);
    }

    /** The same, for a handler that must run before a body arrives, and asks for the visibility itself. */
    public static Readers admitted(double points) {
        return new Readers(Circle.ADMITTED, points);
    }

    /** Also without a session: the handler checks a secret of its own. */
    public static Readers anyone(double points) {
        return new Readers(Circle.ANYONE, points);
    }
}
