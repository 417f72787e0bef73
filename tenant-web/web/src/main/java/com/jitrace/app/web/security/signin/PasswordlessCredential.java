package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.SignedInUser;
import jakarta.security.enterprise.credential.Credential;

/** A person whom a use case has recognised without a password; no request can bring this credential itself. */
record PasswordlessCredential(SignedInUser who) implements Credential {}
