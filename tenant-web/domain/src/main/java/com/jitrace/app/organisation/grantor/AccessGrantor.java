package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;

/**
 * Who gave a lasting access.
 *
 * @param generation of the account at that time
 * @param keyLine of the API key that was used; "" in the console
 */
public record AccessGrantor(String accountId, int generation, String keyLine) {
    public static AccessGrantor of(SecretLink link) {
        return new AccessGrantor(link.accountId(), link.generation(), link.keyLine());
    }

    /** Begins a link that ends with this grantor. */
    public NewSecretLink newLink(SecretLinkPurpose purpose, String subject) {
        return new NewSecretLink(purpose, subject).grantedBy(accountId, generation, keyLine);
    }

    /** Of a link that an earlier release made without storing its account. */
    boolean isUnknown() {
        return accountId.isEmpty();
    }
}
