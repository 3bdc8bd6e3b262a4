package org.kindling.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Resources;

/**
 * A static HTML page with one style and one script.
 *
 * <p>The Content Security Policy allows exactly this script, by its hash, and no resources from elsewhere (CSP Level
 * 3). Rationale: these pages show names and user agents from remote input, which must never be executed.
 *
 * @param html the whole document
 * @param policy the value of the {@code Content-Security-Policy} header
 */
public record Page(String html, String policy) {
    /** HTML in UTF-8. */
    public static final String MEDIA_TYPE = "text/html; charset=utf-8";

    /** A placeholder for another file: a comment that contains only its name. */
    private static final Pattern PART = Pattern.compile("(?:<!--|/\\*) ([a-z]+\\.(?:html|css|js)) (?:-->|\\*/)");

    /**
     * Loads the document of this name from the package of a class. Placeholders for other files are replaced by their
     * content: {@code look.html}, {@code look.css} and {@code look.js} are shared by all pages, others are beside the
     * document.
     */
    public static Page of(Class<?> home, String name) {
        String html = PART.matcher(Resources.text(home, name)).replaceAll(part -> {
            String file = part.group(1);
            Class<?> place = file.startsWith("look.") ? Page.class : home;
            return Matcher.quoteReplacement(Resources.text(place, file).strip());
        });
        String policy =
                "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'; connect-src 'self'; "
                        + "img-src data:; style-src " + hashOf("style", html) + "; script-src "
                        + hashOf("script", html);
        return new Page(html, policy);
    }

    private static String hashOf(String element, String html) {
        int start = html.indexOf("<" + element + ">") + element.length() + 2;
        String text = html.substring(start, html.indexOf("</" + element + ">", start));
        byte[] digest =
                Hash.sha256(text.getBytes(StandardCharsets.UTF_8)).bytes().toArray();
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }
}
