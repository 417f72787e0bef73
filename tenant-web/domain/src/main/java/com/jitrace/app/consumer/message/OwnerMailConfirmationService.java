package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets the reader of a letter confirm or erase their address by its link, without the owner's key. */
@ApplicationScoped
public class OwnerMailConfirmationService {
    private static final Pattern LINK = Pattern.compile("([0-9A-Z]{5})([0-9a-f]{32})");

    public enum MailChoice {
        CONFIRM,
        STOP_NEWS,
        ERASE
    }

    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final OwnerContactRepository ownerContactRepository;

    @Inject
    OwnerMailConfirmationService(
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            OwnerContactRepository ownerContactRepository) {
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.ownerContactRepository = ownerContactRepository;
    }

    /** Gives the number of items concerned. */
    public OwnerRequestResult<Integer> answer(String token, MailChoice choice) {
        Matcher parts = LINK.matcher(token);
        Optional<OrganisationId> brand =
                parts.matches() ? codeBatchIssuerRepository.owner(new BatchRef(parts.group(1))) : Optional.empty();
        int items = brand.map(found -> databases.inTransaction(found, () -> apply(parts.group(2), choice)))
                .orElse(0);
        return items == 0 ? OwnerRequestRefusalReason.MAIL_LINK.answer() : OwnerRequestResult.of(items);
    }

    private int apply(String token, MailChoice choice) {
        List<Long> ids = ownerContactRepository.withToken(token).stream()
                .map(OwnerContact::id)
                .toList();
        switch (choice) {
            case CONFIRM -> ownerContactRepository.confirm(ids);
            case STOP_NEWS -> ownerContactRepository.stopNews(ids);
            case ERASE -> ownerContactRepository.erase(ids);
        }
        return ids.size();
    }
}
