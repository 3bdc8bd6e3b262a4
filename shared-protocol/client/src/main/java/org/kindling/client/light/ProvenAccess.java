package org.kindling.client.light;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/**
 * Reaches a ledger through public listeners, and verifies what they prove. Of a file that is name, size, hashes, owner
 * and attachment; its state and its copies are the word of a peer, which can also leave a file out.
 */
record ProvenAccess(VerifiedClient client, PublicPeers peers) implements LedgerAccess {

    /** Small enough for a slow line, because a listener waits a minute for a body. */
    private static final int UPLOAD_BYTES = 512 << 10;

    private static final Duration FINAL_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public <T> T call(Call<T> call) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, call::on);
    }

    @Override
    public Trust.Proven prove(List<Address> entries) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, peer -> client.prove(peer, entries, List.of()));
    }

    @Override
    public Trust.Proven prove(List<Address> entries, List<Tab> tabs) throws IOException {
        String terms = tabs.stream().map(tab -> Bytes.wrap(tab.encoded()).hex()).collect(Collectors.joining(","));
        return peers.any(
                VerifiedClient.TIMEOUT,
                peer -> client.prove(peer, PeerRoutes.PROOF.at().with("tabs", terms), entries, List.of()));
    }

    @Override
    public void submit(Transaction transaction) throws IOException {
        client.submit(transaction);
    }

    @Override
    public Optional<Charter> verifiedCharter() {
        return Optional.of(client.charter());
    }

    @Override
    public Map<Address, Account> entries(List<Address> addresses) throws IOException {
        return client.accounts(addresses);
    }

    /** Leaves out the files whose records are not final yet. */
    @Override
    public FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, peer -> {
            FilesAnswer page = peer.call(target);
            List<Hash> ids = page.files().stream()
                    .map(FileAnswer::transaction)
                    .distinct()
                    .toList();
            Map<Hash, Map<Hash, Recorded>> records = new HashMap<>();
            for (int from = 0; from < ids.size(); from += LedgerProof.TRANSACTIONS_MAX) {
                List<Hash> part = ids.subList(from, Math.min(ids.size(), from + LedgerProof.TRANSACTIONS_MAX));
                client.prove(peer, List.of(), part)
                        .transactions()
                        .forEach(proven -> records.put(proven.body().id(), filesIn(proven)));
            }
            List<FileAnswer> proven = page.files().stream()
                    .filter(file -> records.containsKey(file.transaction()))
                    .toList();
            for (FileAnswer file : proven) {
                if (!Recorded.of(file)
                        .equals(Objects.requireNonNull(records.get(file.transaction()))
                                .get(file.id()))) {
                    throw new ProofRefused(ProofRefused.Reason.FORGED);
                }
            }
            return new FilesAnswer(proven, page.next(), page.height());
        });
    }

    /** What a record says about a file. */
    private record Recorded(
            String name,
            long size,
            Hash sha256,
            Hash root,
            String owner,
            PublicKey ownerKey,
            Optional<Hash> attachedTo,
            Instant time) {

        static Recorded of(FileAnswer file) {
            return new Recorded(
                    file.name(),
                    file.size(),
                    file.sha256(),
                    file.root(),
                    file.owner(),
                    file.ownerKey(),
                    file.attachedTo(),
                    file.time());
        }
    }

    private Map<Hash, Recorded> filesIn(Inclusion proven) {
        Map<Hash, Recorded> files = new HashMap<>();
        PublicKey sender = proven.body().sender();
        if (FileRecord.in(proven.body()).orElse(null) instanceof FileRecord.Add add) {
            String owner = Address.of(sender).text(client.charter().rules().addressPrefix());
            for (FileEntry entry : add.files()) {
                files.put(
                        add.id(sender, entry),
                        new Recorded(
                                entry.name(),
                                entry.content().size(),
                                entry.sha256(),
                                entry.content().root(),
                                owner,
                                sender,
                                add.attachedTo(),
                                Instant.ofEpochMilli(proven.header().timeMillis())));
            }
        }
        return files;
    }

    @Override
    public void await(Hash transaction) throws IOException {
        Wait wait = Wait.upTo(FINAL_TIMEOUT, Duration.ofMillis(100), Duration.ofSeconds(1));
        if (!wait.until(() -> client.transaction(peers, transaction).isPresent())) {
            throw new IOException("transaction " + transaction.hex() + " is not final after "
                    + FINAL_TIMEOUT.toMinutes() + " minutes; repeat the call, which is safe");
        }
    }

    @Override
    public int uploadBytes() {
        return UPLOAD_BYTES;
    }
}
