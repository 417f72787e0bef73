package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.BrandSite;
import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.SignInForm;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Sends the sign-in form with a wrong password for a known and an unknown name. Each try comes from another net, so none is delayed. */
final class WrongPasswords {
    private static final int TIMED_TRIES = 200;
    private static final int FREE_TRIES = 5;
    private static final String ROLE = "auditor";

    private final BrandSite site;
    private final SignInForm form;
    private final String known;
    private final String unknown;

    WrongPasswords(BrandSite site) throws IOException {
        this.site = site;
        this.form = new SignInForm(site);
        this.known = site.user(ROLE);
        this.unknown = "x" + known.substring(1);
    }

    /** The answers are the same; a guesser's net is delayed, and the owner comes in from another. */
    void compareAnswers() throws IOException {
        assertThat(words(post(known, "a guess", ClientAddresses.next())))
                .isEqualTo(words(post(unknown, "a guess", ClientAddresses.next())))
                .startsWith("200")
                .contains("Name or password is not right.");
        String guesser = ClientAddresses.next();
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 2 * FREE_TRIES; i++) {
            answers.add(words(post(known, "a guess", guesser)));
        }
        assertThat(answers).as("the guesser's net").anyMatch(answer -> answer.contains("several wrong tries"));
        assertThat(post(known, site.password(ROLE), ClientAddresses.next()).statusCode())
                .as("the owner's net")
                .isEqualTo(302);
    }

    /** In a seeded random order. The noise is the smaller of the two interquartile ranges. */
    void compareTimes() throws IOException {
        List<String> names = new ArrayList<>(Collections.nCopies(TIMED_TRIES, known));
        names.addAll(Collections.nCopies(TIMED_TRIES, unknown));
        Collections.shuffle(names, new Random(24));
        List<Double> ofKnown = new ArrayList<>();
        List<Double> ofUnknown = new ArrayList<>();
        Set<String> answers = new HashSet<>();
        for (String name : names) {
            long begun = System.nanoTime();
            HttpResponse<String> answer = post(name, "a guess", ClientAddresses.next());
            (name.equals(known) ? ofKnown : ofUnknown).add((System.nanoTime() - begun) / 1e6);
            answers.add(words(answer));
        }
        assertThat(answers).hasSize(1);
        double noise =
                Math.min(quartile(ofKnown, 3) - quartile(ofKnown, 1), quartile(ofUnknown, 3) - quartile(ofUnknown, 1));
        System.out.printf(
                "sign-in: medians of %d tries: known %.1f ms, unknown %.1f ms, noise %.1f ms%n",
                TIMED_TRIES, quartile(ofKnown, 2), quartile(ofUnknown, 2), noise);
        Ratio.atMost(
                "the gap between known and unknown names to the noise",
                Math.abs(quartile(ofKnown, 2) - quartile(ofUnknown, 2)),
                noise,
                1);
    }

    private static double quartile(List<Double> times, int which) {
        return times.stream().sorted().toList().get(times.size() * which / 4);
    }

    /** The status and the text that a person reads. */
    private static String words(HttpResponse<String> answer) {
        return answer.statusCode() + answer.body().replaceAll("(?s)<script.*?</script>|<[^>]*>", "");
    }

    private HttpResponse<String> post(String name, String password, String address) throws IOException {
        return site.send(form.request(name, password).header("X-Forwarded-For", address));
    }
}
