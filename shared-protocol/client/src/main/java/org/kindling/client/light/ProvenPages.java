package org.kindling.client.light;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.kindling.api.PeerRoutes;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.client.topic.internal.PageCheck;
import org.kindling.client.topic.internal.PagedTopic;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;

/** Fetches what {@link PageCheck} needs for one reading. One proof of the state serves all posts up to it. */
final class ProvenPages implements PagedTopic.Pages {
    private final VerifiedClient client;
    private final PublicPeers peers;
    private final String topic;

    private List<Long> words = List.of(0L);

    /** The number of the last post that these words cover. */
    private long end;

    /** The number of earlier posts, once it can no longer grow. */
    private OptionalLong earlier = OptionalLong.empty();

    private Bytes lastPlace = Bytes.EMPTY;
    private Map<Hash, Inclusion> transactions = Map.of();

    /** Up to this number the directory lacks the topic. */
    private long searched;

    ProvenPages(VerifiedClient client, PublicPeers peers, String topic) {
        this.client = client;
        this.peers = peers;
        this.topic = topic;
    }

    @Override
    public PostsAnswer after(long number, int max) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, peer -> page(peer, number, max));
    }

    private PostsAnswer page(PeerClient peer, long after, int max)
            throws IOException, ProofRefused, MalformedException {
        if (after >= end || earlier.isEmpty()) {
            words = prove(peer);
        }
        long size = words.get(0);
        PostsAnswer page = peer.call(PagedTopic.target(topic, after, max).with("size", size));
        fetch(peer, PageCheck.needs(page));
        PageCheck check = new PageCheck(client.charter().rules(), topic, words, transactions);
        require(check.accepts(page, after, max) && page.earlier() == earlier.orElse(page.earlier()));
        Bytes last = lastPlace;
        for (FinalPost post : after < page.earlier() ? page.posts() : List.<FinalPost>of()) {
            require(check.place(post).compareTo(last) > 0);
            last = check.place(post);
        }
        lastPlace = last;
        earlier = size > 0 ? OptionalLong.of(page.earlier()) : earlier;
        end = page.earlier() + size;
        return new PostsAnswer(end, page.earlier(), page.earlierIn(), page.posts(), page.path());
    }

    private List<Long> prove(PeerClient peer) throws IOException, ProofRefused, MalformedException {
        List<Address> entries = TopicTree.entries(topic);
        try {
            Map<Address, Account> state = client.prove(
                            peer, PeerRoutes.PROOF.at().with("topic", topic), entries, List.of())
                    .accounts();
            return entries.stream().map(state::get).map(Account::nonce).toList();
        } catch (ProblemException refused) {
            if (refused.status() != 403 || topic.equals(PostBatch.DIRECTORY)) {
                throw refused;
            }
        }
        // Under private debts no absent entry is proven.
        ProvenPages directory = new ProvenPages(client, peers, PostBatch.DIRECTORY);
        do {
            List<FinalPost> names =
                    directory.page(peer, searched, PostsAnswer.POSTS_MAX).posts();
            require(names.stream().noneMatch(name -> name.text().equals(topic)));
            searched += names.size();
        } while (searched < directory.end);
        return List.of(0L);
    }

    private void fetch(PeerClient peer, List<Hash> needed) throws IOException, ProofRefused, MalformedException {
        Map<Hash, Inclusion> known = new HashMap<>(transactions);
        known.keySet().retainAll(needed);
        List<Hash> ids = needed.stream().filter(id -> !known.containsKey(id)).toList();
        for (int from = 0; from < ids.size(); from += LedgerProof.TRANSACTIONS_MAX) {
            List<Hash> part = ids.subList(from, Math.min(ids.size(), from + LedgerProof.TRANSACTIONS_MAX));
            client.prove(peer, List.of(), part)
                    .transactions()
                    .forEach(found -> known.put(found.body().id(), found));
            require(known.keySet().containsAll(part));
        }
        transactions = known;
    }

    private static void require(boolean holds) throws ProofRefused {
        if (!holds) {
            throw new ProofRefused(ProofRefused.Reason.FORGED);
        }
    }
}
