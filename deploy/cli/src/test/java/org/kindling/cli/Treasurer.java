package org.kindling.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What the treasurer of a club {@link Networks#forWallets} does for members with phones. */
final class Treasurer {
    private Treasurer() {}

    /** A link whose first peer is {@code second}. */
    static String invitation(TestNetwork club, String name, String role) {
        return club.peer("second")
                .admin("invite create --phone --name %s --role %s", name, role)
                .text();
    }

    /** Returns when the payment is final. */
    static void pay(TestNetwork club, String payment, String reference) {
        club.me()
                .run("wallet send %s --to %s --reference %s --wait final", club.founder(), payment, reference)
                .ok();
    }

    /** The references in a member's history that begin with {@code bill-}, sorted. */
    static List<String> bills(TestNetwork club, String member) {
        return Pattern.compile("bill-[\\w-]+")
                .matcher(club.me().run("wallet history %s --all --csv", member).text())
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }
}
