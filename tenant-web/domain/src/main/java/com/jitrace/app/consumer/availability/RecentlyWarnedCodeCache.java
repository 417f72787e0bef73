package com.jitrace.app.consumer.availability;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

/** The codes whose last check on this node warned. Some warnings, such as of many checks or an expiry, cannot be worked out without the database. */
@ApplicationScoped
class RecentlyWarnedCodeCache {
    private static final int CODES_MAX = 20_000;
    private static final Duration KEPT = Duration.ofDays(7);

    private final Cache<String, String> colourByCode = Caffeine.newBuilder()
            .maximumSize(CODES_MAX)
            .expireAfterWrite(KEPT)
            .executor(Runnable::run)
            .build();

    void remember(Verdict verdict) {
        if (verdict.item().isEmpty()) {
            return;
        }
        VerdictWording wording = new VerdictWording(verdict, Texts.in(Language.ENGLISH));
        if (wording.warns()) {
            colourByCode.put(verdict.code(), wording.colour().equals("red") ? "red" : "amber");
        } else {
            colourByCode.invalidate(verdict.code());
        }
    }

    /** Leaves a verdict as it is unless it is UNAVAILABLE. */
    Verdict addTo(Verdict verdict) {
        return Code.read(verdict.code())
                .filter(any -> verdict.state() == VerdictState.UNAVAILABLE)
                .map(code -> colourByCode.getIfPresent(code.value()))
                .map(colour -> verdict.with(
                        VerdictState.UNAVAILABLE,
                        new Verdict.Reason(
                                Verdict.Question.STATUS, Verdict.Answer.DIFFERS, VerdictWording.WARNED, colour)))
                .orElse(verdict);
    }
}
