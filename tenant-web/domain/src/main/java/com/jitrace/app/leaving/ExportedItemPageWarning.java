package com.jitrace.app.leaving;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;

/** What an item's page says against it at the time of the export. No proof covers these words, so the site shows them as the brand's. */
final class ExportedItemPageWarning {
    private ExportedItemPageWarning() {}

    /** Empty if nothing speaks against the item. */
    static Optional<JsonObject> of(Verdict verdict) {
        VerdictWording english = new VerdictWording(verdict, Texts.in(Language.ENGLISH));
        if (english.assessment() == VerdictWording.Assessment.CLEAR) {
            return Optional.empty();
        }
        boolean onlyNotesWarn = english.warns() && !english.colour().equals("red");
        JsonObjectBuilder warning = JsonFactory.object().add("colour", onlyNotesWarn ? "amber" : english.colour());
        for (Language language : Language.CONSOLE) {
            warning.add(language.tag(), words(new VerdictWording(verdict, Texts.in(language))));
        }
        return Optional.of(warning.build());
    }

    private static JsonObjectBuilder words(VerdictWording wording) {
        Verdict verdict = wording.verdict();
        // a pack's finding may quote the code, which the site's host must not learn
        List<String> notes = wording.notesWithParts().stream()
                .map(note -> note.replace(verdict.code(), "…"))
                .toList();
        return JsonFactory.object()
                .add("headline", wording.headline())
                .add("advice", advice(wording))
                .add("notes", JsonFactory.array(notes));
    }

    /** The site never changes, so it must not advise to try again later. */
    private static String advice(VerdictWording wording) {
        return wording.isStale() ? wording.text().say("site-copy.stale") : wording.advice();
    }
}
