package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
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
    private final List<Candidate> candidates;

    /**
     * @param name may be empty
     * @param isPresent false for a former member
     */
    record Member(String name, String address, boolean isPresent) {}

    private record Candidate(Member member, List<Word> words) {}

    /** Without accents, and as banks spell it. */
    private record Word(String plain, String spelled) {
        static List<Word> in(String text) {
            List<String> plain = Words.of(text);
            List<String> spelled = Words.spelled(text);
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
    }

    /** The people of a club, and the former members whose names no present one has. */
    static Payers of(Club club) {
        List<MemberAnswer> present = club.people();
        Stream<MemberAnswer> former = club.members().stream()
                .filter(member -> member.role() == RoleName.NONE && !club.isTreasury(member.key()))
                .filter(member -> present.stream()
                        .noneMatch(other -> MemberName.isSimilar(People.name(other), People.name(member))));
        return new Payers(Stream.concat(present.stream(), former)
                .map(member ->
                        new Member(People.name(member), club.address(member.key()), member.role() != RoleName.NONE))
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
        List<Candidate> addressed = such(each -> isAddressed(each.member(), text));
        if (!addressed.isEmpty()) {
            return addressed.stream().map(Candidate::member).distinct().toList();
        }
        List<Word> ofPayer = Word.in(payer);
        List<Word> ofText = Word.in(text);
        List<Candidate> asPayer = such(each -> isPart(each.words(), ofPayer));
        List<Candidate> inText = such(each -> isNamed(each.words(), ofText));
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

    /** Whether a member's name is one word, and only a part of the payer's: any stranger can be an "Anna". */
    static boolean isGuess(Member member, String payer, String text) {
        List<Word> name = Word.in(member.name());
        // Without a column for the payer, its name is in the text.
        List<Word> sender = Word.in(payer.isBlank() ? text : payer);
        return name.size() == 1 && sender.size() > 1 && isPart(name, sender) && !isAddressed(member, text);
    }

    private static boolean isAddressed(Member member, String text) {
        return text.replace(" ", "").toLowerCase(Locale.ROOT).contains(member.address());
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
