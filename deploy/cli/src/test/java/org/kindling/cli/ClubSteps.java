package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.lab.scenario.membership.ClubPlan;
import org.kindling.peer.lab.scenario.membership.ClubStep;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.tracker.Patience;

/**
 * Performs the steps of a {@link ClubPlan} with real peers and the real commands, none with {@code --force}.
 *
 * <p>A validator is switched off, or loses its data, only while enough others run. Splits and wrong clocks are left to
 * the lab, because they need privileges.
 */
final class ClubSteps {
    private static final int RUNNING_MAX = 7;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final TestNetwork network;
    private final ClubPlan plan;

    /** The options with which each peer starts. */
    private final Map<TestPeer, String> machines = new LinkedHashMap<>();

    /** The wallets and data directories that can sign, by their keys. */
    private final Map<String, Path> signers = new LinkedHashMap<>();

    private final List<JsonNode> invitations = new ArrayList<>();

    /** The transactions since the last {@link #awaitFinality}, and the keys whose roles they change. */
    private final Set<String> transactions = new HashSet<>();

    private final Set<String> changing = new HashSet<>();

    private Map<String, JsonNode> members = Map.of();
    private List<String> lastDecision = List.of();
    private int files;

    /** Starts the first validators of a network that was founded as {@code club} for this plan. */
    ClubSteps(TestNetwork network, ClubPlan plan) throws Exception {
        this.directory = network.directory();
        this.network = network;
        this.plan = plan;
        Path club = directory.resolve("club");
        signer(club.resolve("founder.wallet"));
        for (int i = 2; i <= plan.admins(); i++) {
            signer(club.resolve("admin-" + i + ".wallet"));
        }
        List<TestPeer> first = new ArrayList<>();
        for (int i = 1; i <= network.spec().voting().founders().size(); i++) {
            Path wallet = club.resolve("validator-" + i + ".wallet");
            signer(wallet);
            first.add(add("--network ~/club"));
        }
        for (TestPeer machine : first) {
            awaitMembership(machine);
        }
        awaitFinality();
    }

    /** @return whether the step had a candidate */
    boolean perform(ClubStep step) throws Exception {
        return switch (step.kind()) {
            case INVITE_MEMBER -> hasRoom() && invite(step, "member", 2) && join(last(invitations));
            case INVITE_VALIDATOR -> hasRoom() && invite(step, "validator", 1) && join(last(invitations));
            case INVITE_ONLY -> invite(step, "member", 1);
            case JOIN ->
                !invitations.isEmpty()
                        && hasRoom()
                        && join(step.target(invitations).orElseThrow());
            case WITHDRAW ->
                with(
                        step.target(invitations),
                        invitation ->
                                decide(step, "revoke", invitation.path("file").asText()));
            case REVOKE -> with(member(step, "member", "validator"), key -> decide(step, "revoke", key));
            case REVOKE_MISTYPED ->
                with(member(step, "member", "validator"), key -> isRefused(step, "revoke", mistyped(key)));
            case PROMOTE -> promote(step, member(step, "member"), "validator");
            case PROMOTE_ABSENT -> isRefused(step, "promote", newWallet(), "--role", "validator");
            case DEMOTE -> promote(step, member(step, "validator"), "member");
            case MAKE_ADMIN -> promote(step, member(step, "member", "validator"), "admin");
            case READMIT -> promote(step, member(step, "none"), "member");
            case REPLACE_ADMIN -> with(member(step, "admin"), key -> replaceAdmin(step, key));
            case REPEAT -> !lastDecision.isEmpty() && decide(step, lastDecision.toArray(String[]::new));
            case WRITE -> with(step.place(places()), this::write);
            case WRITE_WITH_GAP -> with(step.place(places()), this::writeWithGap);
            case STRANGER -> hasRoom() && staysOut("--network ~/club/network.spec");
            case STOP -> with(step.target(dispensable()), this::stop);
            case START -> with(step.target(stopped()), machine -> hasRoom() && start(machine));
            case RESTART -> with(step.target(network.running()), this::start);
            case LOSE_DISK -> with(step.target(replaceable()), this::loseDisk);
            case RESTORE_BACKUP -> with(step.target(replaceable()), this::restore);
            case HEAL -> heal();
            case CHANGE_RULES,
                    RECOVER,
                    MAKE_VALIDATOR_ADMIN,
                    USE_TREASURY,
                    RENEW_SECRET,
                    RENAME,
                    SET_CLOCK,
                    SPLIT,
                    CUT_OFF -> false;
        };
    }

