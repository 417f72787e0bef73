package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.decision.GateScanInput;
import java.util.Optional;

/**
 * A scan with the person who made it.
 *
 * @param code what the scanned text names, if that is a part
 */
record AskedScan(
        SignedInUser who, OrganisationParties self, GateScanInput scan, String clientId, Optional<Code> code) {}
