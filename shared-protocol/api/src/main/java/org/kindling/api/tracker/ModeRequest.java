package org.kindling.api.tracker;

/** A change of the mode. */
public record ModeRequest(TrackerMode mode) {}
