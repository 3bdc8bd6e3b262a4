package org.kindling.cli.start;

import java.util.List;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.peer.PeerRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code kindling peer}: runs one peer. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "peer",
        description = {
            "Run a peer until Ctrl-C, SIGTERM or 'kindling stop'.",
            "Started again on the same data directory, the peer resumes; it needs neither a tracker nor other peers for that."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling peer --network village --tracker http://127.0.0.1:7070 --data me --validator village/validator-1.wallet",
            "  kindling peer --join kindling:… --data me",
            "  kindling peer --join kindling:… --data me --no-map-port",
            "  kindling peer --join village.capsule --data me --listen 0.0.0.0:7000 --advertise 203.0.113.7:7000",
            "  kindling peer --join kindling:… --data me --lan",
            "  kindling peer --join kindling:… --data me --dns-seed seed.example",
            "  kindling peer --join kindling:… --data me --tracker udp://tracker.example:6969 --listen 0.0.0.0:7000",
            "  kindling peer --join kindling:… --data me --proxy socks5://127.0.0.1:9050",
            "  kindling peer --data me                  resume",
            "  kindling peer --data me --mine           resume as a miner",
            "  kindling peer --validator my.wallet --tracker http://127.0.0.1:7070 --remember",
            "  kindling peer                            resume with the remembered options",
            "",
            "The data directory keeps the network, the key, the port, known peers and how a peer with --listen auto"
                    + " has joined; other options only with --remember. 'kindling options --data DIR' shows them, and forgets them with --forget."
        })
public final class PeerCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private PeerRun peer;

    @Override
    public void run() {
        peer.warnAboutIgnored(spec);
        peer.run(spec, running -> List.of());
    }
}
