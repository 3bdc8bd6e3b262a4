package org.kindling.cli.partner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.tracker.Patience;

/** Clubs in euros, each in a directory of its own, whose members have wallet files and 100 euros. */
final class Ledgers {
    private Ledgers() {}

    /** @param options of its peer {@code me} */
    static TestNetwork club(Path directory, String name, String options, String... members) throws IOException {
        return club(RuleSet.LATEST_VERSION, directory, name, options, members);
    }

    static TestNetwork club(int rules, Path directory, String name, String options, String... members)
            throws IOException {
        TestNetwork club = TestNetwork.found(
                Files.createDirectories(directory.resolve(name)),
                name,
                "--profile private --slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2 --rules "
                        + rules);
        boolean isStarted = false;
        try {
            club.me().start(club.asFounder() + " " + options);
            club.awaitRole("me", "member");
            for (String member : members) {
                String wallet = club.path(member.toLowerCase(Locale.ROOT) + ".wallet");
                club.play("""
                        $ wallet new %s
                        admin@me$ member promote %s --role member --wait available:1
                        admin@me$ member rename %s %s
                        me$ treasury deposit %s --to %s=100
                        """, wallet, wallet, wallet, member, club.founder(), wallet);
            }
            club.play("admin@me$ member rename %s %s --wait final", club.founder(), name);
            isStarted = true;
            return club;
        } finally {
            if (!isStarted) {
                club.close();
            }
        }
    }

    /** Waits until a command prints this text. */
    static void await(TestPeer peer, String line, String text) {
        AtomicReference<CommandOutput> last = new AtomicReference<>();
        try {
            Patience.until("'" + line + "' at " + peer + " prints " + text, () -> {
                CommandOutput output = peer.run(line);
                last.set(output);
                return output.out().contains(text);
            });
        } catch (AssertionError late) {
            throw new AssertionError(late.getMessage() + "\n" + last.get(), late);
        }
    }
}
