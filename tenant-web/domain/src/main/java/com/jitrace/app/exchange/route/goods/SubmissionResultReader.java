package com.jitrace.app.exchange.route.goods;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Says what the chain has decided about the submissions of a document. */
@ApplicationScoped
public class SubmissionResultReader {
    private final Outbox outbox;
    private final CurrentUser user;

    @Inject
    SubmissionResultReader(Outbox outbox, CurrentUser user) {
        this.outbox = outbox;
        this.user = user;
    }

    /** Empty while one is on its way; then the refusals, which are none if all are final. */
    public Optional<List<IntegrationRouteFault>> decided(List<Long> submissions) {
        List<OutboxMessage> rows = submissions.stream()
                .flatMap(id -> outbox.find(user.required().organisation(), id).stream())
                .filter(row -> row.state() == OutboxMessage.State.FINAL || row.state() == OutboxMessage.State.REFUSED)
                .toList();
        if (rows.size() < submissions.size()) {
            return Optional.empty();
        }
        String key = rows.stream().anyMatch(row -> row.state() == OutboxMessage.State.FINAL)
                ? "routes.partly-refused"
                : "routes.refused";
        return Optional.of(rows.stream()
                .filter(row -> row.state() == OutboxMessage.State.REFUSED)
                .map(row -> IntegrationRouteFault.of(key, BilingualText.by(language -> row.advice(Texts.in(language)))))
                .toList());
    }
}
