package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.capture.EpcisCapture;
import com.jitrace.app.exchange.epcis.format.EpcisDocument;
import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.format.EpcisSyntax;
import com.jitrace.app.exchange.epcis.format.ExtensionNamespaces;
import com.jitrace.app.exchange.epcis.query.EpcisPagedQueryResult;
import com.jitrace.app.exchange.epcis.query.EpcisQueryService;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.Problem;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One request to /epcis and its answer. */
record EpcisCall(HttpServletRequest request, HttpServletResponse response, long now) {
    static final String ROOT = "/epcis";
    private static final String TOKEN = "nextPageToken";
    private static final String PER_PAGE = "perPage";
    private static final String EPC_FORMAT = "GS1-EPC-Format";
    private static final String LINKS = "Always_GS1_Digital_Link";
    private static final int PER_PAGE_DEFAULT = 30;
    private static final String RETRY_SECONDS = "2";

    /** From the address as it was sent, because identifiers have escaped slashes. */
    List<String> path() {
        return Stream.of(request.getRequestURI().split("/", -1))
                .filter(one -> !one.isEmpty())
                .skip(1)
                .map(one -> decoded(one.replace("+", "%2B")))
                .toList();
    }

    String segment(int index) {
        return path().get(index);
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new EpcisException(EpcisException.Kind.QUERY_PARAMETER, "Write a percent sign in an address as %25.");
        }
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    String header(String name) {
        return Objects.requireNonNullElse(request.getHeader(name), "").strip();
    }

    private Stream<String> pairs() {
        return Stream.of(
                        Objects.requireNonNullElse(request.getQueryString(), "").split("&", -1))
                .filter(pair -> !pair.isEmpty());
    }

    private Map<String, List<String>> parameters() {
        Map<String, List<String>> all = new TreeMap<>();
        pairs().map(pair -> pair.split("=", 2))
                .forEach(pair -> all.computeIfAbsent(decoded(pair[0]), name -> new ArrayList<>())
                        .addAll(List.of(decoded(pair.length == 2 ? pair[1] : "").split("\\|", -1))));
        return all;
    }

    /** The parameters of the query, without those of paging. */
    Map<String, List<String>> query() {
        Map<String, List<String>> all = parameters();
        all.keySet().removeAll(Set.of(TOKEN, PER_PAGE));
        return all;
    }

    String token() {
        return String.join("|", parameters().getOrDefault(TOKEN, List.of()));
    }

    int perPage() {
        String asked = parameters()
                .getOrDefault(PER_PAGE, List.of(String.valueOf(PER_PAGE_DEFAULT)))
                .getFirst();
        if (!asked.matches("[1-9]\\d{0,8}")) {
            throw new EpcisException(EpcisException.Kind.QUERY_PARAMETER, "perPage is a number from 1 on.");
        }
        return Math.min(Integer.parseInt(asked), EpcisQueryService.PAGE_EVENTS_MAX);
    }

    void linkNext(String token) {
        response.setHeader(
                "Link",
                "<" + request.getRequestURI() + "?"
                        + Stream.concat(
                                        pairs().filter(pair -> !pair.startsWith(TOKEN + "=")),
                                        Stream.of(TOKEN + "=" + encoded(token)))
                                .collect(Collectors.joining("&"))
                                .replace("|", "%7C")
                        + ">; rel=\"next\"");
    }

    InputStream body() throws IOException {
        if (!header("Content-Type").matches("(?i)(application/(ld\\+)?json|(application|text)/xml)\\s*(;.*)?")) {
            throw new EpcisException(
                    EpcisException.Kind.MEDIA_TYPE, "Send application/json, application/ld+json or application/xml.");
        }
        return request.getInputStream();
    }

    JsonObject object() throws IOException {
        return EpcisDocument.readObject(body());
    }

    /** The first type in Accept that events can be written in. */
    private String accepted() {
        return Stream.of(header("Accept").toLowerCase(Locale.ROOT).split(",", -1))
                .map(type -> type.split(";", -1)[0].strip())
                .map(type -> Set.of("", "*/*", "application/*").contains(type) ? "application/json" : type)
                .filter(Set.of("application/json", "application/ld+json", "application/xml", "text/xml")::contains)
                .findFirst()
                .orElseThrow(() -> new EpcisException(
                        EpcisException.Kind.NOT_ACCEPTABLE,
                        "Accept application/json, application/ld+json or application/xml."));
    }

    void results(String query, EpcisPagedQueryResult<EpcisDocumentWriter.Dated> page) throws IOException {
        String type = accepted();
        boolean links = header(EPC_FORMAT).equals(LINKS);
        response.setHeader(EPC_FORMAT, links ? LINKS : "Never_Translates");
        page.next().ifPresent(next -> linkNext(next.text()));
        send(
                HttpServletResponse.SC_OK,
                type,
                new EpcisDocumentWriter(type.endsWith("xml") ? EpcisSyntax.XML : EpcisSyntax.JSON, links, now)
                        .results(query, "", page.events()));
    }

    void collection(List<String> members) throws IOException {
        ok(JsonFactory.object()
                .add("@context", ExtensionNamespaces.CONTEXT)
                .add("type", "Collection")
                .add("member", JsonFactory.array(members))
                .build());
    }

    void list(List<JsonObject> members) throws IOException {
        ok(JsonFactory.array(members).build());
    }

    void ok(JsonValue json) throws IOException {
        send(HttpServletResponse.SC_OK, "application/json", json.toString());
    }

    void located(int status, String path, JsonObject json) throws IOException {
        response.setHeader("Location", ROOT + path);
        send(status, "application/json", json.toString());
    }

    void noContent() {
        response.setStatus(HttpServletResponse.SC_NO_CONTENT);
    }

    void refuse(EpcisException problem) throws IOException {
        EpcisException.Kind kind = problem.kind();
        if (kind == EpcisException.Kind.NOT_YET || kind == EpcisException.Kind.TOO_MANY) {
            response.setHeader("Retry-After", RETRY_SECONDS);
        }
        send(
                kind.status(),
                Problem.MEDIA_TYPE,
                problem(kind, problem.detail())
                        .add("code", kind.name())
                        .add("errors", errors(problem.faults()))
                        .build()
                        .toString());
    }

    static EpcisException.Kind kind(EpcisEventFault error) {
        return error.code().equals(EpcisCapture.ID_TAKEN) ? EpcisException.Kind.EXISTS : EpcisException.Kind.INVALID;
    }

    static JsonArrayBuilder errors(List<EpcisEventFault> faults) {
        return JsonFactory.array(faults.stream()
                .map(one -> problem(kind(one), one.detail())
                        .add("event", one.event())
                        .add("code", one.code())
                        .build())
                .toList());
    }

    private static JsonObjectBuilder problem(EpcisException.Kind kind, String detail) {
        return JsonFactory.object()
                .add("type", "epcisException:" + kind.exception())
                .add("title", Problem.of(kind.status()).title())
                .add("status", kind.status())
                .add("detail", detail);
    }

    private void send(int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        response.setStatus(status);
        response.setContentType(type);
        response.setContentLength(body.length);
        if (!request.getMethod().equals("HEAD")) {
            response.getOutputStream().write(body);
        }
    }
}
