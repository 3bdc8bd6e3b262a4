package org.kindling.cli.partner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.network.NetworkFounder;
import org.kindling.cli.network.UnitOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.KindlingClient;
import org.kindling.client.partner.Partners;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.JournalPage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling child create}. Each step looks at the two ledgers first, so a repetition goes on where it must. */
@Command(
        name = "create",
        description = {
            "Found a child ledger, such as that of a camp, and open it in this one; the treasury signs.",
            "The child has the rules of 'kindling init', and only the units that members move into it. After an interruption, repeat the command."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling child create camp club/founder.wallet --out camp --checked --data me")
final class ChildCreateCommand implements Runnable {
    private static final String DATA = "data";
    private static final String FOUNDER_FILE = "founder.wallet";

    /** A sign of life needs a block, and the parent enters so many during a silence. */
    private static final int SIGNS = 4;

    @Spec
    private CommandSpec spec;

    @Mixin
    private PartnerArguments given;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Directory for the keys of the child, and for its first peer in DIR/" + DATA + ".")
    private Path out;

    @Option(
            names = "--silence",
            defaultValue = "30d",
            paramLabel = "TIME",
            description =
                    "After so long without a sign of the child, any member can end it; at most 400d (default: ${DEFAULT-VALUE}).")
    private String silence;

    @Option(
            names = "--members",
            description = "Make the people of this ledger members of the child, with the same keys and names.")
    private boolean hasMembers;

    @Option(
            names = "--checked",
            description =
                    "Let this ledger verify each payment and keep the balances, so that members can leave without the child. It then has no fees, key changes or standing orders.")
    private boolean isChecked;

    @Mixin
    private TermsOption terms;

    @Mixin
    private CosignOption cosign;

    /** @param members how many this run has admitted */
    private record Output(Hash id, String name, NetworkId network, Path keys, Path data, int members) {}

    @Override
    public void run() {
        String name = given.newName();
        Duration notice = terms.notice();
        long silenceMillis = Durations.positive("--silence", silence).toMillis();
        if (silenceMillis > Partnership.CLAIM_MILLIS) {
            throw new CommandFailed(ExitCode.USAGE, "--silence is " + silence + "; it must be at most 400d");
        }
        if (silenceMillis / SIGNS * Partnership.IDLE_CLAIMS_MAX
                < Duration.ofDays(1).toMillis()) {
            given.printer()
                    .message("warning: this ledger enters at most " + Partnership.IDLE_CLAIMS_MAX
                            + " signs of life a day, so with --silence " + silence
                            + " any member can soon end a healthy child; prefer at least 1d");
        }
        Club club = given.dispatch().club("a child");
        TermsOption.requireFit(club);
        checkOptions(club);
        Actor treasury = given.treasury(club);
        Side parent = Side.of(given.dispatch().peer());
        found(name, Duration.ofMillis(silenceMillis / SIGNS), club, parent);
        KeyPair founder = WalletFile.read(out.resolve(FOUNDER_FILE));
        Path data = out.resolve(DATA);
        Output output;
        try (ChildPeer peer = ChildPeer.ofFounder(out, data)) {
            new StoredOptions(data)
                    .add(
                            Map.of(
                                    "validator",
                                    StakeNetwork.keyFile(out, 1)
                                            .toAbsolutePath()
                                            .toString(),
                                    "listen",
                                    "auto"),
                            List.of());
            Side child = peer.side();
            PledgeAct.Open open = marked(openChild(parent, child, founder, notice, silenceMillis));
            Hash id = open.pledge().id();
            given.dispatch().continuation().writesOutside();
            int members = admit(child, founder, club);
            club.awaitBlock(treasury.account());
            if (parent.others().stream().noneMatch(other -> other.id().equals(id))) {
                parent.requireFree(name, id);
                if (!cosign.send(treasury, Payload.Pledging.of(open), club, given.dispatch())) {
                    given.printer().message("afterwards repeat this command, which then completes the child");
                    return;
                }
                club.awaitBlock(treasury.account());
            }
            connect(parent, child, id);
            if (isChecked) {
                ownTreasury(parent, open.pledge(), founder, treasury, club);
            }
            output = new Output(id, name, child.network().id(), out, data, members);
        }
        given.printer().result(output, String.join(System.lineSeparator(), steps(output, parentName(parent))));
    }

    private void checkOptions(Club club) {
        if (isChecked && hasMembers) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--members admits keys that sign in this ledger; with --checked, invite the members instead");
        }
        if (isChecked) {
            Sending.require(Feature.CHECKED_CHILDREN, club.network(), "a checked child");
        }
        if (club.totals().privateDebts()) {
            given.printer().message("warning: debts are private here, but the members of a child see all its payments");
        }
        if (hasMembers) {
            given.printer()
                    .message(
                            "warning: with --members, a machine or wallet page of the child gets keys that also sign in this ledger; prefer --checked");
        }
    }

    /** Several signers would have to sign again; their camp uses 'child leave' with {@code --to}. */
    private void ownTreasury(Side parent, Pledge pledge, KeyPair founder, Actor treasury, Club club) {
        PledgeAct.Choice choice = PledgeAct.Choice.signed(pledge, founder, Address.of(treasury.account()));
        if (!treasury.isShared()
                && parent.state().partner(pledge).account(choice).owner().isEmpty()) {
            given.dispatch().send(treasury, Payload.Pledging.of(new PledgeAct.Leave(pledge, choice, 0)), club);
            club.awaitBlock(treasury.account());
        }
    }

    private void found(String name, Duration restMax, Club club, Side parent) {
        if (!Files.exists(out.resolve(NetworkFiles.SPEC_FILE))) {
            parent.requireFree(name, Hash.ZERO);
            NetworkFounder.foundClub(
                    new NetworkFounder.Club(
                            name,
                            out,
                            List.of(),
                            UnitOption.of(club.words().unit()),
                            club.network().versionOfRules()),
                    restMax,
                    isChecked,
                    new NetworkFounder.Admins() {},
                    spec);
            return;
        }
        NetworkSpec earlier = NetworkFiles.read(out);
        boolean hasRunElsewhere = !DirectoryProbe.hasPeer(out.resolve(DATA))
                && StakeNetwork.keyFile(out, 1).toFile().exists()
                && hasSigned(Production.signerRecordOf(StakeNetwork.keyFile(out, 1)));
        if (!earlier.name().equals(name)
                || !earlier.unit().equals(club.words().unit())
                || earlier.id().equals(club.network().id())
                || hasRunElsewhere) {
            throw otherNetwork();
        }
    }

    private static boolean hasSigned(Path record) {
        try {
            return SignerFile.read(record)
                    .filter(signed -> !FirstStartMark.isMark(signed))
                    .isPresent();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private CommandFailed otherNetwork() {
        return new CommandFailed(
                ExitCode.REFUSED,
                "'" + out + "' has the keys of another network; choose another directory with --out DIR");
    }

    /** Opens the side of the child, and returns the act that opens that of the parent. */
    private PledgeAct.Open openChild(Side parent, Side child, KeyPair founder, Duration notice, long silenceMillis) {
        WaitOption.untilNothingMissing("the first final block of the child", timeout(), () -> {
            child.read(PeerRoutes.PROOF.at());
            return Optional.empty();
        });
        child.awaitBlock(founder.publicKey(), timeout());
        Optional<StoredPartner> earlier =
                child.others().stream().findFirst().map(other -> child.state().partner(new Pledge(other.id())));
        NetworkSpec rules = NetworkFiles.read(out);
        if ((rules.rulesId() == JournalPage.RULES_ID) != isChecked) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the child in '" + out + "' was founded " + (isChecked ? "without" : "with")
                            + " --checked; repeat it so, or choose another directory with --out DIR");
        }
        if (earlier.isPresent()) {
            Stream.of("--notice", "--silence").forEach(option -> IgnoredOption.warn(spec, option, "the child exists"));
        }
        Duration rests =
                Duration.ofMillis(child.state().number(EntryKind.IDLE.at())).multipliedBy(SIGNS);
        if (earlier.isEmpty() && silenceMillis < rests.toMillis()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--silence is " + silence + ", but the child in '" + out + "' rests so long that it needs "
                            + Durations.approximate(rests) + "; choose that, or another directory with --out DIR");
        }
        long units = rules.genesisSupply().units() - rules.voting().stake().units();
        Duration time =
                earlier.map(stored -> Duration.ofMillis(stored.noticeMillis())).orElse(notice);
        long silent = earlier.map(StoredPartner::silenceMillis).orElse(silenceMillis);
        // Secret, and the same in each run.
        Hash password = Pledge.Tag.INTRODUCTION.of(founder.seed().toArray());
        Introduction ofParent = terms.introduce(parent, units, time, password, given.printer());
        Introduction ofChild = child.query(
                client -> Partners.of(client).introduce(units, time, password, new PledgeAct.Contact(List.of())));
        PledgeAct.Open own = ofParent.accept(ofChild.charter(), parentName(parent), Partnership.Role.CHILD, silent);
        if (earlier.isEmpty()) {
            send(
                    child,
                    founder,
                    Payload.Pledging.of(
                            marked(child.query(client -> Partners.of(client).sealed(own)))));
        } else if (!earlier.get().pledge().equals(own.pledge())) {
            throw otherNetwork();
        }
        PledgeAct.Open open = ofChild.accept(ofParent.charter(), given.name(), Partnership.Role.PARENT, silent);
        return parent.query(client -> Partners.of(client).sealed(open));
    }

    private PledgeAct.Open marked(PledgeAct.Open open) {
        return isChecked ? Evidence.checked(open) : open;
    }

    private static String parentName(Side parent) {
        return parent.network().name().toLowerCase(Locale.ROOT).replaceFirst("^-", "0");
    }

    /** Names the treasury, and admits the people, except those whose first key may be in other hands. */
    private int admit(Side child, KeyPair founder, Club club) {
        StateView state = child.state();
        if (StoredNames.of(state, founder.publicKey()).isEmpty()) {
            send(
                    child,
                    founder,
                    new PayloadV2.Rename(founder.publicKey(), child.network().name()));
        }
        int admitted = 0;
        for (PublicKey key : hasMembers ? club.everyone(given.printer()) : List.<PublicKey>of()) {
            if (club.account(key).keys().isPresent() && !club.signers(key).equals(Signers.of(key))) {
                given.printer()
                        .message("left out: " + club.name(key)
                                + ", whose keys have changed; invite this member to the child");
                continue;
            }
            if (!state.member(key).isKnown()) {
                MemberChange.Content content =
                        new MemberChange.Content(child.network().id(), key, Optional.of(MemberRole.MEMBER), 0);
                send(
                        child,
                        founder,
                        new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(founder)))));
                admitted++;
            }
        }
        child.awaitBlock(founder.publicKey(), timeout());
        for (MemberAnswer person : hasMembers ? club.people() : List.<MemberAnswer>of()) {
            String stored = person.provenance().name().orElse("");
            if (!stored.isEmpty()
                    && state.member(person.key()).role().isPresent()
                    && StoredNames.of(state, person.key()).isEmpty()) {
                send(child, founder, new PayloadV2.Rename(person.key(), MemberName.stored(People.name(person))));
            }
        }
        child.awaitBlock(founder.publicKey(), timeout());
        return admitted;
    }

    private static void send(Side child, KeyPair founder, Payload payload) {
        child.query(client -> KindlingClient.connect(client).send(Wallet.of(founder), payload));
    }

    /** Carries letters until each ledger has seen the side of the other. */
    private void connect(Side parent, Side child, Hash id) {
        if (parent.other(id).hasEnded() || child.other(id).hasEnded()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the child in '" + out + "' has ended; found a new one with another --out DIR")
                    .because(Fault.PLEDGE_CLOSED.slug());
        }
        WaitOption.untilNothingMissing("both sides to open", timeout(), () -> {
            parent.take(child.take(parent.letter(id), timeout()), timeout());
            return Optional.of("repeat the command")
                    .filter(any -> Stream.of(parent, child)
                            .anyMatch(side -> side.other(id).state() == PartnerAnswer.State.WAITING));
        });
    }

    private Duration timeout() {
        return given.dispatch().waiting().timeout();
    }

    private List<String> steps(Output child, String parent) {
        String data = " --data " + ShellWord.of(child.data());
        return List.of(
                "The child '" + child.name() + "' is open"
                        + (hasMembers ? ", with " + Count.of(child.members(), "new member") : "") + ". Next:",
                "  start its peer     kindling peer --public-listen 0.0.0.0:8080 --remember" + data,
                "  invite a member    kindling invite create --admin-key " + ShellWord.of(out.resolve(FOUNDER_FILE))
                        + " --name NAME" + data,
                "  move units in      kindling wallet send WALLET --to @" + child.name() + "=20",
                isChecked
                        ? "  and back           kindling child leave " + child.name() + " WALLET"
                        : "  and back           kindling wallet send WALLET --to @" + parent + "=5" + data,
                "  end it             kindling child end " + child.name() + " WALLET",
                isChecked
                        ? "Members join with the file of 'kindling child wallet " + child.name()
                                + " WALLET --save FILE'; on a phone, they paste the invitation into the wallet of '"
                                + parent + "'."
                        : "Keep a second peer or a recent 'kindling backup' of it: after a loss, the balances are paid from a copy.");
    }
}
