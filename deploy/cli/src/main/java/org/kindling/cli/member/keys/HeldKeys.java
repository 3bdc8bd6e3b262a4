package org.kindling.cli.member.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Finds the keys that a member has moved its account to, and that sign for other accounts too. The ledger bars only
 * those that have signed alone for it, so an administrator decides about the others (decision 50).
 *
 * @param members the present and former ones
 * @param label names a member in a sentence
 */
public record HeldKeys(PeerOption peer, List<MemberAnswer> members, Function<PublicKey, String> label) {
    /** One warning for each such key that a removal of the member may leave in place. */
    public List<String> warnings(PublicKey leaving) {
        List<PublicKey> held = members.stream()
                .filter(member -> member.key().equals(leaving) && !isTreasury(member))
                .flatMap(member -> signers(member).stream())
                .filter(key -> members.stream().noneMatch(member -> member.key().equals(key)))
                .toList();
        List<String> lines = new ArrayList<>();
        for (PublicKey key : held) {
            String others = members.stream()
                    .filter(other -> !other.key().equals(leaving))
                    .filter(other -> other.role().role().isPresent() || isTreasury(other))
                    .filter(other -> signers(other).contains(key))
                    .map(other -> isTreasury(other) ? "the treasury" : label.apply(other.key()))
                    .collect(Collectors.joining(" and "));
            if (!others.isEmpty()) {
                lines.add("warning: a key of its account also signs for " + others
                        + ". If it has signed alone for the leaving account, it is barred there too; otherwise it keeps its access. If "
                        + label.apply(leaving) + " holds that key, replace it there with 'kindling wallet set-keys',"
                        + " and bar it at once: kindling member revoke " + key.hex()
                        + " --force --admin-key FILE --data DIR. If another person holds it and it is barred, too,"
                        + " admit that key with 'kindling member promote'");
            }
        }
        return lines;
    }

    private static boolean isTreasury(MemberAnswer member) {
        return member.treasury().orElse(false);
    }

    /** None for an account that has never changed its keys. */
    private List<PublicKey> signers(MemberAnswer member) {
        return member.address()
                .flatMap(
                        address -> peer.query(client -> client.account(address)).keys())
                .map(keys -> keys.present().signers())
                .orElse(List.of());
    }
}
