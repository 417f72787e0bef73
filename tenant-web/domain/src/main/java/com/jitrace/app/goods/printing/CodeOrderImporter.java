package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.LabelPrintCheck;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.NumberParser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads an order of codes, and of their labels, for a list of products. */
@ApplicationScoped
public class CodeOrderImporter implements Importer {
    public static final String KIND = "codes";
    public static final int ROWS_MAX = 300;

    private static final String PRODUCT = "gtin";
    private static final String QUANTITY = "quantity";
    private static final String LOT = "lot";
    private static final List<ImportField> FIELDS = List.of(
            ImportField.of(
                            PRODUCT,
                            BilingualText.of("print.gtin-or-sku"),
                            List.of(
                                    ColumnHeaderDictionary.GTIN,
                                    ColumnHeaderDictionary.SKU,
                                    ColumnHeaderDictionary.ARTICLE_NUMBER))
                    .exportedAs("print.gtin-or-sku")
                    .required(),
            ImportField.of(QUANTITY, ColumnHeaderDictionary.QUANTITY, ColumnHeaderDictionary.MOVED_QUANTITY)
                    .required(),
            ImportField.of(LOT, ColumnHeaderDictionary.LOT));

    private final CurrentUser user;
    private final ProductCatalogue productCatalogue;
    private final LabelPreviewService labelPreviewService;
    private final CodeOrderService codeOrderService;
    private final MultiProductCodeOrderService multiProductCodeOrderService;

    @Inject
    CodeOrderImporter(
            CurrentUser user,
            ProductCatalogue productCatalogue,
            LabelPreviewService labelPreviewService,
            CodeOrderService codeOrderService,
            MultiProductCodeOrderService multiProductCodeOrderService) {
        this.user = user;
        this.productCatalogue = productCatalogue;
        this.labelPreviewService = labelPreviewService;
        this.codeOrderService = codeOrderService;
        this.multiProductCodeOrderService = multiProductCodeOrderService;
    }

    /** @param format of the labels, or "" for codes alone; the others are as in a {@link PrintRequest} */
    public static ImportOptions options(String format, String design, String printer) {
        return ImportOptions.of("format", format).with("design", design).with("printer", printer);
    }

    /** The file that orders these quantities, by GTIN. */
    public static byte[] file(Map<String, String> quantities) {
        StringBuilder file = new StringBuilder(CsvLineWriter.of(List.of(PRODUCT, QUANTITY)));
        quantities.forEach((gtin, quantity) -> file.append(CsvLineWriter.of(List.of(gtin, quantity))));
        return file.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, FIELDS).read(bytes, options.charset());
    }

    /** A lot is printed on labels; codes alone have none. */
    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS.stream()
                .filter(field ->
                        !field.id().equals(LOT) || !options.text("format").isEmpty())
                .toList();
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        ImportOptions options = check.options();
        Optional<MultiProductCodeOrderService.LabelChoice> labels =
                options.text("format").isEmpty()
                        ? Optional.empty()
                        : Optional.of(multiProductCodeOrderService.choose(
                                options.text("format"), options.text("design"), new PartyId(options.text("printer"))));
        check.askAbout(ColumnHeaderDictionary.LOT, ColumnHeaderDictionary.EXPIRES, ColumnHeaderDictionary.SERIAL);
        List<MultiProductCodeOrderService.OrderLine> lines = check.wholeRows().stream()
                .flatMap(row -> line(row, labels, check).stream())
                .toList();
        long count = lines.stream()
                .mapToLong(MultiProductCodeOrderService.OrderLine::count)
                .sum();
        long left = codeOrderService.left();
        if (count > left) {
            check.fault(FieldFault.of(QUANTITY, "order.licence", left));
        } else if (lines.isEmpty() && check.isGood()) {
            check.fault(FieldFault.of(QUANTITY, "print.no-quantity"));
        }
        check.note(LocalisableMessage.of("print.order-sum", count, left));
        labels.ifPresent(choice ->
                check.note(LocalisableMessage.of("print.order-labels", choice.printerName(), choice.format())));
        return run -> multiProductCodeOrderService.order(lines, labels, run);
    }

    private Optional<MultiProductCodeOrderService.OrderLine> line(
            FieldRow row, Optional<MultiProductCodeOrderService.LabelChoice> labels, ImportFileCheck check) {
        int count = row.text(QUANTITY).isEmpty()
                ? 0
                : NumberParser.count(row.text(QUANTITY)).orElse(-1);
        if (count == 0) {
            check.row(row.line(), RowEffect.SKIP, () -> ImportRowChange.of(row.text(PRODUCT)));
            check.noteOnce(LocalisableMessage.of("print.row-skipped", row.line()));
            return Optional.empty();
        }
        int countMax = labels.map(choice -> choice.format().labelsMax).orElse(CodeOrderService.CODES_MAX);
        if (count < 0 || count > countMax) {
            check.fault(row.fault(QUANTITY, "order.count", countMax));
        }
        String lot = LotRepository.tidy(row.text(LOT));
        return product(row, check)
                .map(product -> {
                    String preview = labels.map(choice ->
                                    preview(labelPreviewService.ofProduct(choice.design(), product, lot), row, check))
                            .orElse("");
                    check.row(
                            row.line(),
                            RowEffect.ADD,
                            () -> ImportRowChange.of(product.name())
                                    .with(QUANTITY, String.valueOf(count))
                                    .with(LOT, lot));
                    return new MultiProductCodeOrderService.OrderLine(row.line(), product, count, lot, preview);
                })
                .filter(line -> !check.hasFault(line.line()));
    }

    private Optional<Product> product(FieldRow row, ImportFileCheck check) {
        OrganisationId brand = user.required().organisation();
        Optional<Product> product = productCatalogue
                .withGtin(brand, row.text(PRODUCT))
                .or(() -> productCatalogue.withSku(brand, row.text(PRODUCT)));
        if (product.isEmpty()) {
            check.fault(row.fault(PRODUCT, "print.product-unknown", row.text(PRODUCT)));
        } else if (product.get().isWithdrawn()) {
            check.fault(row.fault(PRODUCT, "product.is-withdrawn", product.get().name()));
        }
        return product;
    }

    /** "" if it cannot be printed. */
    private static String preview(LabelPrintCheck proof, FieldRow row, ImportFileCheck check) {
        proof.warnings().forEach(check::note);
        return switch (proof) {
            case LabelPrintCheck.Printable fits -> fits.svg();
            case LabelPrintCheck.Unprintable not -> {
                not.faults().forEach(fault -> check.fault(fault.inLine(row.line())));
                yield "";
            }
        };
    }
}
