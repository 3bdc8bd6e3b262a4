package org.kindling.peer.club.tabs.step;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.club.tab.RunningTotal;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/** The highest true cheque of each tab that pays this peer for holding files, oldest tab first. Immutable. */
public record RentCheques(List<RentCheques.Kept> all) {
    public static final RentCheques NONE = new RentCheques(List.of());

    /** In the data directory. */
    public static final String FILE = "rent";

    private static final int TABS_MAX = 4_096;

    /** @param sinceMillis when the oldest cheque that is not settled has arrived */
    public record Kept(FileStep.Rent rent, long sinceMillis) {
        Tab.Status status(StateView state) {
            return state.tab(rent.tab().pledge());
        }

        RunningTotal total(long paid) {
            return new RunningTotal(rent.tab(), paid, rent.cheque().total().units(), sinceMillis);
        }
    }

    /** @param paid what the ledger has paid of its tab */
    public record Offer(FileStep.Rent rent, long paid) {}

    /** Those of open tabs whose payee is this peer, or an account that it carries. */
    public static List<Offer> offers(PeerView view, List<FileStep.Rent> received) {
        StateView state = view::account;
        PublicKey node = view.self().content().key();
        List<Address> own = Stream.concat(Stream.of(node), view.presence(node).carries().stream())
                .map(Address::of)
                .toList();
        return received.stream()
                .distinct()
                .filter(rent -> own.contains(rent.tab().payee())
                        && state.tab(rent.tab().pledge()).stage() == Tab.Stage.OPEN)
                .map(rent -> new Offer(rent, state.tab(rent.tab().pledge()).paid()))
                .toList();
    }

    /** Verifies signatures, so it belongs on a worker thread. */
    public RentCheques with(List<Offer> offers, long nowMillis) {
        Map<Hash, Kept> next = new LinkedHashMap<>();
        all.forEach(kept -> next.put(kept.rent().cheque().tab(), kept));
        for (Offer offer : offers) {
            Cheque cheque = offer.rent().cheque();
            Kept known = next.get(cheque.tab());
            RunningTotal total = known == null
                    ? new RunningTotal(offer.rent().tab(), offer.paid(), 0, 0)
                    : known.total(offer.paid());
            if ((known != null || next.size() < TABS_MAX) && total.isRaisedBy(cheque)) {
                next.put(cheque.tab(), new Kept(offer.rent(), total.sinceMillisAfterCheque(nowMillis)));
            }
        }
        return new RentCheques(List.copyOf(next.values()));
    }

    /** Without the tabs that can pay nothing more. */
    public RentCheques withoutEnded(StateView state, long nowMillis) {
        return new RentCheques(all.stream()
                .filter(kept -> kept.status(state).stage() == Tab.Stage.OPEN
                        || nowMillis
                                <= kept.rent().tab().untilMillis()
                                        + kept.rent().tab().noticeMillis())
                .toList());
    }

    /** Each entry is a time (8), a length (2) and a step of the exchange of files. */
    public byte[] encoded() {
        List<Bytes> steps =
                all.stream().map(kept -> FileStepCodec.encode(kept.rent())).toList();
        ByteBuffer out = ByteBuffer.allocate(steps.stream()
                .mapToInt(step -> Long.BYTES + Short.BYTES + step.size())
                .sum());
        for (int i = 0; i < all.size(); i++) {
            out.putLong(all.get(i).sinceMillis())
                    .putShort((short) steps.get(i).size())
                    .put(steps.get(i).toArray());
        }
        return out.array();
    }

    /** The entries before any damage. */
    public static RentCheques decode(byte[] bytes, Runnable onDamage) {
        List<Kept> found = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            while (in.hasRemaining()) {
                long sinceMillis = in.getLong();
                byte[] step = new byte[Short.toUnsignedInt(in.getShort())];
                in.get(step);
                if (FileStepCodec.decode(ByteBuffer.wrap(step)) instanceof FileStep.Rent rent) {
                    found.add(new Kept(rent, sinceMillis));
                }
            }
        } catch (MalformedException | BufferUnderflowException e) {
            onDamage.run();
        }
        return new RentCheques(List.copyOf(found));
    }
}
