package org.kindling.peer.club.partners;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.club.partners.step.ExitChoices;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.MalformedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link ExitChoices} of a peer on disk. */
record ChoicesFile(SmallFile file) implements ExitChoices.Store {
    private static final Logger LOG = LoggerFactory.getLogger(ChoicesFile.class);

    /** The content of the file, as JSON. */
    public record Stored(List<ExitChoice> choices) {}

    @Override
    public List<ExitChoice> read() {
        Optional<byte[]> content = file.read();
        try {
            return content.isEmpty()
                    ? List.of()
                    : Json.read(content.get(), Stored.class).choices();
        } catch (MalformedJsonException e) {
            LOG.warn("{} is ignored: {}", file.path(), e.getMessage());
            return List.of();
        }
    }

    @Override
    public void write(List<ExitChoice> choices) throws IOException {
        file.write(Json.writeBytes(new Stored(choices)));
    }

    @Override
    public void ignored(MalformedException why) {
        LOG.warn("a choice in {} is ignored: {}", file.path(), why.getMessage());
    }
}
