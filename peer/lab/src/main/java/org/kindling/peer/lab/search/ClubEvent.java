package org.kindling.peer.lab.search;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.lab.model.RandomStreams;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;

/**
 * One event in a small club, written as {@code sleep} or {@code sleep:2}.
 *
 * @param machine the one to or at which it happens, modulo the number of machines; 0 is the founder's
 */
public record ClubEvent(Kind kind, int machine) {

    static final int MACHINES_MAX = 4;

    private static final int FOUNDER = 0;
    private static final int SECOND = 1;
    private static final Pattern TEXT = Pattern.compile("([a-z0-9-]+)(?::([0-3]))?");

    private static final List<Kind> GENERAL = List.copyOf(EnumSet.range(Kind.SLEEP, Kind.HEAL));
    private static final List<Kind> OF_BOOKS = List.copyOf(EnumSet.range(Kind.ADOPT, Kind.OBJECT));
    private static final List<Kind> OF_FILES = List.copyOf(EnumSet.range(Kind.ADD_FILE, Kind.POWER_CUT));
    private static final List<Kind> OF_PLANS = List.copyOf(EnumSet.range(Kind.SET_DUES, Kind.IMPORT));
    private static final List<Kind> OF_POWERS = List.copyOf(EnumSet.range(Kind.COPY_KEY, Kind.SNAPSHOT));

    /** Rationale for the repetitions: after the last three kinds, little more can happen between the ledgers. */
    private static final List<Kind> OF_PLEDGES = Stream.of(
                    EnumSet.range(Kind.TAB, Kind.MOVE),
                    EnumSet.range(Kind.TAB, Kind.END),
                    EnumSet.of(Kind.TAB, Kind.ELSEWHERE))
            .flatMap(EnumSet::stream)
            .toList();

    /** What can happen. A command is given at the next machine that runs, if the named one does not. */
    public enum Kind {
        /** The machine sleeps, or wakes if it does. */
        SLEEP(FOUNDER),
        /** All machines are off for three weeks and get new addresses; this one stays off. */
        OFF(SECOND),
        /** The machine takes a payment while the others are off; then they do so while it is off. */
        ALONE(FOUNDER),
        /** Half of the machines, from this one on, lose the others and the tracker. Each side takes a payment. */
        SPLIT(FOUNDER),
        /** The machine starts with a clock that is a year ahead. */
        AHEAD(FOUNDER),
        /** The same with a clock that is a year behind. */
        BEHIND(FOUNDER),
        PAY(FOUNDER),
        /** The next machine that is no validator becomes one. */
        APPOINT(SECOND),
        /** The validator is removed, and its machine is switched off for good when the command returns. */
        REMOVE(FOUNDER),
        /** Wherever a payment does not become final, the silent validators are excluded with {@code --force}. */
        EXCLUDE(FOUNDER),
        /** Two members exchange their names. */
        RENAME(FOUNDER),
        /** An account replaces its key, and has a member as its second signer. */
        CHANGE_KEY(FOUNDER),
        /** The administrators start the recovery of that account, which takes 14 days. */
        RECOVER_KEY(FOUNDER),
        RENEW_SECRET(FOUNDER),
        /** The machine starts with an empty disk and keys that were copied before its first start. */
        RESTORE(FOUNDER),
        /** A fork is founded and started; the old network goes on. */
        FORK(FOUNDER),
        /** The validator becomes an ordinary member, and its machine runs on. */
        DEMOTE(SECOND),
        /** The member that is a second signer is removed. */
        EXPEL(FOUNDER),
        /** The machine and its keys are lost for good. */
        LOSE(SECOND),
        /** A stall goes on for 100 seconds, after which it counts as long. */
        LINGER(FOUNDER),
        /** The operator follows the advice of each running peer. */
        ADVICE(FOUNDER),
        /** All machines that are not lost run and reach each other again. */
        HEAL(FOUNDER),
        /** The founder's account becomes the treasury; two of three clubs have it from the start. */
        ADOPT(FOUNDER),
        DEPOSIT(FOUNDER),
        /** A member pays twice on credit, perhaps beyond its limit. */
        SPEND(FOUNDER),
        LIMIT(FOUNDER),
        ASK(FOUNDER),
        SPLIT_BILL(FOUNDER),
        /** A request is paid twice. */
        PAY_REQUEST(FOUNDER),
        DECLINE(FOUNDER),
        WITHDRAW(FOUNDER),
        /** A member gives a standing order, of which periods are due at once. */
        ORDER(FOUNDER),
        DUES(FOUNDER),
        STOP(FOUNDER),
        /** Two signers of the treasury vote for a payment. */
        COSIGN(FOUNDER),
        PAY_BACK(FOUNDER),
        WRITE_OFF(FOUNDER),
        /** The size of blocks or the privacy of debts changes. */
        CONFIGURE(FOUNDER),
        /** The treasury gets other signers. */
        HAND_OVER(FOUNDER),
        RECOVER_TREASURY(FOUNDER),
        /** The member that is a second signer moves its own account to a key, which also signs for the treasury. */
        OTHER_KEY(FOUNDER),
        /** The invited administrator becomes an ordinary member, or an administrator again. */
        DISMISS(FOUNDER),
        /** Validators can be excluded only after 20 seconds. */
        CHOOSE_STALL(FOUNDER),
        /** An owner objects to a recovery while all other machines sleep until after its delay. */
        OBJECT(SECOND),

