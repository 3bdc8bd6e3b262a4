package org.kindling.cli.peer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.link.ConnectError;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.FailedDial;
import org.kindling.api.status.InstructionRequest;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.PeerOption;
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

    /** Peers of all releases know it, unlike {@code POST /v1/peers}. */
    private static final String INSTRUCTION = "befriend";

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Parameters(
            paramLabel = "HOST:PORT",
            converter = EndpointConverter.class,
            description = "Address at which the other peer listens.")
    private Endpoint endpoint;

    @Override
    public void run() {
        Instant since = Instant.now();
        peer.query(client -> client.call(
                PeerRoutes.INSTRUCT.at(INSTRUCTION), new InstructionRequest(Optional.of(endpoint.toString()))));
        Outcome outcome = outcome(since);
        printer.result(
                new Result(outcome.failure(), INSTRUCTION, endpoint.toString(), outcome.state(), outcome.detail()),
                "added " + endpoint + "; " + outcome.detail());
        if (outcome.state() != State.LINKED) {
            printer.message("if this peer stops before it is linked, repeat the command after its next start");
        }
    }

    private enum State {
        CALLING,
        LINKED,
        REFUSED
    }

    /** Why a dial has failed, as in {@link FailedDial}. */
    private record Failure(Optional<String> end, Optional<String> fault, Optional<Answer<ConnectError>> failure) {}

    /** Result of the first dial. */
    private record Outcome(State state, String detail, Optional<Failure> failure) {
        static final Outcome OPEN = new Outcome(
                State.CALLING, "no answer yet; 'kindling peers' lists it once it is linked", Optional.empty());
    }

    private record Result(
            @JsonInline Optional<Failure> failure, String instruction, String endpoint, State state, String detail) {}

    /** Waits up to three seconds for the result, because a refusal arrives quickly. */
    private Outcome outcome(Instant since) {
        return WaitOption.within(TIMEOUT, () -> linked().or(() -> refusal(since)))
                .orElse(Outcome.OPEN);
    }

    private Optional<Outcome> linked() {
        return peer.read(PeerRoutes.PEERS).peers().stream()
                .filter(link -> link.remote().equals(endpoint.toString()))
                .findFirst()
                .map(link -> new Outcome(
                        State.LINKED, "linked with node " + link.node().hex(), Optional.empty()));
    }

    private Optional<Outcome> refusal(Instant since) {
        Answer<DiscoveryAnswer> discovery = peer.answer(PeerRoutes.DISCOVERY.at());
        return discovery.value().refusals().stream()
                .filter(dial -> dial.endpoint().equals(endpoint.toString())
                        && !dial.at().isBefore(since.minus(TIMEOUT)))
                .findFirst()
                .map(dial -> new Outcome(
                        State.REFUSED,
                        "not linked yet: " + dial.reason() + (dial.remedy().isEmpty() ? "" : "; " + dial.remedy()),
                        Optional.of(new Failure(
                                dial.end(), dial.fault(), dial.failure().map(discovery::part)))));
    }

    /** Parses the address, so that a malformed one is rejected before the peer is queried. */
    static final class EndpointConverter implements ITypeConverter<Endpoint> {
        @Override
        public Endpoint convert(String text) {
            return HostPort.endpoint(text)
                    .orElseThrow(() ->
                            new TypeConversionException("'" + text + "' is not HOST:PORT, such as 203.0.113.7:4711"));
        }
    }
}
