package com.jitrace.app.web.publicpage.trust;

import com.jitrace.app.governance.customer.PublicLicenceUsageService;
import com.jitrace.app.governance.legal.LegalText;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import java.util.List;
import java.util.Optional;

/**
 * What trust.jte shows.
 *
 * @param runners what the operators have written about who runs the validators
 * @param licences empty on a closed chain
 */
public record ChainTrustPage(
        ChainNetworkStatus network,
        List<PublicChainFacts.BlockLine> blocks,
        Optional<LegalText> runners,
        Optional<PublicLicenceUsageService.LicencePage> licences,
        int number,
        String checkerHash,
        String javaCheckerHash) {}
