package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.api.SessionRoutes;
import org.kindling.api.wallet.ChallengeAnswer;
import org.kindling.api.wallet.SessionAnswer;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.SignIn;
import org.kindling.tracker.gate.HostNames;

/**
 * Lets the members of a private network read it: a wallet signs a challenge and gets a token. The ledger decides, and
 * is asked again while the token is used. Confined to one event loop.
 */
final class WalletSessions {
    private static final int SESSIONS_MAX = 16_384;
    private static final long CHALLENGE_MILLIS = 60_000;
    private static final long SESSION_MILLIS = 86_400_000;
    private static final long RECHECK_MILLIS = 1_000;
    private static final String BEARER = "Bearer ";
    private static final String FORM = "{\"peer\", \"challenge\", \"account\", \"signer\", \"signature\"}";
    private static final Pattern CHALLENGE = Pattern.compile("([0-9]{1,18})-[0-9a-f]{64}");
    private static final Set<Fault> TOLD =
            EnumSet.of(Fault.INVITATION_EXPIRED, Fault.INVITATION_USED_UP, Fault.INVITATION_WITHDRAWN);

    private final PeerAccess peer;
    private final PrivateDebts debts;
    private final SignedAccounts accounts;
    private final Supplier<List<WalletUrl>> urls;
    private final LongSupplier clockMillis;
    private final long startMillis;
    private final Hash fingerprint;
    private final SecureRandom random = new SecureRandom();
    private final Bytes secret;

    /** By the hash of the token, so that the time of a lookup tells nothing about it. */
    private final BoundedMap<Hash, Session> sessions = new BoundedMap<>(SESSIONS_MAX);

    private record Identity(PublicKey account, PublicKey signer, Optional<Credential> credential) {
        Optional<Fault> fault(PeerView view) {
            return ReadAccess.fault(view, account, signer, credential)
                    .filter(any -> !ReadAccess.hasNotice(view::account, account, signer));
        }
    }

    private final class Session implements Requester.Session {
        private final Identity identity;
        private final long endMillis = now() + SESSION_MILLIS;
        private long checkedMillis = now();

        private Session(Identity identity) {
            this.identity = identity;
        }

        @Override
        public PublicKey key() {
            return identity.signer();
        }

        @Override
        public PublicKey account() {
            return identity.account();
        }

        @Override
        public Optional<Credential> credential() {
            return identity.credential();
        }

        @Override
        public Future<Visibility> visibility() {
            return debts.visibility(this);
        }

        @Override
        public Future<Boolean> isValid() {
            if (now() < checkedMillis + RECHECK_MILLIS) {
                return Future.succeededFuture(true);
            }
            return peer.ask(identity::fault).map(fault -> {
                boolean isValid = fault.isEmpty() && now() < endMillis;
                checkedMillis = isValid ? now() : checkedMillis;
                return isValid;
            });
        }
    }

    WalletSessions(PeerAccess peer, PrivateDebts debts, Supplier<List<WalletUrl>> urls, LongSupplier clockMillis) {
        this.peer = peer;
        this.debts = debts;
        this.accounts = new SignedAccounts(peer);
        this.urls = urls;
        this.clockMillis = clockMillis;
        this.startMillis = clockMillis.getAsLong();
        this.fingerprint = Charter.of(peer.spec()).fingerprint();
        this.secret = randomBytes();
    }

    boolean areNeeded() {
        return peer.spec().membership().isPrivate();
    }

