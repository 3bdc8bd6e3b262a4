package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.WalletLink;

/** Counts the balances and debts of others that the paths of a member's proofs touch, in a club of thirty. */
@Tag("processes")
final class ProofPathsIT {
    private final Map<Address, AccountPath> paths = new HashMap<>();

    @Test
    void thePathsOfAWalletShowNoOtherAmount(@TempDir Path directory) throws Exception {
        try (TestNetwork club =
                Networks.withOneValidator(directory, "--profile private --idle 1h --reward 0 --vote-reward 0")) {
            KindlingClient client = KindlingClient.connect(directory.resolve("me"));
            List<Wallet> members = Stream.generate(Wallet::generate).limit(30).toList();
            keepBooks(club, client, members);
            IntSummaryStatistics shown = new IntSummaryStatistics();
            IntSummaryStatistics guessable = new IntSummaryStatistics();
            for (Wallet reader : members) {
                Set<Address> ends = new HashSet<>();
                Set<Hash> siblings = new HashSet<>();
                for (Address address : askedBy(reader, members)) {
                    AccountPath path = path(client, address);
                    path.end().ifPresent(leaf -> ends.add(leaf.address()));
                    siblings.addAll(path.siblings());
                }
                int plain = 0;
                int hashed = 0;
                for (Wallet other : members) {
                    Address debt = EntryKind.DEBT.at(other.address(), 0);
                    Address telling = members.indexOf(other) % 3 == 0 ? debt : other.address();
                    AccountPath.Leaf leaf = path(client, telling).end().orElseThrow();
                    assertThat(leaf.address()).isEqualTo(telling);
                    plain += !other.equals(reader) && ends.contains(telling) ? 1 : 0;
                    hashed += !other.equals(reader)
                                    && !ends.contains(telling)
                                    && !Collections.disjoint(siblings, guesses(leaf))
                            ? 1
                            : 0;
                }
                shown.accept(plain);
                guessable.accept(hashed);
            }
            System.out.println("of 29 others, in plain: " + shown + "; as a hash of their own: " + guessable);
            assertThat(shown.getMax()).as("others in plain, of 29").isZero();
            assertThat(guessable.getMax())
                    .as("others whose amount can be tried, of 29")
                    .isZero();
        }
    }

    /** Every third member owes, the others have a balance, and all are asked for dues. */
    private static void keepBooks(TestNetwork club, KindlingClient client, List<Wallet> members) throws Exception {
        club.me().serveWallets();
        Wallet founder = Wallet.open(Path.of(club.founder()));
        Invitation invitation = WalletLink.parse(
                        club.me().admin("invite create --phone --uses 30").text())
                .invitation()
                .orElseThrow();
        client.books().configure(founder, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));
        Hash last = client.books()
                .configure(founder, Payload.Configure.of(Setting.CREDIT_LIMIT, 5_000))
                .id();
        for (Wallet member : members) {
            last = client.send(member, new Payload.Join(invitation.credentialOf(member.publicKey())))
                    .id();
        }
        client.awaitFinal(last);
        for (Wallet member : members) {
            boolean owes = members.indexOf(member) % 3 == 0;
            client.pay(owes ? member : founder, client.address(owes ? founder : member), 1_000);
        }
        List<Payload.Ask.Share> dues = members.stream()
                .map(member -> new Payload.Ask.Share(member.publicKey(), Amount.of(500)))
                .toList();
        client.awaitFinal(client.books()
                .ask(founder, dues, Purpose.of(Purpose.Kind.DUES, "dues"), Schedule.ONCE)
                .id());
    }

    /** The entries of the network, the reader's account, and all roles and names. */
    private static List<Address> askedBy(Wallet reader, List<Wallet> members) {
        List<Address> asked = new ArrayList<>(List.of(reader.address(), EntryKind.LIMIT.at(reader.publicKey())));
        Arrays.stream(EntryKind.values())
                .filter(kind -> kind.scope() == EntryKind.Scope.NETWORK)
                .forEach(kind -> asked.add(kind.at()));
        IntStream.range(0, 7).forEach(word -> asked.add(EntryKind.TREASURY.at(word)));
        Stream.of(EntryKind.DEBT, EntryKind.KEY_CHANGES, EntryKind.RECOVERY_DELAY, EntryKind.RECOVERY_DUE)
                .forEach(kind -> asked.add(kind.at(reader.address(), 0)));
        members.forEach(member -> asked.addAll(
                List.of(EntryKind.MEMBER.at(member.publicKey()), EntryKind.RENAMED.at(member.publicKey()))));
        return asked;
    }

    private AccountPath path(KindlingClient client, Address address) throws Exception {
        if (!paths.containsKey(address)) {
            byte[] proof = client.peer()
                    .proof(PeerRoutes.PROOF
                            .at()
                            .with("accounts", address.text(client.network().addressPrefix())));
            paths.put(address, ProofCodec.decode(proof).accounts().get(0));
        }
        return paths.get(address);
    }

    /** What a right guess gives without the secret: the hash of the leaf, and those above it between empty subtrees. */
    private static Set<Hash> guesses(AccountPath.Leaf leaf) {
        Bytes key = leaf.address().stateKey().bytes();
        Hash hash = hash(leaf);
        Set<Hash> all = new HashSet<>(Set.of(hash));
        for (int depth = 79; depth >= 0; depth--) {
            boolean isRight = (key.at(depth / 8) & 0x80 >> depth % 8) != 0;
            hash = Hash.taggedPair(Domain.STATE_NODE, isRight ? Hash.ZERO : hash, isRight ? hash : Hash.ZERO);
            all.add(hash);
        }
        return all;
    }

    private static Hash hash(AccountPath.Leaf leaf) {
        Account account = leaf.account();
        byte[] numbers = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(account.balance().units())
                .putLong(account.nonce())
                .array();
        return Hash.tagged(
                Domain.STATE_LEAF,
                leaf.address().stateKey().toArray(),
                leaf.address().bytes().toArray(),
                numbers);
    }
}