        /** A member lists and uploads a new file, or a known one again. */
        ADD_FILE(FOUNDER),

        /** The owner, an administrator or another member does so; the same for the next two. */
        REMOVE_FILE(FOUNDER),
        RESTORE_FILE(FOUNDER),
        ERASE_FILE(FOUNDER),

        /** A stored file rots, or the folder of files is deleted. */
        ROT(SECOND),

        /** The disk has no room for files, or has it again. */
        FILL_DISK(SECOND),

        /** A machine loses power while a file spreads, and starts again. */
        POWER_CUT(FOUNDER),

        /** Purchases on a tab; then it is settled, closed or given notice, or both sides try to cheat. */
        TAB(FOUNDER),
        /** Payments to a second ledger and from it. That is a partner, unless an earlier event has made a child. */
        PARTNER(FOUNDER),
        /** The same with a child. The following events make either, and have payments under way. */
        CHILD(FOUNDER),
        /** Any general event, or one of the books, happens to the second ledger. */
        ELSEWHERE(FOUNDER),
        /** A validator of the second ledger is appointed, removed or excluded. */
        NEW_VALIDATORS(SECOND),
        /** One of the ledgers changes its rules. */
        UPGRADE(FOUNDER),
        /** No letters pass, or they do again. */
        CUT(FOUNDER),
        /** One side ends the partnership, and old letters are offered. */
        END(FOUNDER),
        /** The validators of the second ledger sign false states, or two histories. */
        BETRAY(FOUNDER),
        /** The second ledger loses its validators. */
        VANISH(FOUNDER),
        /** One side goes on in a fork, and leaves its network. */
        MOVE(FOUNDER),
        /** By its plan, as the following ones: a new member is asked for the same dues again. */
        SET_DUES(FOUNDER),
        /** A debt is written off, of which half lies in an unspent tab. */
        FORGIVE(FOUNDER),
        /** The same with a removal. */
        SEE_OFF(FOUNDER),
        /** The treasury goes to a new member or, at the other machines, to an earlier one. */
        PASS_ON(FOUNDER),
        /** A bank's row is imported again, also in other words. */
        IMPORT(FOUNDER),
        /** The owner of the files pays their holders, and repeats the command. */
        RENT(FOUNDER),

        /** A copy of a key begins an order that is dated 20 years back. The key is replaced, and a deposit follows. */
        COPY_KEY(FOUNDER),
        /** The first and the present key of a member are promoted. From here on, the machine may choose a variant. */
        PROMOTE(FOUNDER),
        /** The treasury needs two of two or three people. */
        SIGNERS(FOUNDER),
        /** Each administrator and signer tries many sequences of payloads against such a treasury. */
        OVERREACH(FOUNDER),
        /** An order is stopped three days early while the other machines are off. Weeks later, those start first. */
        STOP_IN_OUTAGE(SECOND),
        /** A member pays a request and then another amount while the others are off; there the request is withdrawn. */
        HOLD_UP(SECOND),
        REVERSE(FOUNDER),
        CLOSE_ACCOUNT(FOUNDER),
        KEEP_ACCOUNT(FOUNDER),
        /** The treasury books one with each partner that it has or had. */
        BANK_TRANSFER(FOUNDER),
        SNAPSHOT(SECOND),
        /** Debts become private, which masks the state, or public again. */
        PRIVACY(FOUNDER),
        /** The club was founded with version 3 of the rules, and changes to the latest only now. */
        UPGRADE_FROM_3(FOUNDER),
        UPGRADE_FROM_2(FOUNDER),
        /** As {@code child}, but checked if both ledgers can; at an odd machine, a member also leaves it. */
        CHECKED_CHILD(FOUNDER);

