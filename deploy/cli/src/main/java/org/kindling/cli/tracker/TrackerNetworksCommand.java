package org.kindling.cli.tracker;

import java.util.ArrayList;
import java.util.List;
import org.kindling.api.TrackerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.tracker.DroppedLeasesAnswer;
import org.kindling.api.tracker.ModeAnswer;
import org.kindling.api.tracker.ModeRequest;
import org.kindling.api.tracker.ServedNetworksAnswer;
import org.kindling.api.tracker.TrackerMode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.identity.NetworkId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling tracker networks}: lists the networks that a tracker knows, and changes which ones it serves. */
@Command(
        name = "networks",
        description = "List the networks of a running tracker, or change which ones it serves.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tracker networks --data t",
            "  kindling tracker networks --data t --json",
            "  kindling tracker networks --admin 127.0.0.1:7071 --token-file t/admin.token"
        })
final class TrackerNetworksCommand implements Runnable {
    /** Which networks a tracker serves. */
    enum Mode {
        OPEN,
        WHITELIST
    }

    @Mixin
    private Printer printer;

    @Mixin
    private TrackerAdminOption tracker;

    @Override
    public void run() {
        Answer<ServedNetworksAnswer> answer = tracker.answer(TrackerRoutes.ADMIN_NETWORKS.at());
        if (printer.isJson()) {
            printer.json(answer);
            return;
        }
        ServedNetworksAnswer served = answer.value();
        printer.line(describe(served.mode(), served.listed()));
        List<List<String>> rows = served.networks().stream()
                .map(network -> List.of(
                        network.network().hex(),
                        network.isListed() ? "yes" : "no",
                        Integer.toString(network.peers()),
                        Integer.toString(network.barePeers()),
                        Long.toString(network.announces())))
                .toList();
        if (rows.isEmpty()) {
            printer.line("no peer has announced, and the whitelist is empty");
        } else {
            printer.table(List.of("network", "on the whitelist", "peers", "BitTorrent peers", "announces"), rows);
        }
    }

    @Command(
            name = "add",
            description = {
                "Add networks to the whitelist of a running tracker.",
                "The whitelist is stored. It also allows the BitTorrent swarms of these networks."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  kindling tracker networks add village/network.spec --data t",
                "  kindling tracker networks add dbc1b4c900fb2ff2d8fb8a1d25c8d5cf32b3a4c1c9b6fdd1a6d9b3b2c4f5d986 --data t"
            })
    void add(
            @Mixin TrackerAdminOption admin,
            @Parameters(
                            paramLabel = "NETWORK",
                            arity = "1..*",
                            description = "Network id (64 hexadecimal digits) or network spec.")
                    List<String> networks,
            @Mixin Printer output) {
        List<NetworkId> ids = networks.stream().map(NetworkName::id).toList();
        List<Answer<ModeAnswer>> answers = new ArrayList<>();
        try {
            for (NetworkId network : ids) {
                answers.add(admin.answer(TrackerRoutes.ADMIN_ADD.at(network.hex())));
            }
        } finally {
            networks.stream()
                    .skip(answers.size())
                    .filter(any -> !answers.isEmpty())
                    .forEach(network -> output.message("left out: " + network));
        }
        print(answers.getLast(), output);
    }

    @Command(
            name = "remove",
            description = {
                "Remove a network from the whitelist of a running tracker.",
                "In whitelist mode the tracker also removes the peers of the network."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling tracker networks remove village/network.spec --data t")
    void remove(
            @Mixin TrackerAdminOption admin,
            @Parameters(paramLabel = "NETWORK", description = "Network id (64 hexadecimal digits) or network spec.")
                    String network,
            @Mixin Printer output) {
        String id = NetworkName.id(network).hex();
        print(admin.answer(TrackerRoutes.ADMIN_REMOVE.at(id)), output);
    }

    @Command(
            name = "drop",
            description = {
                "Remove all peers of a network from a running tracker.",
                "A peer that announces again is listed again, if the network is served."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling tracker networks drop village/network.spec --data t")
    void drop(
            @Mixin TrackerAdminOption admin,
            @Parameters(paramLabel = "NETWORK", description = "Network id (64 hexadecimal digits) or network spec.")
                    String network,
            @Mixin Printer output) {
        String id = NetworkName.id(network).hex();
        Answer<DroppedLeasesAnswer> answer = admin.answer(TrackerRoutes.ADMIN_DROP.at(id));
        output.result(
                answer,
                "removed " + answer.value().droppedPeers() + " peers and "
                        + answer.value().droppedBarePeers() + " BitTorrent peers");
    }

    @Command(
            name = "mode",
            description = {
                "Set whether a running tracker serves every network or only its whitelist.",
                "In whitelist mode the tracker removes the peers of all other networks."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  kindling tracker networks mode whitelist --data t",
                "  kindling tracker networks mode open --data t"
            })
    void mode(
            @Mixin TrackerAdminOption admin,
            @Parameters(
                            paramLabel = "open|whitelist",
                            description =
                                    "${COMPLETION-CANDIDATES}: serve every network, or only those on the whitelist.")
                    Mode mode,
            @Mixin Printer output) {
        ModeRequest request = new ModeRequest(mode == Mode.OPEN ? TrackerMode.OPEN : TrackerMode.WHITELIST);
        print(admin.query(client -> client.answer(TrackerRoutes.ADMIN_MODE.at(), request)), output);
    }

    private static void print(Answer<ModeAnswer> answer, Printer output) {
        output.result(answer, describe(answer.value().mode(), answer.value().listed()));
    }

    private static String describe(TrackerMode mode, int listed) {
        if (mode != TrackerMode.OPEN && listed == 0) {
            return "whitelist: no network is served, because the whitelist is empty; add one with 'kindling tracker networks add'";
        }
        String list = listed + (listed == 1 ? " network is" : " networks are") + " on the whitelist";
        return mode == TrackerMode.OPEN
                ? "open: every network is served; " + list
                        + ", which takes effect with 'kindling tracker networks mode whitelist'"
                : "whitelist: only listed networks are served; " + list;
    }
}
