package org.kindling.peer.core.chain.entry;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Setting;

/** The settings of a network, and the votes for new values, in the entries of the state. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class StoredSettings {
    /**
     * @param value empty for the default
     * @param voters in the order of their votes
     */
    public record Proposal(OptionalLong value, List<PublicKey> voters) {}

    private StoredSettings() {}

    /** The entry of a setting. For the treasury it is the account, so that each candidate has its own proposal. */
    public static Address entry(Setting setting, Optional<PublicKey> member) {
        return switch (setting) {
            case TREASURY -> Address.of(member.orElseThrow());
            case CREDIT_LIMIT -> member.map(EntryKind.LIMIT::at).orElse(EntryKind.DEFAULT_LIMIT.at());
            case PRIVATE_DEBTS -> EntryKind.PRIVATE_DEBTS.at();
            case STALL -> EntryKind.STALL.at();
            case BLOCK_SIZE -> EntryKind.BLOCK_SIZE.at();
            case REVERSAL_PERIOD -> EntryKind.REVERSAL_PERIOD.at();
        };
    }

    /** The words of the proposal for the setting with this {@link #entry}. */
    public static IntFunction<Address> proposalWords(Address entry) {
        return word -> EntryKind.PROPOSAL.at(entry, word);
    }

    static OptionalLong read(StateView state, Setting setting, Optional<PublicKey> member) {
        if (setting == Setting.TREASURY) {
            return member.filter(state::isTreasury).isPresent() ? OptionalLong.of(1) : OptionalLong.empty();
        }
        return value(state.number(entry(setting, member)));
    }

    static void write(StateEditor state, Setting setting, Optional<PublicKey> member, OptionalLong value) {
        StoredBytes.write(state, proposalWords(entry(setting, member)), Bytes.EMPTY);
        if (setting == Setting.TREASURY) {
            StoredBytes.write(
                    state, EntryKind.TREASURY::at, member.orElseThrow().bytes());
        } else {
            state.setNumber(entry(setting, member), stored(value));
        }
        if (setting == Setting.CREDIT_LIMIT) {
            state.setNumber(EntryKind.ANY_LIMIT.at(), 1);
        }
    }

    static Optional<Proposal> proposal(StateView state, Setting setting, Optional<PublicKey> member) {
        Bytes stored = StoredBytes.read(state, proposalWords(entry(setting, member)));
        List<PublicKey> voters = new ArrayList<>();
        for (int from = Long.BYTES; from < stored.size(); from += PublicKey.SIZE) {
            voters.add(new PublicKey(stored.slice(from, from + PublicKey.SIZE)));
        }
        return voters.isEmpty() ? Optional.empty() : Optional.of(new Proposal(value(stored.longAt(0)), voters));
    }

    static void write(StateEditor state, Setting setting, Optional<PublicKey> member, Proposal proposal) {
        Bytes value = Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                .putLong(stored(proposal.value()))
                .array());
        StoredBytes.write(
                state,
                proposalWords(entry(setting, member)),
                proposal.voters().stream().map(PublicKey::bytes).reduce(value, Bytes::concat));
    }

    private static OptionalLong value(long stored) {
        return stored == 0 ? OptionalLong.empty() : OptionalLong.of(stored - 1);
    }

    private static long stored(OptionalLong value) {
        return value.orElse(-1) + 1;
    }
}
