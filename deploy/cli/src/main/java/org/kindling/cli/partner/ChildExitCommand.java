package org.kindling.cli.partner;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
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
            required = true,
            paramLabel = "DIR",
            description = "Data directory or backup of any peer of the child, running or not.")
    private Path copy;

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

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    /** @param paid what this run has brought into the parent */
    private record Output(PartnerAnswer child, long paid, List<Unpaid> unpaid) {}

    /** @param key empty if neither ledger knows it; the name is then its address in the child */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private record Unpaid(Optional<PublicKey> key, String name, long balance, Reason reason) {}

    private enum Reason {
        KEYS_CHANGED,
        NO_MEMBER,
        NOT_IN_DECIDED_STATE,
        NOT_COVERED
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
        if (!DirectoryProbe.hasPeer(copy)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + copy + "' is not the data directory of a peer, nor its backup");
        }
        try (ChildPeer peer = ChildPeer.ofCopy(copy)) {
            Side child = peer.side();
            if (!child.network().fingerprint().equals(Optional.of(before.fingerprint()))) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + copy + "' has the ledger of another network, '"
                                + child.network().name() + "'; nothing was signed");
            }
            requireStopped(parent, child, before);
            payee.ifPresent(address -> choose(
                    child,
                    parent.state().partner(new Pledge(before.id())),
                    keys,
                    address.text(club.network().addressPrefix()),
                    club));
            if (!LedgerLists.hasEnded(before)) {
                end(before, keys, club);
            }
            exchange(parent, child, before.id());
            requireDecided(parent.other(before.id()), payee.isPresent() && peer.isTemporary());
            claim(parent, child, before, keys, club);
        }
    }

    /**
     * A child freezes when it learns of the end, which this command tells it. It does not believe a fork. During the
     * notice each later state counts.
     */
    private static void requireStopped(Side parent, Side child, PartnerAnswer known) {
        PartnerAnswer there = child.other(known.id());
        if (LedgerLists.hasEnded(there)
                || !isFork(parent, there)
                || known.state() == PartnerAnswer.State.ENDED
                || known.state() == PartnerAnswer.State.ENDING
                        && known.noticeEnds().isPresent()) {
            return;
        }
        Instant byCopy = Instant.ofEpochMilli(ChildExit.goneMillis(
                child.letter(known.id()).evidence().header().orElseThrow().timeMillis(),
                child.state().number(EntryKind.IDLE.at())));
        Instant gone = known.runsUntil().filter(byCopy::isBefore).orElse(byCopy);
        if (Instant.now().isBefore(gone)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + known.name()
                                    + "' still makes blocks as far as this peer knows, and does not believe a fork"
                                    + " that it has ended;"
                                    + " nothing was signed; its administrator must run there: kindling child end "
                                    + known.name() + " WALLET; if its validators are gone, repeat this command after "
                                    + LedgerLists.time(gone))
                    .because("child-runs");
        }
    }

    /** @param there the parent as the child knows it */
    private static boolean isFork(Side parent, PartnerAnswer there) {
        return !parent.network().fingerprint().equals(Optional.of(there.fingerprint()));
    }

    private void choose(Side child, StoredPartner stored, List<KeyPair> keys, String payee, Club club) {
        StateView state = child.state();
        List<PublicKey> given = keys.stream().map(KeyPair::publicKey).toList();
        Stream<PublicKey> candidates = firstKey == null
                ? Stream.concat(given.stream(), members(child).stream().map(MemberAnswer::key))
                : Stream.of(new PublicKey(Bytes.fromHex(firstKey)));
        List<PublicKey> accounts = candidates
                .distinct()
                .filter(account -> {
                    ChildAccount found = ChildAccount.in(state, account);
                    return !found.balance().isZero() && signers(found).keys().containsAll(given);
                })
                .toList();
        if (accounts.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + wallets.get(0) + "' signs for no account with a balance in this copy; nothing was signed;"
                            + " if it has replaced the key of a guest, name that with --first-key");
        }
        ChildAccount account = ChildAccount.in(state, accounts.get(0));
        accounts.stream()
                .skip(1)
                .filter(other -> !stored.hasExited(other))
                .forEach(other -> dispatch.printer()
                        .message("this wallet also signs for an account with "
                                + club.text(
                                        ChildAccount.in(state, other).balance().units())
                                + "; claim that with --first-key " + other.hex()));
        if (stored.hasExited(account.firstKey())) {
            dispatch.printer().message("the balance of this wallet was paid before, so --to has no effect");
            return;
        }
        int needed = signers(account).needed();
        if (given.stream().distinct().count() != needed || given.size() != needed) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this account needs " + Count.of(needed, "signature")
                                    + "; nothing was signed; name as many different wallets")
                    .because(Fault.WRONG_SIGNERS.slug());
        }
        dispatch.printer()
                .message("the " + club.text(account.balance().units()) + " of this wallet in the copy go to "
                        + club.words().label(payee));
        child.query(client -> {
            Partners.of(client).chooseExit(account.firstKey(), keys, payee);
            return payee;
        });
    }

    private static Signers signers(ChildAccount account) {
        return account.keys().orElse(Signers.of(account.firstKey()));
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

    private void claim(Side parent, Side child, PartnerAnswer before, List<KeyPair> given, Club club) {
        Hash id = before.id();
        Map<PublicKey, String> names = new LinkedHashMap<>();
        Stream.concat(members(child).stream(), members(parent).stream())
                .forEach(member -> names.merge(
                        member.key(), People.name(member), (first, second) -> first.isEmpty() ? second : first));
        given.forEach(key -> names.putIfAbsent(key.publicKey(), ""));
        List<Unpaid> unnamed = new ArrayList<>();
        Map<PublicKey, Long> decided = new LinkedHashMap<>();
        StoredPartner stored = parent.state().partner(new Pledge(id));
        if (parent.other(id).state() == PartnerAnswer.State.DECIDED
                && !stored.root().equals(Hash.ZERO)) {
            Continuation.of(dispatch.peer()).writesOutside();
            Letter answer = child.post(parent.letter(id));
            if (answer.status(stored.root()).isEmpty()) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + copy
                                        + "' lacks the state of the child that counts; use the newest copy that was shown, or a later one")
                        .because("copy-too-old");
            }
            Letter named = ChildExit.named(answer, stored.root(), List.copyOf(names.keySet()));
            parent.take(named, timeout());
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
        PartnerAnswer after = parent.other(id);
        List<Unpaid> unpaid = after.state() == PartnerAnswer.State.ENDED
                ? List.of()
                : Stream.concat(unpaid(parent, child, id, names, decided).stream(), unnamed.stream())
                        .toList();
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
            if (unpaid.isEmpty() || unpaid.stream().anyMatch(each -> each.reason() != Reason.NOT_COVERED)) {
                printer.line("The owner of each other account runs: kindling child exit " + after.name()
                        + " WALLET --to ACCOUNT --copy " + ShellWord.of(copy));
            }
            printer.line("What is not claimed within 400 days after the end goes to the treasury.");
        }
    }

    /** @param decided the balances in the state that counts, as far as the copy has named them */
    private static List<Unpaid> unpaid(
            Side parent, Side child, Hash id, Map<PublicKey, String> names, Map<PublicKey, Long> decided) {
        StoredPartner stored = parent.state().partner(new Pledge(id));
        boolean isFork = isFork(parent, child.other(id));
        StateView state = child.state();
        List<Unpaid> unpaid = new ArrayList<>();
        names.forEach((key, called) -> {
            if (!state.account(Address.of(key)).balance().isZero() && !stored.hasExited(key)) {
                ChildAccount account = ChildAccount.in(state, key);
                Reason reason = account.hasMade(PledgeAct.Choice.same(key), stored.state())
                        ? Reason.NOT_IN_DECIDED_STATE
                        : account.keys().isPresent() ? Reason.KEYS_CHANGED : Reason.NO_MEMBER;
                if (isFork && decided.getOrDefault(key, 0L) > stored.available()) {
                    reason = Reason.NOT_COVERED;
                }
                unpaid.add(new Unpaid(
                        Optional.of(key),
                        called.isEmpty() ? key.hex() : called,
                        decided.getOrDefault(key, account.balance().units()),
                        reason));
            }
        });
        return unpaid;
    }

    private static String words(Reason reason) {
        return switch (reason) {
            case KEYS_CHANGED -> "it has changed its keys, so its signers must choose an account";
            case NO_MEMBER -> "its key is no member here, so it must choose an account";
            case NOT_IN_DECIDED_STATE -> "it got these units after the state that counts";
            case NOT_COVERED -> "this fork lacks deposits of the child, and holds too little; the treasury must pay it";
        };
    }

    private Duration timeout() {
        return dispatch.waiting().timeout();
    }
}
