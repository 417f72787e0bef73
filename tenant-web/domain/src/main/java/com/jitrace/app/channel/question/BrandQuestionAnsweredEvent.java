package com.jitrace.app.channel.question;

import com.jitrace.app.organisation.event.DomainEvent;

/** This partner answered a brand's question. */
public record BrandQuestionAnsweredEvent(String question) implements DomainEvent {
    public static final String TYPE = "case.question-answered";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return question;
    }
}
