package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.Phrase;
import java.util.Optional;

/** A pack's passport, with the pack's words. */
public record DeclaredPassport(PackDescription pack, PassportType type) {
    public PackField worded(PassportField field) {
        return new PackField(pack, field.attribute());
    }

    public Optional<PassportField> field(String id) {
        return type.fields().stream().filter(field -> field.id().equals(id)).findFirst();
    }

    public BilingualText words(String key) {
        return BilingualText.by(language -> pack.texts(language.locale()).say(Phrase.key(key)));
    }
}
