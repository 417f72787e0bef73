package com.jitrace.app.goods.translation;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lists and changes the signed-in brand's translations. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PhraseTranslationService {
    private final UnitOfWork unitOfWork;
    private final BrandTextTranslationRepository brandTextTranslationRepository;

    @Inject
    PhraseTranslationService(UnitOfWork unitOfWork, BrandTextTranslationRepository brandTextTranslationRepository) {
        this.unitOfWork = unitOfWork;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
    }

    public ListRows<TranslatedBrandText> page(ListQuery query) {

        return unitOfWork.inTransaction(() -> brandTextTranslationRepository.page(query));
    }

    /** Returns why nothing was stored. */
    public List<FieldFault> keep(TranslatedBrandText phrase) {
        if (!phrase.faults().isEmpty()) {
            return phrase.faults();
        } else if (phrase.translation().isEmpty()) {
            remove(phrase.id());
            return List.of();
        }
        return unitOfWork.inTransaction(() -> {
            brandTextTranslationRepository.store(List.of(phrase));
            return List.of();
        });
    }

    public void remove(String id) {
        unitOfWork.inTransaction(() -> {
            brandTextTranslationRepository.delete(id);
            return true;
        });
    }
}
