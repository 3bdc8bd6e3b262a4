package org.kindling.cli.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.InJvm;
import org.kindling.cli.Kindling;
import org.kindling.tracker.Patience;

/**
 * Uses a tracker, two peers of an open network and one of a private network, and then a club, as scripts of users do.
 *
 * <p>The text of each step names its result in the stored surfaces, so steps are only ever added.
 */
final class Tour implements AutoCloseable {
    private static final String NO_TOKEN = "none";

    private final Path directory;
    private final Observer see;
    private final List<Kindling> processes = new ArrayList<>();

    Tour(Path directory, Observer observer) {
        this.directory = directory;
        this.see = observer;
    }

    void take() throws Exception {
        see.let("dir", directory);
        see.let("unknown", "ab".repeat(32));
        String trackerLine = "tracker --data {dir}/tracker --listen 127.0.0.1:0 --admin 127.0.0.1:0";
        Kindling tracker = start(trackerLine);
        see.let(
                "network",
                see.run("network create shop --out {dir}/shop --slot 500ms").path("id"));
        boolean hasMembers = see.run("network create club --out {dir}/club --slot 500ms --profile private --admins 1")
                .has("id");
        String clubLine = "peer --network {dir}/club --data {dir}/c --validator {dir}/club/validator-1.wallet";
        Optional<Kindling> member = hasMembers ? Optional.of(start(clubLine)) : Optional.empty();
        JsonNode ready = see.printed(trackerLine, tracker.ready());
        see.let("tracker", ready.path("tracker"));
        see.let("admin", ready.path("admin"));
        see.let("admin-token", token("tracker/admin.token"));
        String peerLine =
                "peer --network {dir}/shop --data {dir}/a --validator {dir}/shop/validator-1.wallet --tracker {tracker}";
        Kindling validator = start(peerLine);
        Kindling follower = start("peer --network {dir}/shop --data {dir}/b --tracker {tracker}");
        ClubTour club = new ClubTour(directory, see, this::start);
        withoutPeer();
        if (member.isPresent()) {
            member.get().ready();
            members();
            member.get().kill();
        }
        see.printed(peerLine, validator.ready());
        follower.ready();
        see.let("peer", token("a/api.url"));
        see.let("token", token("a/api.token"));
        see.let("other", token("b/listen.port"));
        club.begin();
        manage();
        pay();
        read();
        errors();
        tracker();
        validator.kill();
        files();
        RareTour rare = new RareTour(see, this::start);
        club.finish();
        rare.take();
    }

    private Kindling start(String line) throws IOException {
        String[] words = List.of((line + " --json").split(" ", -1)).stream()
                .map(see::filled)
                .toArray(String[]::new);
        // 'kindling stop' and 'tracker networks' look for a process.
        processes.add(
                line.matches("(host|tracker) .*") ? Kindling.start(directory, words) : InJvm.start(directory, words));
        return processes.get(processes.size() - 1);
    }

    private String token(String file) throws IOException {
        return Files.readString(directory.resolve(file)).strip();
    }

    private void withoutPeer() {
        see.let("alice", see.run("wallet new {dir}/alice.wallet").path("address"));
        see.run("wallet address {dir}/alice.wallet");
        see.run("wallet new {dir}/words.wallet --words");
        see.run("version");
        see.run("options");
        see.run("lab list");
        see.run("lab run tracker-dies --peers 8 --seeds 1");
        see.fail("wallet new {dir}/shop/founder.wallet");
        see.fail("status --data {dir}/nowhere");
        see.fail("wallet --no-such-option");
    }

