package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.kindling.peer.shell.PeerNetworkFixture.RICH;
import static org.kindling.peer.shell.PeerNetworkFixture.door;
import static org.kindling.peer.shell.PeerNetworkFixture.key;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.Message;

/** A private network whose founder is the administrator {@link PeerNetworkFixture#RICH}. */
final class PrivateNetworkIT {
    /** ECDSA signatures in a TLS handshake differ in length by a few bytes. */
    private static final long SIGNATURE_BYTES = 8;

    private static final KeyPair INVITATION = key(50);
    private static final KeyPair USED_UP = key(51);
    private static final KeyPair WITHDRAWN = key(52);
    private static final KeyPair REMOVED = key(62);
    private static final Height LAST = Height.of(1_000_000);

    @TempDir
    Path directory;

    private static Grant grant(NetworkSpec spec, KeyPair invitation, Height last) {
        Grant.Content content = new Grant.Content(spec.id(), invitation.publicKey(), MemberRole.MEMBER, 1, last, "");
        return new Grant(content, List.of(content.sign(RICH)));
    }

    private static Capsule capsule(NetworkSpec spec, PeerNode host, Grant grant) {
        return new Capsule(spec.id(), List.of(), List.of(door(host)), new VouchedBlock(Height.GENESIS, Hash.ZERO))
                .with(new Invitation(spec.membership().secret(), INVITATION.seed(), grant));
    }

