package org.kindling.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.cli.bench.BenchCommand;
import org.kindling.cli.books.CreditCommand;
import org.kindling.cli.books.TreasuryCommand;
import org.kindling.cli.books.request.DuesCommand;
import org.kindling.cli.books.request.OrderCommand;
import org.kindling.cli.books.request.RequestCommand;
import org.kindling.cli.confirm.ConfirmCommand;
import org.kindling.cli.file.FileCommand;
import org.kindling.cli.host.HostCommand;
import org.kindling.cli.install.ManPagesCommand;
import org.kindling.cli.install.ShareClassesCommand;
import org.kindling.cli.lab.LabCommand;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.list.ImportCommand;
import org.kindling.cli.localnet.CompareCommand;
import org.kindling.cli.localnet.DemoCommand;
import org.kindling.cli.localnet.ShowCommand;
import org.kindling.cli.localnet.UpCommand;
import org.kindling.cli.member.InviteCommand;
import org.kindling.cli.member.MemberCommand;
import org.kindling.cli.member.MoveCommand;
import org.kindling.cli.network.NetworkCommand;
import org.kindling.cli.partner.ChildCommand;
import org.kindling.cli.partner.PartnerCommand;
import org.kindling.cli.peer.BackupCommand;
import org.kindling.cli.peer.BlockCommand;
import org.kindling.cli.peer.CapsuleCommand;
import org.kindling.cli.peer.DoctorCommand;
import org.kindling.cli.peer.PeersCommand;
import org.kindling.cli.peer.StatusCommand;
import org.kindling.cli.proof.ProveCommand;
import org.kindling.cli.proof.StatementCommand;
import org.kindling.cli.proof.VerifyCommand;
import org.kindling.cli.proof.WatchCommand;
import org.kindling.cli.start.InitCommand;
import org.kindling.cli.start.JoinCommand;
import org.kindling.cli.start.PeerCommand;
import org.kindling.cli.tab.TabCommand;
import org.kindling.cli.topic.TopicCommand;
import org.kindling.cli.tracker.TrackerCommand;
import org.kindling.cli.wallet.TxCommand;
import org.kindling.cli.wallet.WalletCommand;

/** The commands directly below {@code kindling}, in the order of their list. A class is loaded when it is asked for. */
enum TopCommand {
    DEMO,
    SHOW,
    COMPARE,
    UP,
    INIT,
    JOIN,
    MOVE,
    TRACKER,
    PEER,
    HOST,
    STOP,
    NETWORK,
    WALLET,
    TREASURY,
    CREDIT,
    REQUEST,
    ORDER,
    DUES,
    FILE,
    TAB,
    PARTNER,
    CHILD,
    STATUS,
    DOCTOR,
    CONFIRM,
    PEERS,
    BLOCK,
    TX,
    WATCH,
    TOPIC,
    STATEMENT,
    PROVE,
    VERIFY,
    CAPSULE,
    INVITE,
    MEMBER,
    IMPORT,
    BACKUP,
    HELP,
    OPTIONS,
    LAB,
    BENCH,
    COMPLETION,
    VERSION,
    MAN_PAGES,
    SHARE_CLASSES;

    /** In the jar kindling-bench, which an installation may leave out. */
    private static final String BENCH_CLASS = "org.kindling.bench.CommandBench";

    /** In the order of the help. */
    enum Task {
        TRY("Try it out"),
        START("Start or join a private network"),
        RUN("Run a network"),
        MEMBERS("Invite and manage members"),
        PAY("Pay and look up"),
        BOOKS("Keep a club's books"),
        PROVE("Prove to others"),
        CHECK("Check a running peer"),
        MEASURE("Simulate and measure"),
        HELP("Help and settings");

        private final String title;

