package org.kindling.peer.shell.disk.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.FrameLog;
import org.kindling.peer.shell.disk.log.FrameScan;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.peer.shell.disk.log.LogOpening;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Transaction;

/**
 * What this peer must not forget: transactions accepted here, the sequence number of its own peer record, the last
 * votes signed with its validator key, and its final checkpoints. Not thread-safe.
 */
final class OwnLog implements Closeable {
    /** The log is rewritten once later frames have replaced this many bytes. */
    private static final long OBSOLETE_BYTES_MAX = 8 << 20;

    private static final long COPIED_BYTES_AT_ONCE = 4 << 20;
    private static final int FINALS_KEPT = 32;

    private final LogOpening opening;
    private FrameLog log;
    private final Map<Hash, LogFrame.Place> places = new LinkedHashMap<>();
    private long sequence;
    private LastSigned signed = LastSigned.NOTHING;
    /** Oldest first. Rationale: a vote may rest on several certificates that are in no block yet. */
    private final Deque<LastFinal> latestFinals = new ArrayDeque<>();

    private final List<Certificate> certificates = new ArrayList<>();
    private boolean hasLaterRules;
    private long obsoleteBytes;

    private OwnLog(LogOpening opening) throws IOException {
        this.opening = opening;
        this.log = load();
    }

    static OwnLog open(Path path, NetworkId network, LogFile.Opener opener, Consumer<DiskReport> reports)
            throws IOException {
        return new OwnLog(new LogOpening(path, LogHeader.OWN, network, OwnLogEntry.BYTES_MAX, opener, reports));
    }

    private FrameLog load() throws IOException {
        LogOpening.Opened<OwnLogEntry> opened = opening.open(OwnLogEntry::read);
        places.clear();
        certificates.clear();
        latestFinals.clear();
        hasLaterRules = false;
        obsoleteBytes = 0;
        for (FrameScan.Found<OwnLogEntry> frame : opened.frames()) {
            OwnLogEntry content = frame.content();
            if (!(content instanceof OwnLogEntry.Accepted)) {
                obsoleteBytes += LogFrame.HEADER_BYTES + frame.place().length();
            }
            switch (content) {
                case OwnLogEntry.Accepted(Hash transaction) -> places.putIfAbsent(transaction, frame.place());
                case OwnLogEntry.Sequence reserved -> sequence = Math.max(sequence, reserved.number());
                case OwnLogEntry.Signed vote -> signed = vote.last();
                case OwnLogEntry.LaterRules _ -> hasLaterRules = true;
                case OwnLogEntry.Final(LastFinal checkpoint) -> {
                    note(checkpoint);
                    checkpoint.proof().ifPresent(certificates::add);
                }
            }
        }
        return opened.log();
    }

    /** Oldest first. */
    List<Transaction> transactions() throws IOException {
        return read(places.values());
    }

    /** Ids of all transactions, oldest first. */
    List<Hash> ids() {
        return List.copyOf(places.keySet());
    }

    boolean contains(Hash transaction) {
        return places.containsKey(transaction);
    }

    /** Those of these transactions that are in the log. */
    List<Transaction> find(List<Hash> ids) throws IOException {
        return read(ids.stream().map(places::get).filter(Objects::nonNull).toList());
    }

    private List<Transaction> read(Collection<LogFrame.Place> from) throws IOException {
        List<Transaction> accepted = new ArrayList<>(from.size());
        log.readAll(from, (place, content) -> {
            if (content.isPresent()) {
                accepted.add(transaction(place, content.get()));
            }
        });
        return accepted;
    }

    private static Transaction transaction(LogFrame.Place place, byte[] content) throws IOException {
        try {
            return OwnLogEntry.transaction(content);
        } catch (MalformedException e) {
            throw new IOException("a transaction at offset " + place.offset() + " changed under its checksum", e);
        }
    }

    /** The highest ever written, or 0. */
    long sequence() {
        return sequence;
    }

    /** What the validator key of this peer signed last. */
    LastSigned lastSigned() {
        return signed;
    }

    /** The last checkpoint that this peer considered final. */
    Optional<LastFinal> lastFinal() {
        return Optional.ofNullable(latestFinals.peekLast());
    }

    private void note(LastFinal last) {
        latestFinals.addLast(last);
        if (latestFinals.size() > FINALS_KEPT) {
            latestFinals.removeFirst();
        }
    }

    /** Returns the certificates found when the log was opened, oldest first, and releases them. */
    List<Certificate> takeCertificates() {
        List<Certificate> found = List.copyOf(certificates);
        certificates.clear();
        return found;
    }

