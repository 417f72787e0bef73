package com.jitrace.app.web.console.list;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.el.ELContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The lists of this page, and the actions on their rows. */
@Named
@RequestScoped
public class PageLists {
    static final String TICKED = "ticked";

    private final Map<String, ListModel> models = new HashMap<>();
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PageLists(PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** A list is read only for a whole page, and after the action of a form. */
    public boolean isRendering() {
        FacesContext faces = FacesContext.getCurrentInstance();
        return PhaseId.RENDER_RESPONSE.equals(faces.getCurrentPhaseId())
                && !faces.getPartialViewContext().isAjaxRequest();
    }

    public ListModel of(String id) {
        return models.computeIfAbsent(
                id,
                asked -> table(id)
                        .orElseThrow(
                                () -> new IllegalStateException("the list " + id + " is inside a form or a repetition"))
                        .open(pageAddress, consolePageContext));
    }

    Optional<ListModel> offered(String id) {
        return table(id).filter(ListTable::isOffered).map(table -> of(id));
    }

    private static Optional<ListTable> table(String id) {
        return id.matches("[a-z]+")
                        && FacesContext.getCurrentInstance().getViewRoot().findComponent(id) instanceof ListTable table
                ? Optional.of(table)
                : Optional.empty();
    }

    /** Calls a bean's method with the key of one row, or of each ticked row. The page then says how often each outcome occurred. */
    public @Nullable Object act(Object bean, String method) {
        if (pageAddress.texts(TICKED).isEmpty()) {
            return call(bean, method, pageAddress.text("row"));
        }
        Map<String, Integer> outcomes = new LinkedHashMap<>();
        for (String key : pageAddress.texts(TICKED).stream()
                .distinct()
                .limit(ListQuery.PAGE_ROWS_MAX)
                .toList()) {
            if (call(bean, method, key) != null) {
                outcomes.merge(consolePageContext.notice(), 1, Integer::sum);
            }
        }
        String next = consolePageContext.go(
                pageAddress.again(),
                "list.outcomes",
                outcomes.entrySet().stream()
                        .map(one -> consolePageContext.say("list.outcome", one.getValue(), one.getKey()))
                        .collect(Collectors.joining(" ")));
        return consolePageContext.faults().isEmpty() ? next : null;
    }

    private static @Nullable Object call(Object bean, String method, String key) {
        ELContext context = FacesContext.getCurrentInstance().getELContext();
        return context.getELResolver().invoke(context, bean, method, null, new Object[] {key});
    }
}