    Optional<Requester.Session> of(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("Authorization"))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> sessions.get(hashed(header.substring(BEARER.length()))));
    }

    ChallengeAnswer challenge(RoutingContext context) {
        boolean isForFiles = Parameters.words(context, "for").contains("files")
                && peer.spec().membership().isOn();
        return new ChallengeAnswer(areNeeded() || isForFiles ? challenge(now() + CHALLENGE_MILLIS) : "");
    }

    private String challenge(long endMillis) {
        return endMillis + "-" + hashed(endMillis + " " + secret.hex()).hex();
    }

    Future<SessionAnswer> signIn(RoutingContext context) {
        SessionRequest request = Parameters.body(context, SessionRoutes.SIGN_IN, FORM);
        Matcher parts = CHALLENGE.matcher(request.challenge());
        long endMillis = parts.matches() ? Long.parseLong(parts.group(1)) : 0;
        if (now() >= endMillis || !hashed(challenge(endMillis)).equals(hashed(request.challenge()))) {
            throw new RequestRejected(
                    new Problem(401, "challenge", "Unknown challenge", "get a new one from GET /v1/session"));
        }
        Identity claimed = identity(request, context.request().localAddress());
        return peer.ask(claimed::fault).compose(fault -> {
            boolean isLost = fault.equals(Optional.of(Fault.NOT_A_MEMBER))
                    && claimed.account().equals(claimed.signer())
                    && claimed.credential().isEmpty();
            return (isLost ? accounts.signedBy(claimed.signer()) : Future.succeededFuture(Optional.<PublicKey>empty()))
                    .map(found -> found.map(account -> new SessionAnswer(
                                    open(new Identity(account, claimed.signer(), Optional.empty())), found))
                            .orElseGet(() -> answer(claimed, fault)));
        });
    }

    private String open(Identity identity) {
        String token = randomBytes().hex();
        sessions.put(hashed(token), new Session(identity));
        return token;
    }

    private SessionAnswer answer(Identity identity, Optional<Fault> fault) {
        if (fault.equals(Optional.of(Fault.WRONG_SIGNERS))) {
            throw new RequestRejected(
                    new Problem(
                            403,
                            Fault.NOT_A_MEMBER.slug(),
                            "Refused",
                            "this key was replaced and no longer signs for its account; use one of the account's present keys"));
        }
        if (fault.isPresent()) {
            throw RequestRejected.forbidden(fault.filter(TOLD::contains).orElse(Fault.NOT_A_MEMBER));
        }
        return new SessionAnswer(open(identity));
    }

    /** A false signature gets the answer of a stranger, so that a guessed fingerprint is not confirmed. */
    private Identity identity(SessionRequest request, SocketAddress local) {
        try {
            WalletUrl reached = new WalletUrl(request.peer());
            requireOwn(reached, local);
            Optional<Credential> credential = request.credential().isEmpty()
                    ? Optional.empty()
                    : Optional.of(MembershipCodec.credential(
                            Base64.getDecoder().decode(request.credential().get())));
            SignatureRule rule = SignatureRule.best();
            Signature signature = new Signature(Bytes.fromHex(request.signature()));
            // A wallet that is restored from its words alone does not know the fingerprint yet.
            if (Stream.of(fingerprint, Hash.ZERO)
                            .map(network -> new SignIn(network, reached, request.challenge(), request.account()))
                            .noneMatch(signIn -> rule.accepts(request.signer(), signIn.digest(), signature))
                    || !credential
                            .map(used -> used.isTrulySigned(request.signer(), rule))
                            .orElse(true)) {
                throw RequestRejected.forbidden(Fault.NOT_A_MEMBER);
            }
            return new Identity(request.account(), request.signer(), credential);
        } catch (MalformedException | IllegalArgumentException e) {
            throw Parameters.badBody(e.getMessage() + "; send " + FORM);
        }
    }

    private void requireOwn(WalletUrl reached, SocketAddress local) {
        String socket = "://" + HostNames.normal(String.valueOf(local.hostAddress())) + ":" + local.port();
        WalletUrl normal = WalletUrl.parse(reached.text());
        if (!urls.get().contains(reached)
                && !urls.get().contains(normal)
                && !normal.equals(WalletUrl.parse("http" + socket))
                && !normal.equals(WalletUrl.parse("https" + socket))) {
            throw new RequestRejected(new Problem(
                    421,
                    "misdirected",
                    "Unknown URL",
                    "this peer serves wallets at "
                            + urls.get().stream()
                                    .findFirst()
                                    .map(WalletUrl::text)
                                    .orElse("no URL") + "; its operator can change that with --public-url"));
        }
    }

    private long now() {
        return clockMillis.getAsLong() - startMillis;
    }

    private Bytes randomBytes() {
        return Bytes.random(random, Hash.SIZE);
    }

    private static Hash hashed(String text) {
        return Hash.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
