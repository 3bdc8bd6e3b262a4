package org.kindling.cli.lifecycle;

import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.kindling.cli.support.Redaction;
import org.kindling.protocol.Printable;

/**
 * Adds to {@link Redaction} what only the arguments tell: a seed or a token that the user has given looks like any id
 * in a message, and a line end in a value like one of the message.
 *
 * @param arguments what the user has given
 */
public record SecretArguments(Collection<String> arguments) {
    private static final String HIDDEN = "…";

    /**
     * An invitation; a seed, a token or a piece of an invitation, which are longer than any address; recovery words;
     * the password in a URL.
     */
    private static final Pattern SECRET = Pattern.compile(
            "(?<=kindling:).{12,}|[a-z0-9_-]{60,}|(?:[a-z]{3,8}[\\s\\d.,)]+){11,64}[a-z]{3,8}|(?<=://)[^/@]+(?=@)",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    public String hideIn(String message) {
        List<String> secrets = new ArrayList<>();
        for (String argument : arguments) {
            if (!new File(argument).exists()) {
                SECRET.matcher(argument).results().map(MatchResult::group).forEach(secrets::add);
            }
        }
        secrets.sort(Comparator.comparingInt(String::length).reversed());
        String text = message;
        for (String secret : secrets) {
            text = text.replace(secret.strip(), HIDDEN);
        }
        text = Redaction.of(text);
        for (String argument : arguments) {
            if (!argument.isBlank() && argument.contains("\n")) {
                text = text.replace(Printable.lines(argument), Printable.line(argument));
            }
        }
        return text;
    }
}
