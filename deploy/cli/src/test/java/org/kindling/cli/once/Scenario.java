package org.kindling.cli.once;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.WalletLink;

/** One seed: programs that share an account, their gateway, and the shop that they pay. */
final class Scenario implements AutoCloseable {
    /** Of so many consecutive seeds, one pays from the treasury. No more may run at a time. */
    static final int TOGETHER_MAX = 20;

    private static final long FUNDS = 1_000;
    private static final long UNCOVERED = 2 * FUNDS;
    private static final int RESOLUTIONS_MAX = 8;
    private static final int KILLS_MAX = 3;

    private enum Theme {
        SHARED_WALLET,
        TREASURY,
        LATE_FUNDS,
        CHANGED_KEYS,
        SEVERAL_PEERS;

        static Theme of(long seed) {
            return seed % TOGETHER_MAX == 4
                    ? TREASURY
                    : List.of(SHARED_WALLET, LATE_FUNDS, CHANGED_KEYS, SEVERAL_PEERS)
                            .get((int) (seed % 4));
        }
    }

    private final long seed;
    private final Theme theme;
    private final Random random;
    private final Cluster cluster;
    private final Path directory;
    private final Gateway gateway;
    private final String shop;
    private final Machine shopMachine;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Program, Machine> programs = new LinkedHashMap<>();
    private final Map<String, Future<Long>> shops = new TreeMap<>();
    private Wallet wallet;
    private String account;

