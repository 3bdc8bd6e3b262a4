package org.kindling.cli.books;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.SignersOption;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;

/** Gives the treasury other signers. */
final class TreasuryKeys {
    private TreasuryKeys() {}

    /** The present keys of members, or keys that are named as such; none of a removed member. */
    static Signers named(List<String> names, @Nullable Integer needed, Club club, PeerOption peer) {
        for (String name : names) {
            if (club.member(club.words().accounts().key(name))
                    .filter(member -> member.role() == RoleName.NONE)
                    .isPresent()) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + name
                                        + "' is no longer a member, and cannot sign for the treasury; nothing was signed")
                        .because(Fault.SIGNER_REMOVED.slug());
            }
        }
        return peer.query(SignersOption.of(names, needed)::signers).orElseThrow();
    }

    /** The change, which keeps the delay of a recovery. */
    static Payload change(Club club, Signers signers) {
        long delay = club.account(club.treasury().key())
                .keys()
                .map(keys -> keys.present().recoveryMillis())
                .orElse(0L);
        return new PayloadV2.SetKeys(new AccountKeys(signers, delay));
    }
}
