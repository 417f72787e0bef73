package com.jitrace.app.web.console.list;

import com.jitrace.app.insight.export.ListExportService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.faces.context.FacesContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.primefaces.model.FilterMeta;
import org.primefaces.model.LazyDataModel;
import org.primefaces.model.SortMeta;

/** One page of a list as the address asks for it, for one request. */
public final class ListModel extends LazyDataModel<Object> {
    private static final long serialVersionUID = 1L;
    private static final int UNSEARCHED_ROWS_MAX = 10;

    private final transient ConsolePageContext consolePageContext;
    private final transient ListUrlState address;
    private final transient List<ListColumn> columns;
    private final transient ListReader reader;
    private final transient ListRows<?> page;
    private final transient List<Object> rows;

    ListModel(FacesContext faces, ListTable table, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.consolePageContext = consolePageContext;
        address = new ListUrlState(pageAddress, table.prefix());
        columns = table.getChildren().stream()
                .filter(child -> child instanceof ListColumn && child.isRendered())
                .map(ListColumn.class::cast)
                .toList();
        columns.forEach(column -> column.join(this));
        reader = new ListReader(
                faces.getELContext(),
                table.source(),
                columns.stream()
                        .filter(ListColumn::hasData)
                        .flatMap(column -> column.value().stream())
                        .toList(),
                consolePageContext.locale(),
                consolePageContext.zone());
        page = reader.read(address.query());
        rows = List.copyOf(page.rows());
    }

    @Override
    public int count(Map<String, FilterMeta> filters) {
        return Math.toIntExact(total());
    }

    @Override
    public List<Object> load(int first, int pageSize, Map<String, SortMeta> sorts, Map<String, FilterMeta> filters) {
        return rows;
    }

    public List<Object> rows() {
        return rows;
    }

    public long total() {
        return page.total();
    }

    public int offset() {
        return page.offset();
    }

    public String prefix() {
        return address.prefix();
    }

    public ListQuery query() {
        return address.query();
    }

    public boolean isFiltered() {
        return prefix().isEmpty()
                ? address.here().isFiltered()
                : !query().text().isEmpty();
    }

    /** Whether it gets a search field although its page names none. */
    public boolean needsSearch() {
        return reader.source() instanceof Collection<?> all
                && (all.size() > UNSEARCHED_ROWS_MAX || !query().text().isEmpty());
    }

    public boolean isExportedAtOnce() {
        return total() <= ListExportService.ROWS_AT_ONCE_MAX;
    }

    public List<ListColumn> switchable() {
        return columns.stream().filter(ListColumn::isSwitchable).toList();
    }

    /** The parameter {@code columns} after a click on this one. */
    public String switching(String name) {
        return columns.stream()
                .map(ListColumn::name)
                .filter(one -> !one.isEmpty() && address.isSwitched(one) != one.equals(name))
                .collect(Collectors.joining(","));
    }

    public boolean hasTicks() {
        return keys().isPresent();
    }

    private Optional<ColumnValue> keys() {
        return columns.stream()
                .filter(column -> !column.hasData())
                .flatMap(column -> column.value().stream())
                .findFirst();
    }

    List<Object> withKeys(List<String> ticked) {
        return keys().stream()
                .flatMap(key -> rows.stream()
                        .filter(row ->
                                ticked.contains(key.of(reader.context(), row).toString())))
                .toList();
    }

    List<String> exportedColumns() {
        return columns.stream()
                .filter(column -> column.hasData() && (column.isRendered() || column.isExtra()))
                .map(ListColumn::name)
                .toList();
    }

    boolean canSortBy(String column) {
        return page.sortable().contains(column);
    }

    ListReader reader() {
        return reader;
    }

    ListUrlState address() {
        return address;
    }

    ConsolePageContext shell() {
        return consolePageContext;
    }
}
