package org.kindling.api.topic;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * Consecutive posts, of which all or none are earlier ones.
 *
 * @param count the number of the last final post of the topic
 * @param earlier how many are from before version 4 of the rules, so that the state does not commit to them
 * @param earlierIn a transaction with such a post
 * @param path proves the posts in the tree of the size that was asked for
 */
public record PostsAnswer(long count, long earlier, Optional<Hash> earlierIn, List<FinalPost> posts, List<Hash> path) {
    public static final int POSTS_MAX = 1_000;
}
