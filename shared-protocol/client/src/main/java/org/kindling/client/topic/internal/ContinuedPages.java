package org.kindling.client.topic.internal;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;

/** Gives a follower new posts only if its last one is unchanged. It always asks, because retries hide outages. */
final class ContinuedPages implements PagedTopic.Pages {
    private final Supplier<PagedTopic.Pages> readings;
    private PagedTopic.Pages pages;
    private List<FinalPost> last = List.of();

    ContinuedPages(Supplier<PagedTopic.Pages> readings) {
        this.readings = readings;
        this.pages = readings.get();
    }

    @Override
    public PostsAnswer after(long number, int max) throws IOException {
        PostsAnswer page = pages.after(number, max);
        List<FinalPost> posts = page.posts();
        if (number > 0 && (last.isEmpty() ? page.count() >= number : !posts.isEmpty())) {
            // A reading cannot go back among earlier posts, neither here nor after a failure here.
            PagedTopic.Pages reading = pages;
            pages = readings.get();
            List<FinalPost> now = (number > page.earlier() ? reading : readings.get())
                    .after(number - 1, 1)
                    .posts();
            if (now.isEmpty()) {
                return new PostsAnswer(number - 1, page.earlier(), page.earlierIn(), now, List.of());
            } else if (!last.isEmpty() && !last.equals(now)) {
                throw new IOException("post " + number + " has changed, as after a restore from a backup; read from 0");
            }
            pages = reading;
            last = now;
        }
        last = posts.isEmpty() ? last : List.of(posts.getLast());
        return page;
    }
}
