package com.jitrace.app.governance.filing;

import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A token at a domain's root, by which another service sees who controls the domain; for example WeChat's {@code MP_verify_….txt}. */
public record DomainVerificationFile(String name, String content) {
    /** Longer than each name that means something to us or to crawlers, such as started.txt, index.html, robots.txt and security.txt. */
    private static final int STEM_CHARACTERS_MIN = 9;

    private static final int STEM_CHARACTERS_MAX = 80;
    private static final int CONTENT_CHARACTERS_MAX = 500;
    private static final Pattern NAME =
            Pattern.compile("[\\w-]{" + STEM_CHARACTERS_MIN + "," + STEM_CHARACTERS_MAX + "}\\.(txt|html)");

    /** Without brackets and quotation marks it is neither markup nor a script that does anything. */
    private static final Pattern CONTENT = Pattern.compile("[\\w .:=+/-]{1," + CONTENT_CHARACTERS_MAX + "}");

    public DomainVerificationFile {
        name = name.strip();
        content = content.replace("\uFEFF", "").strip();
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    List<FieldFault> faults() {
        List<FieldFault> faults = new ArrayList<>();
        if (!isName(name)) {
            faults.add(FieldFault.of("file-name", "filing.file-name-bad", STEM_CHARACTERS_MIN, STEM_CHARACTERS_MAX));
        }
        if (!CONTENT.matcher(content).matches()) {
            faults.add(FieldFault.of("file-content", "filing.file-content-bad", CONTENT_CHARACTERS_MAX));
        }
        return faults;
    }
}