    private void members() throws IOException {
        see.let("club", token("c/api.url"));
        Patience.until(
                "the founder is a member",
                () -> status("{club}").at("/finality/final/height").asInt() > 3);
        String admin = " --admin-key {dir}/club/founder.wallet --data {dir}/c";
        see.let("invitation", see.run("invite create --name Alice" + admin).path("capsule"));
        see.run("wallet join {dir}/alice.wallet {invitation} --data {dir}/c --wait final");
        see.show("member list --all --data {dir}/c");
        see.show("status --data {dir}/c");
        see.get("{club}/v1/status", NO_TOKEN);
        see.get("{club}/v1/network", NO_TOKEN);
        see.let("member", see.send("GET {club}/v1/members", NO_TOKEN).at("/members/0/key"));
        see.get("{club}/v1/members", NO_TOKEN);
        see.get("{club}/v1/members/{member}", NO_TOKEN);
        see.refused("GET {club}/v1/capsule/file", NO_TOKEN);
        see.run("member revoke {dir}/alice.wallet" + admin);
    }

    private JsonNode status(String api) throws IOException {
        return Observer.parsed(
                see.exchange("GET " + api + "/v1/status", NO_TOKEN).body());
    }

    private void manage() throws IOException {
        see.run("peers add 127.0.0.1:{other} --data {dir}/a");
        Patience.until(
                "the peers are linked", () -> status("{peer}").path("links").asInt() > 0);
        see.run("peers ban 203.0.113.7 --for 1h --reason floods --data {dir}/a");
        see.show("peers bans --data {dir}/a");
        see.get("{peer}/v1/bans", NO_TOKEN);
        see.run("peers unban 203.0.113.7 --data {dir}/a");
        see.run("peers remove 127.0.0.1:{other} --data {dir}/a");
        see.send("POST {peer}/v1/bans {\"whom\":\"203.0.113.7\",\"seconds\":60,\"reason\":\"floods\"}", "{token}");
        see.send("DELETE {peer}/v1/bans/203.0.113.7", "{token}");
        for (String name : List.of("befriend", "unfriend")) {
            see.send("POST {peer}/v1/instructions/" + name + " {\"endpoint\":\"127.0.0.1:{other}\"}", "{token}");
        }
        see.send("POST {peer}/v1/peers {\"endpoint\":\"127.0.0.1:{other}\"}", "{token}");
        see.send("DELETE {peer}/v1/peers/127.0.0.1:{other}", "{token}");
        see.send("DELETE {peer}/v1/mining", "{token}");
        see.send("POST {peer}/v1/first-start", "{token}");
        see.send("POST {peer}/v1/file-checks", "{token}");
        see.run("confirm first-start --data {dir}/a");
        see.send("POST {peer}/v1/mining", "{token}");
        see.send("POST {peer}/v1/instructions/stop-mining {}", "{token}");
        see.send("POST {peer}/v1/instructions/mine {}", "{token}");
    }

    private void pay() throws IOException {
        String founder = "{dir}/shop/founder.wallet ";
        see.run("wallet send " + founder + "--to {alice}=5 --reference rent --data {dir}/a");
        see.run("wallet send " + founder + "--notarise {dir}/shop/network.spec --data {dir}/a");
        see.let("validator", status("{peer}").at("/validator/key"));
        see.run("wallet unstake {dir}/shop/validator-1.wallet 1000 --data {dir}/a");
        see.run("peers anchor --wallet " + founder + "--data {dir}/a");
        see.run("wallet stake " + founder + "10000000 --on {validator} --data {dir}/a --wait available:1");
        JsonNode sent = see.run("wallet send " + founder + "--to {alice}=60 --data {dir}/a --wait final");
        see.let("payment", sent.path("id"));
        see.let("height", sent.at("/transaction/height"));
        see.let(
                "staker",
                see.run("wallet address {dir}/shop/validator-1.wallet").path("address"));
        see.let(
                "waiting",
                see.run("wallet send {dir}/alice.wallet --to {staker}=1 --nonce 2 --data {dir}/a")
                        .path("id"));
        see.run("wallet sign {dir}/alice.wallet --to {staker}=1 --network {dir}/shop --nonce 3 --save {dir}/signed");
        see.run("wallet submit {dir}/signed --data {dir}/a");
    }

