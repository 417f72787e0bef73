package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.push.PushAddress;
import com.jitrace.app.consumer.push.PushMessage;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.text.Texts;
import java.util.List;

/** A message in its recipient's language. */
record OwnerMessageText(DueOwnerMessage due, String title, String body) {
    PushMessage asPush() {
        String content = JsonFactory.object()
                .add("kind", due.topic().kind().name())
                .add("tag", due.id())
                .add("title", plain(title))
                .add("body", plain(body))
                .add("link", due.link())
                .build()
                .toString();
        return new PushMessage(
                PushAddress.read(due.to().address()).orElseThrow(),
                content,
                due.topic().kind().isUrgent());
    }

    /** JSON needs six bytes for a control character, which could exceed the size of a push message. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", " ");
    }

    MailContent asLetter(String site) {
        OwnerContact to = due.to();
        Texts text = Texts.in(to.language());
        return new MailContent(
                new MailRecipient(to.address(), to.language()),
                "owner." + due.topic().kind(),
                due.link(),
                List.of(
                        title,
                        body,
                        text.say("letter.owner.stop", site + to.mailPage()),
                        text.say("letter.owner.open")));
    }
}
