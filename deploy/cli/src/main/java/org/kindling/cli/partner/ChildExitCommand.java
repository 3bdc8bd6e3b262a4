package org.kindling.cli.partner;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.KindlingClient;
import org.kindling.client.WaitTarget;
import org.kindling.client.partner.Partners;
import org.kindling.club.exit.ExitPlan;
import org.kindling.club.exit.ExitPlan.Reason;
import org.kindling.club.exit.ExitPlan.Unpaid;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.ChildKey;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Letter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling child exit}: carries letters between the parent and a copy of the child. */
@Command(
        name = "exit",
        description = {
            "Bring the balances of a child into this ledger from any copy of it, also after its validators are lost.",
            "Ends the child if the wallet may, and shows the last state of the copy. During the notice a newer copy replaces that. Repeat the command after the notice, which then claims the balances."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling child exit camp club/founder.wallet --copy camp/data --data me",
            "  kindling child exit camp guest.wallet --to Anna --copy camp/data --data me"
        })
final class ChildExitCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the child.")
    private String name;

    @Parameters(
            index = "1..*",
            paramLabel = "WALLET",
            description =
                    "Wallet that ends the child, or with --to signs for an account of the child; several if that needs several.")
    private List<Path> wallets = List.of();

    @Option(
            names = "--copy",
            paramLabel = "DIR",
            description =
                    "Data directory or backup of any peer of the child, running or not; a checked child needs none.")
    private @Nullable Path copyOrNone;

    @Option(
            names = "--to",
            paramLabel = AccountArgument.LABEL,
            description = "Account of this ledger, " + AccountArgument.FORMS
                    + ", that gets the wallet's balance in the child (default: the member with the same key).")
    private @Nullable String to;

    @Option(
            names = "--first-key",
            paramLabel = "HEX",
            description = "With --to: the first key of another account of the child for which the wallet signs.")
    private @Nullable String firstKey;

    @Option(
            names = "--even-if-running",
            description =
                    "In a fork: pay out a child that is not frozen, although its accounts can spend the same units there.")
    private boolean isEvenIfRunning;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    /** @param paid what this run has brought into the parent */
    private record Output(PartnerAnswer child, long paid, List<Unpaid> unpaid) {}

    /** @param hold why payments that had left the child are still under way */
    private record Claimed(List<Unpaid> unpaid, Optional<String> hold) {}

    /** Reads both ledgers through their peers. */
    private record Family(Side parent, Side child, Hash id) implements ExitPlan.Accounts {
        StoredPartner stored() {
            return parent.state().partner(new Pledge(id));
        }

        @Override
        public Optional<ExitPlan.Account> account(PublicKey key) {
            if (child.state().account(Address.of(key)).balance().isZero()) {
                return Optional.empty();
            }
            ChildAccount found = ChildAccount.in(child.state(), key);
            boolean needsNoChoice = found.hasMade(PledgeAct.Choice.same(key), parent.state());
            return Optional.of(new ExitPlan.Account(
                    key, found.balance().units(), found.keys(), needsNoChoice, stored().hasExited(key)));
        }

        boolean isFork() {
            return !parent.network()
                    .fingerprint()
                    .equals(Optional.of(child.other(id).fingerprint()));
        }

        ExitPlan.Copy copy() {
            return new ExitPlan.Copy(isFork(), child.other(id).hasEnded(), this::gone);
        }

        private Instant gone() {
            long blockMillis =
                    child.letter(id).evidence().header().orElseThrow().timeMillis();
            return Instant.ofEpochMilli(
                    ChildExit.goneMillis(blockMillis, child.state().number(EntryKind.IDLE.at())));
        }
    }

    @Override
    public void run() {
        Club club = dispatch.club("a child");
        Optional<Address> payee = Optional.ofNullable(to).map(club::recipient);
        if (payee.isPresent() && wallets.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "--to needs the WALLET of the account in the child");
        }
        if (firstKey != null && (payee.isEmpty() || !firstKey.matches("[0-9a-f]{64}"))) {
            throw new CommandFailed(ExitCode.USAGE, "--first-key needs 64 hexadecimal digits, and --to");
        }
        Side parent = Side.of(dispatch.peer());
        PartnerAnswer before = parent.other(name);
        if (before.relation() != PartnerAnswer.Relation.CHILD) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + name + "' is no child of this ledger; name a peer of the parent with --data");
        }
        List<KeyPair> keys = wallets.stream().map(passphrase::readAny).toList();
        if (before.isChecked()) {
            endChecked(parent, before, keys, club);
            return;
        }
        try (ChildPeer peer = ChildPeer.ofCopy(copy())) {
            Side child = sideOf(peer, before);
            Family family = new Family(parent, child, before.id());
            ExitPlan.begin(family.copy(), before, Instant.now()).ifPresent(runs -> requireAsked(before.name(), runs));
            Optional<PublicKey> own = payee.flatMap(address -> choose(
                    family, inChild(family, keys), address.text(club.words().prefix()), club));
            if (!before.hasEnded()) {
                end(before, keys, club);
            }
            exchange(parent, child, before.id());
            requireDecided(parent.other(before.id()), payee.isPresent() && peer.isTemporary());
            Claimed claimed = claim(family, before, keys);
            List<Unpaid> unpaid = claimed.unpaid();
            print(before, parent.other(before.id()), claimed, club);
            Optional<String> keep = claimed.hold()
                    .map(reason -> "keep the copy: payments of the child have not arrived, because " + reason);
            List<String> left = unpaid.stream()
                    .filter(each ->
                            payee.isEmpty() || own.isPresent() && each.key().equals(own))
                    .map(Unpaid::name)
                    .toList();
            if (payee.isPresent() || !left.isEmpty()) {
                keep.ifPresent(message -> dispatch.printer().message("warning: " + message));
            }
            if (!left.isEmpty()) {
                throw new CommandFailed(
                                ExitCode.FAILED, "not paid: " + String.join(", ", left) + "; the result says why")
                        .because("balances-unpaid");
            }
            if (payee.isEmpty() && keep.isPresent()) {
                throw new CommandFailed(ExitCode.NOT_READY, keep.get()).because(Fault.DISPUTED_TEXT.slug());
            }
        }
    }

    private Path copy() {
        if (copyOrNone == null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + name + "' is not checked, so name a copy of it with --copy DIR");
        }
        if (!DirectoryProbe.hasPeer(copyOrNone)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + copyOrNone + "' is not the data directory of a peer, nor its backup");
        }
        return copyOrNone;
    }

    private Side sideOf(ChildPeer peer, PartnerAnswer known) {
        Side child = peer.side();
        if (!child.network().fingerprint().equals(Optional.of(known.fingerprint()))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + copy() + "' has the ledger of another network, '"
                            + child.network().name() + "'; nothing was signed");
        }
        return child;
    }

    /** A copy only brings the payments that are not reported; validators pay the owners after the notice. */
    private void endChecked(Side parent, PartnerAnswer before, List<KeyPair> keys, Club club) {
        if (to != null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + name + "' is checked; use: kindling child leave " + name + " WALLET --to ACCOUNT");
        }
        Hash id = before.id();
        if (copyOrNone != null) {
            try (ChildPeer peer = ChildPeer.ofCopy(copy())) {
                Continuation.of(dispatch.peer()).writesOutside();
                Optional<Long> reported;
                do {
                    reported = parent.other(id).payments();
                    parent.take(sideOf(peer, before).post(parent.letter(id)), timeout());
                } while (!parent.other(id).payments().equals(reported));
            }
        }
        if (parent.state().partner(new Pledge(id)).lacksNotice()) {
            if (before.hasEnded()) {
                requireAsked(name, new ExitPlan.StillRuns(before.runsUntil().filter(Instant.now()::isBefore)));
            }
            end(parent.other(id), keys, club);
        }
        PartnerAnswer after = parent.other(id);
        if (after.state() == PartnerAnswer.State.ENDING) {
            throw new CommandFailed(ExitCode.NOT_READY, LedgerLists.payout(after))
                    .because(Fault.PLEDGE_NOT_OVER.slug());
        }
        dispatch.printer()
                .result(
                        new Output(after, before.held() - after.held(), List.of()),
                        String.join(
                                System.lineSeparator(),
                                LedgerLists.describe(after, club.words().unit())));
    }

    private void requireAsked(String child, ExitPlan.StillRuns runs) {
        String risk = "'" + child + "' "
                + (runs.until().isPresent()
                        ? "still makes blocks or has had no time to call this peer"
                        : "may still run, or resume")
                + ", and does not believe a fork that it has ended, so its accounts can spend there what they get here";
        if (isEvenIfRunning) {
            dispatch.printer().message("warning: " + risk);
            return;
        }
        String message = risk + "; nothing was signed; its administrator must run there: kindling child end " + child
                + " WALLET; if its validators are gone for good, add --even-if-running";
        throw new CommandFailed(ExitCode.REFUSED, message).because("child-runs");
    }

    /** A member's wallet stands for its key in the child, if that has a balance there. */
    private List<KeyPair> inChild(Family family, List<KeyPair> keys) {
        KeyPair derived =
                ChildKey.of(keys.get(0), family.parent().other(family.id()).fingerprint());
        boolean isMeant = firstKey == null
                ? keys.size() == 1
                : firstKey.equals(derived.publicKey().hex());
        return isMeant && family.account(derived.publicKey()).isPresent() ? List.of(derived) : keys;
    }

    /** Returns the account that has chosen. */
    private Optional<PublicKey> choose(Family family, List<KeyPair> keys, String payee, Club club) {
        List<PublicKey> given = keys.stream().map(KeyPair::publicKey).toList();
        // Its own account comes before the treasury, for which a wallet may also sign.
        Optional<PublicKey> treasury = family.child().state().treasury();
        Stream<PublicKey> candidates = firstKey == null
                ? Stream.concat(
                        given.stream(),
                        members(family.child()).stream()
                                .map(MemberAnswer::key)
                                .sorted(Comparator.comparing(key -> treasury.equals(Optional.of(key)))))
                : Stream.of(new PublicKey(Bytes.fromHex(firstKey)));
        ExitPlan.Choosing plan = ExitPlan.choose(family, candidates.toList(), given);
        Printer printer = dispatch.printer();
        plan.accounts().stream()
                .skip(1)
                .forEach(other -> printer.message("this wallet also signs for an account with "
                        + club.text(other.balance()) + "; claim that with --first-key "
                        + other.firstKey().hex()));
        if (plan.objection().isPresent()) {
            printer.message(
                    switch (plan.objection().get()) {
                        case PAID_BEFORE -> "the balance of this wallet was paid before, so --to has no effect";
                        case NO_ACCOUNT ->
                            throw new CommandFailed(
                                    ExitCode.REFUSED,
                                    "'" + wallets.get(0)
                                            + "' signs for no account with a balance in this copy; nothing was"
                                            + " signed; if it has replaced the key of a guest, name that with --first-key");
                        case WRONG_SIGNERS ->
                            throw wrongSigners(plan.accounts().get(0).signers());
                    });
            return Optional.empty();
        }
        ExitPlan.Account account = plan.accounts().get(0);
        printer.message("the " + club.text(account.balance()) + " of this wallet in the copy go to "
                + club.words().label(payee));
        family.child().query(client -> {
            Partners.of(client).chooseExit(account.firstKey(), keys, payee);
            return payee;
        });
        return Optional.of(account.firstKey());
    }

    private static CommandFailed wrongSigners(Signers signers) {
        String message = "this account needs " + Count.of(signers.needed(), "signature")
                + "; nothing was signed; name as many different wallets";
        return new CommandFailed(ExitCode.REFUSED, message).because(Fault.WRONG_SIGNERS.slug());
    }

    private static List<MemberAnswer> members(Side side) {
        return side.read(PeerRoutes.MEMBERS.at()).members();
    }

    private void end(PartnerAnswer child, List<KeyPair> keys, Club club) {
        if (keys.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the child has not ended; name a WALLET that ends it: " + Ending.whoEnds(child))
                    .because(Fault.PLEDGE_NOT_OVER.slug());
        }
        Actor member = Actor.ofKey(wallets.get(0), keys.get(0));
        Ending.end(child, member, club, dispatch, /* isDryRun= */ false);
        dispatch.transactions()
                .forEach(id -> dispatch.peer()
                        .query(client -> KindlingClient.connect(client).await(id, new WaitTarget.Final(), timeout())));
    }

    /** Shows the last state of the copy. A child that still runs also learns of the end, and freezes. */
    private void exchange(Side parent, Side child, Hash id) {
        if (parent.other(id).state() != PartnerAnswer.State.ENDING) {
            return;
        }
        Continuation.of(dispatch.peer()).writesOutside();
        Letter shown = child.post(parent.letter(id));
        requireAllDeposits(shown, parent.state().partner(shown.pledge()));
        parent.take(shown, timeout());
        Slot known = parent.state().partner(shown.pledge()).seen();
        boolean isOlder = shown.evidence()
                .finality()
                .filter(step -> !known.isAfter(step.slot()))
                .isEmpty();
        String time = shown.evidence()
                .header()
                .map(header -> " of " + LedgerLists.time(Instant.ofEpochMilli(header.timeMillis())))
                .orElse("");
        dispatch.printer()
                .message(
                        isOlder
                                ? "warning: this ledger knows a later state of the child than this copy's" + time
                                        + "; only a copy with that state can claim"
                                : "this ledger has the copy's last final state" + time);
    }

    /** A restored child has new blocks, so their age does not show what it lacks. */
    private void requireAllDeposits(Letter shown, StoredPartner stored) {
        if (shown.status().stream().anyMatch(status -> status.received() < stored.confirmed())
                && shown.evidence().finality().stream()
                        .anyMatch(step -> step.slot().isAfter(stored.seen()))) {
            String message =
                    "'" + copy() + "' lacks a confirmed deposit, so it pays no balance; use a copy that has it;"
                            + " if there is none, the treasurer repays the members, and gets the child's money 400 days after the end";
            throw new CommandFailed(ExitCode.REFUSED, message).because("copy-too-old");
        }
    }

    private static void requireDecided(PartnerAnswer child, boolean isChoiceLost) {
        if (child.state() == PartnerAnswer.State.ENDING) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            child.noticeEnds()
                                    .map(end -> "the notice runs until " + LedgerLists.time(end)
                                            + ", and until then a newer copy replaces this state; keep the copy, and repeat this command afterwards"
                                            + (isChoiceLost ? ", also with --to" : ""))
                                    .orElse("the notice has not begun; repeat this command with a newer copy"))
                    .because(Fault.PLEDGE_NOT_OVER.slug());
        }
    }

    /** Returns what is left. */
    private Claimed claim(Family family, PartnerAnswer before, List<KeyPair> given) {
        Side parent = family.parent();
        Side child = family.child();
        Hash id = before.id();
        Map<PublicKey, String> names = new LinkedHashMap<>();
        Stream.concat(members(child).stream(), members(parent).stream())
                .forEach(member -> names.merge(
                        member.key(), People.name(member), (first, second) -> first.isEmpty() ? second : first));
        given.forEach(key -> names.putIfAbsent(key.publicKey(), ""));
        List<Unpaid> unnamed = new ArrayList<>();
        Map<PublicKey, Long> decided = new LinkedHashMap<>();
        StoredPartner stored = family.stored();
        Optional<String> hold = Optional.empty();
        if (parent.other(id).state() == PartnerAnswer.State.DECIDED
                && !stored.root().equals(Hash.ZERO)) {
            Continuation.of(dispatch.peer()).writesOutside();
            Letter answer = child.post(parent.letter(id));
            if (answer.status(stored.root()).isEmpty()) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + copy()
                                        + "' lacks the state of the child that counts; use the newest copy that was shown, or a later one")
                        .because("copy-too-old");
            }
            Letter named = ChildExit.named(answer, stored.root(), List.copyOf(names.keySet()));
            parent.take(named, timeout());
            hold = new Side.News(named, family.stored()).hold();
            named.balances()
                    .forEach(each ->
                            decided.put(each.choice().account(), each.amount().units()));
            decided.keySet().forEach(key -> names.putIfAbsent(key, ""));
            ChildExit.unnamed(named, stored.root())
                    .forEach((address, balance) -> unnamed.add(new Unpaid(
                            Optional.empty(),
                            address.text(before.addressPrefix()),
                            balance.units(),
                            Reason.NO_MEMBER)));
        }
        List<Unpaid> unpaid = parent.other(id).state() == PartnerAnswer.State.ENDED
                ? List.of()
                : Stream.concat(ExitPlan.unpaid(family, names, decided, stored.available()).stream(), unnamed.stream())
                        .toList();
        return new Claimed(unpaid, hold);
    }

    private void print(PartnerAnswer before, PartnerAnswer after, Claimed claimed, Club club) {
        List<Unpaid> unpaid = claimed.unpaid();
        Printer printer = dispatch.printer();
        if (printer.isJson()) {
            printer.json(new Output(after, before.owed() - after.owed(), unpaid));
            return;
        }
        printer.line("paid now  " + club.text(before.owed() - after.owed()));
        printer.line("left      " + club.text(after.state() == PartnerAnswer.State.ENDED ? 0 : after.owed()));
        unpaid.forEach(each -> printer.line(
                "unpaid    " + each.name() + ", " + club.text(each.balance()) + ": " + words(each.reason())));
        if (after.state() != PartnerAnswer.State.ENDED && after.owed() > 0) {
            if (unpaid.isEmpty() && claimed.hold().isEmpty()
                    || unpaid.stream().anyMatch(each -> each.reason() != Reason.NOT_COVERED)) {
                printer.line("The owner of each other account runs: kindling child exit " + after.name()
                        + " WALLET --to ACCOUNT --copy " + ShellWord.of(copy()));
            }
            if (unpaid.stream().anyMatch(each -> each.reason() == Reason.KEYS_CHANGED)
                    && !Feature.PRESENT_KEYS.isIn(club.network().versionOfRules())) {
                printer.line(
                        "If the child has later rules and a choice has no effect, run here: kindling network upgrade");
            }
            printer.line("What is not claimed within 400 days after the end goes to the treasury.");
        }
    }

    private static String words(Reason reason) {
        return switch (reason) {
            case KEYS_CHANGED -> "it has changed its keys, so its signers must choose an account";
            case NO_MEMBER -> "its key is no member here, so it must choose an account";
            case NOT_IN_DECIDED_STATE -> "it got these units after the state that counts";
            case NOT_COVERED ->
                "this ledger lacks deposits of the child, and holds too little; the treasury must pay it, and get them from their payers";
        };
    }

    private Duration timeout() {
        return dispatch.waiting().timeout();
    }
}
