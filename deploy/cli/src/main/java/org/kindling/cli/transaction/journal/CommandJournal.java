package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.client.SignedPayload;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * What the runs of one command have planned and signed, and its lines in a {@link JournalFile}.
 *
 * <ul>
 *   <li>{@code plan PAYLOAD…}: what the first run has decided to send
 *   <li>{@code signed STEP KEY TRANSACTION [REFERENCE]}: a version of a step, whose bytes may have left
 *   <li>{@code void STEP}: the newest version of that step is certainly not made
 *   <li>{@code run MILLIS}: when the command was typed; a copy of the file has a later time
 *   <li>{@code ignored NETWORK}: the user has decided that the command is another one in that fork
 * </ul>
 */
final class CommandJournal {
    /** Fills the transaction that carries a payload, which has no encoding of its own. */
    private static final PublicKey NO_SENDER = new PublicKey(Hash.ZERO.bytes());

    private final List<List<Payload>> plans = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final StringBuilder unsaved = new StringBuilder();
    private final Set<Hash> ignoredIn = new HashSet<>();
    private Instant lastRun = Instant.MAX;

    /**
     * One transaction of a command.
     *
     * @param key names the signer and the payload
     * @param versions all with one sender and nonce, so that at most one of them is made
     */
    record Step(int number, Hash key, List<SignedPayload> versions) {
        Transaction newest() {
            return versions.getLast().transaction();
        }
    }

    static CommandJournal parse(String lines) throws IOException {
        CommandJournal journal = new CommandJournal();
        try {
            for (String line : lines.lines().toList()) {
                journal.apply(List.of(line.split(" ", -1)));
            }
        } catch (MalformedException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("it has an invalid line", e);
        }
        journal.markSaved();
        return journal;
    }

    private void apply(List<String> words) throws MalformedException {
        switch (words.get(0)) {
            case "plan" -> {
                List<Payload> payloads = new ArrayList<>();
                for (String word : words.subList(1, words.size())) {
                    payloads.add(decode(word).body().payload());
                }
                addPlan(payloads);
            }
            case "signed" -> {
                int number = Integer.parseInt(words.get(1));
                addVersion(
                        number == steps.size() ? nextStep(Hash.fromHex(words.get(2))) : steps.get(number),
                        SignedPayload.of(
                                decode(words.get(3)),
                                words.size() > 4 ? Optional.of(decode(words.get(4))) : Optional.empty()));
            }
            case "run" -> addRun(Instant.ofEpochMilli(Long.parseLong(words.get(1))));
            case "ignored" -> ignoreIn(Hash.fromHex(words.get(1)));
            case "void" -> voidNewest(steps.get(Integer.parseInt(words.get(1))));
            default -> throw new IllegalArgumentException("unknown kind of line");
        }
    }

    static Hash key(PublicKey signer, Payload payload) {
        return BareTransaction.of(signer, payload).id();
    }

    List<List<Payload>> plans() {
        return plans;
    }

    Instant lastRun() {
        return lastRun;
    }

    void addRun(Instant time) {
        lastRun = time;
        note("run " + time.toEpochMilli(), List.of());
    }

    boolean isIgnoredIn(Hash network) {
        return ignoredIn.contains(network);
    }

    void ignoreIn(Hash network) {
        ignoredIn.add(network);
        note("ignored " + network.hex(), List.of());
    }

    void addPlan(List<Payload> payloads) {
        plans.add(payloads);
        note(
                "plan",
                payloads.stream()
                        .map(payload -> BareTransaction.of(NO_SENDER, payload))
                        .toList());
    }

    /** It joins the journal with its first version. */
    Step nextStep(Hash key) {
        return new Step(steps.size(), key, new ArrayList<>());
    }

    synchronized void addVersion(Step step, SignedPayload signed) {
        if (step.number() == steps.size()) {
            steps.add(step);
        }
        step.versions().add(signed);
        note("signed " + step.number() + " " + step.key().hex(), signed.all());
    }

    synchronized void voidNewest(Step step) {
        step.versions().remove(step.versions().size() - 1);
        note("void " + step.number(), List.of());
    }

    /** Those that are made, or still may be. */
    List<Step> steps() {
        return steps.stream().filter(step -> !step.versions().isEmpty()).toList();
    }

    /** Of all versions of these steps. The handler of Ctrl-C reads them too. */
    synchronized List<Hash> ids() {
        return steps.stream()
                .flatMap(step -> step.versions().stream())
                .map(signed -> signed.transaction().id())
                .distinct()
                .toList();
    }

    /** The lines since {@link #markSaved}. */
    String unsaved() {
        return unsaved.toString();
    }

    void markSaved() {
        unsaved.setLength(0);
    }

    private void note(String start, List<Transaction> transactions) {
        unsaved.append(start);
        transactions.forEach(each -> unsaved.append(' ')
                .append(Base64.getEncoder().encodeToString(each.encoded().toArray())));
        unsaved.append('\n');
    }

    private static Transaction decode(String word) throws MalformedException {
        return LedgerReader.transaction(Base64.getDecoder().decode(word));
    }
}
