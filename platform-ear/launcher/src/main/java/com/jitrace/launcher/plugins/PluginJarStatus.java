package com.jitrace.launcher.plugins;

import java.nio.file.Path;

/** The result of the check of one jar. */
public sealed interface PluginJarStatus {
    Path file();

    /** SHA-256 of the jar, 64 hex digits; empty if it could not be read. */
    String sha256();

    /** The pack's id; empty if it is not known. */
    String id();

    /** @param id the pack's id from the manifest */
    record Accepted(Path file, String sha256, String id, Trust trust) implements PluginJarStatus {
        public boolean signed() {
            return trust == Trust.SIGNED;
        }

        public boolean shipped() {
            return trust == Trust.SHIPPED;
        }

        /** The same jar as refused, after a later step failed. */
        public Refused refused(Reason reason, String detail) {
            return new Refused(file, sha256, id, reason, detail);
        }
    }

    /** @param id the pack's id; empty if the manifest has none */
    record Refused(Path file, String sha256, String id, Reason reason, String detail) implements PluginJarStatus {}

    /** Why a jar may run. */
    enum Trust {
        /** It is one of the program's own files. */
        SHIPPED,
        SIGNED,
        /** The operator takes jars without a signature. */
        UNSIGNED
    }

    /** Why a jar is refused. The code appears in the report; operators look it up in the manual. */
    enum Reason {
        NOT_A_JAR("not-a-jar"),
        NO_PACK_ID("no-pack-id"),
        API_VERSION("api-version"),
        UNSIGNED("unsigned"),
        TWICE("twice"),
        SHADOWS("shadows"),
        NO_EXTENSION("no-extension"),
        MISSING_CLASS("missing-class"),
        NOT_DEPLOYABLE("not-deployable"),
        NOT_VISIBLE("not-visible");

        private final String code;

        Reason(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }
    }
}
