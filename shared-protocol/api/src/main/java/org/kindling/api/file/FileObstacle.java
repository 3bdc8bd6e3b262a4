package org.kindling.api.file;

/**
 * Why a peer does not store a file.
 *
 * @param reason {@code not-storing}, {@code share-full}, {@code quota-full}, {@code disk-full} or {@code disk-failed}
 */
public record FileObstacle(String reason, String words, String remedy) {}
