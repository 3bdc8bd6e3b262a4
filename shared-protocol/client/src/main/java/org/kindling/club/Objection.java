package org.kindling.club;

/** What speaks against a wish, or against a part of it. Each plan has its own kinds; its callers have the words. */
public interface Objection {
    /** Whether nothing may be sent. Otherwise it is a warning, or the reason why a part is left out. */
    boolean refuses();
}
