package org.kindling.peer.boundary.file;

import java.util.function.Function;

/**
 * Work on the {@link Volume}. Tasks may run in any order and at the same time, but never delay a write of the ledger.
 *
 * @param bytes about how many it reads or writes
 */
public record FileTask(long number, long bytes, Function<Volume, ?> work) {

    /** Does the work, and returns the event that reports it. */
    public FileEvent run(Volume volume) {
        try {
            return new FileEvent.Done(number, work.apply(volume));
        } catch (Volume.Failed failure) {
            return new FileEvent.Failed(number, String.valueOf(failure.getMessage()));
        }
    }
}
