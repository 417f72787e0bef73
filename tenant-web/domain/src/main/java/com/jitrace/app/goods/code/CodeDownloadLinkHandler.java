package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Opens the link to an export for the two people who requested and approved it, while its grantor holds. */
@Dependent
class CodeDownloadLinkHandler implements SecretLinkHandler<SecretLink> {
    private static final Set<Role> LINK_MAKERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final ApprovalService approvalService;

    @Inject
    CodeDownloadLinkHandler(
            AccessGrantorValidityQueries accessGrantorValidityQueries, ApprovalService approvalService) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.approvalService = approvalService;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.CODE_DOWNLOAD;
    }

    @Override
    public Optional<SecretLink> open(SecretLink link) {
        return Optional.of(link)
                .filter(one -> accessGrantorValidityQueries.holdsLink(AccessGrantor.of(one), LINK_MAKERS)
                        && isReaderOf(one.subject()));
    }

    boolean isReaderOf(String job) {
        return approvalService.hasTakenPart("job:" + job);
    }
}
