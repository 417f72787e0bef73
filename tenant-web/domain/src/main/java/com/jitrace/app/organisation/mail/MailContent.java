package com.jitrace.app.organisation.mail;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a mail says.
 *
 * @param kind its subject is the text {@code letter.<kind>}
 * @param link the only one: a path of this site
 */
public record MailContent(
        MailRecipient to, String kind, String link, List<String> paragraphs, Optional<Pdf> attachment) {
    /** An attached file. */
    public record Pdf(String name, String base64) {
        public static Pdf of(String name, byte[] content) {
            return new Pdf(name, Base64.getEncoder().encodeToString(content));
        }
    }

    public MailContent(MailRecipient to, String kind, String link, List<String> paragraphs) {
        this(to, kind, link, paragraphs, Optional.empty());
    }

    public MailContent {
        paragraphs = paragraphs.stream()
                .map(text -> text.replaceAll("\\p{Cntrl}", " "))
                .toList();
    }

    /** A letter with the text {@code letter.<kind>.text}. */
    public static MailContent of(MailRecipient to, String kind, String link, Object... values) {
        return new MailContent(
                to, kind, link, List.of(Texts.in(to.language()).say("letter." + kind + ".text", values)));
    }

    String subject() {
        return "JiTrace: " + Texts.in(to.language()).say("letter." + kind);
    }

    String plain(String site) {
        return String.join("\r\n\r\n", paragraphs) + "\r\n\r\n" + site + link + "\r\n";
    }

    /** Loads nothing, and the link shows where it leads. */
    String html(String site) {
        Language language = Texts.in(to.language()).language();
        String address = escaped(site + link);
        return "<!DOCTYPE html><html lang=\"" + language.tag() + "\" dir=\"" + language.direction()
                + "\"><body style=\"font:16px/1.5 sans-serif;max-width:36em\">"
                + paragraphs.stream()
                        .map(text -> "<p>" + escaped(text) + "</p>")
                        .collect(Collectors.joining())
                + "<p><a href=\"" + address + "\">" + address + "</a></p></body></html>";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
