package com.jitrace.app.passport.author;

import com.jitrace.app.identifier.PartyId;
import java.util.List;

/**
 * What a partner may write, for the products of its authorisations.
 *
 * @param modelsAndLots whether also for those, and not only for single items
 */
public record PassportWritePermit(PartyId party, String pack, List<String> fields, boolean modelsAndLots) {}