    // ------------------------------------------------------------------ the claim

    /** Waits until all accepted transactions have ended, and every running member has a new final block. */
    void awaitFinality() throws IOException {
        for (String id : transactions) {
            Patience.until("transaction " + id + " is final or dropped", () -> hasEnded(id));
        }
        transactions.clear();
        changing.clear();
        Patience.until("the ledger counts the appointed validators, and exactly the running ones vote", () -> {
            readMembers();
            return members.values().stream().allMatch(this::isSettled);
        });
        long height = leader().height();
        for (TestPeer machine : places()) {
            Patience.until("a block above " + height + " is final at " + machine, () -> machine.finalHeight() > height);
        }
    }

    /** The running peer with the longest chain. */
    private TestPeer leader() throws IOException {
        TestPeer leader = network.running().get(0);
        for (TestPeer machine : network.running()) {
            leader = machine.height() > leader.height() ? machine : leader;
        }
        return leader;
    }

    private boolean hasEnded(String id) throws IOException {
        for (TestPeer machine : network.running()) {
            String status = machine.api()
                    .find("/v1/txs/" + id)
                    .map(known -> known.path("status").asText())
                    .orElse("");
            if (status.equals("final") || status.equals("dropped")) {
                return true;
            }
        }
        return false;
    }

    private boolean isSettled(JsonNode member) {
        String key = member.path("key").asText();
        boolean isValidator = role(key).equals("validator");
        boolean runs = network.running().stream()
                .anyMatch(machine -> validatorKey(machine).equals(key));
        return member.path("countsAsValidator").asBoolean() == isValidator
                && (!isValidator || member.path("voting").asBoolean() == runs);
    }

    private void readMembers() throws IOException {
        members = new LinkedHashMap<>();
        leader().read("/v1/members")
                .path("members")
                .forEach(member -> members.put(member.path("key").asText(), member));
    }

    private String role(String key) {
        return members.getOrDefault(key, MissingNode.getInstance()).path("role").asText("none");
    }

    // ------------------------------------------------------------------ commands

    private Optional<String> member(ClubStep step, String... roles) {
        return step.target(members.keySet().stream()
                .filter(key -> signers.containsKey(key) && List.of(roles).contains(role(key)))
                .toList());
    }

    /** The running members that are not about to change. */
    private List<TestPeer> places() {
        return network.running().stream()
                .filter(machine -> !role(machine.key()).equals("none") && !changing.contains(machine.key()))
                .toList();
    }

    private List<Path> admins() {
        return members.keySet().stream()
                .filter(key -> role(key).equals("admin") && !changing.contains(key))
                .map(signers::get)
                .toList();
    }

    private boolean canDecide() {
        return !places().isEmpty() && admins().size() >= plan.adminsNeeded();
    }

    /** Gives a command, and lets further administrators approve its result until it is complete. */
    private Optional<JsonNode> approved(ClubStep step, String command, String result, List<String> arguments)
            throws IOException {
        Path place = step.place(places()).orElseThrow().directory();
        List<String> next = arguments;
        for (Path admin : admins()) {
            Optional<JsonNode> answer = run(words(command, next, "--admin-key", admin, "--data", place));
            if (answer.isEmpty() || answer.get().path("missingApprovals").asInt() == 0) {
                return answer;
            }
            next = List.of("approve", answer.get().path(result).asText());
        }
        throw new AssertionError("all administrators have approved, and approvals are still missing");
    }

    private boolean decide(ClubStep step, String... arguments) throws IOException {
        if (!canDecide()) {
            return false;
        }
        lastDecision = List.of(arguments);
        approved(step, "member", "decision", lastDecision).ifPresent(answer -> {
            transactions.add(answer.path("id").asText());
            changing.add(answer.path("member").asText());
        });
        return true;
    }

    private boolean isRefused(ClubStep step, String... arguments) throws IOException {
        if (canDecide()) {
            assertThat(approved(step, "member", "decision", List.of(arguments))).isEmpty();
        }
        return canDecide();
    }

