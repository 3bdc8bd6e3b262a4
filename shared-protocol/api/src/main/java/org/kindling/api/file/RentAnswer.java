package org.kindling.api.file;

/**
 * What has become of a cheque for rent. The holder does not confirm it.
 *
 * @param sent false if the holder is not linked to this peer
 */
public record RentAnswer(boolean sent) {}
