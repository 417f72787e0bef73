package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Texts;

/**
 * Why a form or a row of a file is not taken.
 *
 * @param line of the file; 0 for a form, or for the file as a whole
 * @param field "" when it is about no single field
 */
public record FieldFault(int line, String field, Sentence why) {
    public static FieldFault of(String field, String key, Object... arguments) {
        return new FieldFault(0, field, Sentence.of(key, arguments));
    }

    public FieldFault inLine(int number) {
        return new FieldFault(number, field, why);
    }

    public String in(Texts texts) {
        return line == 0 ? why.in(texts) : texts.say("list.in-line", String.valueOf(line), why.in(texts));
    }
}
