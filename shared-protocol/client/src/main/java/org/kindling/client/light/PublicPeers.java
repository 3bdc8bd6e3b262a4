package org.kindling.client.light;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.client.PeerClient;
import org.kindling.client.RefusedException;
import org.kindling.client.file.FileException;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.SignIn;
import org.kindling.protocol.proof.WalletLink;

/** The public listeners that a client knows. It stays with one until that fails, and signs in where it must. */
final class PublicPeers {
    private static final int PEERS_MAX = 16;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    private final WalletLink link;
    private final KeyPair key;
    private final PublicKey account;
    private final List<WalletUrl> urls;
    private final boolean isForFiles;
    private final Map<WalletUrl, PeerClient> signedIn = new ConcurrentHashMap<>();
    private volatile int current;

    interface Call<T> {
        T on(PeerClient peer) throws IOException, ProofRefused, MalformedException;
    }

    PublicPeers(WalletLink link, KeyPair key, PublicKey account) {
        this(link, key, account, new CopyOnWriteArrayList<>(link.peers()), /* isForFiles= */ false);
    }

    private PublicPeers(WalletLink link, KeyPair key, PublicKey account, List<WalletUrl> urls, boolean isForFiles) {
        this.link = link;
        this.key = key;
        this.account = account;
        this.urls = urls;
        this.isForFiles = isForFiles;
    }

    /** The same listeners, with a session also where only files need one. */
    PublicPeers forFiles() {
        return new PublicPeers(link, key, account, new CopyOnWriteArrayList<>(urls), /* isForFiles= */ true);
    }

    PublicKey account() {
        return account;
    }

    /** The next call begins with another peer. */
    void moveOn() {
        current = (current + 1) % urls.size();
    }

    /** Tries one peer after the other, until the time is over or a round ends with a refusal. */
    <T> T any(Duration timeout, Call<T> call) throws IOException {
        Wait wait = Wait.upTo(timeout, FIRST_PAUSE, PAUSE_MAX);
        IOException refusal = null;
        for (int attempt = 1; ; attempt++) {
            int index = current;
            WalletUrl url = urls.get(index);
            IOException failure;
            try {
                return call.on(client(url));
            } catch (ProofRefused | MalformedException e) {
                failure = new IOException(url + ": " + e.getMessage(), e);
            } catch (IOException e) {
                failure = e;
            }
            refusal = isRefusal(failure) ? failure : failure instanceof UnreachableException ? refusal : null;
            if (!(failure instanceof ProblemException problem && problem.fault().equals("private-debts"))) {
                signedIn.remove(url);
            }
            current = (index + 1) % urls.size();
            if (attempt % urls.size() == 0) {
                if (refusal != null) {
                    throw refusal;
                }
                if (wait.isOver()) {
                    throw failure;
                }
                wait.pause();
            } else if (Thread.currentThread().isInterrupted()) {
                throw failure;
            }
        }
    }

    private static boolean isRefusal(IOException failure) {
        return failure instanceof RefusedException
                || failure instanceof FileException
                || failure instanceof UnprovablePaymentException
                || failure instanceof ProblemException problem
                        && Set.of(400, 403, 404, 422).contains(problem.status());
    }

    private PeerClient client(WalletUrl url) throws IOException {
        PeerClient known = signedIn.get(url);
        if (known != null) {
            return known;
        }
        PeerClient peer = PeerClient.ofWalletListener(url.text(), "");
        String challenge = challenge(peer);
        if (!challenge.isEmpty()) {
            Signature signature = key.sign(new SignIn(link.fingerprint(), url, challenge, account).digest());
            Optional<String> credential = link.invitation()
                    .map(invitation -> Base64.getEncoder()
                            .encodeToString(MembershipCodec.encode(invitation.credentialOf(key.publicKey()))));
            SessionRequest request = new SessionRequest(
                    url.text(),
                    challenge,
                    account,
                    key.publicKey(),
                    signature.bytes().hex(),
                    credential);
            peer = PeerClient.ofWalletListener(
                    url.text(), peer.call(SessionRoutes.SIGN_IN.at(), request).token());
        }
        learn(peer.call(PeerRoutes.WALLETS.at()).urls());
        signedIn.put(url, peer);
        return peer;
    }

    private String challenge(PeerClient peer) throws IOException {
        if (isForFiles) {
            try {
                return peer.call(SessionRoutes.CHALLENGE.at().with("for", "files"))
                        .challenge();
            } catch (ProblemException refused) {
                // An earlier release does not know the parameter.
                if (refused.status() != 400) {
                    throw refused;
                }
            }
        }
        return peer.call(SessionRoutes.CHALLENGE.at()).challenge();
    }

    private synchronized void learn(List<String> named) throws IOException {
        try {
            named.stream()
                    .map(WalletUrl::new)
                    .distinct()
                    .filter(url -> !urls.contains(url))
                    .limit(PEERS_MAX - urls.size())
                    .forEach(urls::add);
        } catch (IllegalArgumentException e) {
            throw new IOException("the peer names an invalid URL", e);
        }
    }
}
