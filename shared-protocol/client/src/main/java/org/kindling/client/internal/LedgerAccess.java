package org.kindling.client.internal;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.UploadAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.http.RouteClient;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Trust;

/**
 * How files, tabs and partners reach their ledger: through one trusted peer, or through any that proves its answers.
 * The defaults believe the peer.
 */
public interface LedgerAccess {
    /** One attempt, which may be repeated. */
    @FunctionalInterface
    interface Call<T> {
        T on(RouteClient peer) throws IOException;
    }

    /** Repeats the call for a time while peers are busy or do not answer. */
    <T> T call(Call<T> call) throws IOException;

    /** Entries of the final state; fewer than a proof can have. */
    Trust.Proven prove(List<Address> entries) throws IOException;

    /** The same for entries of these tabs, whose terms show a peer that they are the reader's own. */
    default Trust.Proven prove(List<Address> entries, List<Tab> tabs) throws IOException {
        return prove(entries);
    }

    void submit(Transaction transaction) throws IOException;

    /** Waits until {@link #page} reflects this transaction. */
    void await(Hash transaction) throws IOException;

    /** An answer without a proof. */
    default <A> A read(ApiRoute.Target<Void, A> target) throws IOException {
        return call(peer -> peer.call(target));
    }

    /** The charter if the peers are not trusted; then {@link #entries} and {@link #page} are proven. */
    default Optional<Charter> verifiedCharter() {
        return Optional.empty();
    }

    /** Entries of the state; at most 63. */
    default Map<Address, Account> entries(List<Address> addresses) throws IOException {
        return call(peer -> {
            String prefix = peer.call(PeerRoutes.NETWORK.at()).addressPrefix();
            Map<Address, Account> found = new HashMap<>();
            for (Address address : addresses) {
                AccountAnswer entry = peer.call(PeerRoutes.ACCOUNT.at(address.text(prefix)));
                found.put(address, new Account(Amount.of(entry.balance()), entry.nonce()));
            }
            return found;
        });
    }

    /** A page of files. */
    default FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
        return read(target);
    }

    /** The most bytes of one upload. Less than the API takes, because nginx passes no more by default. */
    default int uploadBytes() {
        return UploadAnswer.PUBLIC_BYTES_MAX;
    }

    /**
     * Calls the package-private constructor of a promised class that takes this access.
     *
     * <p>Rationale: the clients are in other packages, and a public constructor would promise this interface.
     */
    default <T> T open(Class<T> promised) {
        try {
            Constructor<T> constructor = promised.getDeclaredConstructor(LedgerAccess.class);
            constructor.setAccessible(true);
            return constructor.newInstance(this);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(promised + " takes no access to a ledger", e);
        }
    }

    /** Believes this peer, and asks it once. It neither proves nor submits. */
    static LedgerAccess asking(RouteClient trusted) {
        return new Partial() {
            @Override
            public <T> T call(Call<T> call) throws IOException {
                return call.on(trusted);
            }
        };
    }

    /** An access for one feature, which overrides what that feature uses. */
    abstract class Partial implements LedgerAccess {
        @Override
        public <T> T call(Call<T> call) throws IOException {
            throw new UnsupportedOperationException();
        }

        @Override
        public Trust.Proven prove(List<Address> entries) throws IOException {
            throw new UnsupportedOperationException();
        }

        @Override
        public void submit(Transaction transaction) throws IOException {
            throw new UnsupportedOperationException();
        }

        @Override
        public void await(Hash transaction) throws IOException {
            throw new UnsupportedOperationException();
        }
    }
}
