package org.kindling.cli.network;

import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.kindling.cli.support.Printer;
import org.kindling.peer.shell.transfer.NetworkFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;

/** Prints the progress and the result of an export or import. */
final class Transfer implements IntConsumer {
    private static final int STEP_PERCENT = 10;

    private final Printer printer;
    private final String done;
    private int reported;

    private record Result(String name, NetworkId network, long height, Hash block) {}

    /** @param done what happens to the blocks, such as {@code exported} */
    Transfer(Printer printer, String done) {
        this.printer = printer;
        this.done = done;
    }

    @Override
    public void accept(int percent) {
        if (percent >= reported + STEP_PERCENT) {
            reported = percent / STEP_PERCENT * STEP_PERCENT;
            printer.message(reported + " % " + done);
        }
    }

    static void print(NetworkFile.Summary network, String done, Path target, Printer printer) {
        printer.result(
                new Result(network.spec().name(), network.spec().id(), network.height(), network.block()),
                done + " '" + network.spec().name() + "' ("
                        + network.spec().id().hex() + ") up to height " + network.height() + " to " + target);
    }
}
