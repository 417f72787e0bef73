package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.web.console.form.PackAttributeInput;
import java.util.List;
import java.util.Locale;

/**
 * The fields that one industry pack adds to a product.
 *
 * @param own whether they are the brand's own
 */
public record ProductPackForm(String name, boolean own, List<PackAttributeInput> attributes) {
    static List<ProductPackForm> all(List<PackFieldSet> sets, Locale language) {
        return sets.stream()
                .map(set -> new ProductPackForm(
                        set.pack().texts(language).name(),
                        set.pack().isOwn(),
                        PackAttributeInput.of(set.fields(), language)))
                .toList();
    }
}
