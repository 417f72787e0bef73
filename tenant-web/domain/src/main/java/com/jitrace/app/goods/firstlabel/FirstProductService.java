package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.identifier.BatchRef;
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
public class FirstProductService {

    private final UnitOfWork unitOfWork;
    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final ProductDraftService productDraftService;
    private final FirstLabelRepository firstLabelRepository;

    @Inject
    FirstProductService(
            UnitOfWork unitOfWork,
            ProductService productService,
            ProductCatalogue productCatalogue,
            ProductDraftService productDraftService,
            FirstLabelRepository firstLabelRepository) {
        this.unitOfWork = unitOfWork;
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.productDraftService = productDraftService;
        this.firstLabelRepository = firstLabelRepository;
    }

    /** The words of the newest draft, such as one prepared with the application, or else of a published product. */
    public Optional<MinimalProductForm> suggestion() {
        return productDraftService.all().stream()
                .findFirst()
                .flatMap(draft ->
                        productDraftService.find(draft.gtin()).map(sheet -> MinimalProductForm.of(draft.gtin(), sheet)))
                .or(() -> productCatalogue.all(unitOfWork.user().organisation()).stream()
                        .findFirst()
                        .map(product -> MinimalProductForm.of(product.gtin(), product.sheet())));
    }

    public String sampleGtin() {
        return productService.firstGtin().substring(1);
    }

    /** A published product with this GTIN stays as it is, and so does a draft that has more than words. Returns the faults. */
    public List<FieldFault> choose(MinimalProductForm words, List<String> pictures) {
        long outboxId = 0;
        if (find(words).isEmpty()) {
            switch (productService.take(words.form(pictures))) {
                case ProductService.Faulty faulty -> {
                    return faulty.problems();
                }
                case ProductService.Described described -> outboxId = described.outboxId();
            }
            String gtin = Gtin.read(words.gtin()).orElseThrow().value();
            productDraftService
                    .find(gtin)
                    .filter(draft ->
                            draft.equals(MinimalProductForm.of(gtin, draft).sheet()))
                    .ifPresent(draft -> productDraftService.discard(gtin));
        }
        FirstLabelProgress chosen =
                new FirstLabelProgress(find(words).orElseThrow().id(), BatchRef.NONE, "", outboxId);
        unitOfWork.inTransaction(() -> firstLabelRepository.store(chosen));
        return List.of();
    }

    private Optional<Product> find(MinimalProductForm words) {
        return productCatalogue
                .withGtin(unitOfWork.user().organisation(), words.gtin())
                .filter(product -> !product.isWithdrawn());
    }
}