    private boolean promote(ClubStep step, Optional<String> member, String role) throws Exception {
        return with(member, key -> decide(step, "promote", key, "--role", role));
    }

    private boolean replaceAdmin(ClubStep step, String key) throws IOException {
        boolean isAppointed = decide(step, "promote", newWallet(), "--role", "admin");
        awaitFinality();
        return isAppointed && decide(step, "revoke", key);
    }

    private boolean invite(ClubStep step, String role, int uses) throws IOException {
        if (!canDecide()) {
            return false;
        }
        Path file = directory.resolve(++files + ".invitation");
        Optional<JsonNode> created = approved(
                step, "invite", "capsule", words("create --role", role, "--uses", uses, "--name", "guest-" + files));
        assertThat(created).as("an invitation is created").isPresent();
        Files.writeString(file, created.get().path("capsule").asText());
        invitations.add(created.get().<ObjectNode>deepCopy().put("file", file.toString()));
        return true;
    }

    private boolean join(JsonNode invitation) throws Exception {
        if (!transactions.isEmpty()) {
            awaitFinality();
        }
        JsonNode known =
                leader().read("/v1/members/" + invitation.path("invitation").asText());
        boolean isOpen = !known.path("withdrawn").asBoolean()
                && known.path("admitted").asInt() < invitation.path("uses").asInt();
        for (JsonNode admin : invitation.path("approvedBy")) {
            isOpen &= role(admin.asText()).equals("admin");
        }
        String file = "'" + invitation.path("file").asText() + "'";
        if (!isOpen) {
            return staysOut("--network ~/club/network.spec --join " + file);
        }
        awaitMembership(add("--join " + file));
        return true;
    }

    private void awaitMembership(TestPeer machine) throws IOException {
        Patience.until(machine + " is a member", () -> {
            readMembers();
            return !role(machine.key()).equals("none");
        });
        signers.put(machine.key(), machine.directory());
        require(words("backup --data", machine.directory(), backup(machine)));
    }

    private boolean staysOut(String options) throws Exception {
        TestPeer stranger = add(options);
        awaitFinality();
        readMembers();
        assertThat(role(stranger.key())).as("role of %s", stranger).isEqualTo("none");
        if (plan.access() == MembershipRules.Access.PRIVATE) {
            assertThat(stranger.height()).as("blocks of %s", stranger).isZero();
        }
        stranger.kill();
        return true;
    }

    private boolean write(TestPeer machine) throws IOException {
        JsonNode sent = require(
                words("wallet send", machine.directory(), "--record", minutes(), "--data", machine.directory()));
        transactions.add(sent.path("id").asText());
        return true;
    }

    private boolean writeWithGap(TestPeer machine) throws IOException {
        run(words("wallet send", newWallet(), "--record", minutes(), "--nonce 1 --data", machine.directory()));
        return true;
    }

    private Path minutes() throws IOException {
        return Files.writeString(directory.resolve(++files + ".txt"), "minutes " + files);
    }

    private String newWallet() throws IOException {
        Path wallet = directory.resolve(++files + ".wallet");
        require(words("wallet new", wallet));
        signer(wallet);
        return wallet.toString();
    }

    private void signer(Path wallet) {
        signers.put(WalletFile.publicKey(wallet).hex(), wallet);
    }

    private static String mistyped(String key) {
        return (key.startsWith("0") ? "1" : "0") + key.substring(1);
    }

    // ------------------------------------------------------------------ faults

    /** Switches a machine off if there are too many: one that is no member, or else one that is no validator. */
    private boolean hasRoom() {
        if (network.running().size() < RUNNING_MAX) {
            return true;
        }
        Optional<TestPeer> spare = Stream.<Predicate<TestPeer>>of(
                        machine -> role(machine.key()).equals("none"), machine -> true)
                .flatMap(preferred -> network.running().stream().filter(preferred))
                .filter(machine -> !votes(machine) && transactions.isEmpty())
                .findFirst();
        spare.ifPresent(TestPeer::kill);
        return spare.isPresent();
    }

    private TestPeer add(String options) throws Exception {
        TestPeer machine = network.peer(machines.size() + 1);
        machines.put(machine, options + " --tracker " + network.tracker());
        return machine.spawn(machines.get(machine));
    }