    private static Transaction removal(NetworkSpec spec, long nonce, PublicKey member) {
        MemberChange.Content content = new MemberChange.Content(spec.id(), member, Optional.empty(), 0);
        Payload payload = new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(RICH))));
        return transaction(spec, RICH, nonce, payload);
    }

    private static Transaction transaction(NetworkSpec spec, KeyPair sender, long nonce, Payload payload) {
        return new TransactionBody(spec.id(), spec.branch(), sender.publicKey(), nonce, Amount.ZERO, LAST, payload)
                .sign(sender);
    }

    @Test
    void anInvitedPeerJoinsAndLeavesWhenItIsRemoved() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.privately(directory.resolve("host"))) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            Capsule capsule = capsule(network.spec, host, grant(network.spec, INVITATION, LAST));

            PeerNode guest =
                    network.start(PeerOptions.in(directory.resolve("guest")).invitedBy(capsule));

            until(guest, view -> view.membership().role().isPresent());
            until(guest, view -> view.links().size() == 1);
            PublicKey member = settle(guest.ask(view -> view.self().content().key()));
            assertThat(settle(host.submit(removal(network.spec, 0, member))).isAccepted())
                    .isTrue();
            until(host, view -> view.links().isEmpty());
            until(guest, view -> view.membership().refusal().isPresent());
            Transaction record = transaction(network.spec, RICH, 1, new Payload.Notarisation(Hash.ZERO));
            assertThat(settle(guest.submit(record)).refusal()).contains(Fault.NOT_A_MEMBER);
        }
    }

    @Test
    void aMemberThatHasOnlyItsKeyReturnsWithItsUsedInvitation() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.privately(directory.resolve("host"))) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            Capsule capsule = capsule(network.spec, host, grant(network.spec, INVITATION, LAST));
            PeerNode guest =
                    network.start(PeerOptions.in(directory.resolve("lost")).invitedBy(capsule));
            until(guest, view -> view.membership().role().isPresent());
            settle(guest.leave());
            Path empty = Files.createDirectory(directory.resolve("new"));
            Files.move(directory.resolve("lost/node.key"), empty.resolve("node.key"));

            PeerNode returned = network.start(PeerOptions.in(empty).invitedBy(capsule));

            until(returned, view -> view.membership().role().isPresent());
            assertThatThrownBy(() -> network.start(
                            PeerOptions.in(directory.resolve("other")).invitedBy(capsule)))
                    .hasMessageContaining("used up");
        }
    }

    @Test
    void everyStrangerGetsTheSameAnswer() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.privately(directory.resolve("host"))) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            writeHistory(network.spec, host);
            Map<String, Long> bytes = new LinkedHashMap<>();
            for (Map.Entry<String, Attempt> attempt : attempts(network.spec).entrySet()) {
                int magic = network.spec.announcedId().magic();
                Stranger.Answer answer = new Stranger(
                                network.facilities, attempt.getValue().self(), magic)
                        .ask(host.endpoint(), attempt.getValue().message());
                assertThat(answer.messages()).as(attempt.getKey()).isEmpty();
                bytes.put(attempt.getKey(), answer.bytes());
            }

            long first = bytes.values().iterator().next();
            assertThat(bytes)
                    .allSatisfy((name, sent) -> assertThat(sent).as(name).isCloseTo(first, within(SIGNATURE_BYTES)));
            int links = settle(host.ask(view -> view.links().size()));
            assertThat(links).isZero();
        }
    }

    @Test
    void aRemovedMemberIsToldSoAndNothingElse() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.privately(directory.resolve("host"))) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            writeHistory(network.spec, host);
            Attempt removed = invited(REMOVED, network.spec, grant(network.spec, USED_UP, LAST), USED_UP);

            Stranger.Answer answer = new Stranger(
                            network.facilities,
                            REMOVED,
                            network.spec.announcedId().magic())
                    .ask(host.endpoint(), removed.message());

            assertThat(answer.messages())
                    .filteredOn(message -> !(message instanceof Message.Knock))
                    .containsExactly(new Message.Goodbye(Fault.NOT_A_MEMBER, List.of()));
        }
    }

    /** A member joins and is removed, its invitation for one is used up by that, and another one is withdrawn. */
    private static void writeHistory(NetworkSpec spec, PeerNode host) throws Exception {
        Credential credential = Credential.of(grant(spec, USED_UP, LAST), USED_UP, REMOVED.publicKey());
        submit(host, transaction(spec, REMOVED, 0, new Payload.Join(credential)));
        until(host, view -> view.memberKey(REMOVED.publicKey()).role().isPresent());
        submit(host, removal(spec, 0, REMOVED.publicKey()));
        submit(host, removal(spec, 1, WITHDRAWN.publicKey()));
        until(host, view -> view.account(Address.of(RICH.publicKey())).nonce() == 2);
    }

    private static void submit(PeerNode host, Transaction transaction) throws Exception {
        assertThat(settle(host.submit(transaction)).isAccepted()).isTrue();
    }

    /**
     * A connection on which one message is sent.
     *
     * @param message given the key of the peer
     */
    private record Attempt(KeyPair self, Function<PublicKey, Message> message) {}

    private static Map<String, Attempt> attempts(NetworkSpec spec) {
        KeyPair self = key(60);
        NetworkSecret secret = spec.secret().orElseThrow();
        NetworkSecret other = new NetworkSecret(Hash.sha256(new byte[1]).bytes());
        Grant valid = grant(spec, INVITATION, LAST);
        Grant cut = withoutLastBytes(valid);
        Grant foreign = grant(sameNameOtherTime(spec), INVITATION, LAST);
        Credential stolen = Credential.of(valid, INVITATION, key(61).publicKey());
        Map<String, Attempt> attempts = new LinkedHashMap<>();
        attempts.put("only the address", new Attempt(self, host -> new Message.GetSpec()));
        attempts.put("a tracker's list of addresses", new Attempt(self, host -> new Message.GetPeers(1)));
        attempts.put("another secret", knock(self, other, Optional.empty()));
        attempts.put("the secret alone", knock(self, secret, Optional.empty()));
        attempts.put("an expired invitation", invited(self, spec, grant(spec, INVITATION, Height.GENESIS), INVITATION));
        attempts.put("a used-up invitation", invited(self, spec, grant(spec, USED_UP, LAST), USED_UP));
        attempts.put("a withdrawn invitation", invited(self, spec, grant(spec, WITHDRAWN, LAST), WITHDRAWN));
        attempts.put("an invitation without its last part", invited(self, spec, cut, INVITATION));
        attempts.put("an invitation to a namesake", invited(self, spec, foreign, INVITATION));
        attempts.put("the credential of another peer", knock(self, secret, Optional.of(stolen)));
        attempts.put(
                "the recorded proof of another peer",
                new Attempt(self, host -> proof(secret, key(61), host, Optional.of(stolen))));
        return attempts;
    }

    private static Grant withoutLastBytes(Grant grant) {
        Recovery.Approval whole = grant.approvals().get(0);
        byte[] signature = Arrays.copyOf(Arrays.copyOf(whole.signature().toArray(), 40), Signature.SIZE);
        return new Grant(grant.content(), List.of(new Recovery.Approval(whole.operator(), Signature.of(signature))));
    }

    private static Attempt invited(KeyPair self, NetworkSpec spec, Grant grant, KeyPair invitation) {
        Credential credential = Credential.of(grant, invitation, self.publicKey());
        return knock(self, spec.secret().orElseThrow(), Optional.of(credential));
    }

    private static Attempt knock(KeyPair self, NetworkSecret secret, Optional<Credential> credential) {
        return new Attempt(self, host -> proof(secret, self, host, credential));
    }

    private static Message proof(NetworkSecret secret, KeyPair self, PublicKey host, Optional<Credential> credential) {
        return new Message.Knock(secret.proof(self.publicKey(), host, credential));
    }

    private static NetworkSpec sameNameOtherTime(NetworkSpec like) {
        return new NetworkSpec(
                like.name(),
                like.genesisTimeMillis() + 1,
                like.addressPrefix(),
                like.branch(),
                like.rules(),
                like.blockReward(),
                like.feePerKibMin(),
                like.allocations(),
                like.voting(),
                like.membership());
    }

    @Test
    void anExpiredInvitationLeadsNowhereAndSaysWhatToDo() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.privately(directory.resolve("host"))) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            Capsule capsule = capsule(network.spec, host, grant(network.spec, INVITATION, Height.GENESIS));

            assertThatThrownBy(() -> network.start(
                            PeerOptions.in(directory.resolve("guest")).invitedBy(capsule)))
                    .hasMessageContaining("expired")
                    .hasMessageContaining("new invitation");
        }
    }
}
