package org.kindling.localnet.show;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * What one live network is started with.
 *
 * @param members number of members at the start
 * @param peers options of the peer with this number, counted from 0; the first ones are validators
 */
public record NetworkPlan(
        Architecture architecture,
        NetworkSpec spec,
        int members,
        Facilities facilities,
        IntFunction<PeerOptions> peers) {
    /** Members with a funded account, those that join later included. */
    static final int ACCOUNTS = 400;

    /** Rationale: more validators cost CPU time on this machine and show nothing new. */
    static final int VALIDATORS_MAX = 20;

    /**
     * Outbound links of a peer. Rationale: the links are drawn, and those of a full mesh would hide everything else.
     */
    private static final int LINKS = 3;

    private static final int PROMPT_BLOCKS = 5;

    public static NetworkPlan of(
            Architecture architecture, int members, long slotMillis, Facilities facilities, String host, Path folder) {
        String name = "show-" + architecture.slug();
        List<KeyPair> validators =
                StakeNetwork.freshKeys(architecture == Architecture.SERVER ? 1 : Math.min(members, VALIDATORS_MAX));
        NetworkSpec spec = StakeNetwork.development(name, validators, slotMillis, ACCOUNTS);
        Limits standard = Limits.standard();
        Limits limits = standard.withLinks(standard.links().withOutboundMax(LINKS));
        return new NetworkPlan(architecture, spec, members, facilities, number -> {
            PeerOptions options = PeerOptions.in(
                            folder.resolve(architecture.slug()).resolve("peer-" + number))
                    .within(limits)
                    .listeningOn(host, 0);
            return number < validators.size() ? options.validating(validators.get(number)) : options;
        });
    }

    /** A payment that takes longer to become final is late. Rationale: it usually takes two to three blocks. */
    int promptSeconds() {
        return (int) Math.max(PROMPT_BLOCKS, Math.ceil(PROMPT_BLOCKS * spec.blockIntervalMillis() / 1_000.0));
    }

    /** An account that belongs to no member. */
    KeyPair doubleSpender() {
        return account(ACCOUNTS - 1);
    }

    KeyPair account(int member) {
        return DevKeys.key(spec.name(), member % ACCOUNTS);
    }
}
