package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldLabelStore;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields that packs and the signed-in brand add to its products, named {@code pack.attribute}. Call it outside transactions. */
@ApplicationScoped
public class ProductPackFields {
    private final UnitOfWork unitOfWork;
    private final EnabledPackCache enabledPackCache;
    private final PackCaller packCaller;
    private final PackFieldLabelStore packFieldLabelStore;
    private final ProductRepository productRepository;

    @Inject
    ProductPackFields(
            UnitOfWork unitOfWork,
            EnabledPackCache enabledPackCache,
            PackCaller packCaller,
            PackFieldLabelStore packFieldLabelStore,
            ProductRepository productRepository) {
        this.unitOfWork = unitOfWork;
        this.enabledPackCache = enabledPackCache;
        this.packCaller = packCaller;
        this.packFieldLabelStore = packFieldLabelStore;
        this.productRepository = productRepository;
    }

    private BrandPacks own() {
        return enabledPackCache.of(unitOfWork.user().organisation());
    }

    /** For forms: a pack that the brand has not decided about is among them only if one of its products has such values. */
    public List<PackFieldSet> offered() {
        BrandPacks own = own();
        return own.productFields().stream()
                .filter(set -> set.pack().isOwn() || own.choice(set.pack().id()).isPresent() || isUsed(set.pack()))
                .toList();
    }

    private boolean isUsed(PackDescription pack) {
        return unitOfWork.readOnly(() -> productRepository.anyUsesFieldsOf(pack));
    }

    /** Also the values of packs that are off or gone. */
    public List<LabelledValue> labelled(Map<String, String> values, Language language) {
        return packFieldLabelStore.of(own(), values, language);
    }

    /** Checks many rows with the fields as they are now. */
    Checker checker() {
        return new Checker(own());
    }

    /** Values that the product has already stay without a check when their field is off or gone. */
    List<FieldFault> problems(Optional<Gtin> gtin, Map<String, String> attributes) {
        Checker checker = checker();
        Map<String, String> checked = new HashMap<>(attributes);
        if (gtin.isPresent() && !checker.fields.keySet().containsAll(attributes.keySet())) {
            Map<String, String> stored = unitOfWork.inTransaction(() -> productRepository
                    .findByGtin(gtin.get())
                    .map(product -> product.sheet().attributes())
                    .orElse(Map.of()));
            checked.entrySet()
                    .removeIf(one -> !checker.fields.containsKey(one.getKey())
                            && one.getValue().equals(stored.get(one.getKey())));
        }
        return checker.problems(checked);
    }

    final class Checker {
        private final BrandPacks brand;
        private final List<PackFieldSet> sets;
        private final Map<String, PackField> fields = new HashMap<>();

        private Checker(BrandPacks brand) {
            this.brand = brand;
            this.sets = brand.productFields();
            sets.forEach(set -> set.fields().forEach(field -> fields.put(field.name(), field)));
        }

        /** The canonical text of a value in a file's column. */
        String canonical(String column, String typed) {
            return Optional.ofNullable(fields.get(column))
                    .map(field -> field.canonical(typed))
                    .orElse(typed);
        }

        /** A pack without any given value is skipped. */
        List<FieldFault> problems(Map<String, String> attributes) {
            return Stream.concat(
                            new TreeMap<>(attributes)
                                    .entrySet().stream()
                                            .filter(one -> !one.getValue().isEmpty()
                                                    || one.getKey().indexOf('.') < 1)
                                            .map(Map.Entry::getKey)
                                            .filter(name -> sets.stream()
                                                    .noneMatch(set -> set.pack().owns(name)))
                                            .map(this::unknown)
                                            .distinct(),
                            sets.stream()
                                    .filter(set -> set.hasAny(attributes))
                                    .flatMap(set -> packCaller.checkProduct(set, attributes).stream()))
                    .map(problem -> FieldFault.worded(
                                    problem.attributeId(), problem.code(), texts -> advice(problem, texts))
                            .withValue(attributes.getOrDefault(problem.attributeId(), "")))
                    .toList();
        }

        private String advice(Problem problem, Texts texts) {
            Locale language = texts.language().locale();
            return Optional.ofNullable(fields.get(problem.attributeId()))
                    .map(field -> field.advice(problem, language))
                    .or(() -> sets.stream()
                            .map(PackFieldSet::pack)
                            .filter(pack -> pack.owns(problem.attributeId()))
                            .findFirst()
                            .map(pack -> pack.texts(language).problem(problem)))
                    .orElseGet(() -> texts.say(
                            texts.has(problem.code()) ? problem.code() : "import.unknown-column",
                            problem.arguments().toArray()));
        }

        /** The problems of a file's values, together with those that the product keeps in the same packs. */
        List<FieldFault> problemsOver(Map<String, String> stored, Map<String, String> given) {
            Map<String, String> all = new HashMap<>(stored);
            all.keySet()
                    .removeIf(name -> !fields.containsKey(name)
                            || sets.stream().noneMatch(set -> set.pack().owns(name) && set.hasAny(given)));
            all.putAll(given);
            return problems(all);
        }

        private Problem unknown(String name) {
            String pack = name.indexOf('.') < 1 ? name : name.substring(0, name.indexOf('.'));
            return brand.choice(pack).filter(choice -> !choice.enabled()).isPresent()
                    ? Problem.of(pack, "packs.is-off")
                    : Problem.of(pack, Problem.UNKNOWN_ATTRIBUTE);
        }
    }
}
