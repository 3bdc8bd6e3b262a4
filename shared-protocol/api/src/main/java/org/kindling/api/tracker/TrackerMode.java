package org.kindling.api.tracker;

/** Which networks a tracker serves. */
public enum TrackerMode {
    /** All. */
    OPEN,
    /** Only those on its whitelist. */
    WHITELIST,
    /** A value of a later release. */
    UNKNOWN
}
