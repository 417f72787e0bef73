package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;

/** A kind of access that only other people use, so that administrators would not notice its end. */
public interface LongLivedAccessKind {
    /** The kind of the notification that asks for a confirmation. */
    String notification();

    /** The console's page on which it is confirmed. */
    String page();

    /** The grantors of all such access of an organisation; called outside transactions. */
    List<AccessGrantor> grantors(OrganisationId organisation);
}
