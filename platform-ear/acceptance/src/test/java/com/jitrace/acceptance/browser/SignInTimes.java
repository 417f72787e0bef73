package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends the sign-in form with a wrong password for a known and an unknown name, in a seeded random order. Each try names another net in the proxy's
 * header, so none is delayed. The noise is the smaller of the two interquartile ranges.
 */
final class SignInTimes {
    private static final int TRIES = 200;
    private static final String ROLE = "auditor";

    private final DemoSite site;
    private final URI page;

    SignInTimes(DemoSite site) {
        this.site = site;
        this.page = URI.create(site.url() + "/console/signin.xhtml");
    }

    void compare() throws IOException {
        String form = site.send(HttpRequest.newBuilder(page)).body();
        String nonce = form.replaceFirst("(?s).*?primefaces.nonce\" value=\"([^\"]*).*", "$1");
        String known = site.user(ROLE);
        List<String> names = new ArrayList<>(Collections.nCopies(TRIES, known));
        names.addAll(Collections.nCopies(TRIES, "x" + known.substring(1)));
        Collections.shuffle(names, new Random(24));
        List<Double> ofKnown = new ArrayList<>();
        List<Double> ofUnknown = new ArrayList<>();
        Set<String> answers = new HashSet<>();
        int net = 0;
        for (String name : names) {
            long begun = System.nanoTime();
            HttpResponse<String> answer = post(nonce, name, "a guess", ++net);
            (name.equals(known) ? ofKnown : ofUnknown).add((System.nanoTime() - begun) / 1e6);
            answers.add(answer.statusCode() + answer.body().replaceAll("(?s)<script.*?</script>|<[^>]*>", ""));
        }
        assertThat(answers).singleElement().asString().startsWith("200").contains("Name or password is not right.");
        double noise =
                Math.min(quartile(ofKnown, 3) - quartile(ofKnown, 1), quartile(ofUnknown, 3) - quartile(ofUnknown, 1));
        System.out.printf(
                "sign-in: medians of %d tries: known %.1f ms, unknown %.1f ms, noise %.1f ms%n",
                TRIES, quartile(ofKnown, 2), quartile(ofUnknown, 2), noise);
        assertThat(Math.abs(quartile(ofKnown, 2) - quartile(ofUnknown, 2))).isLessThan(noise);
        assertThat(post(nonce, known, site.password(ROLE), names.lastIndexOf(known) + 1)
                        .body())
                .as("the guesser's net")
                .contains("several wrong tries");
        assertThat(post(nonce, known, site.password(ROLE), 0).statusCode())
                .as("the owner's net")
                .isEqualTo(302);
    }

    private static double quartile(List<Double> times, int which) {
        return times.stream().sorted().toList().get(times.size() * which / 4);
    }

    private HttpResponse<String> post(String nonce, String name, String password, int net) throws IOException {
        String body = Map.of(
                        "f",
                        "f",
                        "f:go",
                        "go",
                        "f:name",
                        name,
                        "f:password",
                        password,
                        "primefaces.nonce",
                        nonce,
                        "jakarta.faces.ViewState",
                        "stateless")
                .entrySet()
                .stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return site.send(HttpRequest.newBuilder(page)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", site.url())
                .header("X-Forwarded-For", "2001:db8:" + net + "::1")
                .POST(BodyPublishers.ofString(body)));
    }
}
