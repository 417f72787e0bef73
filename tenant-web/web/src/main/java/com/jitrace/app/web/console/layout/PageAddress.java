package com.jitrace.app.web.console.layout;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The address of this page. Filters, order and page number live in it, so links can be passed on and "back" works; forms carry them along. */
@Named
@RequestScoped
public class PageAddress {
    private static final List<String> KEPT = List.of(
            "id",
            "draft",
            "party",
            "tab",
            "batch",
            "code",
            "of",
            "way",
            "gate",
            "part",
            "piece",
            "q",
            "product",
            "with",
            "place",
            "state",
            "days",
            "sort",
            "page",
            "columns",
            "kind",
            "partner",
            "who",
            "step",
            "transport");

    private static final List<String> FILTERS =
            List.of("q", "product", "with", "place", "state", "kind", "partner", "who");
    /** The state of a page's further lists. */
    private static final Pattern OF_LIST = Pattern.compile("[a-z]{1,20}\\.(q|sort|page|columns)");

    private @Nullable String assumedPath;
    private @Nullable Map<String, String> assumedValues;

    /** A parameter of the address. */
    public record Parameter(String name, String value) {}

    /** Takes an earlier {@link #address()} as this one, in a job, which has no request. */
    public void assume(URI address) {
        assumedPath = address.getPath();
        assumedValues = Stream.ofNullable(address.getRawQuery())
                .flatMap(query -> Stream.of(query.split("&")))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }

    private Map<String, String> values() {
        return assumedValues == null ? request().getRequestParameterMap() : assumedValues;
    }

    /** Like "goods". */
    public String page() {
        return (assumedPath == null ? request().getRequestServletPath() : assumedPath)
                .replace("/console/", "")
                .replace(".xhtml", "");
    }

    /** A parameter without blanks around it, or "". */
    public String text(String name) {
        return values().getOrDefault(name, "").strip();
    }

    /** All values of a parameter. */
    public List<String> texts(String name) {
        return List.of(request().getRequestParameterValuesMap().getOrDefault(name, new String[0]));
    }

    public long number(String name, long otherwise) {
        return text(name).matches("[0-9]{1,18}") ? Long.parseLong(text(name)) : otherwise;
    }

    public int pageNumber() {
        return Math.clamp(number("page", 1), 1, Integer.MAX_VALUE);
    }

    /** The constant that a parameter names, in any case. */
    public <E extends Enum<E>> E choice(String name, E otherwise) {
        return Arrays.stream(otherwise.getDeclaringClass().getEnumConstants())
                .filter(one -> one.name().equalsIgnoreCase(text(name)))
                .findFirst()
                .orElse(otherwise);
    }

    public List<Parameter> parameters() {
        return Stream.concat(
                        KEPT.stream(),
                        values().keySet().stream()
                                .filter(OF_LIST.asMatchPredicate())
                                .sorted())
                .map(name -> new Parameter(name, text(name)))
                .filter(one -> !one.value().isEmpty())
                .toList();
    }

    public boolean isFiltered() {
        return FILTERS.stream().anyMatch(name -> !text(name).isEmpty());
    }

    /** This address without the filters of the list with this prefix. */
    public String unfiltered(String prefix) {
        return address(parameters().stream()
                .filter(one -> FILTERS.stream().noneMatch(name -> one.name().equals(prefix + name))));
    }

    public String address() {
        return address(parameters().stream());
    }

    /** This page with its filters, for {@link ConsolePageContext#go}. */
    public String again() {
        return address().replace(Menu.address(page()), page());
    }

    /** This address with one parameter changed; another order or tab begins at the first page. */
    public String with(String name, Object value) {
        return address(Stream.concat(
                parameters().stream()
                        .filter(one -> !one.name().equals(name)
                                && !(List.of("sort", "tab").contains(name)
                                        && one.name().equals("page"))),
                Stream.of(new Parameter(name, String.valueOf(value)))));
    }

    private String address(Stream<Parameter> parameters) {
        String query =
                parameters.map(one -> one.name() + "=" + encoded(one.value())).collect(Collectors.joining("&"));
        return Menu.address(page()) + (query.isEmpty() ? "" : "?" + query);
    }

    public String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Whether the page's script fetches the page to renew parts of it. Such a request keeps no view and uses up no message. */
    public boolean isRenewal() {
        return request().getRequestHeaderMap().containsKey("X-JiTrace-Renewal");
    }

    private static ExternalContext request() {
        return FacesContext.getCurrentInstance().getExternalContext();
    }
}