    /**
     * Appends what is new of these and syncs once.
     *
     * @param finals checkpoints that became final or were proven since, oldest first
     */
    void append(List<Transaction> transactions, long raisedSequence, LastSigned signedNow, List<LastFinal> finals)
            throws IOException {
        if (obsoleteBytes > OBSOLETE_BYTES_MAX) {
            forget(Set.of());
        }
        Map<Hash, byte[]> fresh = new LinkedHashMap<>();
        for (Transaction transaction : transactions) {
            if (!places.containsKey(transaction.id())) {
                fresh.put(transaction.id(), OwnLogEntry.of(transaction));
            }
        }
        List<byte[]> latest = new ArrayList<>();
        if (raisedSequence > sequence) {
            latest.add(OwnLogEntry.of(raisedSequence));
        }
        boolean isSigned = !signedNow.equals(LastSigned.NOTHING) && !signedNow.equals(signed);
        if (isSigned) {
            latest.add(OwnLogEntry.of(signedNow));
        }
        finals.stream().map(OwnLogEntry::of).forEach(latest::add);
        List<byte[]> contents = new ArrayList<>(fresh.values());
        contents.addAll(latest);
        List<LogFrame.Place> written = log.append(contents, LogFrame.Content::of);
        int next = 0;
        for (Hash id : fresh.keySet()) {
            places.put(id, written.get(next++));
        }
        latest.forEach(content -> obsoleteBytes += LogFrame.HEADER_BYTES + content.length);
        sequence = Math.max(sequence, raisedSequence);
        signed = isSigned ? signedNow : signed;
        finals.forEach(this::note);
    }

    /** Appends {@link OwnLogEntry.LaterRules} and syncs, unless the log has it. */
    void markLaterRules() throws IOException {
        if (!hasLaterRules) {
            log.append(List.of(OwnLogEntry.LaterRules.encoded()), LogFrame.Content::of);
            hasLaterRules = true;
        }
    }

    /** Rewrites the log without these transactions. */
    void forget(Set<Hash> settled) throws IOException {
        if (log.isStopped() || settled.isEmpty() && obsoleteBytes <= OBSOLETE_BYTES_MAX) {
            return;
        }
        List<Hash> open =
                places.keySet().stream().filter(id -> !settled.contains(id)).toList();
        List<Hash> copied = new ArrayList<>(open.size());
        replace(copied, opening.prepare(fresh -> copy(open, fresh, copied)));
    }

    /**
     * Writes these transactions, and then the other entries.
     *
     * @param copied receives the ids of those that are intact
     */
    private List<LogFrame.Place> copy(List<Hash> ids, FrameLog fresh, List<Hash> copied) throws IOException {
        List<LogFrame.Place> written = new ArrayList<>();
        List<byte[]> kept = new ArrayList<>();
        Iterator<Hash> next = ids.iterator();
        AtomicLong keptBytes = new AtomicLong();
        log.readAll(ids.stream().map(places::get).toList(), (place, content) -> {
            Hash id = next.next();
            if (content.isPresent()) {
                copied.add(id);
                kept.add(content.get());
            }
            if (keptBytes.addAndGet(place.length()) >= COPIED_BYTES_AT_ONCE) {
                written.addAll(fresh.append(kept, LogFrame.Content::of));
                kept.clear();
                keptBytes.set(0);
            }
        });
        if (hasLaterRules) {
            kept.add(OwnLogEntry.LaterRules.encoded());
        }
        if (sequence > 0) {
            kept.add(OwnLogEntry.of(sequence));
        }
        if (!signed.equals(LastSigned.NOTHING)) {
            kept.add(OwnLogEntry.of(signed));
        }
        latestFinals.stream().map(OwnLogEntry::of).forEach(kept::add);
        written.addAll(fresh.append(kept, LogFrame.Content::of));
        return written;
    }

    /** @param written the places in the prepared log, first those of these transactions */
    private void replace(List<Hash> ids, List<LogFrame.Place> written) throws IOException {
        log.close();
        try {
            opening.replace();
        } catch (IOException e) {
            log = load();
            throw e;
        }
        long newest = written.isEmpty() ? LogHeader.BYTES : written.getLast().offset();
        log = opening.open(OwnLogEntry::read, fresh -> newest).log();
        places.clear();
        obsoleteBytes = 0;
        for (int i = 0; i < written.size(); i++) {
            LogFrame.Place place = written.get(i);
            if (i < ids.size()) {
                places.put(ids.get(i), place);
            } else {
                obsoleteBytes += place.end() - place.offset();
            }
        }
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
