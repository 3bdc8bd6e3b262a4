package org.kindling.peer.club.partners;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.member.People;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.club.partners.step.PostFailure;
import org.kindling.peer.club.partners.step.Refusal;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/** Proves a member to another ledger, and asks another ledger for one. */
final class ForeignMembers {
    /** Less than the time in which the API answers. */
    private static final long TIMEOUT_MILLIS = 4_000;

    private final ServiceHost host;
    private final PartnerHttp http;

    ForeignMembers(ServiceHost host, PartnerHttp http) {
        this.host = host;
        this.http = http;
    }

    /** What a proof shows of a key. Both sides read it with the same code, which thus names the entries. */
    private record Listed(String name, boolean isMember, boolean isTreasury) {
        static Listed in(StateView state, PublicKey key) {
            return new Listed(
                    MemberName.shown(StoredNames.of(state, key)),
                    state.member(key).role().isPresent(),
                    state.isTreasury(key));
        }

        boolean isCalled(String text) {
            return isMember && MemberName.isSimilar(name, text)
                    || isTreasury
                            && (MemberName.isSimilar(People.TREASURY, text)
                                    || MemberName.isSimilar(People.FOUNDER, text));
        }
    }

    /** Reads the entries that the proof of a member needs. */
    static Consumer<StateView> reader(PublicKey key) {
        return state -> {
            state.account(Trust.Proven.IDLE);
            Listed.in(state, key);
        };
    }

    ForeignMemberAnswer answer(PublicKey key, String name, LedgerProof proof) {
        String address = Address.of(key).text(host.peer().spec().addressPrefix());
        return new ForeignMemberAnswer(
                key, address, name, Bytes.wrap(ProofCodec.encode(proof)).hex());
    }

    /** Asks all URLs at once, and takes the first answer that is proven. */
    Future<ForeignMemberAnswer> ask(PledgeRegister.Partner partner, String called) {
        String ledger = partner.open().name();
        List<Future<ForeignMemberAnswer>> answers = partner.contact().urls().stream()
                .map(url -> http.call(
                                url,
                                PeerRoutes.LETTERS_MEMBER.at().with("called", called),
                                partner.open().password(),
                                new byte[0],
                                TIMEOUT_MILLIS)
                        .compose(body -> host.work(() -> verified(partner, called, body))))
                .toList();
        if (answers.isEmpty()) {
            return Future.failedFuture(new PostFailure(
                    PostFailure.Reason.PARTNER_UNREACHABLE,
                    "this ledger knows no URL of '" + ledger
                            + "', so it cannot ask for a name; use the member's address"));
        }
        return Future.any(answers)
                .transform(any -> answers.stream()
                        .filter(Future::succeeded)
                        .findFirst()
                        .orElseGet(() -> Future.failedFuture(failure(
                                ledger,
                                Printable.line(called),
                                answers.stream().map(Future::cause).toList()))));
    }

    private PostFailure failure(String ledger, String called, List<Throwable> causes) {
        if (causes.stream().anyMatch(cause -> Refusal.is(cause, PostFailure.Reason.AMBIGUOUS_MEMBER))) {
            return new PostFailure(
                    PostFailure.Reason.AMBIGUOUS_MEMBER,
                    "several members of '" + ledger + "' are called '" + called + "'; use the member's address");
        }
        if (causes.stream().anyMatch(cause -> Refusal.is(cause, PostFailure.Reason.UNKNOWN_MEMBER))) {
            return new PostFailure(
                    PostFailure.Reason.UNKNOWN_MEMBER,
                    "no member of '" + ledger + "' is called '" + called
                            + "'; ask the member for the exact name or the address");
        }
        return new PostFailure(
                PostFailure.Reason.PARTNER_UNREACHABLE,
                "no peer of '" + ledger + "' proves a member with this name: "
                        + host.wayOut().inWords(causes.get(0)) + "; try again later, or use the member's address");
    }

    /** The proof has to hold by the trust of this ledger, and for a client that knows only the founders. */
    private ForeignMemberAnswer verified(PledgeRegister.Partner partner, String called, byte[] body)
            throws MalformedJsonException, MalformedException, ProofRefused {
        ForeignMemberAnswer answer = Json.read(body, ForeignMemberAnswer.class);
        LedgerProof proof = ProofCodec.decode(Bytes.fromHex(answer.proofHex()).toArray());
        Trust trust = partner.trusted().trust();
        Trust.Proven proven = trust.verify(proof, SignatureRule.best());
        Trust.inFounders(trust.charter().fingerprint(), proof).verify(proof, SignatureRule.best());
        if (!proven.isCurrent(host.nowMillis())) {
            throw new ProofRefused(ProofRefused.Reason.STALE);
        }
        Listed listed = Listed.in(
                address -> Optional.ofNullable(proven.accounts().get(address)).orElseThrow(ForeignMembers::notListed),
                answer.key());
        if (!listed.isCalled(called)) {
            throw notListed();
        }
        return new ForeignMemberAnswer(
                answer.key(),
                Address.of(answer.key()).text(trust.charter().rules().addressPrefix()),
                listed.name().isEmpty() ? People.TREASURY : listed.name(),
                answer.proofHex());
    }

    private static IllegalArgumentException notListed() {
        return new IllegalArgumentException(
                "its last final block does not list the member under this name; for a member"
                        + " from before version 3, an administrator of that club runs 'kindling network upgrade'");
    }
}
