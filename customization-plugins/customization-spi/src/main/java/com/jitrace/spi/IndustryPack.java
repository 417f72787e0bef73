package com.jitrace.spi;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The extension of the platform for one industry. A pack registers one bean of this type from a CDI portable extension; each brand
 * switches it on for itself. The methods are called from many threads and must always give the same answers, without a clock, input or output. A pack
 * can only add to the platform; it cannot change which blocks are valid.
 *
 * <p>All methods except the first three are optional. The tests of a pack extend {@code IndustryPackContract} (in customization-testkit), which
 * checks everything that the platform relies on.
 *
 * <p>The methods that take an {@link ItemContext} are called for items whose product has a value of {@link #attributes()}, or for all items of the
 * brand if the pack has no such attributes. Two different attributes of one pack never have the same id, wherever they are used.
 */
public interface IndustryPack {
    /** {@code [a-z][a-z0-9-]{1,30}}, unique in an installation. It must never change, because it is stored with product data. */
    String id();

    /** The pack's own version, shown to operators. */
    String version();

    /** Name in English, for when no translation is available; the translated name has the bundle key {@link PackTexts#NAME}. */
    String name();

    /** Attributes of a product in the order of the form; their ids are unique within the pack. */
    default List<ProductAttribute> attributes() {
        return List.of();
    }

    /**
     * Problems of the values in combination. It is called only with values that pass the check of each attribute; absent values are not in the map.
     * The codes of its problems are keys of the pack's bundle.
     */
    default List<Problem> checkTogether(Map<String, String> values) {
        return List.of();
    }

    /** The pack's texts. A pack with attributes needs them, because they contain the labels. */
    default Optional<MessageBundle> messages() {
        return Optional.empty();
    }

    /** Attributes of a production lot. The days of production, expiry and best-before are the platform's, see {@link ItemContext.Lot}. */
    default List<ProductAttribute> lotAttributes() {
        return List.of();
    }

    /** Further attributes of one of the platform's steps. A required one stops the step when it is missing. */
    default List<ProductAttribute> stepAttributes(Act act) {
        return List.of();
    }

    /** Steps that the platform does not have, such as cooling or a repair. */
    default List<BusinessStep> businessSteps() {
        return List.of();
    }

    /** What each brand can set. The values are in {@link ItemContext#settings()}; the pack has its own defaults for absent ones. */
    default List<ProductAttribute> settings() {
        return List.of();
    }

    /** Judges a step before it is recorded. The chain knows nothing of these rules. */
    default List<Finding> checkStep(ProcessStep step, ItemContext item) {
        return List.of();
    }

    /** The same for a pack that needs the circumstances. The platform calls this one. */
    default List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        return checkStep(step, item);
    }

    /** Reacts to a step that has become final, which is the newest of the item's steps. Each finding is sent to the brand as a notification. */
    default List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return List.of();
    }

    /** Reasons that everybody reads beside a verdict. They cannot remove or soften what the platform says. */
    default List<Finding> verdictReasons(ItemContext item) {
        return List.of();
    }

    /** The same for a pack that needs the item's files. The platform calls this one. */
    default List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return verdictReasons(item);
    }

    /** Sections of the consumer's page. */
    default List<Section> consumerSections(ItemContext item) {
        return List.of();
    }

    /** Sections of the product's electronic label, a page without counting and marketing. The context has no lot and no steps. */
    default List<Section> electronicLabel(ItemContext item) {
        return List.of();
    }

    /** Up to three short lines that are printed with the product's codes. The context has no lot and no steps. */
    default List<Phrase> labelLines(ItemContext item) {
        return List.of();
    }

    /** Whether the law wants a QR code on the industry's products. A label with another symbol then gets a warning. */
    default boolean requiresQrCode() {
        return false;
    }

    /** Tables that the brand can export; {@link #reportRows} fills them. */
    default List<Report> reports() {
        return List.of();
    }

    /**
     * The rows that one step in the report's period adds: mostly none or one, each with a cell for each column.
     *
     * @param step the newest of the item's steps
     * @param goods the items that share this context
     */
    default List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return List.of();
    }

    /** Languages beyond {@link MessageBundle#LANGUAGES} in which consumers can read the pack's sections. Texts that they lack are shown in English, or else in the pack's first language. */
    default List<Locale> languages() {
        return List.of();
    }

    /**
     * The vintage, or a like name, of the goods that this product's electronic label is for. The label of a vintage is that of the newest version
     * of the product that has it. Without one, each change of the product's values makes a new label.
     */
    default Optional<String> labelVintage(ItemContext item) {
        return Optional.empty();
    }

    /** Products for the demo and for the contract tests. */
    default List<Example> examples() {
        return List.of();
    }

    /**
     * The JSON of a pack file that a brand can copy into its own rules and change; {@code PackFileReader} reads it. It has no settings and no text
     * patterns, and its rules fire only for products with a value in one of its fields. A {@code JarPack} makes it from its own file.
     */
    default Optional<String> template() {
        return Optional.empty();
    }

    /** The digital product passport that the industry's products can have. */
    default Optional<PassportType> passport() {
        return Optional.empty();
    }

    /** A passport in one of its {@linkplain PassportType#forms further forms}. */
    default List<DocumentValue> passportDocument(String form, PassportView passport) {
        return List.of();
    }
}
