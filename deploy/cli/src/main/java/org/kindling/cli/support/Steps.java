package org.kindling.cli.support;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/** The remedies of a peer as sentences, with the names of the validators that they concern. */
public final class Steps {
    private Steps() {}

    public static List<String> of(StatusAnswer status, List<MemberAnswer> members) {
        return status.finality().remedies().orElse(List.of()).stream()
                .map(step -> step.words()
                        + (step.validators().isEmpty() ? "" : ": " + names(step.validators(), status, members)))
                .toList();
    }

    /** Which validators run, with the names of the missing ones. */
    public static Optional<String> margin(StatusAnswer status, List<MemberAnswer> members) {
        return status.finality()
                .margin()
                .map(margin -> margin.words()
                        + (margin.missing().isEmpty() ? "" : "; missing: " + names(margin.missing(), status, members)));
    }

    public static boolean isValidatorMissing(StatusAnswer status) {
        return status.finality()
                .margin()
                .filter(margin -> !margin.missing().isEmpty())
                .isPresent();
    }

    private static String names(List<PublicKey> validators, StatusAnswer status, List<MemberAnswer> members) {
        return validators.stream()
                .map(key -> name(key, members)
                        .orElseGet(() -> Address.of(key).text(status.network().addressPrefix())))
                .collect(Collectors.joining(", "));
    }

    /** Such as "Anna (3fa9c1d2)"; empty for a key that is no member. */
    public static Optional<String> name(PublicKey validator, List<MemberAnswer> members) {
        return members.stream()
                .filter(member -> member.key().equals(validator))
                .findFirst()
                .map(member -> member.provenance()
                                .name()
                                .filter(name -> !name.isEmpty())
                                .orElse(
                                        member.provenance()
                                                        .origin()
                                                        .equals(Optional.of(MemberAnswer.Origin.FOUNDING_VALIDATOR))
                                                ? "the founding validator"
                                                : "the validator")
                        + " (" + validator.hex().substring(0, 8) + ")");
    }
}
