package org.kindling.peer.shell.rent;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The highest cheque of each tab, in a file of the data directory. One thread at a time changes it. */
final class RentCheques {

    static final String FILE = "rent";

    private static final Logger LOG = LoggerFactory.getLogger(RentCheques.class);
    private static final int TABS_MAX = 4_096;

    /** Rationale: the free claims of a tab then last for more than four years. */
    private static final long SETTLE_MILLIS = 7 * 86_400_000L;

    private final SmallFile file;
    private volatile Map<Hash, Kept> byTab = Map.of();

    /**
     * The highest cheque of a tab.
     *
     * @param sinceMillis when the oldest cheque that is not settled has arrived
     */
    record Kept(FileStep.Rent rent, long sinceMillis) {

        Tab tab() {
            return rent.tab();
        }

        /** A claim is due after a week, in the last days of the tab, and when it is used up. */
        Optional<PledgeAct> due(Tab.Status status, long nowMillis) {
            Cheque cheque = rent.cheque();
            boolean isUsedUp = cheque.total().equals(tab().amount());
            boolean isTime = isUsedUp
                    || nowMillis >= Math.min(sinceMillis + SETTLE_MILLIS, tab().untilMillis() - SETTLE_MILLIS / 2);
            return isTime && status.stage() == Tab.Stage.OPEN && cheque.total().units() > status.paid()
                    ? Optional.of(new PledgeAct.Settle(tab(), status.paid(), Optional.of(cheque), isUsedUp))
                    : Optional.empty();
        }
    }

    RentCheques(Path directory) {
        file = new SmallFile(directory.resolve(FILE), report -> LOG.warn("{}", report));
    }

    List<Kept> all() {
        return List.copyOf(byTab.values());
    }

    /** Each entry is a time (8), a length (2) and a step of the exchange of files. */
    void read() throws IOException {
        Map<Hash, Kept> found = new LinkedHashMap<>();
        ByteBuffer in = ByteBuffer.wrap(file.read().orElseGet(() -> new byte[0]));
        try {
            while (in.hasRemaining()) {
                long sinceMillis = in.getLong();
                byte[] step = new byte[Short.toUnsignedInt(in.getShort())];
                in.get(step);
                if (FileStepCodec.decode(ByteBuffer.wrap(step)) instanceof FileStep.Rent rent) {
                    found.put(rent.cheque().tab(), new Kept(rent, sinceMillis));
                }
            }
        } catch (MalformedException | BufferUnderflowException e) {
            throw new IOException("'" + file.path() + "' is damaged; the next cheque of each payer replaces it", e);
        } finally {
            byTab = found;
        }
    }

    /**
     * Stores those that are true and higher than the known ones.
     *
     * @param paid what the ledger has paid of each tab
     */
    void keep(Map<FileStep.Rent, Long> paid, long nowMillis) throws IOException {
        Map<Hash, Kept> next = new LinkedHashMap<>(byTab);
        paid.forEach((rent, settled) -> {
            Cheque cheque = rent.cheque();
            Kept known = next.get(cheque.tab());
            long highest = known == null ? 0 : known.rent().cheque().total().units();
            if (cheque.total().units() > Math.max(highest, settled)
                    && (known != null || next.size() < TABS_MAX)
                    && cheque.isTrulySigned(rent.tab().signer(), SignatureRule.best())) {
                next.put(
                        cheque.tab(),
                        new Kept(rent, known != null && highest > settled ? known.sinceMillis() : nowMillis));
            }
        });
        replace(next);
    }

    void forget(List<Tab> tabs) throws IOException {
        Map<Hash, Kept> next = new LinkedHashMap<>(byTab);
        tabs.forEach(tab -> next.remove(tab.id()));
        replace(next);
    }

    private void replace(Map<Hash, Kept> next) throws IOException {
        if (next.equals(byTab)) {
            return;
        }
        // If the disk fails, the cheques are still settled while the peer runs.
        byTab = next;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Kept kept : next.values()) {
            byte[] step = FileStepCodec.encode(kept.rent()).toArray();
            out.writeLong(kept.sinceMillis());
            out.writeShort(step.length);
            out.write(step);
        }
        file.write(bytes.toByteArray());
    }
}
