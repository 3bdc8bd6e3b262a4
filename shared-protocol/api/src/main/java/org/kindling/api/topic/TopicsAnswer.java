package org.kindling.api.topic;

import java.util.List;
import java.util.Optional;

/**
 * Topics with final posts, by name.
 *
 * @param next the value of {@code after} for the next page
 */
public record TopicsAnswer(List<TopicAnswer> topics, Optional<String> next) {}
