package org.kindling.peer.core.discovery.addressbook;

import java.nio.charset.StandardCharsets;
import org.kindling.peer.boundary.Limits;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;

/**
 * The bucket and slot of a contact: SHA-256 over a secret of this peer and the names involved.
 *
 * <p>New table: the source selects a few buckets, the group of the address one of them (Bitcoin Core's {@code
 * GetNewBucket}). Rationale: the addresses of one source, in whatever groups, can fill only those few buckets.
 *
 * <p>Tried table: the group selects a few buckets, the address one of them ({@code GetTriedBucket}). Rationale: the
 * addresses of one group, however many answer, can fill only those few buckets.
 *
 * <p>The secret is drawn once and saved. Rationale: without it the slot of another contact cannot be computed, and so
 * not be targeted.
 */
final class BucketHash {
    private final Bytes secret;
    private final Limits.Discovery limits;

    BucketHash(Bytes secret, Limits.Discovery limits) {
        this.secret = secret;
        this.limits = limits;
    }

    int newBucket(Contact contact) {
        int share = draw(limits.newBucketsPerSource(), "new-share", contact.source(), contact.group());
        return draw(limits.newBuckets(), "new", contact.source(), Integer.toString(share));
    }

    int triedBucket(Contact contact) {
        int share = draw(limits.triedBucketsPerGroup(), "tried-share", identityOf(contact));
        return draw(limits.triedBuckets(), "tried", contact.group(), Integer.toString(share));
    }

    int slot(Contact contact, int bucket) {
        return draw(limits.bucketSlots(), "slot", Integer.toString(bucket), identityOf(contact));
    }

    private static String identityOf(Contact contact) {
        String owner = contact.node().map(node -> node.bytes().hex()).orElse("unknown");
        return owner + "@" + contact.endpoints().get(0);
    }

    private int draw(int bound, String... names) {
        StringBuilder words = new StringBuilder();
        for (String name : names) {
            words.append(name.length()).append(':').append(name);
        }
        byte[] hash = Hash.tagged(
                        Domain.ADDRESS_BOOK, secret.toArray(), words.toString().getBytes(StandardCharsets.UTF_8))
                .toArray();
        long number = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            number = number << 8 | (hash[i] & 0xff);
        }
        return (int) Long.remainderUnsigned(number, bound);
    }
}
