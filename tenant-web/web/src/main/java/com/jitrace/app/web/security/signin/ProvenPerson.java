package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.SignedIn;
import jakarta.security.enterprise.credential.Credential;

/** A person whom a use case has recognised without a password; no request can bring this credential itself. */
record ProvenPerson(SignedIn who) implements Credential {}
