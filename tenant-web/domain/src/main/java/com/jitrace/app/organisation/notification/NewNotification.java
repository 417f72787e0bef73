package com.jitrace.app.organisation.notification;

import com.jitrace.app.text.Texts;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a notification.
 *
 * @param kind key of the text, for example "refused"
 * @param argument for the text: the key of another text or a plain word, up to 200 characters
 * @param goods their product and lots, or ""
 * @param link page of the console, beginning with "/console/"
 * @param critical whether a chat marks it as such; the page behind the link shows that anyway
 */
public record NewNotification(String kind, String argument, String link, boolean critical, String goods) {
    static final int ARGUMENT_CHARACTERS_MAX = 200;

    /** The kind and the argument of news about goods. The argument of an approval or a job begins with its own kind. */
    private static final Pattern GOODS = Pattern.compile(
            "(?:(?:approval|job)\\.\\w+ (?:recall|recall\\.lift|codes\\.(?:order|export|tags)|labels\\.print)"
                    + "|print\\.[a-z-]+|pack\\.finding|dispute-opened) (.+)");

    public NewNotification(String kind, String argument, String link) {
        this(kind, argument, link, false, "");
    }

    public NewNotification {
        if (!kind.matches("[a-z.-]{1,40}") || !link.startsWith("/console/")) {
            throw new IllegalArgumentException("not news: " + kind + " " + link);
        }
        argument = argument.substring(0, Math.min(argument.length(), ARGUMENT_CHARACTERS_MAX));
        goods = goods.substring(0, Math.min(goods.length(), ARGUMENT_CHARACTERS_MAX));
    }

    /** With the product and lots, if its argument names goods only by batch or lot. */
    NewNotification withGoods(UnaryOperator<String> naming) {
        Matcher subject = GOODS.matcher(kind + " " + argument);
        return subject.matches()
                ? new NewNotification(kind, argument, link, critical, naming.apply(subject.group(1)))
                : this;
    }

    public String sentence(Texts texts) {
        return GoodsNames.before(goods, Notification.sentence(kind, argument, texts));
    }
}
