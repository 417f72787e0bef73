package com.jitrace.launcher.archive;

import java.util.Optional;
import java.util.Set;

/**
 * Something that others made and the archive ships.
 *
 * @param purl its package URL, with or without a version
 * @param licence an SPDX expression
 * @param sha256 of its file, if that is shipped unchanged
 * @param parts the package URLs of the libraries that are packed into it
 */
record ThirdPartyComponent(String purl, String licence, Optional<String> sha256, Set<String> parts) {
    static String mavenPurl(String group, String artifact, String version) {
        return "pkg:maven/" + group + "/" + artifact + "@" + version;
    }
}
