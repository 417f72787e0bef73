package com.jitrace.app.channel.casework;

import com.jitrace.app.text.Texts;

/** How a step in a case ended. Anything but {@link #DONE} means that nothing was stored. The REST API uses the names. */
public enum CaseStepResult {
    DONE,
    NOT_FOUND,
    ALREADY_DECIDED,
    /** The words are missing or too long. */
    WORDS,
    NO_COLLEAGUE,
    NOT_A_PHOTO,
    TOO_MANY_PHOTOS,
    TOO_MANY_ENTRIES,
    NO_REPORT,
    /** The decision is not one of those for this kind of alert. */
    WRONG_DECISION,
    /** The alert names no partner, or one without a user who could answer. */
    NOBODY_TO_ASK,
    QUESTION_PENDING,
    ALREADY_ANSWERED;

    /** Says what happened and what to do. */
    public String in(Texts text) {
        return text.say(
                "case.outcome." + name(),
                CaseTimelineEntry.WORDS_CHARACTERS_MAX,
                CaseworkService.PHOTOS_MAX,
                CaseTimelineRepository.ENTRIES_MAX);
    }
}
