package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lets a brand write to the owners who chose to get its news. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class BrandNewsService {
    static final int TITLE_CHARACTERS_MAX = 80;
    static final int TEXT_CHARACTERS_MAX = 600;

    /** An owner who tires of news switches off the warnings too. */
    static final int NEWS_A_WEEK_MAX = 6;

    /** Without a product or a language it is for all. */
    public record NewsDraft(Optional<ProductId> product, Optional<Language> language, String title, String text) {}

    private final UnitOfWork unitOfWork;
    private final OwnerMessageWorker ownerMessageWorker;
    private final BrandNewsRepository brandNewsRepository;
    private final OwnerContactRepository ownerContactRepository;
    private final SuspensionQueries suspensionQueries;

    @Inject
    BrandNewsService(
            UnitOfWork unitOfWork,
            OwnerMessageWorker ownerMessageWorker,
            BrandNewsRepository brandNewsRepository,
            OwnerContactRepository ownerContactRepository,
            SuspensionQueries suspensionQueries) {
        this.unitOfWork = unitOfWork;
        this.ownerMessageWorker = ownerMessageWorker;
        this.brandNewsRepository = brandNewsRepository;
        this.ownerContactRepository = ownerContactRepository;
        this.suspensionQueries = suspensionQueries;
    }

    public List<OwnerNewsletter> newest() {
        return unitOfWork.inTransaction(brandNewsRepository::newest);
    }

    /** The phones and mail addresses that want news. */
    public long subscribers() {
        return unitOfWork.inTransaction(ownerContactRepository::countSubscribers);
    }

    /** The same news again within a week is not sent twice. */
    public Optional<AfterSalesRefusal> send(NewsDraft draft) {
        if (draft.title().isBlank()
                || draft.title().length() > TITLE_CHARACTERS_MAX
                || draft.text().isBlank()
                || draft.text().length() > TEXT_CHARACTERS_MAX) {
            return Optional.of(AfterSalesRefusal.NEWS_WORDS);
        }
        return unitOfWork.inTransaction(
                () -> suspensionQueries.isInForce() ? Optional.of(AfterSalesRefusal.SUSPENDED) : queue(draft));
    }

    private Optional<AfterSalesRefusal> queue(NewsDraft draft) {
        String product = AsciiColumn.searchValue(
                draft.product().orElse(ProductId.NONE).value().strip());
        String language = draft.language().map(Language::stored).orElse("");
        List<String> content =
                List.of(product, language, draft.title().strip(), draft.text().strip());
        List<List<String>> lately = brandNewsRepository.lockSentSince(
                unitOfWork.now() - Duration.ofDays(7).toMillis());
        if (lately.contains(content)) {
            return Optional.empty();
        } else if (lately.size() >= NEWS_A_WEEK_MAX) {
            return Optional.of(AfterSalesRefusal.NEWS_TOO_OFTEN);
        }
        List<OwnerMessageRepository.Target> audience = ownerContactRepository.newsAudience(
                draft.product().map(typed -> new ProductId(product)), draft.language());
        if (audience.isEmpty()) {
            return Optional.of(AfterSalesRefusal.NO_AUDIENCE);
        }
        String id = unitOfWork.newId();
        brandNewsRepository.insert(id, content, audience, unitOfWork.now());
        ownerMessageWorker.add(new OwnerMessageTopic(OwnerMessageTopic.Kind.NEWS, id), audience);
        return Optional.empty();
    }
}
