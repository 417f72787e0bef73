package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.goods.catalogue.ProductDraftService.StaffFields;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductPackFields;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.goods.catalogue.ProductWebLink;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.PackAttributeInput;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.SubmissionList;
import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Edits the data of one product; they are kept as a draft, or published as a new version. */
@Named
@ViewScoped
public class ProductPage implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int EMPTY_VENDORS = 1;

    @Inject
    private ProductCatalogue productCatalogue;

    @Inject
    private ProductService productService;

    @Inject
    private ProductPicturesBean pictures;

    @Inject
    private ProductFilesBean files;

    @Inject
    private ProductPackFields productPackFields;

    @Inject
    private CurrentUser user;

    @Inject
    private SubmissionList submissionList;

    @Inject
    private ConsolePageContext consolePageContext;

    @Inject
    private ProductDraftService productDraftService;

    private ProductId id = ProductId.NONE;
    private String gtin = "";
    private String sku = "";
    private String unit = "";
    private String name = "";
    private String description = "";
    private String signs = "";
    private Map<String, @Nullable String> attributes = new TreeMap<>();
    private List<ProductVendorFormRow> vendors = new ArrayList<>();
    private List<ProductLinkRow> links = new ArrayList<>();
    private List<ProductTranslationFormRow> translations = ProductTranslationFormRow.of(Map.of());

    /** The GTIN of the draft in the form, or "". */
    private String drafted = "";

    /** The id of the product that has the typed GTIN already, or "". */
    private String other = "";

    /** The number of the earlier version in the form, or "". */
    private String reopened = "";

    private boolean published;
    private transient @Nullable List<ProductPackForm> forms;

    public record TypeChoice(String id, String name) {}

    public record VersionRow(int number, String when, String by, String hash, String state, String stateName) {}

    /** Fills the form when the page is opened; an unknown id gives a form for a new product. */
    public void open() {
        if (!vendors.isEmpty()) {
            return;
        }
        Optional<Product> known = productCatalogue.find(user.required().organisation(), id);
        published = known.isPresent();
        gtin = known.map(Product::gtin).orElse(consolePageContext.parameter("draft"));
        Optional<ProductData> earlier = known.flatMap(this::askedVersion);
        reopened = earlier.isPresent() ? consolePageContext.parameter("version") : "";
        Optional<ProductData> draft =
                isEditing() && earlier.isEmpty() ? productDraftService.find(gtin) : Optional.empty();
        drafted = draft.isPresent() ? gtin : "";
        StaffFields stored = new StaffFields(
                known.map(Product::sku).orElse(""), known.map(Product::unit).orElse(""));
        StaffFields shown = draft.isPresent() ? productDraftService.staffFields(gtin, stored) : stored;
        sku = shown.sku();
        unit = shown.unit();
        earlier.or(() -> draft).or(() -> known.map(Product::sheet)).ifPresent(this::show);
        if (earlier.isPresent()) {
            // an empty row removes a language that was added later
            known.orElseThrow().sheet().translations().keySet().forEach(this::addLanguage);
        }
        if (gtin.isEmpty() && !consolePageContext.parameter("example").isEmpty()) {
            gtin = productService.firstGtin();
            name = consolePageContext.say("first.example.name");
            description = consolePageContext.say("first.example.description");
            signs = consolePageContext.say("first.example.sign");
        }
        addVendor();
        addLink();
    }

    private Optional<ProductData> askedVersion(Product product) {
        String number = consolePageContext.parameter("version");
        return isEditing() && number.matches("[0-9]{1,9}")
                ? productService.version(product.id(), Integer.parseInt(number))
                : Optional.empty();
    }

    private void show(ProductData sheet) {
        translations = ProductTranslationFormRow.of(sheet.translations());
        name = sheet.name();
        description = sheet.description();
        signs = String.join("\n", sheet.signs());
        attributes = new TreeMap<>(sheet.attributes());
        pictures.show(sheet.pictures());
        sheet.vendors().forEach(vendor -> vendors.add(ProductVendorFormRow.of(vendor)));
        sheet.links().forEach(link -> links.add(ProductLinkRow.of(link)));
        files.show(sheet.media());
    }

    public void addVendor() {
        for (int i = 0; i < EMPTY_VENDORS && vendors.size() < ProductData.VENDORS_MAX; i++) {
            vendors.add(new ProductVendorFormRow());
        }
    }

    public void addLanguage(String tag) {
        Language.ofTag(tag)
                .filter(language ->
                        translations.stream().noneMatch(row -> row.getLanguage().equals(language)))
                .ifPresent(language -> translations.add(new ProductTranslationFormRow(language, ProductTexts.NONE)));
    }

    public void addLink() {
        if (links.size() < ProductData.LINKS_MAX) {
            links.add(new ProductLinkRow());
        }
    }

    /** Link types of the GS1 Web vocabulary, by their names in this language. */
    public List<TypeChoice> linkTypes() {
        return ProductWebLink.TYPES.stream()
                .map(type -> new TypeChoice(type, consolePageContext.say("link.type." + type)))
                .toList();
    }

    public @Nullable String save() {
        return send(productService::take, described -> {
            productDraftService.discard(drafted);
            boolean newUnit = productService.setUnit(gtin, unit);
            String withoutVersion =
                    productService.setSku(gtin, sku) || newUnit ? "product.sku-saved" : "products.nothing-new";
            return consolePageContext.go(
                    "products", described.products() > 0 ? "product.saved" : withoutVersion, name.strip());
        });
    }

    /** Keeps the form as a draft, and opens that with its preview. */
    public @Nullable String keep() {
        return send(productService::keepAsDraft, kept -> {
            String now = Gtin.read(gtin).orElseThrow().value();
            productDraftService.setStaffFields(now, new StaffFields(sku, unit));
            if (!now.equals(drafted)) {
                productDraftService.discard(drafted);
            }
            return consolePageContext.go(
                    published ? "product?tab=change&id=" + id : "product?draft=" + now, "draft.kept");
        });
    }

    private @Nullable String send(
            BiFunction<ProductForm, Map<String, ProductTexts>, ProductService.Import> use,
            Function<ProductService.Described, String> next) {
        // also uploads a file that was chosen but not added yet
        boolean complete = pictures.finish() & files.finish();
        Optional<Product> replaced = productService.otherWithGtin(gtin, published ? gtin : drafted);
        other = replaced.map(Product::id).orElse(ProductId.NONE).value();
        if (replaced.isPresent()) {
            return consolePageContext.refuseAt(
                    "gtin",
                    consolePageContext.say("product.gtin-taken", replaced.get().name()));
        }
        Optional<FieldFault> skuFault =
                productCatalogue.skuFault(user.required().organisation(), gtin, sku);
        skuFault.ifPresent(fault -> consolePageContext.refuseAt("sku", fault.in(consolePageContext.text())));
        Optional<FieldFault> unitFault = Product.unitFault(unit);
        unitFault.ifPresent(fault -> consolePageContext.refuseAt("unit", fault.in(consolePageContext.text())));
        if (!complete || skuFault.isPresent() || unitFault.isPresent()) {
            return null;
        }
        ProductForm draft = new ProductForm(
                gtin,
                name,
                description,
                filled(),
                pictures.getHashes(),
                signs.lines().toList(),
                vendors.stream().map(ProductVendorFormRow::draft).toList(),
                links.stream().map(ProductLinkRow::draft).toList(),
                files.drafts());
        ProductService.Import outcome = use.apply(
                draft,
                translations.stream()
                        .collect(Collectors.toMap(row -> row.getLanguage().tag(), ProductTranslationFormRow::words)));
        if (outcome instanceof ProductService.Faulty faulty) {
            faulty.problems()
                    .forEach(problem -> consolePageContext.refuseAt(field(problem.field()), sentence(problem)));
            return null;
        }
        return next.apply((ProductService.Described) outcome);
    }

    private static String field(String column) {
        return column.contains(".") ? "a-" + column.replace('.', '-') : column;
    }

    /** The attributes with a value; Faces gives null for a list without a selection. */
    private Map<String, String> filled() {
        Map<String, String> filled = new TreeMap<>();
        attributes.forEach((attribute, value) -> {
            if (value != null && !value.isBlank()) {
                filled.put(attribute, value.strip());
            }
        });
        return filled;
    }

    private String sentence(FieldFault problem) {
        String where = consolePageContext.text().has("product.field." + problem.field())
                ? consolePageContext.say("product.field." + problem.field())
                : attributes().stream()
                        .filter(form -> form.name().equals(problem.field()))
                        .map(PackAttributeInput::label)
                        .findFirst()
                        .orElse(problem.field());
        String advice = problem.in(consolePageContext.text());
        String value = problem.value().isEmpty() ? "" : " “" + problem.value() + "”";
        return where + value + ": " + advice;
    }

    public List<ProductPackForm> industries() {
        if (forms == null) {
            forms = ProductPackForm.all(productPackFields.offered(), consolePageContext.locale());
        }
        return forms;
    }

    /** A product is of an industry as soon as it has one of its values. */
    public boolean isOf(ProductPackForm industry) {
        return industry.attributes().stream().map(PackAttributeInput::name).anyMatch(filled()::containsKey);
    }

    /** Also those of packs that are off or gone. */
    public List<LabelledValue> labelledValues() {
        return productPackFields.labelled(filled(), consolePageContext.text().language());
    }

    private List<PackAttributeInput> attributes() {
        return industries().stream().flatMap(pack -> pack.attributes().stream()).toList();
    }

    public List<VersionRow> versions() {
        return !published
                ? List.of()
                : productService.versions(id).stream()
                        .map(version -> {
                            SubmissionList.Row sent = submissionList.of(version.outboxId());
                            return new VersionRow(
                                    version.version(),
                                    consolePageContext.minute(version.writtenAt()),
                                    version.writtenBy(),
                                    version.sheetHash().substring(0, 12),
                                    sent.state(),
                                    sent.stateName());
                        })
                        .toList();
    }

    public String other() {
        return other;
    }

    public boolean isNew() {
        return !published;
    }

    /** A published product is read as facts until the person wants to change it. */
    public boolean isEditing() {
        return !published || consolePageContext.parameter("tab").equals("change");
    }

    public String reopened() {
        return reopened;
    }

    public String drafted() {
        return drafted;
    }

    public List<ProductTranslationFormRow> getTranslations() {
        return translations;
    }

    public List<ProductVendorFormRow> getVendors() {
        return vendors;
    }

    public List<ProductLinkRow> getLinks() {
        return links;
    }

    public Map<String, @Nullable String> getValues() {
        return attributes;
    }

    public String getId() {
        return id.value();
    }

    public void setId(@Nullable String id) {
        this.id = new ProductId(text(id));
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = text(gtin);
    }

    public String getUnit() {
        return unit;
    }

    public void setUnit(@Nullable String unit) {
        this.unit = text(unit).strip();
    }

    public String getSku() {
        return sku;
    }

    public void setSku(@Nullable String sku) {
        this.sku = text(sku).strip();
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = text(name);
    }

    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = text(description);
    }

    public String getSigns() {
        return signs;
    }

    public void setSigns(@Nullable String signs) {
        this.signs = text(signs);
    }

    private static String text(@Nullable String typed) {
        return typed == null ? "" : typed;
    }
}
