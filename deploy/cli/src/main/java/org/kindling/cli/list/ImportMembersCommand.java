package org.kindling.cli.list;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.list.MemberList.Person;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.member.AdminOption;
import org.kindling.cli.member.Roster;
import org.kindling.cli.member.invitation.InvitationRecords;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WalletLinks;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.WalletLink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling import members}. */
@Command(
        name = "members",
        description = {
            "Invite each name of a CSV or .xlsx file, and write a sheet of codes to print and cut apart.",
            "The column is name, or first name and last name. Repeated, the command invites only new names, renews"
                    + " expired invitations, and writes the sheet again for those who have not joined."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling import members members.csv --admin-key club/founder.wallet --data me",
            "  kindling import members members.csv --admin-key club/founder.wallet --save codes.html --yes --data me"
        })
final class ImportMembersCommand implements Runnable {
    @Mixin
    private ListOption list;

    @Mixin
    private Printer printer;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "The sheet, an HTML file that only its owner can read; it replaces an earlier sheet (default:"
                    + " beside the list, with the ending .invitations.html).")
    private @Nullable Path save;

    @Option(names = "--computers", description = "Invite computers, which run 'kindling join', and not phones.")
    private boolean isForComputers;

    @Option(
            names = "--expires",
            defaultValue = "30d",
            paramLabel = "TIME",
            description = "How long new and renewed invitations are valid (default: ${DEFAULT-VALUE}).")
    private String expires;

    private final Map<Integer, InvitationSheet.Card> cards = new TreeMap<>();

    /** The output of {@code --json}. */
    private record Output(Optional<String> sheet, List<Line> rows) {}

    /** @param link a wallet link, or with {@code --computers} a capsule; only of the rows on the sheet */
    private record Line(
            int line,
            RowState state,
            String name,
            Optional<String> note,
            Optional<String> link,
            Optional<Instant> expiry) {}

    @Override
    public void run() {
        Table table = list.read(MemberList.LAYOUT, printer);
        Duration lifetime = Durations.positive("--expires", expires);
        Path sheet = sheet();
        InvitationSheet.requireReplaceable(sheet);
        KeyPair signer = admin.keys(peer).get(0);
        Function<Capsule, String> form = form();
        NetworkSpec spec = AdminOption.spec(peer);
        Roster roster = Roster.of(peer, printer);
        ListedInvitations invitations = new ListedInvitations(roster, spec.id(), signer);
        List<Person> listed = MemberList.read(table, list::isSkipped);
        List<Person> people = listed.stream()
                .map(person -> person.state() == RowState.NEW ? invitations.compared(person) : person)
                .toList();
        if (!isConfirmed(people)) {
            return;
        }
        StatusAnswer status = peer.read(PeerRoutes.STATUS);
        List<Person> after = new ArrayList<>();
        for (Person person : people) {
            if (ListedInvitations.isOnSheet(person)) {
                KeyPair key = invitations.key(person.name());
                Capsule capsule =
                        admin.invitation(spec, key, content(person, key, spec, roster, status, lifetime), peer);
                KnownInvitation made =
                        KnownInvitation.of(capsule.invitation().orElseThrow().grant());
                if (person.state() != RowState.INVITED_BEFORE) {
                    record(made);
                }
                cards.put(person.line(), new InvitationSheet.Card(made.name(), form.apply(capsule), made.expiry()));
            }
            after.add(person.state() == RowState.NEW ? person.as(RowState.INVITED, "") : person);
        }
        finish(after, sheet, roster.people().network());
        requireAll(listed, people);
    }

    private static void requireAll(List<Person> listed, List<Person> compared) {
        List<Person> left = IntStream.range(0, listed.size())
                .filter(at -> listed.get(at).state() == RowState.NEW)
                .mapToObj(compared::get)
                .filter(person -> person.state() == RowState.SKIPPED)
                .toList();
        if (!left.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.FAILED,
                            "left out: " + left.stream().map(Person::name).collect(Collectors.joining(", "))
                                    + "; do what the note of each row says, or add --skip "
                                    + left.stream()
                                            .map(person -> Integer.toString(person.line()))
                                            .collect(Collectors.joining(",")))
                    .because("rows-left-out");
        }
    }

    private Path sheet() {
        String name = String.valueOf(list.file().getFileName()).replaceFirst("\\.\\w{1,4}$", "");
        return save == null ? list.file().resolveSibling(name + ".invitations.html") : save;
    }

    /** Gives the text of an invitation; fails if its holder could not reach the network. */
    private Function<Capsule, String> form() {
        if (isForComputers) {
            Capsule plain = AdminOption.capsule(peer.read(PeerRoutes.CAPSULE));
            Optional<String> warning = CapsuleAdvice.warning(plain, peer);
            if (CapsuleAdvice.leadsNowhere(plain)) {
                throw new CommandFailed(ExitCode.REFUSED, warning.orElseThrow() + "; nothing was signed")
                        .because("not-reachable");
            }
            warning.ifPresent(printer::message);
            return capsule -> capsule.cutToFit().text();
        }
        try {
            WalletLink link = WalletLinks.of(peer, printer);
            return capsule -> link.with(capsule.invitation().orElseThrow()).text();
        } catch (CommandFailed e) {
            printer.message("phones need a peer that serves wallets; --computers invites computers instead");
            throw e;
        }
    }

    private boolean isConfirmed(List<Person> people) {
        if (!printer.isJson()) {
            printer.table(
                    List.of("line", "state", "name", "note"),
                    people.stream()
                            .map(person -> List.of(
                                    Integer.toString(person.line()),
                                    person.state().words(),
                                    person.name(),
                                    person.note()))
                            .toList());
        }
        List<RowState> states = people.stream().map(Person::state).toList();
        printer.message(people.isEmpty() ? "the list has no rows" : RowState.counts(states));
        SortedMap<Integer, String> bad = new TreeMap<>();
        people.stream()
                .filter(person -> person.state() == RowState.BAD)
                .forEach(person -> bad.put(person.line(), person.note()));
        long count = states.stream()
                .filter(state -> state == RowState.NEW || state == RowState.RENEWED)
                .count();
        return list.proceeds(
                bad,
                count == 0 ? "" : "Create " + Count.of(count, "invitation") + "?",
                () -> print(people, Optional.empty()));
    }

    /** An open invitation keeps its end and its spelling, and so its signature. */
    private static Grant.Content content(
            Person person, KeyPair key, NetworkSpec spec, Roster roster, StatusAnswer status, Duration lifetime) {
        return roster.invitation(key.publicKey())
                .filter(any -> person.state() == RowState.INVITED_BEFORE)
                .map(open -> new Grant.Content(
                        spec.id(),
                        open.key(),
                        MemberRole.MEMBER,
                        1,
                        Height.of(open.lastHeight()),
                        MemberName.stored(open.name())))
                .orElseGet(() -> AdminOption.content(
                        spec,
                        key.publicKey(),
                        new AdminOption.Terms(MemberRole.MEMBER, 1, lifetime, person.name()),
                        status));
    }

    private void record(KnownInvitation invitation) {
        Optional<InvitationRecords> records = peer.directory().map(InvitationRecords::in);
        try {
            if (records.isPresent()) {
                records.get().add(invitation);
            }
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED, "'" + records.get().file() + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }

    private void finish(List<Person> people, Path sheet, String club) {
        List<InvitationSheet.Card> printed = List.copyOf(cards.values());
        if (printed.isEmpty()) {
            print(people, Optional.empty());
            printer.message("no name needs a code, so no sheet was written");
            return;
        }
        InvitationSheet.write(sheet, club, printed);
        print(people, Optional.of(sheet.toString()));
        printer.message("'" + sheet + "' has " + Count.of(printed.size(), "code")
                + ": open it in a browser, print it and cut it apart. A code works for any holder, so hand it over as"
                + " you would a password");
    }

    private void print(List<Person> people, Optional<String> sheet) {
        if (printer.isJson()) {
            printer.json(new Output(sheet, people.stream().map(this::line).toList()));
        }
    }

    private Line line(Person person) {
        Optional<InvitationSheet.Card> card = Optional.ofNullable(cards.get(person.line()));
        return new Line(
                person.line(),
                person.state(),
                person.name(),
                Optional.of(person.note()).filter(note -> !note.isEmpty()),
                card.map(InvitationSheet.Card::text),
                card.flatMap(InvitationSheet.Card::expiry));
    }
}
