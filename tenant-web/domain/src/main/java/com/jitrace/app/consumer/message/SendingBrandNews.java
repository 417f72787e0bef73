package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.service.CareRefusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.suspension.Suspension;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Lets a brand write to the owners who chose to get its news. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class SendingBrandNews {
    static final int TITLE_CHARACTERS_MAX = 80;
    static final int TEXT_CHARACTERS_MAX = 600;

    /** An owner who tires of news switches off the warnings too. */
    static final int NEWS_A_WEEK_MAX = 6;

    /** Without a product or a language it is for all. */
    public record NewsDraft(Optional<String> product, Optional<Language> language, String title, String text) {}

    private final UnitOfWork unitOfWork;
    private final SendingOwnerMessages sending;

    @Inject
    SendingBrandNews(UnitOfWork unitOfWork, SendingOwnerMessages sending) {
        this.unitOfWork = unitOfWork;
        this.sending = sending;
    }

    public List<BrandNews> newest() {
        return unitOfWork.inOwnDatabase(session -> BrandNews.newest(session, Sql.of("TRUE")));
    }

    /** The phones and mail addresses that want news. */
    public long subscribers() {
        return unitOfWork.inOwnDatabase(
                Sql.of("SELECT COUNT(DISTINCT recipient) FROM owner_contact WHERE confirmed AND news")::number);
    }

    /** The same news again within a week is not sent twice. */
    public Optional<CareRefusal> send(NewsDraft draft) {
        if (draft.title().isBlank()
                || draft.title().length() > TITLE_CHARACTERS_MAX
                || draft.text().isBlank()
                || draft.text().length() > TEXT_CHARACTERS_MAX) {
            return Optional.of(CareRefusal.NEWS_WORDS);
        }
        return unitOfWork.inOwnDatabase(
                session -> Suspension.isInForce(session) ? Optional.of(CareRefusal.SUSPENDED) : queue(session, draft));
    }

    private Optional<CareRefusal> queue(Session session, NewsDraft draft) {
        String product = Sql.ascii(draft.product().orElse("").strip());
        String language = draft.language().map(Language::stored).orElse("");
        List<String> content =
                List.of(product, language, draft.title().strip(), draft.text().strip());
        List<List<String>> lately = Sql.of(
                        "SELECT product_id, language, title, words FROM brand_news WHERE sent_at > ? FOR UPDATE",
                        unitOfWork.now() - Duration.ofDays(7).toMillis())
                .list(session, row -> List.of(row.getString(1), row.getString(2), row.getString(3), row.getString(4)));
        if (lately.contains(content)) {
            return Optional.empty();
        } else if (lately.size() >= NEWS_A_WEEK_MAX) {
            return Optional.of(CareRefusal.NEWS_TOO_OFTEN);
        }
        List<OwnerMessageRepository.Target> audience = new OwnerContactRepository(session)
                .audience(Sql.of("news")
                        .andIf(
                                draft.product().isPresent(),
                                "ref IN (SELECT b.ref FROM rm_batch b WHERE b.product_id = ?)",
                                product)
                        .andIf(!language.isEmpty(), "language = ?", language));
        if (audience.isEmpty()) {
            return Optional.of(CareRefusal.NO_AUDIENCE);
        }
        String id = unitOfWork.newId();
        Sql.of(
                        "INSERT INTO brand_news (id, product_id, language, title, words, recipients, sent_at) VALUES (?, ?, ?, ?)",
                        id,
                        content,
                        audience.stream()
                                .map(OwnerMessageRepository.Target::recipient)
                                .distinct()
                                .count(),
                        unitOfWork.now())
                .execute(session);
        sending.add(session, new Topic(Topic.Kind.NEWS, id), audience);
        return Optional.empty();
    }
}