        Task(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    static List<TopCommand> installed() {
        return Arrays.stream(values()).filter(TopCommand::isInstalled).toList();
    }

    static Optional<TopCommand> named(String word) {
        for (TopCommand command : values()) {
            if (command.word().equals(word) && command.isInstalled()) {
                return Optional.of(command);
            }
        }
        return Optional.empty();
    }

    /** The name on the command line. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Class<?> type() {
        return switch (this) {
            case DEMO -> DemoCommand.class;
            case SHOW -> ShowCommand.class;
            case COMPARE -> CompareCommand.class;
            case UP -> UpCommand.class;
            case INIT -> InitCommand.class;
            case JOIN -> JoinCommand.class;
            case MOVE -> MoveCommand.class;
            case TRACKER -> TrackerCommand.class;
            case PEER -> PeerCommand.class;
            case HOST -> HostCommand.class;
            case STOP -> StopCommand.class;
            case NETWORK -> NetworkCommand.class;
            case WALLET -> WalletCommand.class;
            case TREASURY -> TreasuryCommand.class;
            case CREDIT -> CreditCommand.class;
            case REQUEST -> RequestCommand.class;
            case ORDER -> OrderCommand.class;
            case DUES -> DuesCommand.class;
            case FILE -> FileCommand.class;
            case TAB -> TabCommand.class;
            case PARTNER -> PartnerCommand.class;
            case CHILD -> ChildCommand.class;
            case STATUS -> StatusCommand.class;
            case DOCTOR -> DoctorCommand.class;
            case CONFIRM -> ConfirmCommand.class;
            case PEERS -> PeersCommand.class;
            case BLOCK -> BlockCommand.class;
            case TX -> TxCommand.class;
            case WATCH -> WatchCommand.class;
            case TOPIC -> TopicCommand.class;
            case STATEMENT -> StatementCommand.class;
            case PROVE -> ProveCommand.class;
            case VERIFY -> VerifyCommand.class;
            case CAPSULE -> CapsuleCommand.class;
            case INVITE -> InviteCommand.class;
            case MEMBER -> MemberCommand.class;
            case IMPORT -> ImportCommand.class;
            case BACKUP -> BackupCommand.class;
            case HELP -> HelpCommand.class;
            case OPTIONS -> OptionsCommand.class;
            case LAB -> LabCommand.class;
            case BENCH -> BenchCommand.class;
            case COMPLETION -> CompletionCommand.class;
            case VERSION -> VersionCommand.class;
            case MAN_PAGES -> ManPagesCommand.class;
            case SHARE_CLASSES -> ShareClassesCommand.class;
        };
    }

    /** Empty unless it can run until it is stopped. */
    Optional<Service.Kind> service() {
        return Optional.ofNullable(type().getAnnotation(Service.class)).map(Service::value);
    }

    /** Whether it runs one peer or tracker, and logs its work. */
    boolean isService() {
        return service().equals(Optional.of(Service.Kind.SINGLE));
    }

    /** Whether it only sends requests to the API of a peer. */
    boolean isClient() {
        return switch (this) {
            case STOP, WALLET, STATUS, CONFIRM, PEERS, BLOCK, TX, WATCH, PROVE, VERIFY, INVITE, MEMBER, MOVE -> true;
            case DEMO, SHOW, COMPARE, UP, TRACKER, PEER, HOST, NETWORK, DOCTOR, CAPSULE, BACKUP, LAB, BENCH -> false;
            case TREASURY, CREDIT, REQUEST, ORDER, DUES, STATEMENT, TAB, PARTNER -> true;
            case CHILD -> false;
            case INIT, JOIN -> false;
            case IMPORT, FILE, TOPIC -> true;
            case HELP, OPTIONS, COMPLETION, VERSION, MAN_PAGES, SHARE_CLASSES -> false;
        };
    }

    /** Whether the launchers start it with {@code short.args}. */
    boolean isShort() {
        return isClient() || this == HELP || this == OPTIONS || this == COMPLETION || this == VERSION;
    }

    /** The heading under which the help lists it. */
    Task task() {
        return switch (this) {
            case DEMO, UP, SHOW -> Task.TRY;
            case INIT, JOIN, MOVE -> Task.START;
            case NETWORK, PEER, TRACKER, HOST, STOP, BACKUP -> Task.RUN;
            case CAPSULE, INVITE, MEMBER -> Task.MEMBERS;
            case WALLET, TX, BLOCK, WATCH, TOPIC -> Task.PAY;
            case PROVE, VERIFY -> Task.PROVE;
            case STATUS, DOCTOR, PEERS, CONFIRM -> Task.CHECK;
            case TREASURY, CREDIT, REQUEST, ORDER, DUES, IMPORT, STATEMENT, FILE, TAB, PARTNER, CHILD -> Task.BOOKS;
            case COMPARE, LAB, BENCH -> Task.MEASURE;
            case HELP, OPTIONS, COMPLETION, VERSION, MAN_PAGES, SHARE_CLASSES -> Task.HELP;
        };
    }

    /** Whether it reads the options of the other commands. */
    boolean readsAllCommands() {
        return this == OPTIONS || this == MAN_PAGES;
    }

    boolean isInstalled() {
        return this != BENCH || Class.forName(TopCommand.class.getModule(), BENCH_CLASS) != null;
    }
}
