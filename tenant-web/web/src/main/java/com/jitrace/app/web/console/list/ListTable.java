package com.jitrace.app.web.console.list;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.faces.component.UIComponent;
import jakarta.faces.component.visit.VisitCallback;
import jakarta.faces.component.visit.VisitContext;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.primefaces.component.datatable.DataTable;

/** The table within {@code j:list}. It has no inputs and keeps nothing in the view, because its state is in the address. */
public class ListTable extends DataTable {
    static final String ROW = "row";

    private @Nullable ListModel model;

    public ListTable() {
        setRendererType("jitrace.ListTable");
        setVar(ROW);
        setLazy(true);
        setRows(ListQuery.PAGE_ROWS_MAX);
    }

    ListModel open(PageAddress pageAddress, ConsolePageContext consolePageContext) {
        if (model == null) {
            model = new ListModel(getFacesContext(), this, pageAddress, consolePageContext);
            setFirst(model.offset());
            setPaginator(model.total() > getRows());
        }
        return model;
    }

    String prefix() {
        return "true".equals(getAttributes().get("prefixed")) ? getId() + "." : "";
    }

    Object source() {
        return getValueExpression("source").getValue(getFacesContext().getELContext());
    }

    /** Whether the page shows this list to this user. Outer conditions come first, because inner ones rely on them. */
    boolean isOffered() {
        return Stream.iterate(getParent(), Objects::nonNull, UIComponent::getParent).toList().reversed().stream()
                .allMatch(UIComponent::isRendered);
    }

    @Override
    public @Nullable Object getValue() {
        return model;
    }

    @Override
    public boolean isRendered() {
        return model != null && model.total() > 0;
    }

    @Override
    public boolean visitTree(VisitContext context, VisitCallback callback) {
        return false;
    }
}
