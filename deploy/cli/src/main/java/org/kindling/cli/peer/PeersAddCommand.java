package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.identity.Endpoint;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code kindling peers add}: keeps a running peer linked to an address. */
@Command(
        name = "add",
        description = {
            "Keep a running peer linked to an address.",
            "The peer dials the address now and whenever the link is lost, and never drops the link for lack of room."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = {
            "  kindling peers add 203.0.113.7:4711 --data me",
            "",
            "This lasts until 'kindling peers remove' or until the peer stops."
        })
final class PeersAddCommand implements Runnable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private TokenOption token;

    @Parameters(
            paramLabel = "HOST:PORT",
            converter = EndpointConverter.class,
            description = "Address at which the other peer listens.")
    private Endpoint endpoint;

    @Override
    public void run() {
        Instant since = Instant.now();
        peer.change(token, client -> client.instruct("befriend", Map.of("endpoint", endpoint.toString())));
        Outcome outcome = outcome(since);
        if (printer.isJson()) {
            printer.json(outcome.reason()
                    .put("instruction", "befriend")
                    .put("endpoint", endpoint.toString())
                    .put("state", outcome.state())
                    .put("detail", outcome.detail()));
            return;
        }
        printer.line("added " + endpoint + "; " + outcome.detail());
    }

    /**
     * Result of the first dial.
     *
     * @param reason members of the output that say why it failed
     */
    private record Outcome(String state, String detail, ObjectNode reason) {
        static final Outcome OPEN =
                new Outcome("calling", "no answer yet; 'kindling peers' lists it once it is linked");

        Outcome(String state, String detail) {
            this(state, detail, JsonNodeFactory.instance.objectNode());
        }
    }

    /** Waits up to three seconds for the result, because a refusal arrives quickly. */
    private Outcome outcome(Instant since) {
        return WaitOption.within(TIMEOUT, () -> linked().or(() -> refusal(since)))
                .orElse(Outcome.OPEN);
    }

    private Optional<Outcome> linked() {
        JsonNode links = peer.ask(client -> client.read("/v1/peers")).path("peers");
        for (JsonNode link : links) {
            if (link.path("remote").asText().equals(endpoint.toString())) {
                return Optional.of(new Outcome(
                        "linked", "linked with node " + link.path("node").asText()));
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> refusal(Instant since) {
        JsonNode refusals = peer.ask(client -> client.read("/v1/discovery")).path("refusals");
        for (JsonNode refusal : refusals) {
            boolean isOurs = refusal.path("endpoint").asText().equals(endpoint.toString());
            if (isOurs && !Instant.parse(refusal.path("at").asText()).isBefore(since.minus(TIMEOUT))) {
                String remedy = refusal.path("remedy").asText();
                return Optional.of(new Outcome(
                        "refused",
                        "not linked yet: " + refusal.path("reason").asText() + (remedy.isEmpty() ? "" : "; " + remedy),
                        refusal.<ObjectNode>deepCopy().retain("end", "fault", "failure")));
            }
        }
        return Optional.empty();
    }

    /** Parses the address, so that a malformed one is rejected before the peer is queried. */
    static final class EndpointConverter implements ITypeConverter<Endpoint> {
        @Override
        public Endpoint convert(String text) {
            try {
                return Endpoint.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("'" + text + "' is not HOST:PORT, such as 203.0.113.7:4711");
            }
        }
    }
}
