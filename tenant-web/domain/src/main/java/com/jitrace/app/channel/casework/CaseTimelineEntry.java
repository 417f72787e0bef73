package com.jitrace.app.channel.casework;

import com.jitrace.app.text.Texts;

/**
 * A step in a case's timeline.
 *
 * @param who a colleague's name, or the partner's
 * @param subject the assignee's name, the photo's hash, the report's reference, the decision's name, or ""
 * @param at milliseconds since 1970
 */
public record CaseTimelineEntry(AlertCaseActionKind step, String who, String subject, String words, long at) {
    public static final int WORDS_CHARACTERS_MAX = 2_000;

    public CaseTimelineEntry {
        words = words.strip();
    }

    /** Whether a note, question, answer or reason has a length that can be stored. */
    public static boolean areWords(String typed) {
        return !typed.isBlank() && typed.strip().length() <= WORDS_CHARACTERS_MAX;
    }

    /** Who did what. */
    public String in(Texts text) {
        if (step == AlertCaseActionKind.ASSIGNED && who.equals(subject)) {
            return text.say("case.step.taken", who);
        }
        return text.say(
                "case.step." + step,
                who,
                step == AlertCaseActionKind.DECIDED ? text.say("alert.decision." + subject) : subject);
    }
}
