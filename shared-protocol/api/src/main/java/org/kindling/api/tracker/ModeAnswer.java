package org.kindling.api.tracker;

/**
 * The mode of a tracker after a change.
 *
 * @param listed networks on the whitelist
 */
public record ModeAnswer(TrackerMode mode, int listed) {}
