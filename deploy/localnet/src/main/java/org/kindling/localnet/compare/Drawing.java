package org.kindling.localnet.compare;

/** A surface for a {@link Picture}; lengths are in pixels, colours are {@code 0xRRGGBB}. */
interface Drawing {
    /** Position of a text relative to its x. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    void rectangle(double x, double y, double width, double height, int colour);

    /** @param y of the baseline */
    void text(double x, double y, int size, boolean isBold, Anchor anchor, int colour, String text);
}
