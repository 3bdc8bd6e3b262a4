package org.kindling.protocol.ledger;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.LeafProof;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.Grant;

/**
 * What a fork takes over from the final state of another network. The spec has only the root; transactions in the first
 * blocks bring the parts. Rationale: a spec stays small, and peers fetch the accounts as they fetch all blocks.
 *
 * @param network the other network
 * @param block the final block there, at this height
 * @param root RFC 9162 root over the SHA-256 of each encoded part
 */
public record Inheritance(NetworkId network, Height height, Hash block, Hash root, int parts) {
    /** The latest expiry that peers accept at genesis. */
    private static final Height EXPIRY = Height.of(1_000_000);

    /**
     * What one transaction brings.
     *
     * @param keys of the accounts that have changed them
     */
    public record Part(List<Payment> balances, List<Member> members, List<Keys> keys, Books books) {
        /** The most balances in a part that has nothing else. */
        public static final int BALANCES_MAX = 1_500;

        /** The same for members. */
        public static final int MEMBERS_MAX = 400;

        /** The same for keys. */
        public static final int KEYS_MAX = 80;

        public Part {
            balances = List.copyOf(balances);
            members = List.copyOf(members);
            keys = List.copyOf(keys);
            Check.argument(
                    balances.size() <= BALANCES_MAX && members.size() <= MEMBERS_MAX && keys.size() <= KEYS_MAX,
                    "a part with too many entries");
        }

        /** A part as version 2 of the rules has it. */
        public Part(List<Payment> balances, List<Member> members, List<Keys> keys) {
            this(balances, members, keys, Books.NONE);
        }

        /** A part that has only what version 3 adds. */
        public Part(Books books) {
            this(List.of(), List.of(), List.of(), books);
        }

        /** The present and the former members. */
        public List<Member> named() {
            return Stream.concat(members.stream(), books.removed().stream()).toList();
        }

        /** The sum of the balances. */
        public Amount units() {
            return balances.stream().map(Payment::amount).reduce(Amount.ZERO, Amount::plus);
        }

        private Bytes leaf() {
            return Hash.sha256(InheritanceCodec.toSchema(this).toByteArray()).bytes();
        }
    }

    /**
     * What version 3 of the rules adds to a part.
     *
     * @param debts what each account owes
     * @param removed former members
     * @param requests those that can still be paid, and all dues; their progress is among the entries
     * @param entries of the state that stay as they are
     * @param pledges the terms of open tabs and of partnerships, and the payments that are not known to have arrived
     */
    public record Books(
            List<Payment> debts,
            List<Member> removed,
            List<Request> requests,
            List<Entry> entries,
            List<PledgeAct> pledges) {
        public static final Books NONE = new Books(List.of(), List.of(), List.of(), List.of());

        /** The most requests in a part that has nothing else. Debts and entries have the limit of balances. */
        public static final int REQUESTS_MAX = 64;

        public static final int PLEDGES_MAX = 256;

        /** Without pledges. */
        public Books(List<Payment> debts, List<Member> removed, List<Request> requests, List<Entry> entries) {
            this(debts, removed, requests, entries, List.of());
        }

        public Books {
            pledges = List.copyOf(pledges);
            debts = List.copyOf(debts);
            removed = List.copyOf(removed);
            requests = List.copyOf(requests);
            entries = List.copyOf(entries);
            Check.argument(
                    Math.max(debts.size(), entries.size()) <= Part.BALANCES_MAX
                            && removed.size() <= Part.MEMBERS_MAX
                            && requests.size() <= REQUESTS_MAX
                            && pledges.size() <= PLEDGES_MAX,
                    "a part with too many entries");
        }
    }

    /** The nonce of an address without a key. */
    public record Entry(Address address, long value) {
        public Entry {
            ExactNumber.require(value, "entry");
        }
    }

    /** @param name as in its {@link Grant}; may be empty */
    public record Member(PublicKey key, String name) {
        public Member {
            Grant.requireName(name);
        }
    }

    /** @param account the first key of the account */
    public record Keys(PublicKey account, AccountKeys keys) {}

    public Inheritance {
        Check.argument(parts >= 1, "an inheritance of %s parts", parts);
    }

    /** The inheritance of these parts. */
    public static Inheritance of(NetworkId network, BlockHeader block, List<Part> parts) {
        return new Inheritance(network, block.height(), block.id(), MerkleTree.root(leaves(parts)), parts.size());
    }

    private static List<Bytes> leaves(List<Part> parts) {
        return parts.stream().map(Part::leaf).toList();
    }

    /** The transactions that bring these parts into the fork with this spec, in their order. */
    public List<Transaction> transactions(NetworkSpec fork, List<Part> all) {
        List<Bytes> leaves = leaves(all);
        NetworkId id = fork.id();
        KeyPair key = executor();
        return IntStream.range(0, all.size())
                .mapToObj(index -> new TransactionBody(
                                id,
                                fork.rulesId(),
                                key.publicKey(),
                                index,
                                Amount.ZERO,
                                EXPIRY,
                                new PayloadV2.Inherit(
                                        all.get(index),
                                        MerkleTree.inclusionProof(leaves, index).siblings()))
                        .sign(key))
                .toList();
    }

    /** The key that holds all inherited units at genesis. Everyone knows it, and it can only send the parts. */
    public KeyPair executor() {
        return KeyPair.fromSeed(Hash.tagged(Domain.INHERITANCE, root.toArray()).bytes());
    }

    /** Whether this is the part with that number, counted from 0. */
    public boolean includes(PayloadV2.Inherit payload, long index) {
        Hash leaf = MerkleTree.leafHash(payload.part().leaf().toArray());
        return index < parts && MerkleTree.includes(root, new LeafProof(leaf, index, parts, payload.siblings()));
    }
}
