package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductDrafts;
import com.jitrace.app.goods.catalogue.ProductWords;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Publishes the product of the first label, or takes one that the brand has. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ChoosingFirstProduct {

    private final UnitOfWork unitOfWork;
    private final DescribingProducts describing;
    private final Catalogue catalogue;
    private final ProductDrafts drafts;
    private final FirstLabelRepository firstLabelRepository;

    @Inject
    ChoosingFirstProduct(
            UnitOfWork unitOfWork,
            DescribingProducts describing,
            Catalogue catalogue,
            ProductDrafts drafts,
            FirstLabelRepository firstLabelRepository) {
        this.unitOfWork = unitOfWork;
        this.describing = describing;
        this.catalogue = catalogue;
        this.drafts = drafts;
        this.firstLabelRepository = firstLabelRepository;
    }

    /** The words of the newest draft, such as one prepared with the application, or else of a published product. */
    public Optional<ProductWords> suggestion() {
        return drafts.all().stream()
                .findFirst()
                .flatMap(draft -> drafts.find(draft.gtin()).map(sheet -> ProductWords.of(draft.gtin(), sheet)))
                .or(() -> catalogue.all(unitOfWork.user().organisation()).stream()
                        .findFirst()
                        .map(product -> ProductWords.of(product.gtin(), product.sheet())));
    }

    public String sampleGtin() {
        return describing.firstGtin().substring(1);
    }

    /** A published product with this GTIN stays as it is, and so does a draft that has more than words. Returns the faults. */
    public List<FieldFault> choose(ProductWords words, List<String> pictures) {
        long outboxId = 0;
        if (find(words).isEmpty()) {
            switch (describing.take(words.form(pictures))) {
                case DescribingProducts.Faulty faulty -> {
                    return faulty.problems();
                }
                case DescribingProducts.Described described -> outboxId = described.outboxId();
            }
            String gtin = Gtin.read(words.gtin()).orElseThrow().value();
            drafts.find(gtin)
                    .filter(draft -> draft.equals(ProductWords.of(gtin, draft).sheet()))
                    .ifPresent(draft -> drafts.discard(gtin));
        }
        FirstLabelRow chosen = new FirstLabelRow(find(words).orElseThrow().id(), "", "", outboxId);
        unitOfWork.inTransaction(() -> firstLabelRepository.store(chosen));
        return List.of();
    }

    private Optional<Product> find(ProductWords words) {
        return catalogue
                .withGtin(unitOfWork.user().organisation(), words.gtin())
                .filter(product -> !product.isWithdrawn());
    }
}
