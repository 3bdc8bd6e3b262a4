package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Words;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.membership.MemberName;

/** Finds the members that the payer and the text of a bank transfer name. */
final class Payers {
    /** Between the holders of a joint account. */
    private static final Pattern AND =
            Pattern.compile("(?i) (und|u\\.|oder|o\\.|and|or|et|ou|en|of|e/o|och|og) |[&+/;]");

    /** Titles, and what has digits. */
    private static final Pattern NO_NAME = Pattern.compile(
            "dr|med|prof|dipl|ing|mag|herrn?|frau|mrs?|ms|miss|mme|mlle|monsieur|madame|d?hr|mw|mevr|sra?|.*\\d.*");

    private static final Pattern HYPHEN = Pattern.compile("(?<=\\p{L})-(?=\\p{L})");

    /** Hyphens split a name such as "Eva-Anna Ott-Berg" into at most three parts. */
    private static final int FIELDS_MIN = 4;

    private final List<Candidate> candidates;

    /** By each spelling of each of their words. */
    private final Map<String, List<Candidate>> bearers = new HashMap<>();

    /**
     * @param name may be empty
     * @param address empty text for a person who is only invited
     * @param isPresent false for a former member
     */
    record Member(String name, String address, boolean isPresent) {}

    /** @param isSure whether it is one member, and needs no question */
    record Found(List<Member> members, boolean isSure) {}

    private record Candidate(Member member, List<Word> words) {}

    /** Without accents, and as banks spell it. */
    private record Word(String plain, String spelled) {
        static List<Word> in(String text) {
            List<String> plain = Words.of(text);
            List<String> spelled = text.chars().allMatch(letter -> letter < 0x80) ? plain : Words.spelled(text);
            return IntStream.range(0, Math.min(plain.size(), spelled.size()))
                    .mapToObj(index -> new Word(plain.get(index), spelled.get(index)))
                    .toList();
        }

        boolean isIn(List<Word> others) {
            return others.stream().anyMatch(this::fits);
        }

        boolean fits(Word other) {
            return plain.equals(other.plain) || spelled.equals(other.spelled);
        }
    }

    Payers(List<Member> members) {
        // Banks write O'Neil as O NEIL or as ONEIL.
        this.candidates = members.stream()
                .flatMap(member -> Stream.of(member.name(), member.name().replaceAll("['’]", ""))
                        .map(name -> new Candidate(member, Word.in(name))))
                .distinct()
                .toList();
        for (Candidate each : candidates) {
            spellings(each.words())
                    .forEach(word -> bearers.computeIfAbsent(word, any -> new ArrayList<>())
                            .add(each));
        }
    }

    private static Stream<String> spellings(List<Word> words) {
        return words.stream()
                .flatMap(word -> Stream.of(word.plain(), word.spelled()))
                .distinct();
    }

    /** Those that have one of these words. */
    private Stream<Candidate> sharing(List<Word> words) {
        return spellings(words)
                .flatMap(word -> bearers.getOrDefault(word, List.of()).stream())
                .distinct();
    }

    /** The people of a club, the former members whose names no present one has, and these invited ones. */
    static Payers of(Club club, List<String> invited) {
        List<MemberAnswer> present = club.people();
        Stream<MemberAnswer> former = club.members().stream()
                .filter(member -> member.role() == RoleName.NONE && !club.isTreasury(member.key()))
                .filter(member -> present.stream()
                        .noneMatch(other -> MemberName.isSimilar(People.name(other), People.name(member))));
        return new Payers(Stream.concat(
                        Stream.concat(present.stream(), former)
                                .map(member -> new Member(
                                        People.name(member),
                                        club.address(member.key()),
                                        member.role() != RoleName.NONE)),
                        invited.stream().map(name -> new Member(name, "", false)))
                .toList());
    }

    /** The members with exactly these words, in any order and spelling. */
    List<Member> called(String name) {
        List<Word> words = Word.in(name);
        return such(each -> isPart(each.words(), words) && isPart(words, each.words())).stream()
                .map(Candidate::member)
                .distinct()
                .toList();
    }

    /** Whether a text contains these words in a row, however their umlauts are spelled. */
    static boolean contains(String text, String words) {
        return follows(Word.in(words), Word.in(text));
    }

    /** All that can be meant; only a single one is a match. An address in the text counts before any name. */
    List<Member> meant(String payer, String text) {
        String joined = joined(text);
        List<Candidate> addressed = such(each -> isAddressed(each.member(), joined));
        if (!addressed.isEmpty()) {
            return addressed.stream().map(Candidate::member).distinct().toList();
        }
        List<Word> ofPayer = Word.in(payer);
        List<Word> ofText = Word.in(text);
        List<Candidate> asPayer =
                sharing(ofPayer).filter(each -> isPart(each.words(), ofPayer)).toList();
        List<Candidate> inText =
                sharing(ofText).filter(each -> isNamed(each.words(), ofText)).toList();
        List<Candidate> found =
                Stream.concat(asPayer.stream(), inText.stream()).distinct().toList();
        // "Anna" and "Anna Ott" are only parts of "Anna Ott-Berg".
        List<Candidate> longest = found.stream()
                .filter(each -> !isPartOfAnother(each, asPayer.contains(each) ? asPayer : found))
                .toList();
        // Each member with that word can be the "Anna" of "Anna Berg".
        return longest.stream()
                .flatMap(each -> each.words().size() == 1 && !(asPayer.contains(each) && ofPayer.size() == 1)
                        ? such(other -> isPart(each.words(), other.words())).stream()
                        : Stream.of(each))
                .map(Candidate::member)
                .distinct()
                .toList();
    }

