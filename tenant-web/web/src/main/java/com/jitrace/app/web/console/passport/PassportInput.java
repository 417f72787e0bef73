package com.jitrace.app.web.console.passport;

import com.jitrace.app.extension.PackField;
import jakarta.faces.model.SelectItem;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One field of the form. Its value at the time of showing comes back too, so that saving undoes nobody else's change. */
public final class PassportInput {
    private final PackField field;
    private final Locale language;
    private final String hint;
    private String value;
    private String before;

    PassportInput(PackField field, Locale language, String hint, String published, String value) {
        this.field = field;
        this.language = language;
        this.hint = hint;
        this.value = value;
        this.before = published;
    }

    public String id() {
        return field.attribute().id();
    }

    public String label() {
        return field.label(language)
                + field.attribute()
                        .unit()
                        .map(unit -> " (" + unit.symbol() + ")")
                        .orElse("");
    }

    public String hint() {
        return hint;
    }

    public List<SelectItem> choices() {
        return field.choices().stream()
                .map(id -> new SelectItem(id, field.format(id, language)))
                .toList();
    }

    boolean isChanged() {
        return !value.equals(before);
    }

    public String getValue() {
        return value;
    }

    public void setValue(@Nullable String value) {
        this.value = value == null ? "" : value.strip();
    }

    public String getBefore() {
        return before;
    }

    public void setBefore(@Nullable String before) {
        this.before = before == null ? "" : before.strip();
    }
}
