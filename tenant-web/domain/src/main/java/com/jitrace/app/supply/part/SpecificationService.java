package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.specification.Specification;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Makes a manufacturer's product a part number, with its requirements and the way it is traced. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class SpecificationService {
    public sealed interface Outcome permits Specified, UnknownProduct {}

    /** @param version 1 for the first; unchanged when the specification is the same */
    public record Specified(int version, String hash) implements Outcome {}

    /** The manufacturer has no such product. */
    public record UnknownProduct() implements Outcome {}

    /**
     * A part number for the manufacturer's list.
     *
     * @param specification the newest
     */
    public record Row(Product product, PartNumber number, SpecificationVersion specification) {}

    private final Databases databases;

    private final CurrentUser user;
    private final Clock clock;
    private final MediaFileFinder mediaFileFinder;
    private final ProductRepository productRepository;
    private final PartRepository partRepository;

    @Inject
    SpecificationService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            MediaFileFinder mediaFileFinder,
            ProductRepository productRepository,
            PartRepository partRepository) {
        this.databases = databases;

        this.user = user;
        this.clock = clock;
        this.mediaFileFinder = mediaFileFinder;
        this.productRepository = productRepository;
        this.partRepository = partRepository;
    }

    /** Writes the next version of a part number's specification; the first one makes the product a part number. */
    public Outcome specify(ProductId product, TracingMode tracing, Specification specification) {
        SignedInUser who = user.required();
        return databases.inTransaction(who.organisation(), () -> {
            if (productRepository.find(product).isEmpty()) {
                return new UnknownProduct();
            }

            PartNumber number = partRepository.number(product).orElseGet(() -> {
                PartNumber added = new PartNumber(product);
                partRepository.insert(added);
                return added;
            });
            specification.attachments().forEach(one -> mediaFileFinder.keep(one.sha256()));
            Optional<SpecificationVersion> newest = partRepository.specification(product);
            if (newest.isPresent() && newest.get().hash().equals(specification.hash())) {
                number.specified(tracing, number.version(), clock.millis());
                return new Specified(number.version(), specification.hash());
            }
            int version = number.version() + 1;
            number.specified(tracing, version, clock.millis());
            partRepository.flush();
            partRepository.insert(new SpecificationVersion(
                    new SpecificationVersion.Id(product.value(), version),
                    specification,
                    who.displayName(),
                    clock.millis()));
            return new Specified(version, specification.hash());
        });
    }

    /** The signed-in manufacturer's part numbers. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<Row> all() {
        return databases.inTransaction(
                user.required().organisation(),
                () -> partRepository.numbers().stream()
                        .flatMap(number -> row(number.productId()).stream())
                        .toList());
    }

    /** One part number of the signed-in manufacturer. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Optional<Row> find(ProductId product) {
        return databases.inTransaction(user.required().organisation(), () -> row(product));
    }

    private Optional<Row> row(ProductId product) {

        return partRepository
                .specification(product)
                .map(newest -> new Row(
                        productRepository.find(product).orElseThrow(),
                        partRepository.number(product).orElseThrow(),
                        newest));
    }
}
