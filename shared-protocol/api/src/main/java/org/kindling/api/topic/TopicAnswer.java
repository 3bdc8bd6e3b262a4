package org.kindling.api.topic;

/** A topic, with the numbers that {@link PostsAnswer} describes. */
public record TopicAnswer(String name, long count, long earlier) {}
