package com.jitrace.app.web.console.list;

import jakarta.faces.context.FacesContext;
import org.primefaces.component.api.UIColumn;
import org.primefaces.component.datatable.DataTable;
import org.primefaces.component.datatable.DataTableRenderer;

/** Renders a {@link ListTable}. */
public class ListTableRenderer extends DataTableRenderer {
    /** lists.js makes the widget, because the content security policy lets no script run that comes with a renewed part. */
    @Override
    protected void encodeScript(FacesContext context, DataTable table) {}

    @Override
    protected boolean hasColumnDefaultRendering(DataTable table, UIColumn column) {
        return false;
    }
}
