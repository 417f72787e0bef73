package com.jitrace.app.web.console.input;

import com.jitrace.app.web.console.list.SearchWords;
import jakarta.el.ELContext;
import jakarta.faces.component.UIComponent;
import jakarta.faces.component.UISelectItems;
import jakarta.faces.context.FacesContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tag {@code j:choice}: one of many products or partners, which its {@code f:selectItems} or its {@code source} names. They are read only when the user types or has
 * chosen one, and the page does not carry them.
 */
public class ChoiceInput extends SuggestingInput {
    private static final String CHOICE = "suggested";
    private static final int SUGGESTIONS_MAX = 30;

    private final Map<String, String> shown = new HashMap<>();
    private @Nullable Map<String, String> labels;

    public ChoiceInput() {
        setVar(CHOICE);
        setDropdown(true);
        setDropdownTabindex("-1");
        setForceSelection(true);
        setMaxResults(SUGGESTIONS_MAX);
    }

    /** A pasted id finds its choice too. */
    @Override
    public List<String> suggest(String typed) {
        Map<String, String> found = source().find(typed, SUGGESTIONS_MAX + 1);
        shown.putAll(found);
        return List.copyOf(found.keySet());
    }

    private ChoiceSource source() {
        return getAttributes().get("source") instanceof ChoiceSource source ? source : this::amongItems;
    }

    private Map<String, String> amongItems(String typed, int countMax) {
        if (labels().containsKey(typed)) {
            return Map.of(typed, labels().getOrDefault(typed, ""));
        }
        SearchWords wanted = SearchWords.of(typed);
        Map<String, String> found = new LinkedHashMap<>();
        labels().entrySet().stream()
                .filter(one -> wanted.areIn(one.getValue()))
                .sorted(Comparator.comparing(one -> !one.getValue().equalsIgnoreCase(typed)))
                .limit(countMax)
                .forEach(one -> found.put(one.getKey(), one.getValue()));
        return found;
    }

    private boolean isChoice(String key) {
        if (!shown.containsKey(key)) {
            shown.putAll(source().find(key, 1));
        }
        return shown.containsKey(key);
    }

    @Override
    public String getMoreText() {
        return InputComponentTranslations.current().say("list.narrow");
    }

    @Override
    public String getItemValue() {
        String key = Objects.toString(
                getFacesContext().getExternalContext().getRequestMap().get(CHOICE), "");
        return !key.isEmpty() && isChoice(key) ? key : "";
    }

    @Override
    public String getItemLabel() {
        return getItemValue().isEmpty() ? "" : shown.getOrDefault(getItemValue(), "");
    }

    @Override
    protected void validateValue(FacesContext context, Object key) {
        if (!isEmpty(key) && !isChoice(key.toString())) {
            InputComponentTranslations.refuse(context, this, "input.no-choice");
        }
    }

    private Map<String, String> labels() {
        if (labels == null) {
            labels = new LinkedHashMap<>();
            for (UIComponent child : getChildren()) {
                if (child instanceof UISelectItems items) {
                    read(items, labels);
                }
            }
        }
        return labels;
    }

    private void read(UISelectItems items, Map<String, String> into) {
        ELContext context = getFacesContext().getELContext();
        Map<String, Object> attributes = items.getAttributes();
        for (Object item : (Collection<?>) items.getValue()) {
            context.enterLambdaScope(Map.of(String.valueOf(attributes.get("var")), item));
            try {
                into.put(String.valueOf(attributes.get("itemValue")), String.valueOf(attributes.get("itemLabel")));
            } finally {
                context.exitLambdaScope();
            }
        }
    }
}
