package org.kindling.tracker.directory.lease;

/** A bit mixer for hash tables (the finaliser of SplittableRandom, Stafford's variant 13). Not cryptographic. */
public final class HashMixer {
    private HashMixer() {}

    public static long of(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
