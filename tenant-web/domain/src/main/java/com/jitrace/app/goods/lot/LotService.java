package com.jitrace.app.goods.lot;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lists the signed-in brand's lots, and stores their days and attributes. A lot that is not known yet is opened, so that it has its days when it is released. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LotService {
    public static final int ROWS_MAX = 500;

    /** @param items all that were ever released with it or given to it */
    public record LotRow(
            String id,
            ProductId productId,
            String product,
            String gtin,
            String label,
            LotDates days,
            long items,
            long unsold,
            Map<String, String> attributes) {}

    record Typed(int line, LotForm form) {}

    record Checked(
            int line,
            ProductId product,
            String label,
            Optional<ProductionLot> known,
            LotDates days,
            Map<String, String> attributes) {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final LotRepository lotRepository;
    private final Outbox outbox;
    private final EnabledPackCache enabledPackCache;
    private final ProductRepository productRepository;
    private final LotListQueries lotListQueries;

    @Inject
    LotService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            LotRepository lotRepository,
            Outbox outbox,
            EnabledPackCache enabledPackCache,
            ProductRepository productRepository,
            LotListQueries lotListQueries) {
        this.enabledPackCache = enabledPackCache;
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.lotRepository = lotRepository;
        this.outbox = outbox;
        this.productRepository = productRepository;
        this.lotListQueries = lotListQueries;
    }

    /** The text is a part of a label, a product's name or a GTIN, or a lot's id. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public ListRows<LotRow> page(ListQuery query) {
        return unitOfWork
                .inTransaction(() -> lotListQueries.pageIds(query))
                .load(ids -> unitOfWork.inTransaction(() -> lotListQueries.rows(ids)));
    }

    /** What packs and the brand add to a lot. */
    public List<PackFieldSet> fields() {
        return enabledPackCache.of(unitOfWork.user().organisation()).lotFields();
    }

    public SaveResult save(LotForm form) {
        return store(List.of(new Typed(0, form)), ImportRun.DIRECT);
    }

    /** Stores each row, or none. */
    SaveResult store(List<Typed> rows, ImportRun run) {
        List<PackFieldSet> fields = fields();
        PartyId brand = organisationDirectory.brandParty(unitOfWork.user().organisation());
        return unitOfWork.inTransaction(() -> run.whole(() -> {
            List<FieldFault> faults = new ArrayList<>();
            List<Checked> all = checkAll(rows, fields, faults::add);
            return faults.isEmpty() ? write(brand, all) : new SaveResult.NotStored(faults);
        }));
    }

    List<Checked> preview(List<Typed> rows, Consumer<FieldFault> faults) {
        List<PackFieldSet> fields = fields();
        return unitOfWork.readOnly(() -> checkAll(rows, fields, faults));
    }

    private List<Checked> checkAll(List<Typed> rows, List<PackFieldSet> fields, Consumer<FieldFault> faults) {
        Map<String, Integer> lines = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<ProductId, Function<String, Optional<ProductionLot>>> finders = new HashMap<>();
        List<Checked> all = new ArrayList<>();
        for (Typed row : rows) {
            Consumer<FieldFault> ofRow = fault -> faults.accept(fault.inLine(row.line()));
            check(row, fields, finders, ofRow).ifPresent(one -> {
                all.add(one);
                Optional.ofNullable(lines.putIfAbsent(one.product() + LotRepository.tidy(one.label()), row.line()))
                        .ifPresent(first -> ofRow.accept(FieldFault.of("lot", "list.twice", first)));
            });
        }
        return all;
    }

    private Optional<Checked> check(
            Typed row,
            List<PackFieldSet> fields,
            Map<ProductId, Function<String, Optional<ProductionLot>>> finders,
            Consumer<FieldFault> faults) {
        LotForm form = row.form();
        String named = Gtin.read(form.product()).map(Gtin::value).orElse(AsciiColumn.searchValue(form.product()));
        List<ProductId> products = productRepository.idsByGtinOrId(named);
        if (products.isEmpty() || !LotRepository.isLabel(form.lot())) {
            faults.accept(
                    products.isEmpty()
                            ? FieldFault.of("product", "lots.product-bad", form.product())
                            : FieldFault.of("lot", form.lot().isBlank() ? "lots.lot-missing" : "capture.lot-form")
                                    .withCode("capture.lot-form"));
            return Optional.empty();
        }
        Optional<ProductionLot> known = row.line() > 0
                ? finders.computeIfAbsent(products.getFirst(), lotRepository::finder)
                        .apply(form.lot())
                : lotRepository.find(products.getFirst(), form.lot());
        if (known.isEmpty() && row.line() > 0) {
            lotRepository.damagedBySpreadsheet(products.getFirst(), form.lot()).ifPresent(faults);
        }
        return Optional.of(new Checked(
                row.line(),
                products.getFirst(),
                form.lot(),
                known,
                form.over(known.map(ProductionLot::days).orElse(LotDates.NONE), faults),
                form.attributesOver(known.map(ProductionLot::attributes).orElse(Map.of()), fields, faults)));
    }

    private SaveResult write(PartyId brand, List<Checked> all) {
        int changed = (int) all.stream()
                .filter(one -> one.known()
                        .filter(lot -> !lot.days().equals(one.days())
                                || !lot.attributes().equals(one.attributes()))
                        .isPresent())
                .count();
        List<Statement> openings = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (Checked one : all) {
            LotRepository.Named named = lotRepository.named(one.product(), one.label(), one.known());
            named.opening().ifPresent(openings::add);
            ProductionLot lot = lotRepository.findProductionLot(named.id()).orElseThrow();
            lot.date(one.days());
            lot.describe(one.attributes());
            ids.add(named.id());
        }
        if (!openings.isEmpty()) {
            outbox.add(unitOfWork.user().organisation(), brand, "lot", unitOfWork.user(), openings);
        }
        return new SaveResult.Stored(ids, openings.size(), changed, List.of());
    }
}
