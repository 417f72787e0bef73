package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.passport.version.Audience;

/**
 * A key to closed fields. Times are milliseconds since 1970.
 *
 * @param covers the name of a model, lot or item; "" for all passports of the brand
 */
public record PassportGrant(
        String id, String holder, Audience audience, String covers, long createdAt, long endsAt, Grantor grantor) {}