        private final int usualMachine;

        Kind(int usualMachine) {
            this.usualMachine = usualMachine;
        }
    }

    /** The events of which all short sequences are explored. */
    public static List<ClubEvent> basic() {
        return usual(EnumSet.range(Kind.SLEEP, Kind.FORK));
    }

    /** The same for those that concern keys, roles and orders. */
    public static List<ClubEvent> ofKeys() {
        return usual(EnumSet.of(
                Kind.CHANGE_KEY,
                Kind.RECOVER_KEY,
                Kind.COPY_KEY,
                Kind.OTHER_KEY,
                Kind.PROMOTE,
                Kind.DISMISS,
                Kind.EXPEL,
                Kind.SIGNERS,
                Kind.PASS_ON,
                Kind.RECOVER_TREASURY,
                Kind.DUES,
                Kind.STOP,
                Kind.UPGRADE_FROM_3));
    }

    private static List<ClubEvent> usual(Set<Kind> kinds) {
        return kinds.stream()
                .map(kind -> new ClubEvent(kind, kind.usualMachine))
                .toList();
    }

    static ClubEvent drawOfPowers(SplittableRandom random) {
        return new ClubEvent(OF_POWERS.get(random.nextInt(OF_POWERS.size())), random.nextInt(MACHINES_MAX));
    }

    /** Any operation of the books at any machine. */
    static ClubEvent drawOfBooks(SplittableRandom random) {
        return new ClubEvent(OF_BOOKS.get(random.nextInt(OF_BOOKS.size())), random.nextInt(MACHINES_MAX));
    }

    /** Any operation or fault of files at any machine. */
    static ClubEvent drawOfFiles(SplittableRandom random) {
        return new ClubEvent(OF_FILES.get(random.nextInt(OF_FILES.size())), random.nextInt(MACHINES_MAX));
    }

    /** Any event of tabs, or with a second ledger, at any machine. */
    static ClubEvent drawOfPledges(SplittableRandom random) {
        return new ClubEvent(OF_PLEDGES.get(random.nextInt(OF_PLEDGES.size())), random.nextInt(MACHINES_MAX));
    }

    /** For one seed of three, each event of pledges in this history follows one of a checked child. */
    static List<ClubEvent> withCheckedChild(List<ClubEvent> events, long seed) {
        SplittableRandom random = new RandomStreams(seed).stream("checked child");
        return events.stream()
                .flatMap(event -> Math.floorMod(seed, 3) == 2 && event.isOfPledges()
                        ? Stream.of(new ClubEvent(Kind.CHECKED_CHILD, random.nextInt(MACHINES_MAX)), event)
                        : Stream.of(event))
                .toList();
    }

    static ClubEvent drawOfPlans(SplittableRandom random) {
        return new ClubEvent(OF_PLANS.get(random.nextInt(OF_PLANS.size())), random.nextInt(MACHINES_MAX));
    }

    boolean isOfPledges() {
        return OF_PLEDGES.contains(kind) || kind == Kind.CHECKED_CHILD;
    }

    /** Whether it concerns neither the books, files nor pledges. */
    boolean isGeneral() {
        return GENERAL.contains(kind);
    }

    /** Any other event at any machine. Rationale for more of {@code heal}: most commands would meet a stall. */
    static ClubEvent draw(SplittableRandom random) {
        int drawn = random.nextInt(GENERAL.size() + 2);
        return new ClubEvent(drawn < GENERAL.size() ? GENERAL.get(drawn) : Kind.HEAL, random.nextInt(MACHINES_MAX));
    }

    /** @throws IllegalArgumentException if this is no event */
    public static ClubEvent parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        for (Kind kind : Kind.values()) {
            if (parts.matches() && Slug.of(kind).equals(parts.group(1))) {
                return new ClubEvent(
                        kind, parts.group(2) == null ? kind.usualMachine : Integer.parseInt(parts.group(2)));
            }
        }
        throw new IllegalArgumentException("'" + Printable.line(text) + "' is no event; the events are "
                + Stream.of(Kind.values()).map(Slug::of).collect(Collectors.joining(", "))
                + ", each with an optional machine from 0 to 3, as in sleep:2");
    }

    @Override
    public String toString() {
        return Slug.of(kind) + (machine == kind.usualMachine ? "" : ":" + machine);
    }
}
