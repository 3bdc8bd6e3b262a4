package org.kindling.cli.partner;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;

/** A camp that runs on money which is deposited in a club. */
class ChildrenIT {
    private static final String CAMP = "camp/data";
    private static final String VALIDATOR = "--validator ~/camp/validator-1.wallet";

    @TempDir
    private Path directory;

    /** From the club to the camp and back. */
    static void carry(TestNetwork club) {
        club.play("""
                me$ partner carry camp --save ~/there
                $ partner carry club --in ~/there --save ~/back --data ~/camp/data
                me$ partner carry camp --in ~/back
                """);
    }

    @Test
    void unitsGoInAndOutByFileAndAnOrderlyEndPaysTheRest() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna", "Ben")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --members
                    out: is open, with 2 new members … kindling peer
                    me$ child create camp ~/club/founder.wallet --out ~/camp --members
                    out: is open, with 0 new members
                    me$ child create camp ~/club/founder.wallet --out ~/other
                    exit: 4
                    err: is in use
                    me$ wallet send ~/anna.wallet --to Anna@camp=12 --reference Tent
                    me$ wallet send ~/anna.wallet --to Anna@camp=8 --reference Food --wait final
                    """);
            club.peer(CAMP).start(VALIDATOR);
            carry(club);

            club.play("""
                    $ wallet history Anna --data ~/camp/data
                    out: +20.00 … 12.00 Tent; 8.00 Food
                    $ wallet send ~/anna.wallet --to Ben=8 --to @club=5 --wait final --data ~/camp/data
                    me$ partner carry camp --in ~/there
                    exit: 4
                    err: a letter of this ledger
                    $ network fork second --out ~/second --data ~/camp/data
                    exit: 1
                    err: kindling child exit
                    """);
            carry(club);
            club.play("""
                    me$ wallet balance Anna
                    out: 85.00 EUR
                    me$ child list
                    out: child, open … the accounts of camp have 15.00 EUR
                    $ child end camp ~/camp/founder.wallet --wait final --data ~/camp/data
                    $ wallet send ~/anna.wallet --to Ben=1 --data ~/camp/data
                    exit: 4
                    err: has ended
                    """);
            carry(club);
            carry(club);

            Ledgers.await(club.me(), "child list", "child, ended");
            club.play("""
                    me$ wallet balance Anna
                    out: 92.00 EUR
                    me$ wallet balance Ben
                    out: 108.00 EUR
                    """);
        }
    }
}
