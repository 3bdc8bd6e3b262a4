package org.kindling.peer.club.partners.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ValidatorStep;

/** What a step of the {@link Post} asks of its driver. Each outcome returns once, as a later {@link PostEvent}. */
public interface PostAction {
    void visit(Cases driver);

    /** The kinds of actions. */
    interface Cases {
        /** Runs a task that computes for long, or uses the disk, on a worker thread. */
        <T> void work(Task<T> task, Pending<T> outcome);

        /** Fails unless the register has all blocks up to the head. */
        <T> void readPledges(Function<PledgeRegister, T> query, Pending<T> outcome);

        /** The changes of the validators, from those of this slot on. */
        void readSteps(Slot since, Pending<List<ValidatorStep>> outcome);

        /** Blocks of the best chain, up to the first that is missing. */
        void readBlocks(long from, int most, Pending<List<Block>> outcome);

        void submit(Transaction claim, Pending<Verdict> outcome);

        /** Its outcome is the body of the answer, or a failure such as a {@link Refusal}. */
        void call(Envelope envelope, Pending<byte[]> outcome);

        /** Gives the result of a {@link PostEvent.Asked} to its client. */
        default <T> void answer(Consumer<Pending<T>> client, Pending<T> result) {
            client.accept(result);
        }

        /** Stores a letter that contradicts this ledger, in place of an earlier one of its partnership. */
        void keep(Letter letter);

        void readKept(Pledge pledge, Pending<Optional<Letter>> outcome);

        void dropKept(Pledge pledge);

        /** For the log: something has failed, and is tried again. */
        void note(String what, Throwable why);
    }

    /** It touches no state of the post. */
    interface Task<T> {
        T run() throws Exception;
    }

    /** @param after the mark of the latest answer, if the other peer is to wait for news */
    record Envelope(WalletUrl url, Hash password, Bytes letter, Optional<Hash> after, long timeoutMillis) {}
}
