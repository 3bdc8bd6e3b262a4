package org.kindling.localnet.compare;

/** The picture of a report; lengths are in pixels. */
interface Picture {
    int WIDTH = 1_200;
    int INK = 0x1d1a16;
    int FAINT = 0x665d52;
    int LINE = 0xddd3c4;

    int height();

    /** What its bars are, such as "averages". */
    String bars();

    void draw(Drawing drawing);
}
