package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The console's sign-in form, sent without a browser and without any cookie. */
public final class SignInForm {
    private final OperatedSite site;
    private final URI page;
    private final Map<String, String> hidden = new HashMap<>(Map.of("f", "f", "f:go", "go"));

    public SignInForm(OperatedSite site) throws IOException {
        this.site = site;
        this.page = URI.create(site.url() + "/console/signin.xhtml");
        String form = site.send(HttpRequest.newBuilder(page)).body();
        for (String name : List.of("jakarta.faces.ViewState", "primefaces.nonce")) {
            Matcher input = Pattern.compile("name=\"" + name + "\"[^>]*value=\"([^\"]+)\"")
                    .matcher(form);
            assertThat(input.find()).as(name).isTrue();
            hidden.put(name, input.group(1));
        }
    }

    /** The filled form, for a caller that adds headers. */
    public HttpRequest.Builder request(String name, String password) {
        Map<String, String> fields = new HashMap<>(hidden);
        fields.putAll(Map.of("f:name", name, "f:password", password));
        String body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return HttpRequest.newBuilder(page)
                .header("Origin", site.url())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(body));
    }

    /** Sends the form, which must lead to the first page of the person. */
    public HttpResponse<String> signIn(String name, String password) throws IOException {
        HttpResponse<String> answer = site.send(request(name, password));
        assertThat(answer.headers().firstValue("Location"))
                .as("%s %s", answer.statusCode(), answer.body())
                .hasValueSatisfying(
                        to -> assertThat(to).containsPattern("/console/(home|start|receive|search|dealers)\\.xhtml$"));
        return answer;
    }

    /** Signs in and returns the headers with which this session calls the REST API. */
    public static Map<String, String> sessionHeaders(OperatedSite site, String name, String password) {
        try {
            String cookies = new SignInForm(site)
                    .signIn(name, password).headers().allValues("Set-Cookie").stream()
                            .map(cookie -> cookie.split(";")[0])
                            .collect(Collectors.joining("; "));
            return Map.of("Cookie", cookies, "X-JiTrace", "1", "Origin", site.url());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
