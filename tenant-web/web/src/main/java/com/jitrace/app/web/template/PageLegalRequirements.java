package com.jitrace.app.web.template;

import com.jitrace.app.governance.branddomain.ServedDomainCache.ServedDomain;
import com.jitrace.app.governance.filing.DomainIcpFiling;
import com.jitrace.app.governance.filing.IcpFilingService;
import com.jitrace.app.governance.legal.MapSettingService;
import com.jitrace.app.web.security.SecurityFilter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.ServletRequest;
import java.util.List;

/** What pages must show and may not show where the installation runs, for templates and facelets. */
@Named
@ApplicationScoped
public class PageLegalRequirements {
    private final IcpFilingService icpFilingService;
    private final MapSettingService maps;

    @Inject
    PageLegalRequirements(IcpFilingService icpFilingService, MapSettingService maps) {
        this.icpFilingService = icpFilingService;
        this.maps = maps;
    }

    /** Those of the domain under which the request came. */
    public List<DomainIcpFiling.FooterLine> filings(ServletRequest request) {
        return icpFilingService.footer(
                request.getAttribute(SecurityFilter.BRAND_DOMAIN) instanceof ServedDomain domain
                        ? domain.name()
                        : IcpFilingService.PLATFORM);
    }

    public boolean showsMaps() {
        return maps.areShown();
    }
}
