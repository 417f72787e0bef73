package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.supply.source.PartSource;
import java.util.stream.Collectors;

/**
 * A document or picture of a notice.
 *
 * @param claimId of the supplier's answer that brought it, or ""
 * @param hash SHA-256 of the stored file
 * @param forSuppliers whether each supplier that has a claim may read it
 * @param addedAt milliseconds since 1970
 */
public record QualityNoticeFile(
        String noticeId,
        String claimId,
        String hash,
        String name,
        boolean forSuppliers,
        String addedByName,
        long addedAt) {
    private static final int NAME_CHARACTERS_MAX = 200;

    /** A file that the organisation has uploaded, under the name that people see. */
    public record Upload(String hash, String name) {
        public Upload {
            name = UploadedZip.withoutFolders(name)
                    .codePoints()
                    .filter(c -> !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE)
                    .limit(NAME_CHARACTERS_MAX)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            name = name.isBlank() ? PartSource.shortened(hash) : name;
        }
    }

    boolean isVisibleIn(String claim) {
        return forSuppliers || claimId.equals(claim);
    }
}
