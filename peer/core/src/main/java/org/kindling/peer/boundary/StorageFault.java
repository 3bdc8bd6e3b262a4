package org.kindling.peer.boundary;

/** Why the disk refuses writes. */
public enum StorageFault {
    DISK_FULL("free some disk space; the peer continues by itself"),
    READ_ONLY(
            "the disk has become read-only, often after a fault of the hardware: check it, then start the peer again"),
    /** A sync has failed, or the remains of a failed write cannot be removed. */
    NEEDS_RESTART("check the disk, then start the peer again"),
    OTHER("check the disk and the permissions of the data directory; the peer tries again every few seconds");

    private final String remedy;

    StorageFault(String remedy) {
        this.remedy = remedy;
    }

    /** What to do, as text. */
    public String remedy() {
        return remedy;
    }
}
