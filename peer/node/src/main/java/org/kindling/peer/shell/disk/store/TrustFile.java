package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.membership.RenewedSecret;

/**
 * The file {@code capsule.trust} in a data directory: what the latest capsule has said about the ledger. Rationale: a
 * peer that restarts before it has that much of the ledger still needs it.
 */
public final class TrustFile {
    private static final String NAME = "capsule.trust";
    private static final int BYTES = 2 * Long.BYTES + Hash.SIZE + NetworkSecret.SIZE;

    private final SmallFile file;
    private final Consumer<DiskReport> reports;

    /** @param renewed the secret by which trackers know the network, if that is not the first one */
    public record Trust(VouchedBlock vouched, Optional<RenewedSecret> renewed) {}

    public TrustFile(Path directory, Consumer<DiskReport> reports) {
        this.file = new SmallFile(directory.resolve(NAME), reports);
        this.reports = reports;
    }

    /** That of the capsule, which is kept; without one, that of the one before. */
    public Optional<Trust> of(Optional<Capsule> capsule) throws IOException {
        Optional<Trust> kept = file.read().flatMap(this::decode);
        Optional<Trust> named = capsule.map(given -> new Trust(given.vouched(), given.renewedSecret()));
        if (named.isPresent() && !named.equals(kept)) {
            file.write(encode(named.get()));
        }
        return named.or(() -> kept);
    }

    /** Forgets what earlier capsules have said. */
    public void delete() throws IOException {
        file.delete();
    }

    private static byte[] encode(Trust trust) {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putLong(trust.vouched().height().value())
                .put(trust.vouched().block().toArray());
        trust.renewed()
                .ifPresent(renewed -> out.putLong(renewed.number())
                        .put(renewed.secret().bytes().toArray()));
        return out.array();
    }

    private Optional<Trust> decode(byte[] content) {
        try {
            Check.argument(content.length == BYTES, "it has %s bytes, not %s", content.length, BYTES);
            Bytes in = Bytes.wrap(content);
            int end = Long.BYTES + Hash.SIZE;
            return Optional.of(new Trust(
                    new VouchedBlock(Height.of(in.longAt(0)), new Hash(in.slice(Long.BYTES, end))),
                    in.longAt(end) == 0
                            ? Optional.empty()
                            : Optional.of(new RenewedSecret(
                                    in.longAt(end), new NetworkSecret(in.slice(end + Long.BYTES, BYTES))))));
        } catch (IllegalArgumentException e) {
            reports.accept(new DiskReport(DiskReport.Kind.IGNORED, file.path(), String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }
}
