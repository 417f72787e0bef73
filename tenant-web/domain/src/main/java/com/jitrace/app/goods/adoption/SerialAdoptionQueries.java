package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lists the signed-in brand's adoptions. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class SerialAdoptionQueries {

    /** @param certified whether the chain has the batch, so that its serials are found */
    public record ListedAdoption(SerialAdoption adoption, String product, boolean certified) {}

    private final UnitOfWork unitOfWork;

    private final ReadModelQueries readModelQueries;
    private final ProductRepository productRepository;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    SerialAdoptionQueries(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            ProductRepository productRepository,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.unitOfWork = unitOfWork;

        this.readModelQueries = readModelQueries;
        this.productRepository = productRepository;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    public ListRows<ListedAdoption> page(ListQuery query) {
        return unitOfWork
                .inTransaction(() -> serialAdoptionRepository.listed(query))
                .load(refs -> where(SqlList.inOrder("ref", refs)));
    }

    private List<ListedAdoption> where(Sql condition) {
        return unitOfWork.inTransaction(() -> serialAdoptionRepository.where(condition).stream()
                .map(one -> new ListedAdoption(
                        one,
                        productRepository
                                .find(one.productId())
                                .map(Product::name)
                                .orElse(""),
                        readModelQueries.batch(one.ref()).isPresent()))
                .toList());
    }

    /** Whether the items of this batch have adopted serials. */
    public boolean has(BatchRef ref) {
        return unitOfWork
                .inTransaction(() -> serialAdoptionRepository.find(ref))
                .isPresent();
    }
}
