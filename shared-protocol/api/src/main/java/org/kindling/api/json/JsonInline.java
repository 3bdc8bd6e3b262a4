package org.kindling.api.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Puts the fields of a component into the enclosing object; of two fields with one name, the later value is written.
 *
 * <p>An optional component is present if all its required fields are. A record whose only component is an inlined list
 * is an array.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface JsonInline {}
