package com.jitrace.app.web.console.list;

import jakarta.faces.context.FacesContext;
import java.io.IOException;
import java.text.NumberFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.primefaces.component.column.Column;

/** The tag {@code j:column}; CONTRIBUTING.md describes its attributes. Without a body, a cell shows the value. */
public class ListColumn extends Column {
    private @Nullable ListModel model;
    private @Nullable ColumnValue value;
    private String title = "";
    private String look = "";
    private boolean hidden;

    /** Settles once what the table asks for at each cell. */
    void join(ListModel list) {
        ColumnValue.Type type = ColumnValue.Type.named(attribute("type"));
        model = list;
        title = list.shell().say(super.getTitle());
        look = (Objects.requireNonNullElse(super.getStyleClass(), "") + (type == ColumnValue.Type.NUMBER ? " num" : ""))
                .strip();
        value = Optional.ofNullable(getValueExpression("value"))
                .map(one -> new ColumnValue(name(), title, type, one))
                .orElse(null);
        hidden = isSwitchable() && isExtra() != list.address().isSwitched(name());
    }

    private String attribute(String name) {
        return Objects.toString(getAttributes().get(name), "");
    }

    public String name() {
        return attribute("name");
    }

    Optional<ColumnValue> value() {
        return Optional.ofNullable(value);
    }

    boolean hasData() {
        return value != null && value.type() != ColumnValue.Type.TICK;
    }

    /** Hidden until the user chooses it, but always exported. */
    boolean isExtra() {
        return attribute("optional").equals("true");
    }

    boolean isSwitchable() {
        return hasData() && !look.contains("main-cell");
    }

    @Override
    public boolean isRendered() {
        return model == null ? super.isRendered() : !hidden;
    }

    @Override
    public String getHeaderText() {
        return title;
    }

    /** The attribute is the key of the header's text, and no tooltip. */
    @Override
    public @Nullable String getTitle() {
        return null;
    }

    @Override
    public String getStyleClass() {
        return isSortable() ? look + " sorts-" + name() : look;
    }

    @Override
    public boolean isSortable() {
        return model != null && value != null && model.canSortBy(value.name());
    }

    @Override
    public boolean isFilterable() {
        return false;
    }

    @Override
    public @Nullable String getField() {
        return isSortable() ? name() : null;
    }

    @Override
    public @Nullable String getSortOrder() {
        if (model == null || !model.query().sort().equals(name())) {
            return null;
        }
        return model.query().descending() ? "desc" : "asc";
    }

    @Override
    public void renderChildren(FacesContext context) throws IOException {
        if (getChildCount() > 0 || model == null || value == null) {
            super.renderChildren(context);
            return;
        }
        Object plain = value.plain(
                context.getELContext(), model.getRowData(), model.shell().zone());
        context.getResponseWriter()
                .writeText(
                        plain instanceof Number number
                                ? written(number, model.shell().locale())
                                : plain,
                        null);
    }

    /** Rates and values keep their two decimals. */
    private static String written(Number number, Locale locale) {
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setMaximumFractionDigits(2);
        return format.format(number);
    }
}
