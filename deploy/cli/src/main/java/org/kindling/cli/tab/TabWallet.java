package org.kindling.cli.tab;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.wallet.send.TillFolders;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.FileAccess;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.proof.Charter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A wallet with its cheque book and its till, which lie beside its file. */
final class TabWallet {
    static final String SECOND_TILL = "second-till";

    private static final String CHEQUE_BOOK = ".cheques";
    private static final String TILL = TillFolders.SUFFIX;

    /** The lock of a file does not separate threads. */
    private static final Object SALE = new Object();

    @Parameters(index = "0", paramLabel = "WALLET", description = "Wallet file, or the data directory of a peer.")
    private Path file;

    @Option(
            names = "--store",
            paramLabel = "PATH",
            description = "The cheque book is PATH.cheques, and the till PATH.till (default: the wallet file).")
    private @Nullable Path store;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Work with a store. */
    interface Work<T> {
        T run() throws IOException;
    }

    /** Turns the failure of a store into that of the command. */
    static <T> T stored(Work<T> work) {
        try {
            return work.run();
        } catch (ChequeRefused e) {
            throw TabWords.refusal(e, "");
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    Path file() {
        return file;
    }

    /** The arguments that name this wallet in a printed command. */
    String word() {
        return ShellWord.of(file) + (store == null ? "" : " --store " + ShellWord.of(store));
    }

    /** Needs no passphrase. */
    PublicKey publicKey() {
        return NodeKey.isMeant(file)
                ? new NodeKeyFile(NodeKey.file(file))
                        .publicKey()
                        .orElseThrow(() -> new CommandFailed(ExitCode.USAGE, "'" + file + "' has no node key"))
                : WalletFile.publicKey(file);
    }

    /** Follows links. Rationale: two names of a wallet must not give it two tills. */
    private Path path(String suffix) {
        if (store != null) {
            return Path.of(store + suffix);
        }
        publicKey();
        return Path.of(stored(() -> NodeKey.file(file).toRealPath()) + suffix);
    }

    Optional<ChequeBook> existingBook() {
        return existing(() -> ChequeBook.open(path(CHEQUE_BOOK)));
    }

    Optional<Till> existingTill() {
        Optional<Till> till = existing(() -> Till.open(path(TILL)));
        till.ifPresent(any -> new TillFolders(command).remember(tillFile()));
        return till;
    }

    private static <T> Optional<T> existing(Work<T> opening) {
        return stored(() -> {
            try {
                return Optional.of(opening.run());
            } catch (NoSuchFileException none) {
                return Optional.empty();
            }
        });
    }

    ChequeBook book() {
        return existingBook()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + file + "' has no cheque book; with a connection, open a tab with 'kindling tab"
                                        + " open', or fetch those that this very wallet has opened: kindling tab list "
                                        + word())
                        .because("no-cheque-book"));
    }

    Till till() {
        return existingTill()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + file + "' has no till; with a connection, set it up: kindling tab settle "
                                        + word())
                        .because("no-till"));
    }

    ChequeBook book(Address payer) {
        requireOf(existingBook().map(ChequeBook::account).orElse(payer), payer);
        return stored(() -> ChequeBook.open(path(CHEQUE_BOOK), payer));
    }

    Till till(Address payee) {
        requireOf(existingTill().map(Till::account).orElse(payee), payee);
        new TillFolders(command).remember(tillFile());
        return stored(() -> Till.open(path(TILL), payee));
    }

    /**
     * Refuses a new till if another wallet has one for this account, as after a change of keys. Rationale: it would
     * accept the unsettled cheques of that one again.
     */
    void requireNoOtherTill(Address payee, NetworkAnswer network, PeerOption peer) {
        if (store != null) {
            return;
        }
        Stream<Path> near = Stream.concat(
                Stream.of(TillFolders.of(tillFile()), Path.of("").toAbsolutePath()), peer.directory().stream());
        Optional<Path> other = new TillFolders(command)
                .find(near)
                .filter(each -> isOf(each, payee, network))
                .max(Comparator.comparingLong(each -> each.toFile().lastModified()));
        if (other.isPresent()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the account has a till already, and a second one would accept its cheques again; use the"
                                    + " wallet of that till, or stop the commands that use it, move it, and repeat this command before the next sale: mv "
                                    + ShellWord.of(other.get()) + " " + ShellWord.of(tillFile()))
                    .because(SECOND_TILL);
        }
    }

    /** The cheques of open tabs stay good in a fork. */
    private static boolean isOf(Path file, Address payee, NetworkAnswer network) {
        try {
            Till till = Till.open(file);
            Optional<NetworkId> own = till.charter().map(Charter::network);
            boolean isInherited = own.isPresent()
                    && own.equals(network.forkOf().map(origin -> origin.network()))
                    && till.tabs().stream().anyMatch(HeldTab::isOpen);
            return till.account().equals(payee) && (isInherited || own.equals(Optional.of(network.id())));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Accepts a cheque while no other till of this user does, since a copy could take it at the same moment. */
    Till.Sale sell(Till till, Cheque cheque, long price) throws IOException {
        synchronized (SALE) {
            Closeable turn = new TillFolders(command).lock();
            try (turn) {
                catchUp(till);
                return till.accept(cheque, price);
            }
        }
    }

    /** Tells a till what this user's other tills of its account know, so that no cheque buys twice or is left out. */
    void catchUp(Till till) {
        Path own = tillFile().toAbsolutePath().normalize();
        List<Path> others = new TillFolders(command)
                .find(Stream.of(TillFolders.of(own)))
                .filter(each -> !each.equals(own) && hasOneOwner(each, own))
                .toList();
        for (Path other : others) {
            readable(other)
                    .ifPresent(found -> stored(() -> {
                        till.catchUp(found);
                        return till;
                    }));
        }
    }

    /** Rationale: a file that another user has put into a shared folder must not close tabs. */
    private static boolean hasOneOwner(Path one, Path other) {
        try {
            return Files.getOwner(one).equals(Files.getOwner(other));
        } catch (IOException gone) {
            return false;
        }
    }

    private static Optional<Till> readable(Path file) {
        try {
            return Optional.of(Till.open(file));
        } catch (IOException noTill) {
            return Optional.empty();
        }
    }

    private void requireOf(Address found, Address wanted) {
        if (!found.equals(wanted)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the store of '" + file + "' is that of another account; name that one with --account, or give"
                            + " this one a store of its own with --store PATH");
        }
    }

    /** Runs while no other process opens a tab with this store. The locks of wallet and book are needed within. */
    <T> T whileOpening(Supplier<T> action) {
        return stored(() -> {
            try (FileChannel held = FileAccess.open(
                    path(CHEQUE_BOOK + ".open.lock"),
                    "rw-------",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE)) {
                held.lock();
                return action.get();
            }
        });
    }

    Path tillFile() {
        return path(TILL);
    }
}
