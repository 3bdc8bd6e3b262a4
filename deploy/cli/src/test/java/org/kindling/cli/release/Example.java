package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A block of code from the manual of a release. Its name says which effect it must have. */
record Example(String release, String name, String language, String code) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^## (\\S+)\n\n```(console|sh|java|js)\n(.*?)^```");

    /** Those of all releases. */
    static List<Example> in(String language) throws IOException {
        List<Example> all = new ArrayList<>();
        for (Path release : Releases.all()) {
            String page = Files.readString(release.resolve("examples.md"));
            List<Example> own = BLOCK.matcher(page)
                    .results()
                    .map(block -> new Example(
                            release.getFileName().toString(), block.group(1), block.group(2), block.group(3)))
                    .toList();
            assertThat(page.lines().filter(line -> line.startsWith("```")))
                    .as("fences of %s", release)
                    .hasSize(2 * own.size());
            all.addAll(own);
        }
        return all.stream().filter(example -> example.language.equals(language)).toList();
    }

    /** Another one of the same release and language. */
    Example sibling(String called) throws IOException {
        return in(language).stream()
                .filter(other -> other.release.equals(release) && other.name.equals(called))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public String toString() {
        return name + " (" + language + ") of " + release;
    }
}