    /** The member of a transfer, or those to ask about. */
    Found find(String payer, String text) {
        List<Member> meant = meant(payer, text);
        if (meant.size() != 1) {
            return new Found(meant.isEmpty() ? near(payer, text) : meant, false);
        }
        Member member = meant.get(0);
        List<Word> own = Word.in(member.name());
        List<Word> further = isAddressed(member, joined(text))
                ? List.of()
                : Word.in(text).stream().filter(word -> !word.isIn(own)).toList();
        // A parent pays for a child, and names only its first name.
        List<Member> all = Stream.concat(
                        Stream.of(member),
                        sharing(further)
                                .filter(each -> isNamed(each.words().subList(0, 1), further)
                                        || (each.words().get(0).isIn(further)
                                                && last(each).isIn(own)))
                                .map(Candidate::member))
                .distinct()
                .toList();
        return new Found(all, all.size() == 1 && !isGuess(member, payer, text));
    }

    /** By the payer's last name, by a first name in the text, or by a name that is cut short or misspelled. */
    private List<Member> near(String payer, String text) {
        List<Word> sender = Word.in(payer.isBlank() ? text : payer);
        List<Word> all = Word.in(payer + " " + text);
        return sharing(all)
                .filter(each -> each.words().size() > 1)
                .filter(each -> last(each).isIn(sender)
                        || (each.words().get(0).isIn(all)
                                && (!each.words().get(0).isIn(sender)
                                        ? isNamed(each.words().subList(0, 1), all)
                                        : all.stream()
                                                .anyMatch(word -> word.plain()
                                                        .regionMatches(
                                                                0,
                                                                last(each).plain(),
                                                                0,
                                                                Math.min(
                                                                        2,
                                                                        word.plain()
                                                                                .length()))))))
                .map(Candidate::member)
                .distinct()
                .toList();
    }

    private static Word last(Candidate candidate) {
        return candidate.words().get(candidate.words().size() - 1);
    }

    /** Unless the payer has the name and no more, or the text has all of it. Any stranger can be an "Anna". */
    static boolean isGuess(Member member, String payer, String text) {
        // Without a column for the payer, its name is in the text.
        String sender = payer.isBlank() ? text : payer;
        return !isAddressed(member, joined(text))
                && Stream.of(member.name(), member.name().replaceAll("['’]", ""))
                        .noneMatch(name -> isHolder(Word.in(name), sender) || isWholeIn(name, text));
    }

    private static boolean isHolder(List<Word> name, String payer) {
        // After a comma may follow the first name, or an address.
        Stream<String> holders = name.size() == 1
                ? Stream.empty()
                : AND.splitAsStream(payer).flatMap(holder -> Stream.of(holder, holder.replaceFirst(",.*\\d.*", "")));
        return Stream.concat(Stream.of(payer), holders)
                .map(Word::in)
                .anyMatch(holder -> isPart(name, holder)
                        && holder.stream()
                                .allMatch(word -> word.isIn(name)
                                        || NO_NAME.matcher(word.plain()).matches()));
    }

    /** "Anna Ott" is not in "Anna Ott-Berg", but in "IMPS-4123-ANNA OTT-SBIN", whose hyphens part fields. */
    private static boolean isWholeIn(String name, String text) {
        List<Word> words = Word.in(name);
        List<String> fields = List.of(text.split("-", -1));
        boolean isField = fields.size() >= FIELDS_MIN
                && fields.stream()
                        .skip(1)
                        .filter(field -> field.equals(field.strip()))
                        .map(Word::in)
                        .anyMatch(field -> field.size() == words.size() && isNamed(words, field));
        return words.size() > 1
                && isNamed(
                        words,
                        Word.in(
                                isField || name.contains("-")
                                        ? text
                                        : HYPHEN.matcher(text).replaceAll("")));
    }

    private static String joined(String text) {
        return text.replace(" ", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isAddressed(Member member, String joined) {
        return !member.address().isEmpty() && joined.contains(member.address());
    }

    private List<Candidate> such(Predicate<Candidate> condition) {
        return candidates.stream().filter(condition).toList();
    }

    private static boolean isPartOfAnother(Candidate one, List<Candidate> others) {
        return others.stream()
                .anyMatch(other -> other.words().size() > one.words().size() && isPart(one.words(), other.words()));
    }

    private static boolean isPart(List<Word> name, List<Word> whole) {
        return !name.isEmpty() && name.stream().allMatch(word -> word.isIn(whole));
    }

    /** Also with the last name first. "Jan" and "April" alone are taken for months. */
    private static boolean isNamed(List<Word> name, List<Word> text) {
        if (name.size() == 1 && DateColumn.month(name.get(0).plain()).isPresent()) {
            return false;
        }
        List<Word> rotated = new ArrayList<>(name);
        for (int turn = 0; turn < name.size(); turn++) {
            Collections.rotate(rotated, 1);
            if (follows(rotated, text)) {
                return true;
            }
        }
        return false;
    }

    private static boolean follows(List<Word> words, List<Word> text) {
        return !words.isEmpty()
                && IntStream.rangeClosed(0, text.size() - words.size())
                        .anyMatch(start -> IntStream.range(0, words.size())
                                .allMatch(index -> words.get(index).fits(text.get(start + index))));
    }
}
