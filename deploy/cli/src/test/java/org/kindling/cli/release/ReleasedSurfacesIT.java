package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Main;
import org.kindling.peer.shell.disk.Index;

/** This build has everything that an earlier release had (docs/compatibility.md). */
final class ReleasedSurfacesIT {
    @Test
    void noJavaSignatureIsGone() throws Exception {
        Releases.check(
                "java",
                JavaSurface.describe(Releases.promised("java").subjects()),
                "A record keeps its earlier constructors.");
    }

    @Test
    void noFurtherInternalTypeEntersAPromisedSignature() throws Exception {
        Set<String> released = new HashSet<>(Releases.promised("java").subjects());
        Surface present = JavaSurface.describe(released);

        assertThat(JavaSurface.accidental(present, released))
                .as("internal types in promised signatures")
                .isEmpty();
        released.remove(Index.class.getName());
        assertThat(JavaSurface.accidental(present, released)).contains(Index.class.getName());
    }

    @Test
    void newMethodsOfReleasedInterfacesHaveDefaults() throws Exception {
        for (Surface release : Releases.each("java")) {
            assertThat(JavaSurface.unimplemented(release).toString())
                    .as("methods that need a default")
                    .isEmpty();
        }
    }

    @Test
    void noCommandOrOptionIsGone() throws Exception {
        Releases.check("commands", CommandSurface.describe(Main.commandLine()), "");
    }

    @Test
    void noEventIsGone() throws Exception {
        Releases.check("events", EventSurface.describe(), "");
    }

    @Test
    void noErrorCodeIsGone() throws Exception {
        Releases.check("errors", ApiSurface.errors(), "");
    }

    @Test
    void noRouteOrDocumentedFieldIsGone() throws Exception {
        Releases.check("routes", ApiSurface.routes(), "A field must be in openapi.yaml.");
    }

    @Test
    void runningPeersAndCommandsStillProduceEveryFieldAndMetric(@TempDir Path directory) throws Exception {
        Surface promised = Releases.promised("answers");
        promised.addAll(Releases.promised("outputs"));
        promised.addAll(Releases.promised("metrics"));
        Observer observer = new Observer(promised);

        try (Tour tour = new Tour(directory, observer)) {
            tour.take();
        }

        Releases.check("answers", observer.answers, observer.failures.toString());
        Releases.check("outputs", observer.outputs, observer.failures.toString());
        Releases.check("metrics", observer.metrics, "");
        assertThat(observer.unobserved())
                .as("steps that failed:%n%s", observer.failures)
                .isEmpty();
    }
}
