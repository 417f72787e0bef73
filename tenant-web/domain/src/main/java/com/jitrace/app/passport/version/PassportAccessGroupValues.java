package com.jitrace.app.passport.version;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.SaltedOpening;
import com.jitrace.spi.PassportField.Access;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The values of one access group in one version.
 *
 * @param salt 32 hex digits, new for each version and group
 */
public record PassportAccessGroupValues(Access group, String salt, CanonicalJson values) {
    String commitment() {
        return new SaltedOpening(HexFormat.of().parseHex(salt), values.canonical())
                .commitment()
                .hex();
    }

    static CanonicalJson write(List<PassportAccessGroupValues> openings) {
        CanonicalJson json = CanonicalJson.EMPTY;
        for (PassportAccessGroupValues one : openings) {
            json = json.with(
                    one.group().name(),
                    CanonicalJson.EMPTY.with("salt", one.salt()).with("values", one.values()));
        }
        return json;
    }

    /** Only those that the audience reads. */
    static List<PassportAccessGroupValues> read(CanonicalJson json, PassportAudience audience) {
        return Stream.of(Access.values())
                .filter(audience::reads)
                .map(group -> {
                    CanonicalJson one = PassportFieldDefinition.child(json, group.name());
                    return new PassportAccessGroupValues(
                            group, one.text("salt"), PassportFieldDefinition.child(one, "values"));
                })
                .toList();
    }
}