    private String validatorKey(TestPeer machine) {
        return machine.wallet().map(network::key).orElseGet(machine::key);
    }

    private boolean votes(TestPeer machine) {
        return role(validatorKey(machine)).equals("validator");
    }

    /** The running machines without which blocks still become final. */
    private List<TestPeer> dispensable() {
        long appointed = members.keySet().stream()
                .filter(key -> role(key).equals("validator"))
                .count();
        boolean isOneSpare = network.running().stream().filter(this::votes).count() > Forecast.needed((int) appointed);
        return network.running().stream()
                .filter(machine -> isOneSpare || !votes(machine))
                .toList();
    }

    /** The members that can fetch their blocks again. */
    private List<TestPeer> replaceable() {
        return dispensable().stream().filter(places()::contains).toList();
    }

    /** Validators first. */
    private List<TestPeer> stopped() {
        return machines.keySet().stream()
                .filter(machine -> !machine.isRunning() && signers.containsKey(machine.key()))
                .sorted(Comparator.comparing(machine -> !votes(machine)))
                .toList();
    }

    private boolean stop(TestPeer machine) {
        System.out.println("  stops " + machine);
        machine.kill();
        return true;
    }

    private boolean start(TestPeer machine) throws Exception {
        System.out.println("  starts " + machine);
        machine.kill();
        machine.spawn(machines.get(machine));
        return true;
    }

    /** Leaves only the node key. */
    private boolean loseDisk(TestPeer machine) throws Exception {
        machine.kill();
        Path lost = setAside(machine);
        PrivateFiles.createDirectory(machine.directory());
        Files.move(lost.resolve("node.key"), machine.directory().resolve("node.key"));
        return start(machine);
    }

    private boolean restore(TestPeer machine) throws Exception {
        if (!Files.exists(backup(machine))) {
            return false;
        }
        machine.kill();
        setAside(machine);
        Files.move(backup(machine), machine.directory());
        return start(machine);
    }

    private Path backup(TestPeer machine) {
        return directory.resolve(machine + "-backup");
    }

    private Path setAside(TestPeer machine) throws IOException {
        return Files.move(
                machine.directory(),
                Files.createTempDirectory(directory, "lost-").resolve(machine.toString()));
    }

    private boolean heal() throws Exception {
        boolean isAnyStarted = false;
        for (TestPeer machine : stopped()) {
            if (votes(machine) ? hasRoom() : network.running().size() < RUNNING_MAX) {
                isAnyStarted = start(machine);
            }
        }
        return isAnyStarted;
    }

    // ------------------------------------------------------------------ running commands

    /** The result; empty if the command refuses. Any other failure fails the test. */
    private Optional<JsonNode> run(List<String> line) throws IOException {
        CommandOutput output = CommandOutput.by(words(line, "--json").toArray(String[]::new));
        String shown = String.join(" ", line).replace(directory + "/", "").replaceAll("(\\S{24})\\S+", "$1…");
        boolean isRefused = output.exitCode() == ExitCode.REFUSED.code();
        System.out.println("  " + shown
                + (isRefused ? ": refused, " + output.failure().path("reason").asText() : ""));
        assertThat(isRefused || output.exitCode() == 0)
                .as("%s: %s", shown, output)
                .isTrue();
        return isRefused ? Optional.empty() : Optional.of(JSON.readTree(output.out()));
    }

    private JsonNode require(List<String> line) throws IOException {
        return run(line).orElseThrow(() -> new AssertionError(line + " is refused"));
    }

    /** A command line: texts are split at spaces, paths and the elements of lists are not. */
    private static List<String> words(Object... parts) {
        return Stream.of(parts)
                .flatMap(part -> part instanceof List<?> list
                        ? list.stream()
                        : part instanceof String text ? Stream.of(text.split(" ", -1)) : Stream.of(part))
                .map(String::valueOf)
                .toList();
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }

    private interface Deed<T> {
        boolean on(T candidate) throws Exception;
    }

    private static <T> boolean with(Optional<T> candidate, Deed<T> deed) throws Exception {
        return candidate.isPresent() && deed.on(candidate.get());
    }
}