    private void read() throws IOException {
        for (String command : List.of(
                "status",
                "peers",
                "doctor",
                "capsule",
                "block {height}",
                "tx {payment}",
                "tx {waiting}",
                "wallet balance {alice}",
                "wallet history {alice}")) {
            see.show(command + " --data {dir}/a");
        }
        for (String path : List.of(
                "status",
                "network",
                "peers",
                "peers/known",
                "discovery",
                "head",
                "head?_=1",
                "activity",
                "finality",
                "finality/certificate",
                "blocks?from=2&count=1",
                "blocks/{height}",
                "branches",
                "txs/{payment}",
                "txs/{waiting}",
                "accounts/{alice}",
                "accounts/{alice}/history?count=5",
                "stakes/{staker}/{validator}",
                "mempool",
                "files",
                "file-space?owner={validator}&bytes=1",
                "capsule",
                "capsule/file")) {
            see.get("{peer}/v1/" + path, NO_TOKEN);
        }
        for (String path : List.of("", "livez", "readyz", "openapi.yaml")) {
            see.get("{peer}/" + path, NO_TOKEN);
        }
        see.scrape("{peer}/metrics");
        Files.writeString(
                directory.resolve("certificate"),
                see.exchange("GET {peer}/v1/finality/certificate", NO_TOKEN).body());
        see.run("network verify {dir}/certificate --network {dir}/shop");
        see.run("backup {dir}/copy --data {dir}/a");
    }

    private void errors() throws IOException {
        for (String path : List.of("nothing", "blocks/999999", "blocks?count=0", "txs/{unknown}", "accounts/nothing")) {
            see.refused("GET {peer}/v1/" + path, NO_TOKEN);
        }
        see.refused("PUT {peer}/v1/status", "{token}");
        see.refused("GET {peer}/v1/files/{unknown}", NO_TOKEN);
        see.refused("GET {peer}/v1/files/{unknown}/content", "{token}");
        see.refused("PUT {peer}/v1/files/{unknown}/content?offset=0", "{token}");
        see.refused("POST {peer}/v1/txs {}", "{token}");
        see.refused("POST {peer}/v1/txs/next []", "{token}");
        see.refused("POST {peer}/v1/instructions/dance {}", "{token}");
        see.refused("POST {peer}/v1/bans {}", NO_TOKEN);
        see.fail("wallet send {dir}/alice.wallet --to {staker}=9999 --nonce 0 --data {dir}/a");
        see.fail("tx {unknown} --data {dir}/a");
    }

    private void tracker() throws IOException {
        for (String path : List.of(
                "",
                "livez",
                "readyz",
                "stats",
                "v1/networks",
                "v1/activity",
                "scrape?info_hash=aaaaaaaaaaaaaaaaaaaa",
                "announce?info_hash=aaaaaaaaaaaaaaaaaaaa&peer_id=bbbbbbbbbbbbbbbbbbbb&port=1")) {
            see.get("{tracker}/" + path, NO_TOKEN);
        }
        see.scrape("{tracker}/metrics");
        see.refused("POST {tracker}/v1/announce {}", NO_TOKEN);
        see.refused("GET {tracker}/nothing", NO_TOKEN);
        see.get("{admin}/v1/networks", "{admin-token}");
        see.send("PUT {admin}/v1/networks/{unknown} {}", "{admin-token}");
        see.send("PUT {admin}/v1/mode {\"mode\":\"open\"}", "{admin-token}");
        see.send("DELETE {admin}/v1/networks/{unknown}/leases", "{admin-token}");
        see.send("DELETE {admin}/v1/networks/{unknown}", "{admin-token}");
        for (String words : List.of("", " add {unknown}", " mode open", " drop {unknown}", " remove {unknown}")) {
            see.run("tracker networks" + words + " --data {dir}/tracker");
        }
    }

    private void files() {
        see.run("network export {dir}/export --data {dir}/a");
        see.run("network import {dir}/export --data {dir}/imported");
        see.run("network conflict {dir}/export --data {dir}/a");
    }

    @Override
    public void close() {
        processes.forEach(Kindling::close);
    }
}
