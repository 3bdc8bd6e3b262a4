package org.kindling.cli.books;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.tracker.Patience;

/** Clubs in euros whose members Anna, Ben and Cleo have wallet files. */
public final class Clubs {
    private Clubs() {}

    public static TestNetwork found(Path directory, String options) throws IOException {
        return Networks.club(directory, "--reward 0 --vote-reward 0 --unit EUR --decimals 2 " + options);
    }

    public static void admit(TestNetwork club) {
        List<String> names = List.of("Anna", "Ben", "Cleo");
        for (String name : names) {
            club.run("wallet new " + wallet(name)).ok();
            club.me()
                    .admin("member promote " + wallet(name) + " --role member"
                            + (name.equals("Cleo") ? " --wait available:1" : ""))
                    .ok();
        }
        names.forEach(name ->
                club.me().admin("member rename " + wallet(name) + " " + name).ok());
        club.play("admin@me$ member rename ~/club/founder.wallet club --wait final");
    }

    private static String wallet(String name) {
        return "~/" + name.toLowerCase(Locale.ROOT) + ".wallet";
    }

    /** The short ids of the requests that a command makes, once they are in a block. */
    public static List<String> requests(TestNetwork club, String line, Object... values) throws IOException {
        List<String> ids = new ArrayList<>();
        club.me()
                .run(line + " --wait available:1 --json", values)
                .json()
                .path("requests")
                .forEach(id -> ids.add(id.asText().substring(0, 8)));
        return ids;
    }

    public static void awaitBalance(TestNetwork club, String name, String balance) throws IOException {
        awaitBalance(club, "me", name, balance);
    }

    static void awaitBalance(TestNetwork club, String peer, String name, String balance) throws IOException {
        Patience.until(
                name + " has " + balance,
                () -> club.peer(peer).run("wallet balance " + name).text().equals(balance));
    }
}
