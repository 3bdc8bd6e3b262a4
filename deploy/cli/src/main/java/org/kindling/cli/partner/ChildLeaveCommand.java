package org.kindling.cli.partner;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.KindlingClient;
import org.kindling.client.WaitTarget;
import org.kindling.client.partner.Partners;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.ChildKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling child leave}. It reads what is left to do from the ledger, so it can be repeated. */
@Command(
        name = "leave",
        description = {
            "Bring a wallet's balance in a checked child into this ledger. It needs neither the child nor a copy of it.",
            "A connected child pays within seconds, and goes on. Otherwise this ledger pays after the silence and the notice, by itself; the exit code is 3 until then."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling child leave camp anna.wallet --data me",
            "  kindling child leave camp guest.wallet --to Anna --data me"
        })
final class ChildLeaveCommand implements Runnable {
    @Mixin
    private PartnerArguments given;

    @Option(
            names = "--to",
            paramLabel = AccountArgument.LABEL,
            description = "Account of this ledger, " + AccountArgument.FORMS
                    + ", that owns the balance from now on (default: the wallet's account).")
    private @Nullable String to;

    /** @param balance what the accounts had when the command began */
    private record Output(long balance, List<Hash> transactions) {}

    /** @param actor has the key of the account in the child, or signs for its owner */
    private record Claim(PledgeAct.Choice choice, Actor actor) {}