    Scenario(long seed, Cluster cluster) {
        this.seed = seed;
        this.theme = Theme.of(seed);
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.cluster = cluster;
        this.directory = cluster.directory().resolve("seed-" + seed);
        // The longer delay outlasts the time-outs of the clients.
        this.gateway = new Gateway(random.nextLong(), cluster.hasProcesses() ? 15_000 : 3_000);
        this.shop = cluster.client().address(Wallet.generate());
        this.shopMachine = new Machine(directory.resolve("shop"), cluster.hasProcesses());
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void prepare(List<Program.Kind> kinds) throws IOException {
        Path file = theme == Theme.TREASURY
                ? cluster.treasury()
                : Files.createDirectories(directory).resolve("payer.wallet");
        wallet = theme == Theme.TREASURY ? Wallet.open(file) : cluster.admit(file);
        account = cluster.client().address(wallet);
        cluster.fund(account, FUNDS, "funds");
        // A peer that has lost a change of keys with its disk cannot know which payments are void.
        Cluster.Member home = pick(random, cluster.members().subList(0, theme == Theme.CHANGED_KEYS ? 2 : 3));
        Program.Kind changer =
                pick(random, List.of(Program.Kind.CLIENT, Program.Kind.ASYNC_CLIENT, Program.Kind.VERIFIED_CLIENT));
        for (Program.Kind kind : kinds) {
            List<Cluster.Member> peers =
                    new ArrayList<>(theme == Theme.SEVERAL_PEERS ? cluster.members() : List.of(home));
            Collections.shuffle(peers, random);
            String caller = kind.name() + programs.size();
            Path own = directory.resolve(caller);
            Machine machine = new Machine(own, cluster.hasProcesses());
            String entrance = kind.isVerifying()
                    ? cluster.link(open(caller, peers, /* isPublic= */ true, machine))
                    : open(caller, peers.subList(0, 1), /* isPublic= */ false, machine)
                            .get(0);
            Program program = new Program(own.toString(), kind, entrance, shop, orders(caller, kind, kind == changer));
            program.install(file, peers.get(0).token());
            programs.put(program, machine);
        }
        openShops();
    }

    private List<String> open(String caller, List<Cluster.Member> peers, boolean isPublic, Machine machine)
            throws IOException {
        List<String> urls = new ArrayList<>();
        for (Cluster.Member peer : peers) {
            urls.add(gateway.open(caller, peer, isPublic, () -> {
                if (machine.kills() < KILLS_MAX) {
                    machine.kill();
                }
                if (machine.kills() == KILLS_MAX) {
                    machine.useThisJvm();
                }
            }));
        }
        return urls;
    }

    private List<Order> orders(String caller, Program.Kind kind, boolean changesKeys) {
        boolean isTyped = kind == Program.Kind.COMMANDS;
        List<Order.Act> acts = new ArrayList<>(List.of(Order.Act.TRANSFER, Order.Act.TRANSFER, Order.Act.BOOKING));
        if (isTyped) {
            acts.addAll(
                    theme == Theme.TREASURY
                            ? Collections.nCopies(9, Order.Act.DEPOSIT)
                            : List.of(Order.Act.SPLIT, Order.Act.STANDING_ORDER));
        }
        List<Order> orders = new ArrayList<>();
        for (int i = 0;
                i < (isTyped ? 3 : kind == Program.Kind.ASYNC_CLIENT || kind == Program.Kind.JAVASCRIPT ? 12 : 6);
                i++) {
            orders.add(new Order(pick(random, acts), name(caller + "-" + i), random.nextInt(1, 10), ""));
        }
        // All programs pay one id, as a job does that is killed and run again; one in four has other terms.
        int amount = random.nextInt(4) == 0 ? 2 : 1;
        orders.add(new Order(Order.Act.TRANSFER, name("job-" + amount), amount, name("job")));
        orders.add(new Order(
                Order.Act.TRANSFER,
                name(caller + "-id"),
                theme == Theme.LATE_FUNDS && random.nextBoolean() ? UNCOVERED : 3,
                name(caller)));
        Collections.shuffle(orders, random);
        // First, so that all sign it at the same time and with the same nonce.
        orders.add(0, new Order(Order.Act.TRANSFER, name("equal"), 5, ""));
        if (theme == Theme.LATE_FUNDS) {
            orders.add(
                    orders.size() - random.nextInt(3),
                    new Order(Order.Act.TRANSFER, name(caller + "-uncovered"), UNCOVERED, ""));
        }
        if (theme == Theme.CHANGED_KEYS && changesKeys) {
            orders.add(orders.size() - 2, new Order(Order.Act.CHANGE_KEYS, name("keys"), 1, ""));
        }
        return orders;
    }

    /** No name is a part of another. */
    private String name(String what) {
        return "(" + seed + "-" + what + ")";
    }

    private void openShops() throws IOException {
        long height = cluster.finalHeight();
        List<String> urls = open("shop", cluster.members(), /* isPublic= */ true, shopMachine);
        Shop own = new Shop(shop, height);
        if (seed % 3 == 0) {
            shops.put("the verifying shop", threads.submit(() -> own.watch(WalletLink.parse(cluster.link(urls)))));
        } else {
            boolean readsMovements = seed % 3 == 1;
            shops.put(
                    readsMovements ? "the shop" : "the earlier shop",
                    threads.submit(() -> own.follow(urls, readsMovements)));
        }
        if (cluster.hasProcesses()) {
            List<String> line = Machine.node("shop.mjs", cluster.link(urls), shop, Long.toString(height), Shop.LAST);
            shops.put("the JavaScript shop", threads.submit(() -> Long.parseLong(shopMachine.complete(line))));
        }
    }

    /** Runs all programs through the broken gateway. */
    void pay() throws Exception {
        gateway.gather(programs.size());
        run(List.copyOf(programs.keySet()));
    }

    private void run(List<Program> chosen) throws Exception {
        Checker.inParallel(chosen, program -> programs.get(program).run(program, cluster.bank()));
    }

    /** Gives all that was ever sent its chance to take effect, and lets the programs resolve what is open. */
    void resolve() throws Exception {
        gateway.repair();
        programs.values().forEach(Machine::useThisJvm);
        if (theme == Theme.LATE_FUNDS) {
            cluster.fund(account, 2 * programs.size() * UNCOVERED, "late funds");
            cluster.awaitFunds();
        }
        gateway.deliverLate();
        run(undecided());
        useUpNonces();
        // No fault may have left a program unable to pay.
        for (Program program : List.copyOf(programs.keySet())) {
            String id = name(program.file("").getFileName() + "-afterwards");
            programs.put(program.extend(new Order(Order.Act.TRANSFER, id, 1, id)), programs.remove(program));
        }
        List<Program> open = List.copyOf(programs.keySet());
        for (int i = 0; i < RESOLUTIONS_MAX && !open.isEmpty(); i++) {
            run(open);
            useUpNonces();
            open = undecided();
        }
        cluster.fund(shop, 1, Shop.LAST);
    }

    private List<Program> undecided() throws IOException {
        List<Program> found = new ArrayList<>();
        for (Program program : programs.keySet()) {
            if (program.lastTold().values().stream().map(Told::state).anyMatch(Told.State::isOpen)) {
                found.add(program);
            }
        }
        return found;
    }

    /** Goes on using the account, with its first key again, until no transaction that was sent can take effect. */
    private void useUpNonces() throws IOException {
        while (true) {
            AccountAnswer idle = cluster.awaitIdle(account);
            boolean isHandedOver = idle.keys()
                    .filter(keys -> !keys.present().signers().contains(wallet.publicKey()))
                    .isPresent();
            if (!isHandedOver && idle.nonce() > gateway.highestNonce()) {
                cluster.awaitFinality();
                return;
            }
            if (isHandedOver) {
                cluster.client().send(JavaPayer.successor(wallet), JavaPayer.handOver(wallet));
            } else {
                cluster.client().notarise(wallet, Hash.ZERO);
            }
        }
    }

    int submissionCount() {
        return gateway.submissionCount();
    }

    int kills() {
        return programs.values().stream().mapToInt(Machine::kills).sum();
    }

    Judge judge() throws IOException {
        List<Judge.Call> calls = new ArrayList<>();
        for (Program program : programs.keySet()) {
            calls.addAll(program.calls());
        }
        return new Judge(calls, cluster.ledgerOf(account), gateway.deliveries());
    }

    /** Each finding with what its callers were told, its effects and its requests. */
    List<String> reports(Judge judge) throws Exception {
        List<Judge.Finding> findings = new ArrayList<>(judge.findings());
        for (Map.Entry<String, Future<Long>> each : shops.entrySet()) {
            findings.addAll(Judge.ofShop(
                    each.getKey(),
                    each.getValue().get(5, TimeUnit.MINUTES),
                    cluster.client().balance(shop)));
        }
        List<String> reports = new ArrayList<>();
        for (Judge.Finding finding : findings) {
            List<String> lines = new ArrayList<>(List.of(this + ": " + finding.violation() + " " + finding.subject()));
            judge.calls().stream()
                    .filter(call -> call.order().reference().equals(finding.subject()))
                    .forEach(call -> call.told().forEach(told -> lines.add(call.caller() + " was told: " + told)));
            judge.ledger().stream()
                    .filter(entry -> entry.reference().equals(finding.subject()))
                    .forEach(entry -> lines.add("final: " + entry));
            lines.addAll(gateway.requestsOf(finding.subject()));
            reports.add(String.join("\n    ", lines));
        }
        return reports;
    }

    /** Writes all requests to a file of the build, and returns that. */
    Path saveRequests() throws IOException {
        return Files.write(
                Files.createDirectories(Path.of("target", "once")).resolve("seed-" + seed + ".log"),
                gateway.requests());
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        programs.values().forEach(Machine::close);
        shopMachine.close();
        gateway.close();
    }

    @Override
    public String toString() {
        return "seed " + seed + " " + theme;
    }
}
