/**
 * Signs people and programs in and out, and remembers the language and theme that a visitor chose.
 *
 * <p>client → security → <b>signin</b> → page | REST
 *
 * <h2>Sessions</h2>
 *
 * <p>The container's session id has only about 56 bits of entropy. Each session therefore has a second cookie with a
 * 256-bit secret: {@code __Host-jitrace} with TLS, or {@code jitrace-local} on plain HTTP. Both change at sign-in. The
 * server stores the secret's SHA-256, also in the database so that other web nodes can find the session. A request
 * with the id but not the secret gets no access, and cannot end the session either.
 *
 * <p>Code must call {@code request.getSession} on the wrapped request and must not use <code>&#64;SessionScoped</code>
 * beans. A session created any other way has no secret and ends at the next request.
 *
 * <p>Public pages create no session, so anonymous requests cannot fill the memory. The console stores a visitor's
 * language and colour scheme in cookies.
 */
@NullMarked
package com.jitrace.app.web.security.signin;

import org.jspecify.annotations.NullMarked;