    @Override
    public void run() {
        Dispatch dispatch = given.dispatch();
        Club club = dispatch.club("a child");
        Side parent = Side.of(dispatch.peer());
        PartnerAnswer child = parent.other(given.name());
        if (child.relation() != PartnerAnswer.Relation.CHILD || !child.isChecked()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + given.name()
                            + "' is no checked child of this ledger; name a peer of the parent with --data, or use 'kindling child exit'");
        }
        StoredPartner stored = parent.state().partner(new Pledge(child.id()));
        List<Claim> claims =
                child.state() == PartnerAnswer.State.ENDED ? List.of() : claims(parent, child, stored, club);
        long units = 0;
        for (Claim claim : claims) {
            units += send(claim, stored, club);
        }
        List<CheckedAccount> accounts =
                claims.stream().map(claim -> stored.account(claim.choice())).toList();
        WaitOption.untilNothingMissing("the balance", dispatch.waiting().timeout(), () -> {
            // Unreported spending can serve a notice, while what the account has received stays in the child.
            claims.stream()
                    .filter(claim -> needsNotice(stored, stored.account(claim.choice())))
                    .forEach(claim -> send(claim, stored, club));
            return missing(parent.other(child.id()), accounts);
        });
        given.printer()
                .result(
                        new Output(units, dispatch.transactions()),
                        claims.isEmpty()
                                ? "nothing is left of this wallet in '" + child.name() + "'"
                                : "paid what was not spent in '" + child.name() + "'; " + holding(claims.get(0), club));
    }

    private static String holding(Claim claim, Club club) {
        Address owner = claim.choice().payee();
        return name(owner, club) + " now has " + club.text(club.account(owner).net());
    }

    private static boolean needsNotice(StoredPartner child, CheckedAccount account) {
        return !child.status().hasEnded() && account.demanded() == 0 && account.balance() > 0;
    }

    /** The accounts with a balance that have the wallet's key for this child or its own key, or that it owns. */
    private List<Claim> claims(Side parent, PartnerAnswer child, StoredPartner stored, Club club) {
        Actor wallet = given.member();
        List<PublicKey> signed = club.signedBy(wallet.account());
        Optional<PublicKey> own = ownAccount(wallet.account(), signed, stored);
        Optional<Address> wanted = Optional.ofNullable(to).map(club::recipient);
        Map<PublicKey, Claim> claims = new LinkedHashMap<>();
        for (PublicKey owner : wanted.isEmpty()
                ? own.stream().toList()
                : signed.stream()
                        .filter(key -> Address.of(key).equals(wanted.get()))
                        .toList()) {
            Actor actor = Actor.of(club, wallet.file(), wallet.key(), owner);
            for (ChildAccountsAnswer.Owned account : parent.query(
                    client -> Partners.of(client).accounts(child.id().hex(), Address.of(owner)))) {
                if (account.balance() > 0
                        && parent.query(client -> Partners.of(client)
                                                .leave(child.id().hex(), account))
                                        .act()
                                instanceof PledgeAct.Leave notice) {
                    claims.put(account.key(), new Claim(notice.choice(), actor));
                }
            }
        }
        for (KeyPair key : List.of(ChildKey.of(wallet.key(), child.fingerprint()), wallet.key())) {
            CheckedAccount account = stored.account(Address.of(key.publicKey()));
            if (account.balance() > 0) {
                Address owner = account.owner()
                        .or(() -> wanted)
                        .or(() -> own.map(Address::of))
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE,
                                "'" + wallet.file()
                                        + "' is not the wallet of one member here; name the recipient with --to"));
                if (!wanted.or(() -> own.map(Address::of)).equals(Optional.of(owner))) {
                    String whose = "the balance of this key belongs to " + name(owner, club)
                            + ", which cannot change; spend it in the child, or name that account with --to";
                    if (claims.isEmpty()) {
                        throw new CommandFailed(ExitCode.REFUSED, whose + "; nothing was signed")
                                .because(Fault.PLEDGE_OF_OTHERS.slug());
                    }
                    given.printer().message("warning: " + whose);
                    continue;
                }
                claims.put(
                        key.publicKey(),
                        new Claim(
                                PledgeAct.Choice.signed(stored.pledge(), key, owner), Actor.ofKey(wallet.file(), key)));
            }
        }
        return List.copyOf(claims.values());
    }

    /** The one account that a key stands for, of those that it signs. A signer of the treasury means the own one. */
    static Optional<PublicKey> ownAccount(PublicKey wallet, List<PublicKey> signed, StoredPartner stored) {
        return signed.contains(wallet)
                ? Optional.of(wallet)
                : Optional.of(signed.stream()
                                .filter(key ->
                                        signed.size() == 1 || !stored.state().isTreasury(key))
                                .toList())
                        .filter(keys -> keys.size() == 1)
                        .map(keys -> keys.get(0));
    }

    /** Names the owner and gives notice, as far as that is missing. Returns the balance. */
    private long send(Claim claim, StoredPartner child, Club club) {
        club.awaitBlock(claim.actor().account());
        CheckedAccount account = child.account(claim.choice());
        // In this order, a report in between cannot make the total too high.
        long spent = account.spent();
        long balance = account.balance();
        boolean givesNotice = balance > 0 && needsNotice(child, account);
        given.printer()
                .message("the reported balance of " + club.text(balance) + " goes to "
                        + name(claim.choice().payee(), club));
        if (givesNotice || account.owner().isEmpty()) {
            PledgeAct act = new PledgeAct.Leave(child.pledge(), claim.choice(), givesNotice ? spent + balance : 0);
            boolean isFree =
                    claim.actor().key().publicKey().equals(claim.choice().account());
            for (Actor.Sent sent : given.dispatch().send(claim.actor(), new Payload.Pledging(act, isFree), club)) {
                given.dispatch()
                        .peer()
                        .query(client -> KindlingClient.connect(client)
                                .await(
                                        sent.id(),
                                        new WaitTarget.Final(),
                                        given.dispatch().waiting().timeout()));
            }
        }
        return balance;
    }

    private static Optional<String> missing(PartnerAnswer child, List<CheckedAccount> accounts) {
        if (child.hasEnded()) {
            return accounts.stream()
                    .filter(account -> account.balance() > 0)
                    .findAny()
                    .map(any -> LedgerLists.payout(child));
        }
        return accounts.stream()
                .filter(account -> account.balance() > 0)
                .map(CheckedAccount::dueMillis)
                .min(Long::compare)
                .map(
                        due -> due == 0
                                ? "repeat this command"
                                : "notice is given; unless '" + child.name() + "' pays by "
                                        + LedgerLists.time(Instant.ofEpochMilli(due))
                                        + ", this ledger ends it and pays; time in which this ledger is down postpones that; repeat this command for what the account receives meanwhile");
    }

    private static String name(Address owner, Club club) {
        return club.name(owner.text(club.words().prefix()));
    }
}
