package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.Site;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Calls a site without a browser: as a stranger, with an API key, or with the session that a form has opened. It follows no redirect. */
final class Caller implements Site {
    private static final Pattern NONCE = Pattern.compile("primefaces.nonce\" value=\"([^\"]*)");
    private static final Pattern VIEW = Pattern.compile("name=\"jakarta.faces.ViewState\"[^>]* value=\"([^\"]*)");

    private final HttpClient http =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final String url;
    private final Map<String, String> headers;

    Caller(String url) {
        this(url, Map.of());
    }

    Caller(String url, String key) {
        this(url, Map.of("Authorization", "Bearer " + key));
    }

    Caller(String url, Map<String, String> headers) {
        this.url = url;
        this.headers = headers;
    }

    @Override
    public String url() {
        return url;
    }

    HttpResponse<String> get(String path) {
        return send(request(path));
    }

    HttpResponse<byte[]> download(String path) {
        return send(request(path), BodyHandlers.ofByteArray());
    }

    JsonElement json(String path) {
        HttpResponse<String> answer = get(path);
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(200);
        return JsonParser.parseString(answer.body());
    }

    HttpResponse<String> call(String verb, String path, String contentType, String body) {
        return send(request(path).header("Content-Type", contentType).method(verb, BodyPublishers.ofString(body)));
    }

    /** Fills the main form of a page of the console, and presses its button. */
    HttpResponse<String> submit(String page, Map<String, String> typed) {
        String form = get(page).body();
        Map<String, String> fields = new HashMap<>(Map.of("f", "f", "f:go", "go"));
        fields.put("primefaces.nonce", first(NONCE, form));
        fields.put("jakarta.faces.ViewState", first(VIEW, form));
        typed.forEach((name, value) -> fields.put("f:" + name, value));
        String body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(request(page)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", url)
                .POST(BodyPublishers.ofString(body)));
    }

    private static String first(Pattern field, String page) {
        return field.matcher(page)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no form in: " + page))
                .group(1);
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
        headers.forEach(request::header);
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return send(request, BodyHandlers.ofString());
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return http.send(request.build(), body);
        } catch (IOException e) {
            throw new AssertionError("no answer to " + request.build(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
