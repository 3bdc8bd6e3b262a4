package org.kindling.cli.books.request;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What {@code request list} and {@code order list} share. */
final class RequestListing {
    @Parameters(
            arity = "0..1",
            paramLabel = AccountArgument.LABEL,
            description = "Only those of this account, " + AccountArgument.FORMS
                    + ", and of the accounts for which it signs (default: all).")
    private @Nullable String account;

    @Option(names = "--all", description = "Also list those that are paid or have ended.")
    private boolean areAllListed;

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    void print(String noun, Predicate<RequestAnswer> isListed) {
        Club club = Club.of(peer, "a list of " + noun);
        Optional<Set<String>> own = Optional.ofNullable(account).map(text -> addresses(text, club));
        List<RequestAnswer> found = club.requests(!areAllListed).stream()
                .filter(isListed)
                .filter(request -> own.map(all -> all.contains(request.payer()) || all.contains(request.payee()))
                        .orElse(true))
                .toList();
        new RequestWords(club)
                .print(
                        found,
                        "there are no " + (areAllListed ? "" : "open ") + noun
                                + (account == null
                                        ? ""
                                        : " of " + club.name(club.words().address(account))),
                        printer);
    }

    private static Set<String> addresses(String text, Club club) {
        String address = club.words().address(text);
        Set<String> all = new TreeSet<>(List.of(address));
        club.firstKey(address)
                .or(() -> club.words().accounts().keyUnlessAddress(text))
                .map(key -> club.words().accounts().isKey(text) ? Signers.of(key) : club.signers(key))
                .filter(signers -> signers.keys().size() == 1)
                .ifPresent(signers -> club.signedBy(signers.keys().get(0)).forEach(key -> all.add(club.address(key))));
        return all;
    }
}
