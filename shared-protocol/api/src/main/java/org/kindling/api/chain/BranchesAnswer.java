package org.kindling.api.chain;

import java.time.Instant;
import java.util.List;
import org.kindling.protocol.crypto.Hash;

/** Recent forks that compete with the best chain, heaviest first. */
public record BranchesAnswer(List<Branch> branches) {
    /**
     * One fork, described by its newest block.
     *
     * @param forkHeight of the last block that is also on the best chain
     * @param work as in {@link HeadAnswer}
     * @param applied whether its blocks were received and are valid; else only the headers are known
     */
    public record Branch(long height, Hash id, long forkHeight, Instant time, String work, boolean applied) {}
}
