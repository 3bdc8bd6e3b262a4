package org.kindling.cli.member;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Finds the keys that a member has moved its account to, and that sign for other accounts too. The ledger cannot tell
 * who holds them, so an administrator decides (decision 50).
 */
record HeldKeys(Roster roster, PeerOption peer) {
    /** One warning for each such key that a removal of the member leaves in place. */
    List<String> warnings(PublicKey member) {
        List<String> lines = new ArrayList<>();
        for (PublicKey key : isTreasury(member) ? List.<PublicKey>of() : signers(member)) {
            if (key.equals(member) || roster.entry(key).isPresent()) {
                continue;
            }
            String others = roster.members().stream()
                    .filter(other ->
                            !other.equals(member) && (roster.role(other).isPresent() || isTreasury(other)))
                    .filter(other -> signers(other).contains(key))
                    .map(other -> isTreasury(other) ? "the treasury" : roster.label(other))
                    .collect(Collectors.joining(" and "));
            if (!others.isEmpty()) {
                lines.add("warning: a key of its account also signs for " + others + ", and keeps its access. If "
                        + roster.label(member) + " holds that key, replace it there with 'kindling wallet set-keys',"
                        + " and bar it at once: kindling member revoke " + key.hex()
                        + " --force --admin-key FILE --data DIR");
            }
        }
        return lines;
    }

    private boolean isTreasury(PublicKey account) {
        return roster.entry(account).flatMap(MemberAnswer::treasury).orElse(false);
    }

    /** None for an account that has never changed its keys. */
    private List<PublicKey> signers(PublicKey account) {
        return peer.query(client -> client.account(roster.address(account)))
                .keys()
                .map(keys -> keys.present().signers())
                .orElse(List.of());
    }
}
